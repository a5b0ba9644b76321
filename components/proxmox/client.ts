export { ProxmoxApi } from "./client/api.ts";
export type { Connected } from "./client/connected.ts";
export { guestOf, listGuests, remoteVms, type RemoteVm } from "./client/vm.ts";
export { examine } from "./doctor/examine.ts";
export { restoredVms } from "./doctor/guests.ts";
export { comparePublishedChecksum } from "./doctor/image.ts";
export { leftBehind, type LeftBehind } from "./doctor/left-behind.ts";
