import { secret, shapes } from "@isthmus/core";
import { stringify } from "yaml";
import { z } from "zod";
import { defineApp } from "../common/define.ts";
import * as keys from "../common/shapes.ts";
import { images } from "../pins.ts";

const schema = z.strictObject({
  password: shapes.secretName.describe("The secret of this stack with the password of the user admin."),
  files: keys.volumeKey("10Gi", "the files that it serves"),
  data: keys.volumeKey("1Gi", "its users and shares"),
  ...keys.resourceKeys("256Mi", "50m"),
  ...keys.storingAppKeys,
});

const port = 8080;
const configFile = "/etc/isthmus/config.yaml";
const dataFolder = "/home/filebrowser/data";

/** https://github.com/gtsteffaniak/filebrowser/tree/v1.5.1-stable: _docker/Dockerfile, backend/common/settings */
export const filebrowser = defineApp<z.output<typeof schema>>({
  name: "filebrowser",
  summary: "FileBrowser Quantum, the successor of the archived FileBrowser, serves a folder in the browser.",
  schema,
  volumes: ({ files, data }) => ({
    files: { ...files, at: ["files"] },
    data: { ...data, hasDatabase: true, at: ["data"] },
  }),
  processes: ({ args }) => {
    const server = {
      port,
      database: `${dataFolder}/database.db`,
      cacheDir: "/tmp/cache",
      externalUrl: args.route && `https://${args.route.host}`,
      sources: [{ path: "/srv" }],
    };
    const auth = { methods: { password: { enabled: true, signup: false } } };
    return [
      {
        name: "main",
        image: keys.atVersion(images.filebrowser, args),
        user: 1000,
        resources: args,
        sizedAt: [],
        ports: { http: { port } },
        health: "/health",
        environment: { FILEBROWSER_CONFIG: configFile, FILEBROWSER_ADMIN_PASSWORD: secret(args.password) },
        files: { [configFile]: stringify({ server, auth }) },
        mounts: { files: "/srv", data: dataFolder },
      },
    ];
  },
});
