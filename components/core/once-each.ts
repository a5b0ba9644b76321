/** `compute`, worked out once for each object that it is asked of, and forgotten with it: for what many ask of the same one. */
export function onceEach<Of extends object, Result>(compute: (of: Of) => Result): (of: Of) => Result {
  const known = new WeakMap<Of, { readonly result: Result }>();
  return (of) => {
    const found = known.get(of);
    if (found !== undefined) return found.result;
    const result = compute(of);
    known.set(of, { result });
    return result;
  };
}
