/** The one rule for where a student stands on a concept. docs/instructors/standings.md states it for instructors. */
import type { Outlined, Side } from '../../engine/game/outline.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import { sidesOf, type Concept, type Misconception } from '../../learning/questions/concepts.ts';
import type { Scope } from '../base/activities.ts';
import { grouped } from '../base/collections.ts';
import type { Evidence } from './evidence.ts';
import { attemptsIn, type AttemptsByConcept, type FirstAttempt } from './first-attempts.ts';

export type Standing = 'not-met' | 'too-little' | 'understood' | 'needs-work';

export interface ConceptStanding {
  readonly standing: Standing;
  /** All first attempts so far at which something could go wrong. A hint that the student asked for makes one a miss. */
  readonly right: number;
  readonly missed: number;
  /** The misses that later work hasn't made up for. */
  readonly uncleared: number;
  /** The meeting of the first attempt, if that was in an earlier week. */
  readonly since?: number;
  /** All of the attempts are from earlier weeks. */
  readonly untried?: true;
  /** They have mastered it in homework, and missed nothing since. */
  readonly mastered?: true;
  /** One of this week's uncleared misses broke agreement. */
  readonly harmful?: true;
  /** The commonest behind the uncleared wrong answers, and the rule that the uncleared moves broke most often. */
  readonly misconception?: Misconception;
  readonly rule?: RuleId;
  /** The meeting or homework with the latest uncleared miss. */
  readonly missedIn?: Scope;
}

/** Leaves out the concepts that the student hasn't met. */
export type Standings = Readonly<Partial<Record<Concept, ConceptStanding>>>;

/** A student's work in one meeting or homework. */
export interface Stage {
  /** The number of the week's meeting. */
  readonly week: number;
  readonly scope: Scope;
  readonly attempts: AttemptsByConcept;
  /** The concepts that they mastered in it, if it is homework that goes on until then. */
  readonly mastered?: readonly Concept[];
}

interface Miss extends FirstAttempt {
  readonly stage: Pick<Stage, 'week' | 'scope'>;
}

/** What the rule remembers of a student's attempts at one concept. */
interface Tally {
  readonly right: number;
  readonly missed: number;
  readonly uncleared: readonly Miss[];
  /** The right attempts since the latest miss, for as long as any is uncleared. */
  readonly run: readonly FirstAttempt[];
  /** The sides that they have got right, and up to two different options. A move's is empty. */
  readonly sides: readonly Side[];
  readonly options: readonly string[];
  readonly isUnderstood: boolean;
  readonly isMastered: boolean;
  readonly firstWeek: number;
  readonly lastWeek: number;
}

export type Tallies = Readonly<Record<Concept, Tally>>;

/** Fewer attempts that point the same way could be a slip, or luck. */
const ENOUGH = 2;
/** The right attempts in a row that clear any number of misses. Two would too often clear a student who is usually wrong. */
const LONGEST_RUN = 3;

const UNTRIED: Omit<Tally, 'firstWeek' | 'lastWeek'> = {
  right: 0,
  missed: 0,
  uncleared: [],
  run: [],
  sides: [],
  options: [],
  isUnderstood: false,
  isMastered: false,
};

/** Adds the next stage, in the order of time. */
export function withStage(protocols: Outlined, before: Tallies, stage: Stage): Tallies {
  const { week, scope, attempts, mastered = [] } = stage;
  const tallies = { ...before };
  for (const concept of new Set([...attempts.keys(), ...mastered])) {
    const needed = sidesOf(protocols, concept)?.needed[concept] ?? [];
    let tally: Tally = { ...UNTRIED, firstWeek: week, ...before[concept], lastWeek: week };
    for (const attempt of attempts.get(concept) ?? []) {
      const isRight = attempt.outcome === 'right' || attempt.outcome === 'routine';
      tally = isRight ? withRight(tally, attempt, needed) : withMiss(tally, { ...attempt, stage: { week, scope } });
    }
    tallies[concept] = mastered.includes(concept) ? withMastery(tally) : tally;
  }
  return tallies;
}

function withMiss(tally: Tally, miss: Miss): Tally {
  const uncleared = [...tally.uncleared, miss];
  const isUnderstood = tally.isUnderstood && uncleared.length < ENOUGH;
  return { ...tally, missed: tally.missed + 1, uncleared, run: [], isUnderstood, isMastered: false };
}

/** A routine move isn't counted, but it does show its side. */
function withRight(tally: Tally, attempt: FirstAttempt, needed: readonly Side[]): Tally {
  const counts = attempt.outcome === 'right';
  const right = tally.right + Number(counts);
  const run = counts && tally.uncleared.length > 0 ? [...tally.run, attempt] : tally.run;
  const uncleared = counts ? unclearedAfter(run, tally.uncleared) : tally.uncleared;
  const sides = attempt.side === null ? tally.sides : including(tally.sides, attempt.side);
  const options = tally.options.length < 2 ? including(tally.options, attempt.detail) : tally.options;
  // Otherwise, always pressing the same button could have earned the right attempts.
  const isVaried = needed.every((side) => sides.includes(side)) && (options.length > 1 || options[0] === '');
  const isUnderstood = tally.isUnderstood || (right >= ENOUGH && uncleared.length === 0 && isVaried);
  return { ...tally, right, run, uncleared, sides, options, isUnderstood };
}

