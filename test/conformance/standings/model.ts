/**
 * Where a student stands, written from the manual (docs/instructors/standings.md) and not from the server's code. It keeps no
 * tallies and no trails, and works out each standing afresh from the plain evidence in the class's log.
 */
import type { Evidence } from '#shared/class/evidence/evidence.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

/** One pseudonym's first attempt, and where it was made. `meeting` counts sittings. */
export interface Observed extends Evidence {
  readonly scope: { readonly meeting?: number; readonly assignment?: number };
  readonly who: string;
}

export interface Sitting {
  readonly meeting: number;
  readonly began: number;
  /** The right option of its discussion's question. */
  readonly voteKey?: string;
}

export interface Homework {
  /** Unless it is filed under a meeting, this is unknown until somebody begins it. */
  week?: number;
  readonly inARow?: number;
  /** When each pseudonym began it. */
  readonly began: Map<string, number>;
}

export interface History {
  readonly evidence: readonly Observed[];
  readonly sittings: readonly Sitting[];
  readonly homework: readonly Homework[];
  /** By column, the right option of each of the instructor's questions. */
  readonly keys: ReadonlyMap<string, readonly string[]>;
}

/** The work that somebody may see of one student. */
export interface Learner {
  readonly pseudonyms: readonly string[];
  /** By column, the pseudonyms whose tries a merge has passed over. The rest of their meeting still counts. */
  readonly passedOver: Readonly<Record<string, readonly string[]>>;
  /** The columns in which the instructor's questions are sealed. */
  readonly sealed?: readonly string[];
}

type Side = 'grant' | 'refuse' | 'adopt';

interface Attempt {
  readonly kind: 'right' | 'routine' | 'miss' | 'mastery';
  readonly concept: string;
  readonly week: number;
  readonly side?: Side;
  /** A move has none. */
  readonly option?: string;
}

const SIDES: Readonly<Record<string, readonly Side[]>> = {
  promising: ['grant', 'refuse'],
  accepting: ['grant', 'refuse'],
  choosing: ['adopt'],
};

function columnOf({ sittings }: History, { scope }: Observed): string {
  return scope.meeting ? `meeting_${sittings[scope.meeting - 1].meeting}` : `homework_${scope.assignment}`;
}

const KEYS = new Map<string, string>();

function keyOf({ topic, seed }: { topic: string; seed: string }): string {
  return KEYS.getOrInsertComputed(`${topic} ${seed}`, () => generateQuestion(PROTOCOLS, topic, seed).key);
}

/** The side that would have been right. Some questions are about other things, and have none. */
function sideOf(history: History, { concept, source, scope }: Observed): Side | undefined {
  if (!(concept in SIDES) || source.kind === 'own') return undefined;
  if (source.kind === 'move') {
    const { notebook, letters } = source.held;
    if (concept === 'choosing') return letters.some(({ accepted }) => accepted) ? 'adopt' : undefined;
    return source.letter.n < notebook.promised ? 'refuse' : 'grant';
  }
  const key = source.kind === 'vote' ? history.sittings[scope.meeting - 1].voteKey : keyOf(source);
  const [wanted, given] = [key, source.option].map((option) => option.split('-')[0]);
  if (concept !== 'choosing') return { reject: 'refuse', promise: 'grant', accepted: 'grant' }[wanted];
  const keepsOwnTime = given === 'any' && wanted !== 'any';
  return keepsOwnTime || (given === 'time' && wanted === 'time') ? 'adopt' : undefined;
}

function attemptOf(history: History, one: Observed, week: number): Attempt {
  const { concept, source } = one;
  const isRight =
    source.kind === 'own' ? history.keys.get(columnOf(history, one))[source.index] === source.option : one.right;
  const kind = !isRight || one.helped ? 'miss' : one.routine ? 'routine' : 'right';
  return { kind, concept, week, side: sideOf(history, one), option: source.option };
}

/** The evidence of one sitting or homework that counts, for each of the student's pseudonyms in turn. */
function workIn(history: History, learner: Learner, scope: Observed['scope']): Observed[][] {
  const counts = (one: Observed): boolean => {
    const column = columnOf(history, one);
    if (learner.passedOver[column]?.includes(one.who) && (!scope.meeting || one.ticket)) return false;
    return one.concept !== null && !(one.source.kind === 'own' && learner.sealed?.includes(column));
  };
  const there = history.evidence.filter(
    (one) => one.scope.meeting === scope.meeting && one.scope.assignment === scope.assignment,
  );
  const pieces = learner.pseudonyms.map((who) => {
    const own = there.filter((one) => one.who === who);
    return own.filter(counts).toSorted((a, b) => Number(a.source.kind === 'own') - Number(b.source.kind === 'own'));
  });
  return pieces.filter(({ length }) => length > 0);
}

