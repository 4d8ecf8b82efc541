/** An event together with the referee's findings: broken rules, votes, chosen pairs and who learned of them. */
import type { GameEvent } from './play/events.ts';
import { isProtocolEvent } from './play/record.ts';
import { isRain } from '../../engine/game/events.ts';
import { isMistake } from '../../engine/game/verdict.ts';
import type { ProtocolEvent } from './events.ts';
import { isExcused } from './finding.ts';
import { voteOf } from './general-rules.ts';
import type { Pair } from './letters.ts';
import { advance, findingsOnAct, generalActOf, knowledgeOf, type Referee } from './referee.ts';
import type { RuleId } from './rules.ts';
import { armyOf, proposerOf, type Seat } from '../../engine/game/seats.ts';
import { addToLog, letterOf } from '../../engine/game/message-log.ts';

export interface JudgedEvent {
  readonly event: GameEvent;
  /** The rules that the player broke by mistake. Safe moves, and what the rain caused, are left out. */
  readonly broken: readonly RuleId[];
  /** A pair became chosen with this event. */
  readonly chosen: boolean;
  /** The vote that a general cast with it. */
  readonly vote: Pair | null;
  /** The values that seats learned from this event and did not know before. */
  readonly learned: readonly Learned[];
}

export interface Learned {
  readonly seat: Seat;
  readonly value: string;
}

const NOTHING = { broken: [], chosen: false, vote: null, learned: [] } as const;

export function newEventJudge(referee: Referee): (event: GameEvent) => JudgedEvent {
  const ruined = new Set<Seat>();
  return (event) => judgeEvent(referee, event, ruined);
}

/** Applies an event to the referee, and returns it with the findings. `ruined` collects the rain's victims. */
function judgeEvent(referee: Referee, event: GameEvent, ruined: Set<Seat>): JudgedEvent {
  if (!isProtocolEvent(event)) {
    // No rule concerns a raid, but a watcher's board shows who is down.
    addToLog(referee.messages, event);
    return { event, ...NOTHING };
  }
  if (isRain(event)) ruined.add(event.by);
  const broken = findingsOnAct(referee, event).flatMap((one) =>
    isMistake(one) && !isExcused(one, event, ruined) ? [one.rule] : [],
  );
  const vote = event.type === 'answered' ? voteOf(generalActOf(referee, event)) : null;
  const minds = seatsAffected(referee, event).map((seat) => {
    const knowledge = knowledgeOf(referee, seat);
    return { seat, knowledge, before: knowledge.known };
  });
  const chosen = referee.chosen.length;
  advance(referee, event);
  const learned = minds.flatMap(({ seat, knowledge, before }) =>
    knowledge.known === before ? [] : [...knowledge.known.keys()].slice(before.size).map((value) => ({ seat, value })),
  );
  return { event, broken, chosen: referee.chosen.length > chosen, vote, learned };
}

/** The seats whose state or knowledge an event can change. In a shared tent, the officer sees the general's vote. */
export function seatsAffected(
  { messages, settings: { tent } }: Referee,
  event: GameEvent | ProtocolEvent,
): readonly Seat[] {
  if (event.type === 'sent') return [event.letter.from];
  if (event.type === 'answered' && tent === 'shared') return [event.by, proposerOf(armyOf(event.by))];
  if (event.type === 'answered' || event.type === 'wrote') return [event.by];
  const letter = event.type === 'delivered' ? letterOf(messages, event.letter) : null;
  return letter === null ? [] : [letter.to];
}
