/** What each person did in a game, and which rules they broke. These summaries are small enough to keep. */
import type { GameHeader } from '#shared/engine/game/header.ts';
import { isNight } from '#shared/engine/game/mode.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId, Violation } from '#shared/engine/game/verdict.ts';
import { hasActed } from '#shared/learning/lessons/decisions.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { SeatOrRed } from '#shared/engine/room/parts/members.ts';
import type { Student } from '../../base/people.ts';
import type { PlayedProtocol } from '../../base/protocol.ts';
import { actRows, isSeating } from './acts-spreadsheet.ts';
import { SHORTEST_ACTIVITY_MS } from '../../meetings/participation/counting.ts';

export interface PersonActivity {
  /** The person acted at least once. The acts of a substitute bot do not count. */
  readonly acted: boolean;
  /** The number of safety rules they broke. Violations that only follow from an earlier mistake do not count. */
  readonly broken: number;
}

export interface GameActivity {
  /** Milliseconds of game time. */
  readonly lasted: number;
  readonly seats: readonly (PersonActivity & { readonly seat: Seat; readonly player: Member })[];
  readonly red: PersonActivity;
}

export function activityIn(
  protocol: PlayedProtocol,
  record: SessionRecord,
  violations: readonly Violation<RuleId>[],
): GameActivity {
  const { header, events } = record;
  const people = new Map<string, { seat: Seat; player: Member; acted: boolean; rules: Set<RuleId> }>();
  for (const event of events) {
    if (!isSeating(event) || event.player === null) continue;
    const key = `${event.seat} ${event.player}`;
    if (!people.has(key)) people.set(key, { seat: event.seat, player: event.player, acted: false, rules: new Set() });
  }
  const unsafe = violations.filter(({ severity, root }) => root && severity === 'unsafe');
  // Skip violations that the lesson asks of a saboteur, and those that the player could not know about.
  const { isStaged, isUnknowable, hadTask } = protocol.teaching.marking;
  for (const { seat, player, bot, broken } of actRows(record, unsafe)) {
    const person = people.get(`${seat} ${player}`);
    if (bot || person === undefined) continue;
    person.acted = true;
    for (const { rule } of broken) {
      if (!isStaged?.(header as GameHeader, seat, rule) && !isUnknowable?.(rule)) person.rules.add(rule);
    }
  }
  // A player who could only wait is not graded for this game.
  const graded = [...people.values()].filter(({ seat, acted }) => acted || hadTask(record, seat));
  return {
    lasted: events.at(-1)?.at ?? 0,
    seats: graded.map(({ rules, ...person }) => ({ ...person, broken: rules.size })),
    red: { acted: hasActed(protocol, 'red', record), broken: 0 },
  };
}

/** The players who joined a running night so near its end that it must not count against them. */
export function lastMinutePlayers({ header, events }: SessionRecord): readonly Member[] {
  if (!isNight(header)) return [];
  const seatings = events.filter(isSeating);
  const deadline = (events.at(-1)?.at ?? 0) - SHORTEST_ACTIVITY_MS;
  const inTime = seatings.filter((one) => one.at <= deadline || one === seatings.find(({ seat }) => seat === one.seat));
  return seatings.flatMap(({ player }) =>
    player === null || inTime.some((one) => one.player === player) ? [] : [player],
  );
}

export interface StudentActivity extends PersonActivity {
  readonly student: Student;
  readonly lasted: number;
  /** How often the referee blocked a move of theirs or warned against it. Missing if it never did. */
  readonly stopped?: number;
}

/** `beside`: members that the record doesn't name, such as partners. They share their seat's activity. */
export function activityByStudent(
  { lasted, seats, red }: GameActivity,
  students: ReadonlyMap<Member, Student>,
  beside: ReadonlyMap<Member, SeatOrRed>,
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

/** How many games one request may ask for. The judge may have to read each of them again. */
export const SESSIONS_AT_ONCE = 20;

export interface RuleBreak {
  readonly rule: RuleId;
  /** Everyone who broke the rule, once each, by pseudonym. Null stands for a seat whose player is unknown. */
  readonly by: readonly (string | null)[];
}

/** `violations`: the judge's findings for this record. The result is in rule order and omits unbroken rules. */
export function ruleBreaksOf(
  outline: Outline,
  record: SessionRecord,
  violations: readonly Violation<RuleId>[],
): readonly RuleBreak[] {
  const byRule = new Map<RuleId, Map<string, string | null>>();
  for (const { seat, player, bot, broken } of actRows(record, violations)) {
    if (bot) continue;
    for (const { rule } of broken) {
      const people = byRule.get(rule) ?? new Map<string, string | null>();
      byRule.set(rule, people.set(player ?? `seat ${seat}`, player));
    }
  }
  return outline.rules.flatMap((rule) => {
    const { id } = rule;
    const people = byRule.get(id);
    return people === undefined ? [] : [{ rule: id, by: [...people.values()] }];
  });
}
