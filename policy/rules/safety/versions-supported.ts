import { wholeImageName } from "@isthmus/core";
import { products, type Product } from "../../data/products.ts";
import { kubernetesKind, subject, type PolicyResource } from "../../resource.ts";
import { defineRule, fail, notApplicable, unknown, type Outcome } from "../../rule.ts";
import { imagesIn } from "../../subjects/images.ts";
import { versionBrought } from "../../subjects/k3s-versions.ts";
import { endOf, flawsOf } from "../../subjects/lifecycle.ts";
import { mendedIn } from "../../subjects/pods.ts";

export const versionsSupported = defineRule({
  id: "versions-supported",
  summary: "What runs still gets fixes, and has none of the known flaws that matter in a homelab.",
  severity: "high",
  enforcement: "advisory",
  fix: "Take a version with the fix: another image or chart, or another `kubernetes.version`.",
  docs: "https://endoflife.date/",
  scope: "resource",
  objectsOnly: true,
  searches: "anywhere",
  applies: (resource) => kubernetesKind(resource) !== undefined || versionBrought(resource) !== undefined,
  check: (resource, { stack }) => {
    const today = stack.once(day);
    const found = versionsIn(resource);
    if (found.length === 0) return [notApplicable("it runs nothing of which anything is known here")];
    // Several containers may have one image.
    const each = found.filter(({ version, product }, index) =>
      found.slice(0, index).every((other) => other.version !== version || other.product !== product),
    );
    return each.flatMap((one) => (one.isOpen ? [unknown(one.key)] : judge(one, resource, today)));
  },
});

const day = (): string => new Date().toISOString().slice(0, 10);

interface Running {
  readonly product: Product;
  readonly version: string;
  /** Where it is written. */
  readonly key: string;
  readonly isOpen: boolean;
}

function versionsIn(resource: PolicyResource): readonly Running[] {
  const k3s = versionBrought(resource);
  const [kubernetes] = products;
  if (k3s !== undefined && kubernetes !== undefined)
    return [{ product: kubernetes, version: k3s.version ?? "", key: k3s.key, isOpen: k3s.isUnknown }];
  const content = Object.entries(resource.props).filter(([key]) => key !== "metadata");
  return content
    .flatMap(([key, value]) => imagesIn(key, value))
    .flatMap(({ name = "", tag = "", at, unknown: isOpen }) => {
      const product = products.find(({ images }) => images.includes(wholeImageName(name)));
      return product === undefined && !isOpen ? [] : [{ product: product ?? nothing, version: tag, key: at, isOpen }];
    });
}

const nothing: Product = { name: "", images: [], ended: {}, see: "" };

function judge({ product, version, key }: Running, resource: PolicyResource, today: string): readonly Outcome[] {
  const runs = `${subject(resource)} runs ${product.name} ${version}`;
  const told = (problem: string, see: string): Outcome => {
    const fix = `Write a newer version into \`${key}\` (${see}).`;
    return fail(`${runs}, which ${problem}`, mendedIn({ resource }, fix), { part: product.name });
  };
  const end = endOf(version, product, today);
  return [
    ...(end === undefined ? [] : [told(`has had no fixes since ${end}`, product.see)]),
    ...flawsOf(version, product).map(({ id, what, fixedIn, see }) =>
      told(`has ${id}: ${what}; it is fixed in ${fixedIn.join(" and ")}`, see),
    ),
  ];
}
