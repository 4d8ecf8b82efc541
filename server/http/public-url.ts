/** Reads PUBLIC_URL: the address that the server gives out, where a tunnel or a proxy stands in front of it. */
import { basePathFrom, isBasePath } from './base-path.ts';

export interface SiteAddress {
  /** The path under which the page is reached; empty at the root. */
  readonly base: string;
  /** The home page's public address, which ends in `base` and has no final slash. Null if none is set. */
  readonly publicUrl: string | null;
}

/** Stricter than URLs, which allow quotation marks, because the address is written into the page's HTML. */
const HOST_NAME = /^([\w-]+\.)*[\w-]+\.?$|^\[[\da-f:]+\]$/;
/** compose.https.yaml puts `https://` before DOMAIN, which may have been given with a scheme too. */
const REPEATED_SCHEME = /^https?:\/\/https?(:\/|\/\/)/i;
const WILDCARDS: readonly string[] = ['0.0.0.0', '[::]'];

/** Without BASE, the base path is that of PUBLIC_URL. */
export function siteAddressFrom(env: NodeJS.ProcessEnv): SiteAddress {
  const baseText = env['BASE']?.trim() ?? '';
  const base = basePathFrom(baseText);
  const text = env['PUBLIC_URL']?.trim() ?? '';
  if (text === '') return { base, publicUrl: null };
  const { origin, pathname } = parse(text);
  const path = pathname.replace(/\/+$/, '');
  if (baseText !== '' && path !== base) {
    throw new Error(
      `PUBLIC_URL is ${origin}${path}, but BASE is ${base || '/'}. Set PUBLIC_URL=${origin}${base}, or unset BASE.`,
    );
  }
  return { base: path, publicUrl: origin + path };
}

function parse(text: string): URL {
  const url = /^https?:\/\/[^\s/\\]\S*$/i.test(text) && URL.canParse(text) ? new URL(text) : null;
  // This error omits the address, because it may contain a password.
  if (text.includes('@')) throw new Error('PUBLIC_URL must not contain a user name or a password.');
  const fault = (advice: string): Error => new Error(`PUBLIC_URL can't be "${text}". ${advice}`);
  if (REPEATED_SCHEME.test(text))
    throw fault(
      'It begins with https:// or http:// more than once. With Docker Compose, leave that out of DOMAIN, as in DOMAIN=paxos.example.org.',
    );
  if (url === null || !HOST_NAME.test(url.hostname))
    throw fault('Give one whole address that begins with https:// or http://, such as https://paxos.example.org.');
  if (WILDCARDS.includes(url.hostname) || url.port === '0') throw fault('Give the address that students will open.');
  if (/[?#]/.test(text) || !isBasePath(url.pathname.replace(/\/+$/, '')))
    throw fault(`Give the home page's address, such as ${url.origin} or ${url.origin}/paxos, with no ? or #.`);
  return url;
}
