/** Replay links. The link is in the URL fragment (after #), which browsers do not send to servers. */
import { decodeLink } from '../../../shared/wire/altered-links.ts';
import type { Refused } from '../../../shared/wire/refusal.ts';
import type { ShareAnswers, ShareRequests } from '../../../shared/wire/shares.ts';
import { BASE } from '../browser/base.ts';
import { homeOf } from './balancer-key.ts';
import { post } from './http.ts';
import type { Offline } from './response.ts';

export type ShareReply<Name extends keyof ShareAnswers> =
  | ({ readonly ok: true } & ShareAnswers[Name])
  | Refused
  | Offline;

export function askOffer(asking: ShareRequests['shares/offer']): Promise<ShareReply<'shares/offer'>> {
  return post(`/shares/offer?home=${homeOf(asking.code)}`, asking);
}

export function makeLink(wish: ShareRequests['shares']): Promise<ShareReply<'shares'>> {
  return post(`/shares?home=${homeOf(wish.code)}`, wish);
}

/** Ignores punctuation or words that were copied along with the link. */
export function openLink(fragment: string): Promise<ShareReply<'shared'>> {
  const link = /^[\w-]+(?:\.[\w-]*[a-z\d])?/i.exec(decodeLink(fragment))?.[0] ?? fragment;
  return post('/shared', { link });
}

export function addressOf(link: string): string {
  return `${location.origin}${BASE}/replay/shared#${link}`;
}
