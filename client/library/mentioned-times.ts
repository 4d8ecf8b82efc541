/** The distinct times that a text of events mentions. A rare time late in a very long game may be missed. */
const VALUE = /"value":\s*"((?:[^"\\]|\\.){1,40})"/g;
const LOOKED_AT = 1 << 20;
const TIMES = 12;

export function timesIn(text: string): readonly string[] {
  const times = new Set<string>();
  for (const [, time = ''] of text.slice(0, LOOKED_AT).matchAll(VALUE)) {
    times.add(time);
    if (times.size === TIMES) break;
  }
  return [...times];
}
