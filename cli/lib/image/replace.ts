import { isAlias, isScalar, parseAllDocuments, visit, type Scalar } from "yaml";
import { imageReference } from "../registry/image-reference.ts";

/** An image without its version, the same however it is written. */
export function repositoryOf(image: string): string {
  const { host, repository } = imageReference(image);
  return `${host}/${repository}`;
}

/**
 * Writes `image` wherever a key `image` of a YAML or JSON text has a version of the same repository. Every other byte stays.
 * @returns the new text, and what stood at those places
 */
export function replaceImage(
  text: string,
  image: string,
): { readonly text: string; readonly former: readonly string[] } {
  const places = imagesIn(text).filter(({ value }) => repositoryOf(String(value)) === repositoryOf(image));
  const replaced = places.reduceRight((whole, { range, value }) => {
    const [start = 0, end = 0] = range ?? [];
    const written = whole.slice(start, end);
    // JSON may have its slashes escaped.
    const next = written.includes(String(value)) ? written.replace(String(value), image) : JSON.stringify(image);
    return whole.slice(0, start) + next + whole.slice(end);
  }, text);
  return { text: replaced, former: places.map(({ value }) => String(value)) };
}

/** In the order of the text; one that has an anchor once. */
function imagesIn(text: string): readonly Scalar[] {
  const found = new Set<Scalar>();
  for (const document of parseAllDocuments(text)) {
    visit(document, {
      Pair: (_, { key, value }) => {
        const node = isAlias(value) ? value.resolve(document) : value;
        if (isScalar(key) && key.value === "image" && isScalar(node)) found.add(node);
      },
    });
  }
  return [...found].sort((one, other) => (one.range?.[0] ?? 0) - (other.range?.[0] ?? 0));
}
