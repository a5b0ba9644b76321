import type { Parameters } from "@isthmus/remote/script";
import { alertRules, folder, local, nginxConfig, prometheusConfig } from "./configuration.ts";
import { witnessPort, type WitnessPlan } from "./plan.ts";

/** One of the distribution's programs, as a unit of ours. */
interface Program {
  readonly name: string;
  /** The package, and its own unit, which would listen on every address. */
  readonly package: string;
  readonly command: readonly string[];
  readonly settings: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  /** Answers once it runs. */
  readonly url: string;
}

const unitName = (name: string): string => `isthmus-witness-${name}`;
const stateOf = (name: string): string => `/var/lib/${unitName(name)}`;
const onlyWith = (...addresses: string[]) => [
  "IPAddressDeny=any",
  `IPAddressAllow=${["localhost", ...addresses].join(" ")}`,
];

/** In a folder that only root may enter; systemd hands it to the unit. */
const secretFile = `${folder}/private/alertmanager.yaml`;

const ofPrometheus = (name: keyof typeof local, program: string, flags: readonly string[]) => ({
  name,
  package: program,
  command: [`/usr/bin/${program}`, `--web.listen-address=${local[name]}`, ...flags],
  url: `http://${local[name]}/-/ready`,
});

const alertmanager: Program = {
  ...ofPrometheus("alertmanager", "prometheus-alertmanager", [
    "--config.file=${CREDENTIALS_DIRECTORY}/config",
    `--storage.path=${stateOf("alertmanager")}`,
    "--cluster.listen-address=",
  ]),
  settings: [`LoadCredential=config:${secretFile}`],
};

const pushgateway: Program = {
  ...ofPrometheus("pushgateway", "prometheus-pushgateway", [`--persistence.file=${stateOf("pushgateway")}/heartbeats`]),
  settings: onlyWith(),
};

const prometheus = (plan: WitnessPlan): Program => ({
  ...ofPrometheus("prometheus", "prometheus", [
    `--config.file=${folder}/prometheus.yaml`,
    `--storage.tsdb.path=${stateOf("prometheus")}`,
    "--storage.tsdb.retention.time=2d",
  ]),
  settings: onlyWith(),
  files: { [`${folder}/prometheus.yaml`]: prometheusConfig(plan), [`${folder}/rules.yaml`]: alertRules(plan) },
});

const nginx = (plan: WitnessPlan): Program => ({
  name: "nginx",
  package: "nginx",
  command: ["/usr/sbin/nginx", "-e stderr", `-p ${stateOf("nginx")}`, `-c ${folder}/nginx.conf`],
  settings: onlyWith(plan.overlay, ...plan.sites.flatMap(({ addresses }) => addresses)),
  files: { [`${folder}/nginx.conf`]: nginxConfig(plan) },
  url: `http://${plan.overlay}:${witnessPort}/`,
});

/** `DynamicUser` also makes the file system read-only. https://www.freedesktop.org/software/systemd/man/252/systemd.exec.html */
const sandbox = [
  ...["DynamicUser", "PrivateDevices", "PrivateUsers", "LockPersonality", "MemoryDenyWriteExecute"].map(on),
  ...["Home", "Clock", "ControlGroups", "Hostname", "KernelLogs", "KernelModules", "KernelTunables"].map((what) =>
    on(`Protect${what}`),
  ),
  ...["RestrictNamespaces", "RestrictRealtime"].map(on),
  "CapabilityBoundingSet=",
  "ProtectProc=invisible",
  "RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX",
  "SystemCallArchitectures=native",
  "SystemCallFilter=@system-service",
  "SystemCallErrorNumber=EPERM",
  "UMask=0077",
];

function on(setting: string): string {
  return `${setting}=yes`;
}

/** It is started again without a limit: after a boot, nginx fails until the overlay is up. */
const unitText = ({ name, command, settings }: Program): string => `[Unit]
Description=The witness's ${name} (Isthmus)
After=network.target
StartLimitIntervalSec=0

[Service]
Type=exec
ExecStart=${command.join(" ")}
Restart=always
RestartSec=5
StateDirectory=${unitName(name)}
${[...settings, ...sandbox].join("\n")}

[Install]
WantedBy=multi-user.target`;

/** The parameters of `witness.sh`. */
export function witnessParameters(plan: WitnessPlan): Parameters {
  const programs = [alertmanager, pushgateway, nginx(plan), prometheus(plan)];
  const files = programs.flatMap((program) => {
    const unit = unitName(program.name);
    const all = { ...program.files, [`/etc/systemd/system/${unit}.service`]: unitText(program) };
    return Object.entries(all).map(([path, text]) => ({ path, text, unit }));
  });
  return {
    ADDRESS: plan.overlay,
    PACKAGES: programs.map((program) => program.package),
    UNITS: programs.map(({ name }) => unitName(name)),
    URLS: programs.map(({ url }) => url),
    FILES: files.map(({ path }) => path),
    TEXTS: files.map(({ text }) => text),
    READERS: files.map(({ unit }) => unit),
    SECRET_FILE: secretFile,
    ALERTMANAGER: `http://${local.alertmanager}`,
    REBOOT: plan.reboot,
    HARDEN_SSH: plan.hardenSsh,
    TRIAL_SECONDS: 60,
  };
}
