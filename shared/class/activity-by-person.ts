/** What each person did in a game: all that a grade asks of its record, and short enough to be kept. */
import type { GameEvent } from '../game/events.ts';
import type { Stage } from '../game/script.ts';
import type { SessionRecord } from '../game/record.ts';
import { hasActed } from '../lessons/decisions.ts';
import type { Violation } from '../paxos/finding.ts';
import { causeOf, type RuleId } from '../paxos/rules.ts';
import { isRequest } from '../paxos/letters.ts';
import { isProposer, type Seat } from '../paxos/seats.ts';
import type { Member } from '../room/events.ts';
import type { Sight } from '../room/state.ts';
import { actRows, isSeating } from './acts-spreadsheet.ts';
import type { Student } from './events.ts';

export interface Activity {
  /** Anything at all; a bot that stands in acts for nobody. */
  readonly acted: boolean;
  /** How many rules they broke that endanger agreement. One that only follows from an earlier slip is none. */
  readonly broken: number;
}

export interface GameActivity {
  /** Milliseconds of game time. */
  readonly lasted: number;
  readonly seats: readonly (Activity & { readonly seat: Seat; readonly player: Member })[];
  /** Of whoever commanded the red army. */
  readonly red: Activity;
}

/** `violations`: what the judge says of this record. */
export function activityIn(record: SessionRecord, violations: readonly Violation[]): GameActivity {
  const { header, events } = record;
  const people = new Map<string, { seat: Seat; player: Member; acted: boolean; rules: Set<RuleId> }>();
  for (const event of events) {
    if (!isSeating(event) || event.player === null) continue;
    const key = `${event.seat} ${event.player}`;
    if (!people.has(key)) people.set(key, { seat: event.seat, player: event.player, acted: false, rules: new Set() });
  }
  const unsafe = violations.filter(({ severity, root }) => root && severity === 'unsafe');
  // A saboteur does what the lesson asks, and nobody answers for what they could not know.
  const stage = header['stage'] as Stage | undefined;
  for (const { seat, player, bot, broken } of actRows(record, unsafe)) {
    const person = people.get(`${seat} ${player}`);
    if (bot || person === undefined) continue;
    person.acted = true;
    for (const { rule } of broken) {
      if (stage?.[seat]?.breaks !== rule && causeOf(rule) !== 'hidden') person.rules.add(rule);
    }
  }
  // Who could do nothing but wait is not graded by this game.
  const graded = [...people.values()].filter(({ seat, acted }) => acted || hadTask(record, stage, seat));
  return {
    lasted: events.at(-1)?.at ?? 0,
    seats: graded.map(({ rules, ...person }) => ({ ...person, broken: rules.size })),
    red: { acted: hasActed('red', record), broken: 0 },
  };
}

/** A general has one once a request has come; an officer, unless the lesson lets that seat only wait at first. */
function hadTask({ events }: SessionRecord, stage: Stage | undefined, seat: Seat): boolean {
  if (isProposer(seat)) {
    const part = stage?.[seat];
    return (
      part?.then !== 'rest' || (part.cues ?? []).some(({ when, do: act }) => when === null && act.type !== 'order')
    );
  }
  const requests = new Set<string>();
  for (const event of events as readonly GameEvent[]) {
    if (event.type === 'sent' && event.letter.to === seat && isRequest(event.letter)) requests.add(event.letter.id);
    if (event.type === 'delivered' && requests.has(event.letter)) return true;
  }
  return false;
}

export interface StudentActivity extends Activity {
  readonly student: Student;
  readonly lasted: number;
}

/**
 * By students of the class. `beside`: who had a place that the record does not name, such as a partner, who shares what
 * was done on the seat.
 */
export function activityByStudent(
  { lasted, seats, red }: GameActivity,
  students: ReadonlyMap<Member, Student>,
  beside: ReadonlyMap<Member, Sight>,
): readonly StudentActivity[] {
  const named = new Set(seats.map(({ player }) => player));
  const others = [...beside].flatMap(([player, sight]) => {
    if (named.has(player)) return [];
    if (sight === 'red') return [{ ...red, player }];
    const there = seats.filter(({ seat }) => seat === sight);
    const acted = there.some((one) => one.acted);
    return [{ player, acted, broken: Math.max(0, ...there.map(({ broken }) => broken)) }];
  });
  return [...seats, ...others].flatMap(({ player, acted, broken }) => {
    const student = students.get(player);
    return student === undefined ? [] : [{ student, acted, broken, lasted }];
  });
}
