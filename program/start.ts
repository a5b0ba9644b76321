// Imported before anything that loads the SDK.
import { optimiseLater } from "@isthmus/core";
import { leaveOutClosures, leaveOutPositions, leaveOutTraces } from "./lean-sdk.ts";

optimiseLater();
leaveOutClosures();
leaveOutPositions();
leaveOutTraces();
