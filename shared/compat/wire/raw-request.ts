/** Reading and changing a request that has yet to be validated, and so may be any JSON value. */

export type Raw = Readonly<Record<string, unknown>>;

export const isRaw = (value: unknown): value is Raw =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Changes the objects that this path of fields leads to. A list on the way stands for each of its objects. */
export function changedAt(value: unknown, path: readonly string[], change: (found: Raw) => Raw): unknown {
  if (Array.isArray(value)) return value.map((one: unknown) => (isRaw(one) ? changedAt(one, path, change) : one));
  if (!isRaw(value)) return value;
  const [field, ...rest] = path;
  if (field === undefined) return change(value);
  return field in value ? { ...value, [field]: changedAt(value[field], rest, change) } : value;
}
