/**
 * A keyring is a copy of the stored entries with which a browser gets into its classes. The server puts it in a cookie,
 * because Safari deletes what scripts have stored after a week without a visit.
 */
export type Keyring = Readonly<Record<string, string>>;

export const KEYRING_PATHS = { save: '/keyring/save', restore: '/keyring/restore' } as const;

/** The most bytes of JSON. By default, nginx refuses a response whose headers exceed 4 kB in all. */
export const KEYRING_BYTES = 1800;

export function fitsInCookie(keyring: Keyring): boolean {
  return new TextEncoder().encode(JSON.stringify(keyring)).length <= KEYRING_BYTES;
}

/**
 * The names of the cookies with the encrypted keyring and with its key. They include the site's origin and base path,
 * because a host's cookies are shared by all its ports and schemes. client/public/early.js builds the key's name too.
 */
export function cookieNamesAt(site: string): { readonly keyring: string; readonly key: string } {
  const suffix = encodeURIComponent(site);
  return { keyring: `keyring.${suffix}`, key: `key.${suffix}` };
}

/** `cookies`: a Cookie header, or `document.cookie`. */
export function cookieIn(cookies: string, name: string): string | null {
  const pair = cookies.split(/; */).find((one) => one.startsWith(`${name}=`));
  return pair?.slice(name.length + 1) ?? null;
}
