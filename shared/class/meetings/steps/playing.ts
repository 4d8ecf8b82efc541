/** Marks participation once for all of a step's games. `GameMarker` logs who took part as each game ends. */
import { closeActivity, type OpenActivity } from '../participation/counting.ts';
import { playActivity } from '../participation/turnout.ts';
import { gamesAt } from '../agenda/agenda.ts';
import type { ActivityRules } from './step-rules.ts';
import type { MeetingsState } from '../types.ts';

/** The step's activity. Elapsed time alone never makes it count if the step is optional, or the class has only returned to it. */
function open({ plan }: MeetingsState): OpenActivity | null {
  const activity = playActivity(plan, plan.at);
  const isTimed = gamesAt(plan) === plan.at && !('optional' in (plan.steps[plan.at] ?? {}));
  return activity && { activity, since: isTimed ? plan.since : null };
}

export const playActivityRules: ActivityRules = {
  kind: 'play',
  open,
  // Nobody is expected in advance: a student misses this activity only by leaving a due move unmade.
  expected: () => [],
  close: (_outline, state, now) =>
    closeActivity(state, open(state), now, { who: [...state.students.keys()], anybodyTookPart: false }, []),
  answeredBy: () => [],
  describe: () => ({ kind: 'play' }),
};
