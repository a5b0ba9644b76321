/** `compute`, worked out once for each text: the same keys, scripts and manifests come again in object after object. */
export function onceForEachText<Result>(compute: (text: string) => Result): (text: string) => Result {
  const known = new Map<string, Result>();
  return (text) => {
    if (!known.has(text)) known.set(text, compute(text));
    return known.get(text) as Result;
  };
}
