"use strict";
const parallel = require("../parallel.cjs");

const longestFirst = [
  "failures/openbao.test.ts",
  "failures/minio.test.ts",
  "backups-sabotaged.test.ts",
  "vault.test.ts",
  "minio.test.ts",
  "minio-copies.test.ts",
  "failures/etcd.test.ts",
  "failures/postgresql.test.ts",
  "postgresql-archives.test.ts",
  "dns.test.ts",
].map((file) => `tests/services/${file}`);

module.exports = { ...parallel(["tests/services"], longestFirst), slow: 20_000, timeout: 120_000 };
