/** Opens a room for a lesson in one click, with the learner in one seat and bots in the others. */
import type { Lesson } from '../../shared/lessons/lesson.ts';
import type { Role } from '../../shared/lessons/goals.ts';
import { settingsOf } from '../../shared/lessons/settings-of.ts';
import { m } from '../i18n/generated/messages.js';
import { recallName } from '../net/credentials.ts';
import type { Reply } from '../net/response.ts';
import { playWithBots } from '../net/join-requests.ts';

/** `own`: the lesson is not built in. */
export function beginLesson(lesson: Lesson, role: Role, own: boolean, name = recallName()): Promise<Reply<'open'>> {
  const player = name.trim() === '' ? m.home_player() : name;
  return playWithBots(player, role === 'red' ? null : role, settingsOf(lesson, own));
}
