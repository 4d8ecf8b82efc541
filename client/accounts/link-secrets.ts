/** Holds the secret of a personal or an instructor's link, from reading the URL until the user decides to use it. */
import { COPY } from '../platform/browser/game-copy.ts';
import { decodeLink } from '#shared/wire/altered-links.ts';
import { keysUnder, tabStorage } from '../platform/browser/storage.ts';
import type { Failure } from '../platform/net/retry-when-busy.ts';

const TOKEN_LENGTH = 32;

/**
 * The secret in a link. Ignores punctuation or words that were copied along with the link. The secret may be shorter than
 * a token, because earlier releases made links that end in `-` or `_`, and mail programs drop those.
 */
export function secretIn(link: string): string | null {
  return /#([\w-]{29,32})[-_]*(?![\w-])/.exec(decodeLink(link))?.[1] ?? null;
}

function tokensFor(secret: string): readonly string[] {
  return secret.length < TOKEN_LENGTH ? ['-', '_'].flatMap((last) => tokensFor(secret + last)) : [secret];
}

/** Tries each token that the secret may be a truncation of, until the reply is anything but the refusal `wrong`. */
export async function tryTokens<Reply extends { readonly ok: true } | Failure>(
  secret: string,
  wrong: Failure['code'],
  ask: (token: string) => Promise<Reply>,
): Promise<Reply> {
  const [first = secret, ...others] = tokensFor(secret);
  let reply = await ask(first);
  for (const token of others) if (!reply.ok && reply.code === wrong) reply = await ask(token);
  return reply;
}

/** `secret` is null if the link was damaged on its way. */
export interface OpenedLink {
  readonly secret: string | null;
}

const keyOf = (kind: 'class' | 'desk', code: string): string => `opened-link/${kind}/${code}`;

/**
 * The link that this tab was opened with, if any. Its secret leaves the address bar, which others may see, and stays in
 * the tab until `forgetOpenedLink`, so that a reload doesn't lose it.
 */
export function takeOpenedLink(kind: 'class' | 'desk', code: string): OpenedLink | null {
  const { hash } = location;
  // `#content` is the target of the skip link, and a replay's fragment begins with its copy or its side lines.
  // Some sites add a fragment without any letters.
  if (hash === '#content' || hash.startsWith('#~') || hash.startsWith(`#${COPY}`) || !/[a-z\d]/i.test(hash)) {
    const secret = tabStorage.recall(keyOf(kind, code));
    return secret === null ? null : { secret };
  }
  const secret = secretIn(hash);
  history.replaceState(history.state, '', location.pathname + location.search);
  if (secret === null) forgetOpenedLink(kind, code);
  else tabStorage.remember(keyOf(kind, code), secret);
  return { secret };
}

export function forgetOpenedLink(kind: 'class' | 'desk', code: string): void {
  tabStorage.forget(keyOf(kind, code));
}

export function forgetOpenedDashboardLinks(): void {
  for (const key of keysUnder(keyOf('desk', ''))) tabStorage.forget(key);
}
