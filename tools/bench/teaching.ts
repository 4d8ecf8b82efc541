/**
 * npm run --silent bench -- teaching [SEEDS]
 *
 * Takes simulated classes of 42 through the 50-minute plan and one generated homework, on the real server in simulated
 * time. Prints a table, then one line of JSON.
 *
 * Eighteen students have a misconception, and err on 80% of its items. Others are correct, slip now and then, guess, always press one
 * button, leave early or do nothing, and none ever sees a key. `missShown` also counts students who happened to move correctly, so that there was nothing
 * to show. The `listed` figures are the shares who are listed for help after the battles: of those who are lost, have one
 * misconception, or are sound.
 *
 * Other classes take three weeks, in which students keep, lose or gain a misconception, or never have one. The targets are for
 * the usual homework, which goes on until each concept is mastered. `fixedSet` has one class with a set of 25 questions instead.
 */
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { practise } from './support/practice.ts';
import { teachClass, type Behaviour, type StudentResult } from './support/simulated-class.ts';
import { searchFigures } from './support/consequences.ts';
import { isOneButton, ONE_BUTTON } from '#shared/simulation/habits.ts';
import { conceptsNeedingWork, type ConceptStanding } from '#shared/class/evidence/standing.ts';
import { NEWEST_GENERATOR } from '#shared/learning/questions/question.ts';
import { teachThreeWeeks, threeWeeksFigures, type ThreeWeeks } from './support/three-weeks.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  'understanding.correct': { least: 95, about: 'The mean mark of correct students.' },
  'understanding.guesser': { most: 40, about: 'Of those who guess.' },
  'understanding.cannotTell': { most: 40, about: 'Of those who always answer “I can’t tell”.' },
  'understanding.helpOnly': { most: 40, about: 'Of those who rely on help.' },
  'understanding.idle': { most: 0, about: 'Of those who do nothing.' },
  'understanding.leaves': { least: 38, most: 38, about: 'Of those who leave after three right answers of eight.' },
  leaversIncomplete: { most: 0, about: 'The share of those who are marked incomplete.' },
  ranked: {
    least: 0.9,
    about: 'How often a student who slips outscores one with a core misconception, on first answers.',
  },
  'needWork.afterHour.mistaken': {
    least: 0.6,
    about: 'Of those with a core misconception, the share who need work on its concept after the meeting.',
  },
  'needWork.afterHour.sound': {
    most: 0.1,
    about: 'Of those who are correct or slip, the share who need work on any concept.',
  },
  'needWork.afterHomework.mistaken': {
    least: 0.9,
    about: 'The first of those after the homework, leaving out students who mastered the concept.',
  },
  'needWork.afterHomework.sound': { most: 0.1, about: 'The second of those after the homework.' },
  'threeWeeks.found': {
    least: 0.95,
    about: 'Of those who have a misconception in a week and haven’t just mastered it, the share who need work on it.',
  },
  'threeWeeks.aboveSound': { least: 0.95, about: 'The share of them who are listed above every sound student.' },
  'threeWeeks.cleared': { least: 0.9, about: 'Of those who lose one, the share who are cleared within that week.' },
  'threeWeeks.lostUnderstood': { most: 0, about: 'The times that a student who stays right lost “understood”.' },
  diagnosed: {
    least: 0.8,
    about:
      'Of those with a misconception that they haven’t mastered, the share who most need work on it after the homework.',
  },
  oneButtonUnderstood: {
    most: 0.02,
    about:
      'Of those who always press one button, the share who are ever said to understand what their habit gets wrong.',
  },
  understoodIfCorrect: {
    least: 5.6,
    about: 'The concepts that a correct student is said to have understood after the meeting, on average.',
  },
  missShownIfErred: {
    least: 1,
    about: 'Of those whose misconception led to a wrong move, the share for whom the grid shows a miss.',
  },
  missShownIfCorrect: { most: 0, about: 'The correct students for whom it shows one.' },
  questionsIfCorrect: {
    most: 25,
    about: 'The questions that a correct student answers in the homework: no more than in one attempt.',
  },
  'practice.*.guessing': {
    most: 40,
    about: 'The mean homework mark after five minutes of blind guessing, with 1, 5 and 9 concepts.',
  },
  'practice.*.learners': { least: 100, about: 'The lowest mark of students who learn from an explanation.' },
  [`search.${NEWEST_GENERATOR - 1}.found`]: {
    least: 0.99,
    about: 'Of the unsafe options in the newest generator’s questions, the share that get a game.',
  },
  'search.*.inFourRows': { least: 0.98, about: 'The share of those games with at most four rows.' },
  'search.*.slowestMs': { most: 500, about: 'The slowest search for a wrong option’s game.' },
  idleSeconds: { most: 45, about: 'The median active student’s longest wait during the battles.' },
};

