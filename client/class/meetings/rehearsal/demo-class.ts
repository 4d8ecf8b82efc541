/** A demo is a rehearsal that goes to its games by itself. Only the browser that opened it knows that it is one. */
import { recall, remember } from '#client/platform/browser/storage.ts';
import { forgetOwnClass, rememberLatestDemo } from '#client/accounts/instructor-credentials.ts';
import { openClass } from '../../people/access/open-class.ts';
import { forgetVisit } from '#client/accounts/recent-visits.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import type { Reply } from '#client/platform/net/response.ts';

const WITH_PAST = 'past';

export const markAsDemo = (code: string): void => void remember(`demo/${code}`, 'on');

export const isDemo = (code: string): boolean => recall(`demo/${code}`) !== null;

/** False for the demo of a class's own agenda, which opens in its first meeting. */
export const hasPast = (code: string): boolean => recall(`demo/${code}`) === WITH_PAST;

/** Opens the class that is in its third week. It isn't listed among the visitor's classes. `real`: the class to return to. */
export async function openDemo(password: string, real?: string): Promise<Reply<'openClass'>> {
  const reply = await openClass(password, { demo: language.locale });
  if (!reply.ok) return reply;
  remember(`demo/${reply.code}`, WITH_PAST);
  if (real !== undefined) remember(`rehearsal/${reply.code}`, real);
  rememberLatestDemo(reply.code);
  forgetOwnClass(reply.code);
  forgetVisit(reply.code);
  return reply;
}
