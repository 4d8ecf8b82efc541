/** 192 random bits, in the wire's encoding. A token never ends in `-` or `_`, which mail programs leave out of links. */
export function newToken(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  const token = btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_');
  return /[-_]$/.test(token) ? newToken() : token;
}
