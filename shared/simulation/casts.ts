/** The simulated students of a rehearsal, and of a demo. They are seated in this order, one room after another in turn. */
import type { Concept } from '../learning/questions/concepts.ts';
import type { Habit } from './habits.ts';

export interface StudentProfile {
  /** A number is the index, among the protocol's concepts, of the one that the student misunderstands. */
  readonly habit: Habit | number;
  /** Replaces the usual time for a move, in milliseconds. */
  readonly pace?: readonly [number, number];
  /** The student's phone keeps losing its connection: see `isOffline`. */
  readonly drops?: true;
}

/** Enough students to fill the rooms, except for one seat that is left for the instructor's own phone. */
export const REHEARSAL_STUDENTS: readonly StudentProfile[] = (
  ['correct', 4, 'correct', 2, 'guesser', 6, 4, 'correct', 3, 'help-only', 1] as const
).map((habit) => ({ habit }));

const QUICK = [300, 900] as const;
const CALM = [3000, 7000] as const;
const usual = (habit: StudentProfile['habit'] = 'correct'): StudentProfile => ({ habit, pace: CALM });
const quick = (habit: Habit): StudentProfile => ({ habit, pace: QUICK });

/** Each row is a room. In its first battle, officers and generals alternate along the row, beginning with an officer. */
const DEMO_ROOMS: readonly (readonly StudentProfile[])[] = [
  [usual(), usual('stuck'), usual(), usual(), usual(), usual()],
  [usual(), usual(), usual(), usual(), usual(), usual()],
  (['stubborn', 'correct', 'stubborn', 'correct', 'stubborn', 'correct'] as const).map(quick),
  [usual(), usual(), usual(), { ...usual(), drops: true }, usual(), usual(2)],
];

/** The demo's students. Within a minute of their first battles, one is stuck, one is offline, and a room has broken agreement. */
export const DEMO_STUDENTS: readonly StudentProfile[] = [0, 1, 2, 3, 4, 5].flatMap((seat) =>
  DEMO_ROOMS.flatMap((room) => room[seat] ?? []),
);

/** The demo's past has this many meetings, each with one assignment. */
export const PAST_WEEKS = 2;

/** The token by which that past knows the demo's student at this index. */
export const pastStudentToken = (index: number): string => `demo-student-${index + 1}`.padEnd(32, '-');

/** A phone that `drops` is offline for most of every two minutes. `elapsed`: milliseconds since the games began. */
export function isOffline({ drops }: StudentProfile, elapsed: number): boolean {
  const inCycle = elapsed % 120_000;
  return drops === true && inCycle > 8000 && inCycle < 80_000;
}

export function habitOf({ habit }: StudentProfile, concepts: readonly Concept[]): Habit {
  return typeof habit === 'number' ? (concepts[habit % concepts.length] ?? 'correct') : habit;
}
