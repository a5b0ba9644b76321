/** An image in its parts, as far as they are written: `registry:5000/repository:tag@digest`. */
export interface ImageParts {
  /** With the registry. */
  readonly name: string;
  readonly tag?: string | undefined;
  readonly digest?: string | undefined;
}

export function parseImage(written: string): ImageParts {
  const [tagged = "", digest] = written.split("@");
  const colon = tagged.indexOf(":", tagged.lastIndexOf("/") + 1);
  return {
    name: colon < 0 ? tagged : tagged.slice(0, colon),
    ...(colon < 0 ? {} : { tag: tagged.slice(colon + 1) }),
    ...(digest === undefined ? {} : { digest }),
  };
}

/**
 * An image's name with its registry, where none is written the one that everybody means: `nginx` is `docker.io/library/nginx`.
 * https://github.com/distribution/reference/blob/3db1aa98b48733f07f2ed14ce34932afda0ade37/normalize.go (splitDockerDomain)
 */
export function wholeImageName(name: string): string {
  const [first = "", ...others] = name.replace(/^(index\.)?docker\.io\//, "").split("/");
  if (others.length === 0) return `docker.io/library/${first}`;
  return /[.:]|^localhost$/.test(first) ? name : `docker.io/${first}/${others.join("/")}`;
}

/** `version-v`, `RELEASE.`: words before a version, each with an end. In `alpine3.20.1` the version is that of something else. */
const words = "^([a-z]+[._-])*v?";
/** Three numbers, two with the time of the build or with an extension's three, or a day. */
const wholeVersion = new RegExp(
  `${words}(\\d+\\.\\d+(\\.\\d|-\\d{8}|-\\d+\\.\\d+\\.\\d)|\\d{4}-\\d\\d-\\d\\d|\\d{8})`,
  "i",
);
const commit = new RegExp(`${words}(?=[a-f]*\\d)[0-9a-f]{7,40}$`, "i");

/**
 * Whether an image is the same one tomorrow: by its digest, or by a tag that says a whole version, a day or a commit. `18`, `3.7` and `stable`
 * are moved to each new one.
 */
export function isOneImage({ tag = "", digest = "" }: Pick<ImageParts, "tag" | "digest">): boolean {
  return (
    /^(sha256:)?[0-9a-f]{64}$|^(sha512:)?[0-9a-f]{128}$/.test(digest) || wholeVersion.test(tag) || commit.test(tag)
  );
}

/** An image with its registry and its tag, as a word of a command line or as a value: nothing else looks so. */
const whole = /^(?=[^/]*[.:])[a-z0-9][a-z0-9.:-]*(\/[a-z0-9._-]+)+:[\w][\w.-]*(@sha256:[0-9a-f]{64})?$/;

/** Images that arguments and other texts name: with registry and tag, or behind a flag such as `--helper-image`. */
export function imagesToldIn(texts: readonly string[]): readonly string[] {
  const words = texts.flatMap((text) => text.split(/[\s=,]+/));
  const isTold = (word: string, index: number): boolean =>
    whole.test(word) || (/^--?[\w.-]*image$/.test(words[index - 1] ?? "") && /^[a-z0-9]/.test(word));
  return [...new Set(words.filter(isTold))];
}