/**
 * A right move doesn't make up for a wrong answer, because games seldom pose the hard cases that questions do. A wrong move
 * or two are easier to make up for, because moves are made in a hurry.
 */
function unclearedAfter(run: readonly FirstAttempt[], misses: readonly Miss[]): readonly Miss[] {
  if (run.length < Math.max(ENOUGH, Math.min(misses.length, LONGEST_RUN))) return misses;
  return misses.filter((miss) => {
    const alike = run.filter(({ side, isAnswer }) => side === (miss.side ?? side) && (isAnswer || !miss.isAnswer));
    const onItsSide = misses.filter(({ side }) => side === miss.side);
    const areSlips = onItsSide.length <= ENOUGH && onItsSide.every(({ isAnswer }) => !isAnswer);
    return alike.length < (areSlips ? 1 : ENOUGH);
  });
}

const withMastery = (tally: Tally): Tally => ({ ...tally, uncleared: [], isUnderstood: true, isMastered: true });

const including = <Item>(items: readonly Item[], item: Item): readonly Item[] =>
  items.includes(item) ? items : [...items, item];

export function standingOf({ uncleared, isUnderstood }: Tally): Exclude<Standing, 'not-met'> {
  if (uncleared.length >= ENOUGH) return 'needs-work';
  return isUnderstood ? 'understood' : 'too-little';
}

/** `tallies` has the stages up to the end of `week`. */
export function standingsOf(tallies: Tallies, week: number): Standings {
  return Object.fromEntries(Object.entries(tallies).map(([concept, tally]) => [concept, summaryOf(tally, week)]));
}

function summaryOf(tally: Tally, week: number): ConceptStanding {
  const { right, missed, uncleared, firstWeek, lastWeek, isMastered } = tally;
  const isHarmful = uncleared.some(({ outcome, stage }) => outcome === 'harmful' && stage.week === week);
  const misconception = commonest(uncleared.flatMap(({ isAnswer, detail }) => (isAnswer && detail) || []));
  const rule = commonest(uncleared.flatMap(({ isAnswer, detail }) => (!isAnswer && detail) || []));
  const missedIn = uncleared.at(-1)?.stage.scope;
  return {
    standing: standingOf(tally),
    right,
    missed,
    uncleared: uncleared.length,
    ...(firstWeek < week && { since: firstWeek }),
    ...(lastWeek < week && { untried: true }),
    ...(isMastered && { mastered: true }),
    ...(isHarmful && { harmful: true }),
    ...(misconception && { misconception }),
    ...(rule && { rule }),
    ...(missedIn && { missedIn }),
  };
}

/** Of several that are equally common, the one that came last. */
export function commonest<Item>(items: readonly Item[]): Item | undefined {
  const groups = [...grouped(items.toReversed(), (item) => [item])];
  return groups.sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

/** The standings that one piece of work shows by itself. */
export function standingsOfWork(protocols: Outlined, scope: Scope, evidence: readonly Evidence[]): Standings {
  return standingsOf(withStage(protocols, {}, { week: 0, scope, attempts: attemptsIn(protocols, evidence) }), 0);
}

/** The concepts on which a student needs work, beginning with the one that has the most uncleared misses. */
export function conceptsNeedingWork(standings: Standings = {}): readonly Concept[] {
  const uncleared = (concept: Concept): number => standings[concept]?.uncleared ?? 0;
  return Object.keys(standings)
    .filter((concept) => standings[concept]?.standing === 'needs-work')
    .sort((a, b) => uncleared(b) - uncleared(a) || (a < b ? -1 : 1));
}

/** Ranks students by the number of concepts on which they need work, and then by their uncleared misses on those. */
export function needOf(standings: Standings = {}): number {
  const concepts = conceptsNeedingWork(standings);
  const misses = concepts.reduce((sum, concept) => sum + (standings[concept]?.uncleared ?? 0), 0);
  return concepts.length + misses / (misses + 1);
}

/** Whether a student needs work, has a miss and too little evidence, or has just broken agreement. One who has understood may slip. */
export function hasOpenMiss(own: ConceptStanding | undefined): boolean {
  return own !== undefined && (own.harmful ?? (own.uncleared > 0 && own.standing !== 'understood'));
}

/** The rules that a student has kept without help, and hasn't broken since. */
export function rulesLearnt(evidence: readonly Evidence[]): readonly RuleId[] {
  const learnt = new Set<RuleId>();
  for (const { source } of evidence) {
    if (source.kind !== 'move') continue;
    for (const rule of source.kept ?? []) learnt.add(rule);
    if (source.rule !== null) learnt.delete(source.rule);
  }
  return [...learnt];
}
