/** Which mistakes split the armies: the fewest whose correction keeps the game safe, found by playing it again. */
import { isRain } from '../../engine/game/events.ts';
import type { Setting } from '../../engine/game/header.ts';
import { smallestSubset } from '../../engine/judge/smallest-subset.ts';
import type { Mistake } from '../../engine/replay/diagnosis.ts';
import { seatOfAct, type MoveEvent, type ProtocolEvent } from './events.ts';
import type { Finding, RuleId } from './outline.ts';
import { isPossible, isProtocolEvent } from './record.ts';
import { advance, isBroken, newReferee, seatIn, type Referee } from './referee.ts';
import { effectOf, findingOn, requiredState } from './rules.ts';
import type { SessionRecord } from '../../engine/game/record.ts';
import { withCorrected } from '../../engine/replay/corrected-record.ts';

type Suspect = Mistake<RuleId>;

/** The budget of events for all replays together. A class's games need far fewer. */
const MAX_EVENTS = 200_000;

/** The whole record, with these faults corrected. */
export function repairedGame({ header, events }: SessionRecord, named: readonly Suspect[]): SessionRecord {
  const repaired = replayWithRepairs(header, events.filter(isProtocolEvent), named).events;
  return { header, events: withCorrected(events, isProtocolEvent, repaired) };
}

/** Of several smallest sets, it takes the latest, which is nearest to the split. */
export function blameFor(
  setting: Setting,
  events: readonly ProtocolEvent[],
  suspects: readonly Suspect[],
): readonly Suspect[] {
  const holds = (part: readonly Suspect[]): boolean => !isBroken(replayWithRepairs(setting, events, part).referee);
  return smallestSubset(suspects.toReversed(), holds, Math.ceil(MAX_EVENTS / events.length)).toReversed();
}

/** Replays the game with these mistakes corrected. Another move stays if it is right, or wrong in the same way as before. */
export function replayWithRepairs(
  setting: Setting,
  events: readonly ProtocolEvent[],
  mistakes: readonly Suspect[],
): { readonly events: readonly ProtocolEvent[]; readonly referee: Referee } {
  // The referee reports a rule only once for each seat, so a mistake stands for its repetitions too.
  const named = new Set(mistakes.flatMap((one) => [one, ...one.sequels]).map(({ by, rule }) => `${by} ${rule}`));
  const played = newReferee(setting);
  const referee = newReferee(setting);

  function stands(move: MoveEvent): boolean {
    const before = findingIn(played, move);
    const now = findingIn(referee, move);
    if (now === null) return true;
    return now.rule === before?.rule && now.root === before.root && !named.has(`${seatOfAct(move)} ${now.rule}`);
  }

  const repaired = events.flatMap((event): readonly ProtocolEvent[] => {
    const isKept = !isMove(event) || stands(event);
    const again = isPossible(referee.messages, event) ? (isKept ? [event] : corrected(referee, event)) : [];
    advance(played, event);
    for (const one of again) advance(referee, one);
    return again;
  });
  return { events: repaired, referee };
}

const isMove = (event: ProtocolEvent): event is MoveEvent =>
  event.type === 'sent' || event.type === 'answered' || event.type === 'wrote';

function findingIn(referee: Referee, move: MoveEvent): Finding | null {
  const player = seatIn(referee, seatOfAct(move));
  return findingOn(player, effectOf(player, move), referee.messages.armies);
}

/** The same letter with the right notebook entry, if that is no mistake. Otherwise nothing, because waiting is always allowed. */
function corrected(referee: Referee, move: MoveEvent): readonly MoveEvent[] {
  const player = seatIn(referee, seatOfAct(move));
  const { sends } = effectOf(player, move);
  const notebook = { state: requiredState(player, sends) };
  const left = findingOn(player, { ...notebook, sends }, referee.messages.armies)?.severity;
  if (isRain(move) || left === 'unsafe' || left === 'belief') return [];
  if (move.type !== 'sent') return [{ ...move, notebook }];
  return [{ type: 'wrote', seq: move.seq, at: move.at, by: player.seat, notebook }, move];
}
