import { isUnknown } from "@isthmus/core";
import { kubernetesKind, listAt, releaseType, subject, textAt, type PolicyResource } from "./resource.ts";
import {
  defineRule,
  fail,
  notApplicable,
  notSeen,
  pass,
  unknown,
  type Outcome,
  type Rule,
  type RuleDefinition,
} from "./rule.ts";
import { imagesIn, type ImageUse } from "./subjects/images.ts";
import { mayRunPods } from "./subjects/pods.ts";
import { pathText, unknownsIn } from "./walk.ts";

/** What is wrong with an image, as the end of a sentence, and the fix. */
interface ImageFault {
  readonly problem: string;
  readonly fix: string;
}

type OfImages<Settings> = Omit<RuleDefinition<Settings>, "scope" | "objectsOnly" | "applies" | "check"> & {
  /** `left`: the chart or the operator fills in what decides it. */
  readonly judge: (image: ImageUse, settings: Settings) => ImageFault | "left" | undefined;
};

/** A rule about images, wherever they are named: in objects, in arguments, and in the values of charts whose objects nobody knows. */
export function imageRule<Settings = unknown>({ judge, ...facts }: OfImages<Settings>): Rule {
  return defineRule<Settings>({
    ...facts,
    scope: "resource",
    applies: (resource) =>
      resource.type === releaseType ? resource.objectsSeen !== true : kubernetesKind(resource) !== undefined,
    check: (resource, { settings }) => {
      const { images, others } = resource.type === releaseType ? ofValues(resource) : ofObject(resource);
      const judged = images.map((image): Outcome => {
        if (image.unknown) return unknown(image.at);
        const fault = judge(image, settings);
        if (fault === undefined) return pass;
        if (fault === "left") return notSeen(`${subject(resource)}: who reads ${image.at} decides it`);
        const what = image.name === undefined ? image.at : `image ${image.name}`;
        return fail(`${subject(resource)}: ${what} ${fault.problem}`, fault.fix, { part: what });
      });
      return [...judged, ...others];
    },
  });
}

interface Found {
  readonly images: readonly ImageUse[];
  readonly others: readonly Outcome[];
}

/** Values say as much as somebody wrote down; the chart has images of its own beside them. */
function ofValues({ props }: PolicyResource): Found {
  const { values } = props;
  if (isUnknown(values)) return { images: [], others: [unknown("values")] };
  const files = listAt(props, "valueYamlFiles").length > 0 ? [unknown("the contents of valueYamlFiles")] : [];
  const chart = ["chart", textAt(props, "chart"), textAt(props, "version")].filter((one) => one !== undefined);
  const others = notSeen(`which other images ${chart.join(" ")} runs is not known here`);
  return { images: imagesIn("values", values), others: [...files, others] };
}

function ofObject(resource: PolicyResource): Found {
  if (!mayRunPods(resource)) return { images: [], others: [notApplicable("it runs nothing")] };
  const content = Object.entries(resource.props).filter(([key]) => key !== "metadata");
  const images = content.flatMap(([key, value]) => imagesIn(key, value));
  const open = content.flatMap(([key, value]) => unknownPods(key, value));
  return { images, others: images.length + open.length === 0 ? [notApplicable("it names no image")] : open };
}

/** Parts that hold containers or what they are told. */
const holding = new Set(["spec", "template", "containers", "initContainers", "command", "args"]);

const unknownPods = (root: string, value: unknown): readonly Outcome[] =>
  unknownsIn(value)
    .filter(({ keys }) => holding.has(keys.findLast((key) => !key.startsWith("[")) ?? root))
    .map(({ keys }) => unknown(pathText(root, keys)));
