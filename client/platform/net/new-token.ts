/**
 * A new token: 192 random bits, in the encoding that the wire protocol expects. It never ends in `-` or `_`, which mail
 * and chat programs leave out of links.
 */
export function newToken(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  const token = btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_');
  return /[-_]$/.test(token) ? newToken() : token;
}
