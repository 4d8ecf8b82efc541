/** Which step of the pseudocode a player is carrying out. It follows from their own view alone. */
import { decisionAt } from '../../../shared/lessons/decisions.ts';
import type { Decision } from '../../../shared/lessons/lesson.ts';
import { actIn } from '../../../shared/paxos/lessons/decisions.ts';
import { isRequest } from '../../../shared/paxos/letters.ts';
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import type { Step } from '../words/plan-steps.ts';

/** `due`: the move to make now. The line would give a marked decision away, so it is `withheld` until that is made. */
export function stepOf(
  view: PlayerView,
  due: PlayerCommand | null,
  decisions: readonly Decision[],
): Step | 'withheld' | null {
  if (due === null) return view.down ? null : lastStep(view);
  if (view.cue?.open === true || decisionAt(decisions, view.seat, actIn(due, view)) !== -1) return 'withheld';
  return due.type === 'answer' ? stepOn(view, due.re) : due.type;
}

function stepOn({ received }: PlayerView, id: string): Step | null {
  const letter = received.get(id)?.letter;
  return letter !== undefined && isRequest(letter) ? `on-${letter.kind}` : null;
}

/** The player's last move, or the wait for promises that follows a prepare. */
function lastStep(view: PlayerView): Step | null {
  const last = view.sent.at(-1);
  if (last === undefined) return null;
  if ('re' in last) return stepOn(view, last.re);
  return last.kind === 'prepare' ? 'on-promise' : last.kind;
}
