/** The verdict on a whole record, and its timeline (docs/two-phase-commit.md, "The verdict"). Both are public formats. */
import type { SessionRecord } from '../game/record.ts';
import type { Seat } from '../game/seats.ts';
import { quadrantOf, type Verdict as EngineVerdict } from '../game/verdict.ts';
import { outline, type RuleId, type Violation } from './outline.ts';
import { isProtocolEvent } from './record.ts';
import {
  advance,
  inDoubt,
  newReferee,
  outcomeOf,
  type Decided,
  type Outcome,
  type Referee,
  type RefereedSeat,
} from './referee.ts';
import type { Duty } from './rules.ts';

export interface Verdict extends EngineVerdict<RuleId> {
  readonly protocol: typeof outline.id;
  readonly outcome: Outcome;
  readonly broken: Readonly<Referee['broken']>;
  readonly decided: Readonly<Record<Seat, Decided | null>>;
  readonly inDoubt: readonly Seat[];
  readonly violations: readonly Violation[];
}

/** What held just after one event. */
export interface Moment {
  readonly seq: number;
  readonly duty: Readonly<Record<Seat, Duty>>;
  readonly down: readonly Seat[];
  readonly inDoubt: readonly Seat[];
  readonly outcome: Outcome;
  readonly violations: readonly RuleId[];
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
    quadrant: quadrantOf(RESULTS[outcome], violations),
    broken: referee.broken,
    decided: bySeat(referee, ({ decided }) => decided),
    inDoubt: inDoubt(referee),
    violations,
  };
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
      inDoubt: inDoubt(referee),
      outcome: outcomeOf(referee),
      violations: violation === null ? [] : [violation.rule],
    };
  }
}

function bySeat<T>({ seats }: Referee, of: (player: RefereedSeat) => T): Record<Seat, T> {
  return Object.fromEntries([...seats].map(([seat, player]) => [seat, of(player)]));
}
