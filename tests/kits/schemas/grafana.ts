/**
 * What Grafana takes as provisioning files. It publishes no schema of them and ignores fields that it does not know, so these are the fields of its own
 * types, in https://github.com/grafana/grafana: `pkg/services/provisioning/{datasources,dashboards}/types.go`, and for links
 * `packages/grafana-o11y-ds-frontend/src/TraceTo{Logs,Metrics}/` and the Loki plugin's `DerivedFieldConfig`.
 */
import { z } from "zod";

/** `interpolateValue` in `pkg/services/provisioning/values/values.go`: only `$$` stays a dollar sign. */
const text = z
  .string()
  .refine((one) => !/\$[\w{]/.test(one.replaceAll("$$", "")), "Grafana would read a variable of the environment there");
const map = z.record(z.string(), z.unknown());
const some = <Shape extends z.ZodRawShape>(shape: Shape) => z.strictObject(shape).partial();

const ofSpan = {
  datasourceUid: text,
  tags: z.array(z.strictObject({ key: text, value: text.optional() })),
  spanStartTimeShift: text,
  spanEndTimeShift: text,
};

/** Each plugin has its own; these are those of the plugins in use. */
const jsonData = some({
  httpMethod: text,
  timeInterval: text,
  handleGrafanaManagedAlerts: z.boolean(),
  implementation: text,
  derivedFields: z.array(some({ name: text, matcherRegex: text, matcherType: text, url: text, urlDisplayLabel: text, datasourceUid: text })),
  tracesToLogsV2: some({ ...ofSpan, filterByTraceID: z.boolean(), filterBySpanID: z.boolean(), customQuery: z.boolean(), query: text }),
  tracesToMetrics: some({ ...ofSpan, queries: z.array(some({ name: text, query: text })) }),
});

const dataSource = some({
  orgId: z.int(),
  version: z.int(),
  name: text,
  type: text,
  uid: text,
  access: z.enum(["proxy", "direct"]),
  url: text,
  user: text,
  database: text,
  basicAuth: z.boolean(),
  basicAuthUser: text,
  withCredentials: z.boolean(),
  isDefault: z.boolean(),
  correlations: z.array(map),
  jsonData,
  secureJsonData: z.record(z.string(), text),
  editable: z.boolean(),
}).required({ name: true, type: true });

const provider = some({
  name: text,
  type: z.literal("file"),
  orgId: z.int(),
  folder: text,
  folderUid: text,
  editable: z.boolean(),
  options: z.strictObject({ path: text, foldersFromFilesStructure: z.boolean().optional() }),
  disableDeletion: z.boolean(),
  updateIntervalSeconds: z.int(),
  allowUiUpdates: z.boolean(),
}).required({ name: true, options: true });

/** What is wrong with a file of dashboard providers. */
export function providerProblems(file: unknown): readonly string[] {
  const { error } = z.strictObject({ apiVersion: z.literal(1), providers: z.array(provider).min(1) }).safeParse(file);
  return error === undefined ? [] : [z.prettifyError(error)];
}

/** What is wrong with a file of data sources: its fields, more than one default (Grafana does not start), and links that lead nowhere. */
export function dataSourceProblems(file: unknown): readonly string[] {
  const { data, error } = z.strictObject({ apiVersion: z.literal(1), datasources: z.array(dataSource) }).safeParse(file);
  if (error !== undefined) return [z.prettifyError(error)];
  const all = data.datasources;
  const defaults = all.filter(({ isDefault }) => isDefault).length;
  const links = all.flatMap(({ jsonData: { derivedFields = [], tracesToLogsV2, tracesToMetrics } = {} }) => [
    ...derivedFields.map(({ datasourceUid }) => ({ uid: datasourceUid, type: "tempo" })),
    { uid: tracesToLogsV2?.datasourceUid, type: "loki" },
    { uid: tracesToMetrics?.datasourceUid, type: "prometheus" },
  ]);
  return [
    ...(defaults > 1 ? [`${defaults} are the default`] : []),
    ...links
      .filter(({ uid, type }) => uid !== undefined && !all.some((one) => one.uid === uid && one.type === type))
      .map(({ uid = "", type }) => `no data source of type ${type} has the uid ${uid}`),
  ];
}
