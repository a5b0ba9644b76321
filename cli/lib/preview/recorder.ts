import { isUnknown } from "@pulumi/pulumi/output.js";
import { MockMonitor } from "@pulumi/pulumi/runtime/mocks.js";
import type { PolicyResource, Props, ResourceOptions } from "../../../policy/resource.ts";

/** What the engine's monitor is told when a resource is registered, as much of it as is recorded. */
interface RegisterRequest {
  getParent(): string;
  getType(): string;
  getName(): string;
  getDependenciesList(): string[];
  getProtect(): boolean | undefined;
  getIgnorechangesList(): string[];
  getVersion(): string;
  getObject(): { toJavaScript(): unknown } | undefined;
  getProvider(): string;
  getReplaceonchangesList(): string[];
  getReplacementTrigger(): { toJavaScript(): unknown } | undefined;
  getAliasurnsList(): string[];
}

type Respond = (error: unknown, response: { getUrn(): string } | undefined) => void;

/** What the program states of a resource beside its inputs: https://www.pulumi.com/docs/iac/concepts/resources/options/ */
export interface RecordedOptions extends ResourceOptions {
  /** URN of its provider. Absent: the default one of its package. */
  readonly provider?: string;
  readonly replaceOnChanges?: readonly string[];
  readonly replacementTrigger?: unknown;
  /** URNs that it had in former releases. */
  readonly aliases?: readonly string[];
}

/** A resource that the program registered. */
export interface Recorded extends PolicyResource {
  /** URNs of what it comes after. */
  readonly dependsOn: readonly string[];
  readonly options: RecordedOptions;
}

/** Answers to the calls that a program makes of the engine. */
export type Calls = Readonly<Record<string, (inputs: Props) => Record<string, unknown>>>;

/**
 * Stands in the engine's place: records what a program registers, with its parent, and answers with what can be known
 * without a deployment. A call that nobody foresaw is an error.
 */
export class Recorder extends MockMonitor {
  readonly recorded: Recorded[] = [];

  constructor(calls: Calls) {
    super({
      newResource: ({ type, name, inputs, custom }) => ({
        id: custom === false ? undefined : `${name}-id`,
        state: { ...(inputs as Props), ...deployedState(type, name, inputs as Props) },
      }),
      call: ({ token, inputs }) => {
        const answer = calls[token];
        if (answer === undefined) throw new Error(`the program called ${token}, which preview does not know`);
        return answer(inputs as Props);
      },
    });
  }

  override async registerResource(request: RegisterRequest, respond: Respond): Promise<void> {
    const parent = request.getParent();
    await super.registerResource(request, (error: unknown, response: { getUrn(): string } | undefined) => {
      if (response !== undefined) {
        this.recorded.push({
          type: request.getType(),
          name: request.getName(),
          urn: response.getUrn(),
          ...(parent === "" ? {} : { parent }),
          props: { ...(request.getObject()?.toJavaScript() as Props | undefined), ...pluginVersion(request) },
          dependsOn: request.getDependenciesList(),
          options: optionsOf(request),
        });
      }
      respond(error, response);
    });
  }
}

/** The engine keeps the version of its plugin among a provider's own inputs. */
function pluginVersion(request: RegisterRequest): Props {
  const version = request.getVersion();
  return request.getType().startsWith("pulumi:providers:") && version !== "" ? { version } : {};
}

function optionsOf(request: RegisterRequest): RecordedOptions {
  // Behind the URN of a provider stands its id.
  const provider = request.getProvider().split("::").slice(0, -1).join("::");
  const trigger = request.getReplacementTrigger()?.toJavaScript();
  const list = (name: keyof RecordedOptions, all: readonly string[]): Partial<RecordedOptions> =>
    all.length === 0 ? {} : { [name]: all };
  return {
    protect: request.getProtect() ?? false,
    ignoreChanges: request.getIgnorechangesList(),
    ...(provider === "" ? {} : { provider }),
    ...list("replaceOnChanges", request.getReplaceonchangesList()),
    ...(trigger === undefined || trigger === "" ? {} : { replacementTrigger: trigger }),
    ...list("aliases", request.getAliasurnsList()),
  };
}

/** What only a deployment knows, as text that says so. */
function deployedState(type: string, name: string, inputs: Props): Record<string, unknown> {
  const known = (what: string): string => `(${what} of ${name}: known after up)`;
  switch (type) {
    case "random:index/randomPassword:RandomPassword":
      return { result: known("password"), bcryptHash: known("hash") };
    case "pulumi:index:Stash":
      // It keeps what the first run gave it, which is not what this one gives: lists are empty, so that nothing seems to change with them.
      if (isUnknown(inputs["input"])) return { output: known("value") };
      return { output: Array.isArray(inputs["input"]) ? [] : inputs["input"] };
    case "tls:index/privateKey:PrivateKey":
      return {
        privateKeyPem: known("private key"),
        privateKeyOpenssh: known("private key"),
        publicKeyOpenssh: known("public key"),
        publicKeyPem: known("public key"),
      };
    case "tls:index/selfSignedCert:SelfSignedCert":
      return { certPem: known("certificate") };
    case "command:local:Command":
    case "command:remote:Command":
      return { stdout: known("output"), stderr: "" };
    default:
      return {};
  }
}
