export { cloudnativePg } from "./cloudnative-pg/definition.ts";
export { etcdRestoreTest } from "./etcd-restore-test/definition.ts";
export { mariadb } from "./mariadb/definition.ts";
export { minio } from "./minio/definition.ts";
export { offsite } from "./offsite/definition.ts";
export { valkey } from "./valkey/definition.ts";
export { rules } from "./rules.ts";
