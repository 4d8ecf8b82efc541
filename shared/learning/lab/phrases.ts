export const cut = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

export const json = (value: unknown): string => cut(JSON.stringify(value), 100);

/** "A1, A2 and A3", without repetitions. */
export function listed(items: Iterable<string | number>, conjunction = 'and'): string {
  const all = [...new Set(items)].map(String);
  return all.length < 2 ? (all[0] ?? 'nobody') : `${all.slice(0, -1).join(', ')} ${conjunction} ${all.at(-1)}`;
}
