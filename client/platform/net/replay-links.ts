/** Replay links. The link is in the URL fragment (after #), which browsers do not send to servers. */
import { decodeLink } from '#shared/wire/altered-links.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { ShareOptions, ShareAnswers, ShareRequests } from '#shared/wire/shares.ts';
import { balancerKeyOf } from './balancer-key.ts';
import { post } from './http.ts';
import type { Offline } from './response.ts';

export type ShareReply<Name extends keyof ShareAnswers> =
  | ({ readonly ok: true } & ShareAnswers[Name])
  | Refused
  | Offline;

/** How long answers are cached. A whole class may share one IP address's rate limit, but a host may release a game meanwhile. */
const FRESH_MS = { 'shares/offer': 60_000, shares: 3_600_000 };

const answers = new Map<
  string,
  { readonly at: number; readonly reply: Promise<{ ok: boolean } & Partial<ShareOptions>> }
>();

/** Asks what may be shared, or for a link. Only an answer that leads to a link is cached. */
export async function askShare<Name extends keyof typeof FRESH_MS>(
  name: Name,
  request: ShareRequests[Name],
): Promise<ShareReply<Name>> {
  const key = JSON.stringify(request);
  let answer = answers.get(key);
  if (answer === undefined || Date.now() - answer.at > FRESH_MS[name]) {
    answer = { at: Date.now(), reply: post(`/${name}?home=${balancerKeyOf(request.code)}`, request) };
    answers.set(key, answer);
  }
  const reply = await answer.reply;
  if (!reply.ok || reply.seats?.length === 0 || reply.days?.length === 0) answers.delete(key);
  return reply as ShareReply<Name>;
}

/** Ignores punctuation or words that were copied along with the link. */
export function openReplayLink(fragment: string): Promise<ShareReply<'shared'>> {
  const link = /^[\w-]+(?:\.[\w-]*[a-z\d])?/i.exec(decodeLink(fragment))?.[0] ?? fragment;
  return post('/shared', { link });
}
