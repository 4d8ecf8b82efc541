/** Teaches three weeks to a class in which students keep, lose or gain a misconception, and compares their standings with the truth. */
import { needOf, type Standings } from '#shared/class/evidence/standing.ts';
import { masterySet, questionSet } from '#shared/class/homework/task-presets.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { isOneButton, ONE_BUTTON, type Habit } from '#shared/simulation/habits.ts';
import { openSimulatedClass } from './simulated-class.ts';

const WEEKS = [1, 2, 3];
const MISTAKEN: readonly Habit[] = [...CONCEPTS, ...Object.keys(ONE_BUTTON)];

/** A student's habit in each week. One who has lost a misconception, or has yet to gain it, still slips. */
const COURSES: readonly (readonly Habit[])[] = [
  ...MISTAKEN.flatMap((habit, i) => [
    [habit, habit, habit],
    i % 2 === 0 ? [habit, 'slips', 'slips'] : [habit, habit, 'slips'],
    i % 2 === 0 ? ['slips', 'correct', habit] : ['correct', habit, habit],
  ]),
  ...['correct', 'correct', 'correct', 'slips', 'slips', 'slips'].map((habit) => WEEKS.map(() => habit)),
];

interface StudentWeek {
  readonly habit: Habit;
  readonly standings: Standings;
}

/** By student, and then by week. */
export type ThreeWeeks = readonly (readonly StudentWeek[])[];

/** Each week has the 50-minute agenda, and homework on every concept. */
export async function teachThreeWeeks(seed: string, homework: 'mastery' | 'questions'): Promise<ThreeWeeks> {
  const live = await openSimulatedClass(Array<Habit>(COURSES.length).fill('correct'), seed, 50);
  const { ask, teach, view, pass, students } = live;
  const task = (homework === 'mastery' ? masterySet : questionSet)(CONCEPTS);
  for (const week of WEEKS) {
    for (const [i, { options }] of students.entries()) options.habit = COURSES[i]?.[week - 1] ?? 'correct';
    if (week > 1) await teach({ type: 'next-meeting', from: week - 1 });
    await live.followPlan();
    await teach({ type: 'assign', task, title: null, until: null });
    do await pass(60);
    while (students.some(({ student }) => student.doing !== null));
  }
  const records = new Map((await view()).students.map(({ name, record }) => [name, record]));
  const answers = await Promise.all(WEEKS.map((meeting) => ask('standings', { scope: { meeting } })));
  await live.stop();
  return students.map(({ name }, i) =>
    answers.map(({ standings }, week) => ({
      habit: COURSES[i]?.[week] ?? 'correct',
      standings: standings[records.get(name) ?? ''] ?? {},
    })),
  );
}

/** The concepts that a habit gets wrong. */
function conceptsOfHabit(habit: Habit): readonly Concept[] {
  return isOneButton(habit) ? ONE_BUTTON[habit].concepts : CONCEPTS.filter((concept) => concept === habit);
}

const isSound = ({ habit }: StudentWeek): boolean => conceptsOfHabit(habit).length === 0;

const needsWorkOn = (habit: Habit, standings: Standings): boolean =>
  conceptsOfHabit(habit).some((concept) => standings[concept]?.standing === 'needs-work');

const hasJustMastered = ({ habit, standings }: StudentWeek): boolean =>
  conceptsOfHabit(habit).some((concept) => standings[concept]?.mastered);

const share = (all: readonly boolean[]): number => Number((all.filter(Boolean).length / all.length).toFixed(3));

export function threeWeeksFigures(classes: readonly ThreeWeeks[]) {
  const classWeeks = classes.flatMap((students) => WEEKS.map((_, week) => students.flatMap((own) => own[week] ?? [])));
  const mistakenIn = (all: readonly StudentWeek[]) => all.filter((one) => !isSound(one) && !hasJustMastered(one));
  const steps = classes.flat().flatMap((own) => own.slice(1).map((now, i) => ({ before: own[i] ?? now, now })));
  const learners = steps.filter(({ before, now }) => !isSound(before) && isSound(now));
  const understood = steps
    .filter(({ before, now }) => before.habit === 'correct' && now.habit === 'correct')
    .flatMap(({ before, now }) =>
      CONCEPTS.filter((concept) => before.standings[concept]?.standing === 'understood').map(
        (concept) => now.standings[concept]?.standing === 'understood',
      ),
    );
  return {
    found: share(mistakenIn(classWeeks.flat()).map(({ habit, standings }) => needsWorkOn(habit, standings))),
    aboveSound: share(
      classWeeks.flatMap((all) => {
        const sound = all.filter(isSound).map(({ standings }) => needOf(standings));
        return mistakenIn(all).map(({ standings }) => needOf(standings) > Math.max(...sound));
      }),
    ),
    soundNeedWork: share(classWeeks.flatMap((all) => all.filter(isSound).map((one) => needOf(one.standings) > 0))),
    cleared: share(learners.map(({ before, now }) => !needsWorkOn(before.habit, now.standings))),
    lostUnderstood: understood.filter((isKept) => !isKept).length,
  };
}
