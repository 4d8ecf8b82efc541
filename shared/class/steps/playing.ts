/** The activity of a step whose games count as one. `GameMarker` logs who took part as each game ends. */
import { closing, type OpenActivity } from '../marks/counting.ts';
import type { ClassState } from '../model/class.ts';
import { playActivity } from '../state/turnout.ts';
import { gamesAt } from '../model/plan.ts';
import type { ActivityRules } from './step-rules.ts';

/** Time alone never makes an optional step count, nor one to which the class has only returned. */
function open({ plan }: ClassState): OpenActivity | null {
  const activity = playActivity(plan, plan.at);
  const isTimed = gamesAt(plan) === plan.at && !('optional' in (plan.steps[plan.at] ?? {}));
  return activity && { activity, since: isTimed ? plan.since : null };
}

export const playing: ActivityRules = {
  kind: 'play',
  open,
  // Only a student who left a move undone has missed it.
  expected: () => [],
  close: (_outline, state, now) =>
    closing(state, open(state), now, { who: [...state.students.keys()], anybodyTookPart: false }, []),
  answeredBy: () => [],
  describe: () => ({ kind: 'play' }),
};
