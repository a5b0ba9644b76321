/** Something that keeps Proxmox from having the planned VMs. */
export interface DoctorFinding {
  /** An endpoint, a host, a storage, or a VM by its name. */
  readonly what: string;
  readonly problem: string;
  readonly fix: string;
}
