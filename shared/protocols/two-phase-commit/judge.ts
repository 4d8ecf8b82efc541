/** The verdict on a whole record, and its timeline (docs/reference/two-phase-commit.md, "The verdict"). Both are public formats. */
import type { SessionRecord } from '../../engine/game/record.ts';
import type { Seat } from '../../engine/game/seats.ts';
import {
  isClean,
  isMistake,
  classifyGame,
  type Stars,
  type Verdict as EngineVerdict,
} from '../../engine/game/verdict.ts';
import { seatOfAct, type GameEvent } from './events.ts';
import type { Decision, NotebookState } from './letters.ts';
import { OFFICER, outline, type RuleId, type Violation } from './outline.ts';
import { isProtocolEvent } from './record.ts';
import {
  advance,
  seatsInDoubt,
  newReferee,
  outcomeOf,
  seatIn,
  type TimedDecision,
  type Outcome,
  type Referee,
  type RefereedSeat,
} from './referee.ts';
import { isInDoubt, type Duty } from './rules.ts';

export interface Verdict extends EngineVerdict<RuleId> {
  readonly protocol: typeof outline.id;
  readonly outcome: Outcome;
  readonly broken: Readonly<Referee['broken']>;
  readonly decided: Readonly<Record<Seat, TimedDecision | null>>;
  readonly inDoubt: readonly Seat[];
  readonly violations: readonly Violation[];
}

/** The state just after one event. */
export interface Moment {
  readonly seq: number;
  readonly duty: Readonly<Record<Seat, Duty>>;
  readonly down: readonly Seat[];
  readonly inDoubt: readonly Seat[];
  readonly outcome: Outcome;
  readonly violations: readonly RuleId[];
}

/** An event with the referee's findings, for someone who watches the whole game. */
export interface JudgedEvent {
  readonly event: GameEvent;
  readonly broken: readonly RuleId[];
  /** Null unless the event is a move. */
  readonly move: JudgedMove | null;
  /** The outcome if the game ended here. */
  readonly outcome: Outcome;
}

export interface JudgedMove {
  readonly seat: Seat;
  /** The notebook's new state, if the move changed it. */
  readonly written: NotebookState | null;
  /** The seat's first decision, if this move made it. */
  readonly decided: Decision | null;
  readonly inDoubt: boolean;
}

const RESULTS = {
  broken: 'broken',
  committed: 'decided',
  aborted: 'decided',
  blocked: 'undecided',
  undecided: 'undecided',
} as const;

export function judgeRecord({ header, events }: SessionRecord): Verdict {
  const referee = newReferee(header);
  const violations = events.filter(isProtocolEvent).flatMap((event) => advance(referee, event) ?? []);
  const outcome = outcomeOf(referee);
  return {
    record: header.id,
    protocol: outline.id,
    outcome,
    quadrant: classifyGame(RESULTS[outcome], violations),
    broken: referee.broken,
    decided: bySeat(referee, ({ decided }) => decided),
    inDoubt: seatsInDoubt(referee),
    violations,
  };
}

/** An abort is as good an agreement as a commit. The armies have agreed once the officer and most generals have decided. */
export function starsOf({ outcome, decided, violations }: Verdict): Stars {
  const seats = Object.values(decided);
  const deciders = seats.filter((decision) => decision !== null).length;
  const together = RESULTS[outcome] === 'decided';
  const agreed =
    together || (outcome !== 'broken' && decided[OFFICER] !== null && deciders - 1 > (seats.length - 1) / 2);
  return { agreed, together, clean: isClean(violations) };
}

/** Events that the judge ignores repeat the previous state. */
export function* timeline({ header, events }: SessionRecord): Generator<Moment> {
  const referee = newReferee(header);
  for (const event of events) {
    const violation = isProtocolEvent(event) ? advance(referee, event) : null;
    yield {
      seq: event.seq,
      duty: bySeat(referee, ({ duty }) => duty),
      down: [...referee.seats.keys()].filter((seat) => referee.messages.down.has(seat)),
      inDoubt: seatsInDoubt(referee),
      outcome: outcomeOf(referee),
      violations: violation === null ? [] : [violation.rule],
    };
  }
}

export function watcher(referee: Referee): (event: GameEvent) => JudgedEvent {
  return (event) => {
    const isMove = event.type === 'sent' || event.type === 'answered' || event.type === 'wrote';
    const player = isMove ? seatIn(referee, seatOfAct(event)) : null;
    const before = player?.notebook.state;
    const violation = isProtocolEvent(event) ? advance(referee, event) : null;
    const move = player && {
      seat: player.seat,
      written: player.notebook.state === before ? null : player.notebook.state,
      decided: player.decided?.seq === event.seq ? player.decided.value : null,
      inDoubt: isInDoubt(player.duty),
    };
    const broken = violation !== null && isMistake(violation) ? [violation.rule] : [];
    return { event, broken, move, outcome: outcomeOf(referee) };
  };
}

function bySeat<T>({ seats }: Referee, of: (player: RefereedSeat) => T): Record<Seat, T> {
  return Object.fromEntries([...seats].map(([seat, player]) => [seat, of(player)]));
}
