/** A unique id. It uses getRandomValues, because randomUUID is missing when a classroom's server uses plain http. */
export function newId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
