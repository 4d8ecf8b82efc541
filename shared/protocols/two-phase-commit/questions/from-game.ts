/** Turns a decision in a real game into a question about what that seat had read. The game's referee supplies the key. */
import { Dice } from '#shared/engine/game/dice.ts';
import { letterSentBy } from '#shared/engine/game/events.ts';
import type { Setting } from '#shared/engine/game/header.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { acceptorsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { GameEvent } from '../events.ts';
import type { LetterKind } from '../letters.ts';
import { OFFICER } from '../outline.ts';
import { isProtocolEvent } from '../record.ts';
import { advance, newReferee, seatIn } from '../referee.ts';
import { findingOn, isInDoubt, type Effect } from '../rules.ts';
import { keyReason, ALL_VOTES_BELIEFS, IN_DOUBT_BELIEFS, mayDecide } from './forms.ts';
import { questionOf } from './generate.ts';
import type { HistoryEntry, Question } from './question.ts';

/** Longer positions don't fit on a projector. */
const MAX_HISTORY = 9;

/** Asks what an undecided officer, or a general in doubt, may decide after these events. Null for any other position. */
export function questionBeforeMove(
  { armies }: Setting,
  before: readonly GameEvent[],
  seat: Seat,
  seed: string,
): Question | null {
  const referee = newReferee({ armies });
  const history: HistoryEntry[] = [];
  for (const event of before) {
    if (!isProtocolEvent(event)) continue;
    advance(referee, event);
    const received = event.type === 'delivered' ? letterOf(referee.messages, event.letter) : null;
    const sent = event.type === 'sent' || event.type === 'answered' ? letterSentBy(event) : null;
    if (received?.to === seat) history.push({ type: 'received', kind: received.kind, from: received.from });
    if (sent?.from === seat) noteSent(history, sent.kind as LetterKind, sent.to);
    if (event.type === 'crashed' && event.seat === seat) history.push({ type: 'raid' });
  }
  const player = seatIn(referee, seat);
  const { duty, held, heard, notebook } = player;
  // After a slip in the notebook, the key would depend on something that the position doesn't show.
  const isPlain = duty.decision === null && notebook.state === (duty.promised ? 'prepared' : 'working');
  if (!isPlain || heard.decisions.size > 0 || history.length === 0 || history.length > MAX_HISTORY) return null;

  const setup = {
    allows: (effect: Effect) => findingOn(player, effect, armies) === null,
    position: () => ({ armies, seat, history, notebook: notebook.state, down: [] }),
  };
  const dice = new Dice(seed);
  if (isInDoubt(duty))
    return questionOf('doubt', mayDecide('general-may', setup, keyReason('in-doubt'), IN_DOUBT_BELIEFS), dice);
  if (seat !== OFFICER) return null;
  const refusers = history.flatMap((entry) => (entry.type === 'received' && entry.kind === 'no' ? [entry.from] : []));
  // The textbooks don't say what to make of a general who has voted both ways.
  if (refusers.some((general) => heard.yes.has(general))) return null;
  const [missing] = acceptorsOf(armies).filter((general) => !held.yes.has(general));
  if (missing === undefined)
    return questionOf('unanimity', mayDecide('officer-may', setup, keyReason('all-yes'), ALL_VOTES_BELIEFS), dice);
  const [refuser] = refusers;
  const burnt = [...heard.yes].filter((general) => !held.yes.has(general));
  const [concept, reason, belief] =
    refuser !== undefined
      ? (['unanimity', keyReason('vote-no', refuser), 'majority-commits'] as const)
      : burnt.length > 0
        ? (['recovery', keyReason('votes-burnt', ...burnt), 'burnt-letters-count'] as const)
        : (['unanimity', keyReason('votes-missing', missing), 'silence-is-yes'] as const);
  return questionOf(
    concept,
    mayDecide('officer-may', setup, reason, [belief, belief, null, 'officer-must-wait']),
    dice,
  );
}

/** The same letter sent to several seats is one entry. */
function noteSent(history: HistoryEntry[], kind: LetterKind, to: Seat): void {
  const last = history.at(-1);
  const earlier = last?.type === 'sent' && last.kind === kind && !last.to.includes(to) ? last.to : [];
  if (earlier.length > 0) history.pop();
  history.push({ type: 'sent', kind, to: [...earlier, to] });
}