function masteredIn(work: readonly Observed[], inARow: number): string[] {
  return [...Map.groupBy(work, ({ concept }) => concept)]
    .filter(([, answers]) => answers.length >= inARow && answers.slice(-inARow).every(({ right }) => right))
    .map(([concept]) => concept);
}

function attemptsInWeek(history: History, learner: Learner, week: number): Attempt[] {
  const toAttempts = (work: readonly Observed[]) => work.map((one) => attemptOf(history, one, week));
  const inClass = history.sittings.flatMap(({ meeting }, i) =>
    meeting === week ? workIn(history, learner, { meeting: i + 1 }).flat() : [],
  );
  const came = history.sittings[inClass[0]?.scope.meeting - 1]?.began ?? -Infinity;
  const early: Attempt[] = [];
  const late: Attempt[] = [];
  for (const [i, { week: its, inARow, began }] of history.homework.entries()) {
    const pieces = its === week ? workIn(history, learner, { assignment: i + 1 }) : [];
    const isEarly = ([{ who }]: readonly Observed[]): boolean => began.get(who) < came;
    for (const work of pieces) (isEarly(work) ? early : late).push(...toAttempts(work));
    const mastered = inARow ? pieces.flatMap((work) => masteredIn(work, inARow)) : [];
    (pieces.every(isEarly) ? early : late).push(...mastered.map((concept) => ({ kind: 'mastery', concept, week })));
  }
  return [...early, ...toAttempts(inClass), ...late];
}

function isCleared(miss: Attempt, uncleared: readonly Attempt[], since: readonly Attempt[]): boolean {
  if (since.length < (uncleared.length >= 3 ? 3 : 2)) return false;
  const isAnswer = ({ option }: Attempt): boolean => option !== undefined;
  const alike = since.filter((one) => (!miss.side || one.side === miss.side) && (!isAnswer(miss) || isAnswer(one)));
  const onItsSide = uncleared.filter(({ side }) => side === miss.side);
  return alike.length >= (onItsSide.length > 2 || onItsSide.some(isAnswer) ? 2 : 1);
}

function unclearedAfter(attempts: readonly Attempt[]): Attempt[] {
  const last = attempts.at(-1);
  if (last === undefined || last.kind === 'mastery') return [];
  const before = unclearedAfter(attempts.slice(0, -1));
  if (last.kind !== 'right') return last.kind === 'miss' ? [...before, last] : before;
  const latestMiss = attempts.findLastIndex(({ kind }) => kind === 'miss');
  const since = attempts.slice(latestMiss + 1).filter(({ kind }) => kind === 'right');
  return before.filter((miss) => !isCleared(miss, before, since));
}

function hasShownIt(attempts: readonly Attempt[]): boolean {
  const last = attempts.at(-1);
  if (last.kind === 'mastery') return true;
  const right = attempts.filter(({ kind }) => kind === 'right');
  const sound = attempts.filter(({ kind }) => kind === 'right' || kind === 'routine');
  const hasEachSide = (SIDES[last.concept] ?? []).every((side) => sound.some((one) => one.side === side));
  const isOneButton = sound.every(({ option }) => option !== undefined && option === sound[0].option);
  return right.length >= 2 && hasEachSide && !isOneButton && unclearedAfter(attempts).length === 0;
}

function standingAfter(attempts: readonly Attempt[]): string {
  if (attempts.length === 0) return 'too-little';
  if (unclearedAfter(attempts).length >= 2) return 'needs-work';
  return hasShownIt(attempts) || standingAfter(attempts.slice(0, -1)) === 'understood' ? 'understood' : 'too-little';
}

export interface Expected {
  readonly standing: string;
  readonly right: number;
  readonly missed: number;
  readonly uncleared: number;
  /** Whether each attempt of this week was right. */
  readonly outcomes: readonly boolean[];
}

/** By concept, where the student stands at the end of a week. */
export function expectedAfter(history: History, learner: Learner, week: number): Record<string, Expected> {
  const all = Array.from({ length: week + 1 }, (_, one) => attemptsInWeek(history, learner, one)).flat();
  const entries = [...Map.groupBy(all, ({ concept }) => concept)].map(([concept, attempts]) => {
    const counted = attempts.filter(({ kind }) => kind === 'right' || kind === 'miss');
    const right = counted.filter(({ kind }) => kind === 'right').length;
    const expected = {
      standing: standingAfter(attempts),
      right,
      missed: counted.length - right,
      uncleared: unclearedAfter(attempts).length,
      outcomes: counted.filter((one) => one.week === week).map(({ kind }) => kind === 'right'),
    };
    return [concept, expected];
  });
  return Object.fromEntries(entries);
}
