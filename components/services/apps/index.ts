export { backupDashboards } from "./backup/alerts.ts";
export { backupNames } from "./backup/request.ts";
export { nvidiaDevicePlugin } from "./nvidia-device-plugin/definition.ts";
export { own } from "./own/definition.ts";
export { rules } from "./rules.ts";