const SEEDS = Number(process.argv[2] ?? 4);

/** Two students with each misconception, two with each habit of pressing one button, and eighteen others. */
const HABITS: readonly Behaviour[] = [
  ...CONCEPTS,
  ...CONCEPTS,
  'correct',
  'correct',
  'correct',
  'correct',
  'correct',
  ...Object.keys(ONE_BUTTON),
  ...Object.keys(ONE_BUTTON),
  'idle',
  'guesser',
  'guesser',
  'cannot-tell',
  'cannot-tell',
  'help-only',
  'help-only',
  'slips',
  'slips',
  'slips',
  'slips',
  'slips',
  'leaves',
];

const mean = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;
const median = (numbers: readonly number[]): number => numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? NaN;
const rounded = (number: number, digits: number): number => Number(number.toFixed(digits));

const isUnderstood = (own: ConceptStanding | undefined): boolean => own?.standing === 'understood';

/** Who is said to need work: those with a core misconception that they haven't mastered, and those without any. */
function standingFigures(students: readonly StudentResult[], when: keyof StudentResult['standings']) {
  const needsWork = (own: ConceptStanding | undefined): boolean => own?.standing === 'needs-work';
  const mistaken = students
    .filter(({ habit }) => outline.syllabus.core.some((concept) => concept === habit))
    .map(({ habit, standings }) => standings[when][habit])
    .filter((own) => own?.mastered !== true);
  const sound = students.filter(({ habit }) => habit === 'correct' || habit === 'slips');
  return {
    mistaken: rounded(mean(mistaken.map((own) => Number(needsWork(own)))), 2),
    sound: rounded(mean(sound.map(({ standings }) => Number(Object.values(standings[when]).some(needsWork)))), 2),
  };
}

