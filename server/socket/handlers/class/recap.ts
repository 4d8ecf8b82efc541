/** Handlers for the replay of a sitting, and for how each meeting's games ended. */
import { refused } from '#shared/wire/refusal.ts';
import type { Handlers } from '../../caller.ts';
import { asInstructor } from './base/preconditions.ts';
import { gameResultsView } from '#shared/host/class/recap/game-results.ts';
import { recapView } from '#shared/host/class/recap/views.ts';

export const RECAP_HANDLERS = {
  recap: asInstructor(async (classroom, { meeting, sitting }, caller) => {
    const teacher = classroom.team.find(caller.class?.subscriber.teacher);
    if (teacher === null) return refused('not-instructor');
    const recap = await recapView(classroom, teacher, meeting, sitting);
    return recap === null ? refused('unknown-meeting') : { ok: true, recap };
  }),

  gameResults: asInstructor(async (classroom, _, caller) => {
    const teacher = classroom.team.find(caller.class?.subscriber.teacher);
    if (teacher === null) return refused('not-instructor');
    return { ok: true, ...(await gameResultsView(classroom, teacher)) };
  }),
} satisfies Partial<Handlers>;
