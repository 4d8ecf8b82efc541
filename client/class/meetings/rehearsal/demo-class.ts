/** A demo is a rehearsal that goes to its games by itself. Only the browser that opened it knows that it is one. */
import { recall, remember } from '#client/platform/browser/storage.ts';
import { forgetOwnClass } from '#client/accounts/instructor-credentials.ts';
import { openClass } from '../../people/access/open-class.ts';
import { forgetVisit } from '#client/accounts/recent-visits.ts';
import type { Reply } from '#client/platform/net/response.ts';

export const markAsDemo = (code: string): void => void remember(`demo/${code}`, 'on');

export const isDemo = (code: string): boolean => recall(`demo/${code}`) !== null;

/** Opens a demo for somebody who has no class yet. It isn't listed among their classes. */
export async function openDemo(password: string): Promise<Reply<'openClass'>> {
  const reply = await openClass(password, undefined, { rehearsal: true });
  if (!reply.ok) return reply;
  markAsDemo(reply.code);
  forgetOwnClass(reply.code);
  forgetVisit(reply.code);
  return reply;
}
