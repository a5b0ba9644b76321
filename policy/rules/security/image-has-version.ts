import { isOneImage } from "@isthmus/core";
import { imageRule } from "../../image-rules.ts";

export const imageHasVersion = imageRule({
  id: "image-has-version",
  summary: "Every image has a digest, or a tag that says its whole version.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Write the whole version into `image`, as `image:1.29.3` or `image:tag@sha256:…`: other tags are moved, and then nodes run different versions, or a restart is an update.",
  docs: "https://kubernetes.io/docs/concepts/containers/images/#image-names",
  judge: ({ at, name = "", tag = "", digest, inParts }) => {
    if (isOneImage({ tag, digest })) return undefined;
    // Since 10, a whole version of PostgreSQL has two numbers.
    if (/(^|\/)postgres(ql)?$/.test(name) && /^\d\d\.\d+/.test(tag)) return undefined;
    if (tag === "" && inParts) return "left";
    const problem = tag === "" ? 'has neither a tag nor a digest, which means "latest"' : `has the tag "${tag}"`;
    return {
      problem: `${problem}: a restart may bring another version, on each node another one`,
      fix: `Write the whole version, or the digest, at \`${at}\`.`,
    };
  },
});
