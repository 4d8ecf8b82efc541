/** A rehearsal is a separate class, so that its simulated students never appear among the real ones. */
import { forget, recall, remember } from '../../browser/storage.ts';
import { forgetOwnClass, openClass } from '../../net/instructor-credentials.ts';
import type { Reply } from '../../net/response.ts';
import { defaultSettings } from '../../../shared/room/settings.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';

const keyOf = (code: string): string => `rehearsal/${code}`;

/** The code of the real class that this one rehearses. Null if this class is real. */
export function rehearsedIn(code: string): string | null {
  return recall(keyOf(code));
}

export async function openRehearsal(
  { code: real, plan, settings }: Pick<DeskView, 'code' | 'plan' | 'settings'>,
  password: string,
): Promise<Reply<'openClass'>> {
  const reply = await openClass(password, plan.steps, { ...settings, room: defaultSettings(settings.room) });
  if (reply.ok) {
    remember(keyOf(reply.code), real);
    forgetOwnClass(reply.code);
  }
  return reply;
}

export function endRehearsal(code: string): void {
  forget(keyOf(code));
}
