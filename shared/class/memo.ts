/**
 * A cache for something that is computed from immutable parts of a class's state. Every change rebuilds every student's
 * view, but leaves most of those parts as they were. A result is kept for as long as its first input is.
 */
export function memo<Result>(): (inputs: readonly [object, ...unknown[]], compute: () => Result) => Result {
  const known = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly result: Result }>();
  return (inputs, compute) => {
    const last = known.get(inputs[0]);
    if (last?.inputs.every((input, i) => input === inputs[i]) === true) return last.result;
    const result = compute();
    known.set(inputs[0], { inputs, result });
    return result;
  };
}
