import { isUnknown, revealed } from "@isthmus/core";
import { isRecord, recordAt, type PolicyResource, type Props } from "../resource.ts";
import { inputsOf } from "./inputs.ts";

/** How somebody logs in to a machine by SSH. */
export interface Login {
  /** `connection.proxy` */
  readonly at: string;
  /** Absent: only the deployment knows it. */
  readonly spec: Props | undefined;
}

/** The machines that a resource connects to, in the forms of `@pulumi/command`, of Proxmox' providers, and of hosts that are there already. */
export function loginsOf(resource: PolicyResource): readonly Login[] {
  const inputs = inputsOf(resource);
  const places = {
    connection: revealed(inputs["connection"]),
    "connection.proxy": recordAt(inputs, "connection")["proxy"],
    ssh: inputs["ssh"],
    ...(resource.type === "isthmus:hosts:Machine" ? { plan: inputs["plan"] } : {}),
  };
  return Object.entries(places).flatMap(([at, spec]): Login[] => {
    if (isUnknown(spec)) return [{ at, spec: undefined }];
    return isRecord(spec) && Object.keys(spec).length > 0 ? [{ at, spec }] : [];
  });
}

/** Whether something stands there that is not nothing. */
export const isGiven = (value: unknown): boolean =>
  isUnknown(value) || (value !== undefined && value !== null && value !== "");