function figuresOf(students: readonly StudentResult[]) {
  const understanding = (habit: Behaviour): number =>
    rounded(mean(students.filter((one) => one.habit === habit).map((one) => one.understanding)), 1);
  const planted = students.filter(({ habit }) => CONCEPTS.some((concept) => concept === habit));
  const diagnosed = (when: keyof StudentResult['standings']): number => {
    const unmastered = planted.filter(({ habit, standings }) => standings[when][habit]?.mastered !== true);
    const found = unmastered.map(({ habit, standings }) => Number(conceptsNeedingWork(standings[when])[0] === habit));
    return rounded(mean(found), 2);
  };
  const pressers = students.flatMap(({ habit, standings: { afterHour, afterHomework } }) => {
    if (!isOneButton(habit)) return [];
    const said = ONE_BUTTON[habit].concepts.flatMap((concept) => [afterHour[concept], afterHomework[concept]]);
    return [Number(said.some(isUnderstood))];
  });
  const shown = (of: 'wasTempted' | 'erred'): number =>
    rounded(mean(planted.filter((one) => one[of]).map(({ missed, habit }) => Number(missed.includes(habit)))), 2);
  const totals = (habits: readonly Behaviour[]): readonly number[] =>
    students.filter(({ habit }) => habits.includes(habit)).map((one) => one.understanding + one.homework);
  const pairs = totals(['slips']).flatMap((own) => totals(outline.syllabus.core).map((other) => Number(own > other)));
  const leavers = students.filter(({ habit }) => habit === 'leaves');
  const correct = students.filter(({ habit }) => habit === 'correct');
  const active = students.filter(({ habit }) => habit !== 'idle');
  const listed = (habits: readonly Behaviour[]): number =>
    rounded(
      mean(
        students.filter(({ habit }) => habits.includes(habit)).map(({ helpRank }) => Number(helpRank.battles !== -1)),
      ),
      2,
    );
  return {
    understanding: {
      correct: understanding('correct'),
      slips: understanding('slips'),
      guesser: understanding('guesser'),
      cannotTell: understanding('cannot-tell'),
      helpOnly: understanding('help-only'),
      leaves: understanding('leaves'),
      idle: understanding('idle'),
    },
    ranked: rounded(mean(pairs), 2),
    leaversIncomplete: rounded(mean(leavers.map(({ incomplete }) => Number(incomplete))), 2),
    diagnosed: diagnosed('afterHomework'),
    diagnosedAfterHour: diagnosed('afterHour'),
    oneButtonUnderstood: rounded(mean(pressers), 2),
    understoodIfCorrect: rounded(
      mean(correct.map(({ standings }) => Object.values(standings.afterHour).filter(isUnderstood).length)),
      2,
    ),
    missShown: shown('wasTempted'),
    missShownIfErred: shown('erred'),
    missShownIfCorrect: correct.filter(({ missed }) => missed.length > 0).length,
    questionsIfCorrect: Math.max(...correct.map(({ questions }) => questions)),
    listedLost: listed(['guesser', 'cannot-tell', 'help-only', 'idle']),
    listedMistaken: listed(CONCEPTS),
    listedSound: listed(['correct', 'slips']),
    idleSeconds: median(active.map(({ idle }) => idle.seconds)),
    idleSecondsWithoutPredictions: median(active.map(({ idle }) => idle.withoutPredictions)),
  };
}

/** Homework on one concept, on a usual meeting's five, and on all nine. */
function practiceFigures() {
  return [CONCEPTS.slice(1, 2), CONCEPTS.slice(0, 5), CONCEPTS].map((concepts) => {
    const all = (way: 'guesses' | 'learns') =>
      Array.from({ length: 25 * SEEDS }, (_, i) => practise(way, concepts, `${way} ${i}`));
    const guessers = all('guesses');
    const learners = all('learns');
    return {
      concepts: concepts.length,
      guessing: rounded(mean(guessers.map(({ mark }) => mark)), 0),
      guessingOver40: rounded(mean(guessers.map(({ mark }) => Number(mark > 40))), 2),
      learners: Math.min(...learners.map(({ mark }) => mark)),
      waitSeconds: rounded(median(learners.map(({ waitSeconds }) => waitSeconds)), 0),
    };
  });
}

if (!Number.isInteger(SEEDS) || SEEDS < 1) {
  console.error('The number of seeds must be a whole number from 1: npm run --silent bench -- teaching 4');
  process.exit(2);
}

const classes: (readonly StudentResult[])[] = [];
for (let seed = 1; seed <= SEEDS; seed += 1) classes.push(await teachClass(HABITS, `class ${seed}`, 50));
console.table(classes.map(figuresOf).map(({ understanding, ...rest }) => ({ ...understanding, ...rest })));
const needWork = {
  afterHour: standingFigures(classes.flat(), 'afterHour'),
  afterHomework: standingFigures(classes.flat(), 'afterHomework'),
};
console.table(needWork);
const terms: ThreeWeeks[] = [];
for (let seed = 1; seed <= Math.ceil(SEEDS / 2); seed += 1)
  terms.push(await teachThreeWeeks(`term ${seed}`, 'mastery'));
const threeWeeks = threeWeeksFigures(terms);
const fixedSet = threeWeeksFigures([await teachThreeWeeks('fixed set', 'questions')]);
console.table({ threeWeeks, fixedSet });
const practice = practiceFigures();
console.table(practice);
const search = searchFigures(50 * SEEDS);
console.table(search);
report(
  {
    seeds: SEEDS,
    students: HABITS.length,
    ...figuresOf(classes.flat()),
    needWork,
    threeWeeks,
    fixedSet,
    practice,
    search,
  },
  TARGETS,
);
