/** The format of a learner's progress, in storage and in files. It is anonymous, and parsing keeps only valid data. */
import { dueIdOf, FOLLOW_UPS, FORMER_IDS, COURSE_ITEMS } from '#shared/learning/course/course.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';

export const PROGRESS_FORMAT = 'three-armies.progress/1';

/** The moves that a player can master, after which help with them stops. The last three are kept only to preserve stored data. */
export const PRACTISED_MOVES = [
  'prepare',
  'accept',
  'claim',
  'answer-prepare',
  'answer-accept',
  'open',
  'announce',
  'order',
] as const;
export type PractisedMove = (typeof PRACTISED_MOVES)[number];

export interface LessonProgress {
  readonly times: number;
  /** The most goals that were reached in one game, and how many there are. */
  readonly best: number;
  readonly goals: number;
  /** The best score of the red army: the fewest messengers that it had to stop. Left out where there is none. */
  readonly fewest?: number;
  /** When the lesson was first completed, in epoch milliseconds. Only the first release recorded it, and it is preserved. */
  readonly done?: number;
}

/** A puzzle's stars: for solving it, for doing so in the fewest moves, and for doing so without help. */
export const PUZZLE_STARS = ['solved', 'par', 'unaided'] as const;
export type EarnedStars = Readonly<Record<(typeof PUZZLE_STARS)[number], boolean>>;

/** The best result of a finished puzzle or course page. It is empty if the item has no score. */
export interface ItemResult {
  readonly fewest?: number;
  /** Every star that any attempt has earned. */
  readonly stars?: EarnedStars;
  /** The best score, out of `goals`. Both are present, or neither. */
  readonly best?: number;
  readonly goals?: number;
}

export interface ConceptAnswers {
  readonly asked: number;
  /** Whether each of the latest answers was right, newest last. */
  readonly recent: readonly boolean[];
}

export interface StoredProgress {
  readonly format: typeof PROGRESS_FORMAT;
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** Course items other than lessons. They are stored apart, because a custom lesson may have any id. */
  readonly items?: Readonly<Record<string, ItemResult>>;
  /** How often each rule was broken, minus the later games in which it was not. */
  readonly mistakes: Readonly<Partial<Record<RuleId, number>>>;
  /** Rules that were shown on the card. */
  readonly rules: readonly RuleId[];
  /** Correct commands in a row, capped at the number required. */
  readonly streaks: Readonly<Partial<Record<PractisedMove, number>>>;
  /** Games that are counted, newest last. */
  readonly sessions: readonly string[];
  /** Left out until a question has been answered. */
  readonly concepts?: Readonly<Partial<Record<Concept, ConceptAnswers>>>;
}

export const NO_PROGRESS: StoredProgress = {
  format: PROGRESS_FORMAT,
  lessons: {},
  mistakes: {},
  rules: [],
  streaks: {},
  sessions: [],
};

/** The number of counted games to remember, so that a reload does not count a game twice. */
export const MAX_COUNTED_GAMES = 60;
export const MAX_RECENT_ANSWERS = 5;
/** The most lessons, rules or concepts that are read. Custom lessons can be added and removed without end. */
const MAX_IDS = 200;
/** The largest valid count. Nobody plays more often. */
const MOST = 1_000_000;
const ID = /^[A-Za-z0-9-]{1,80}$/;

/** Null if the text is not in the progress format. */
export function parseProgress(text: string): StoredProgress | null {
  const given = parsed(text);
  if (given === null || given['format'] !== PROGRESS_FORMAT) return null;
  return {
    format: PROGRESS_FORMAT,
    lessons: Object.fromEntries(
      Object.entries(objectIn(given['lessons']))
        .filter(([id]) => ID.test(id))
        .slice(0, MAX_IDS)
        .flatMap(([id, climbed]) => {
          const read = climbedIn(objectIn(climbed));
          return read === null ? [] : [[id, read]];
        }),
    ),
    ...itemsOf((id) => {
      const finished = objectIn(given['items'])[id];
      return typeof finished === 'object' && finished !== null ? bestOf(finished) : undefined;
    }),
    mistakes: countsIn(given['mistakes'], idsIn(keysIn(given['mistakes']))),
    rules: idsIn(listIn(given['rules'])),
    streaks: countsIn(given['streaks'], PRACTISED_MOVES),
    sessions: listIn(given['sessions'])
      .filter((id): id is string => typeof id === 'string' && id.length <= 100)
      .slice(-MAX_COUNTED_GAMES),
    ...conceptsOf(idsIn(keysIn(given['concepts'])), (concept) =>
      answersIn(objectIn(objectIn(given['concepts'])[concept])),
    ),
  };
}

/** Merges two progress records, keeping the better of each value. Importing the same file twice changes nothing. */
export function mergeProgress(one: StoredProgress, other: StoredProgress): StoredProgress {
  const lessons = new Map(Object.entries(one.lessons));
  for (const [id, climbed] of Object.entries(other.lessons)) {
    const here = lessons.get(id);
    lessons.set(id, here === undefined ? climbed : better(here, climbed));
  }
  return {
    format: PROGRESS_FORMAT,
    lessons: Object.fromEntries(lessons),
    ...itemsOf((id) => {
      const results = [one.items?.[id], other.items?.[id]].filter((result) => result !== undefined);
      return results.length === 0 ? undefined : bestOf(...results);
    }),
    mistakes: most(one.mistakes, other.mistakes),
    rules: [...new Set([...one.rules, ...other.rules])],
    streaks: most(one.streaks, other.streaks),
    sessions: [...new Set([...other.sessions, ...one.sessions])].slice(-MAX_COUNTED_GAMES),
    ...conceptsOf(keysIn({ ...one.concepts, ...other.concepts }), (concept) => {
      const here = one.concepts?.[concept];
      const there = other.concepts?.[concept];
      return (there?.asked ?? 0) > (here?.asked ?? 0) ? there : here;
    }),
  };
}

function itemsOf(resultOf: (id: string) => ItemResult | undefined): Pick<StoredProgress, 'items'> {
  const ids = COURSE_ITEMS.flatMap(({ id, kind }) => (kind === 'lesson' ? [] : [id]));
  const entries = [...ids, ...FORMER_IDS.values(), ...FOLLOW_UPS.map(dueIdOf)].flatMap((id) => {
    const result = resultOf(id);
    return result === undefined ? [] : [[id, result] as const];
  });
  return entries.length === 0 ? {} : { items: Object.fromEntries(entries) };
}

/** Combines the results of one item, keeping the best of each valid score. */
export function bestOf(...results: readonly ItemResult[]): ItemResult {
  const scores = results.flatMap(({ best, goals }) =>
    isCount(best) && isCount(goals) && best <= goals ? [{ best, goals }] : [],
  );
  const has = (star: keyof EarnedStars): boolean => results.some(({ stars }) => objectIn(stars)[star] === true);
  return {
    ...fewestOf(...results.map(({ fewest }) => fewest)),
    ...(PUZZLE_STARS.some(has) && { stars: { solved: has('solved'), par: has('par'), unaided: has('unaided') } }),
    ...(scores.length > 0 && scores.reduce(betterScore)),
  };
}

/** Null for an item without stars. A result from before there were stars proves only that the puzzle was solved. */
export function earnedStarsOf({ stars, fewest }: ItemResult): EarnedStars | null {
  return stars ?? (fewest === undefined ? null : { solved: true, par: false, unaided: false });
}

function conceptsOf(
  concepts: readonly Concept[],
  answersOn: (concept: Concept) => ConceptAnswers | undefined,
): Pick<StoredProgress, 'concepts'> {
  const entries = concepts.flatMap((concept) => {
    const answers = answersOn(concept);
    return answers === undefined ? [] : [[concept, answers] as const];
  });
  return entries.length === 0 ? {} : { concepts: Object.fromEntries(entries) };
}

function answersIn({ asked, recent }: JsonObject): ConceptAnswers | undefined {
  const results = listIn(recent).filter((right) => typeof right === 'boolean');
  return isCount(asked) && results.length > 0 ? { asked, recent: results.slice(-MAX_RECENT_ANSWERS) } : undefined;
}

type Score = Pick<LessonProgress, 'best' | 'goals'>;

/** The score with the larger share of its goals, or the first if they are equal. A lesson's goals may change. */
export function betterScore(one: Score, other: Score): Score {
  const share = ({ best, goals }: Score): number => (goals === 0 ? 1 : best / goals);
  const { best, goals } = share(one) >= share(other) ? one : other;
  return { best, goals };
}

function better(one: LessonProgress, other: LessonProgress): LessonProgress {
  return {
    ...doneOf(one.done, other.done),
    times: Math.max(one.times, other.times),
    ...betterScore(one, other),
    ...fewestOf(one.fewest, other.fewest),
  };
}

export function fewestOf(...scores: readonly (number | null | undefined)[]): Pick<LessonProgress, 'fewest'> {
  const counts = scores.filter(isCount);
  return counts.length === 0 ? {} : { fewest: Math.min(...counts) };
}

function doneOf(...times: readonly unknown[]): Pick<LessonProgress, 'done'> {
  const valid = times.filter((time): time is number => Number.isSafeInteger(time));
  return valid.length === 0 ? {} : { done: Math.min(...valid) };
}

function most<Key extends string>(
  one: Readonly<Partial<Record<Key, number>>>,
  other: Readonly<Partial<Record<Key, number>>>,
): Readonly<Partial<Record<Key, number>>> {
  const keys = new Set([...Object.keys(one), ...Object.keys(other)] as Key[]);
  const counts = [...keys].map((key) => [key, Math.max(one[key] ?? 0, other[key] ?? 0)] as const);
  return Object.fromEntries(counts) as Partial<Record<Key, number>>;
}

function climbedIn({ times, best, goals, fewest, done }: JsonObject): LessonProgress | null {
  if (!isCount(times) || !isCount(best) || !isCount(goals) || best > goals || times === 0) return null;
  return { times, best, goals, ...(isCount(fewest) ? { fewest } : {}), ...doneOf(done) };
}

function countsIn<Key extends string>(given: unknown, keys: readonly Key[]): Partial<Record<Key, number>> {
  const counts = objectIn(given);
  const read = keys.flatMap((key) => {
    const count = counts[key];
    return isCount(count) && count > 0 ? [[key, count] as const] : [];
  });
  return Object.fromEntries(read) as Partial<Record<Key, number>>;
}

function isCount(given: unknown): given is number {
  return typeof given === 'number' && Number.isInteger(given) && given >= 0 && given <= MOST;
}

type JsonObject = Readonly<Record<string, unknown>>;

function objectIn(given: unknown): JsonObject {
  return typeof given === 'object' && given !== null && !Array.isArray(given) ? (given as JsonObject) : {};
}

const keysIn = (given: unknown): readonly string[] => Object.keys(objectIn(given));

/** Any well-formed id is kept, because it may belong to a protocol that only a newer version has. */
function idsIn(given: readonly unknown[]): readonly string[] {
  return [...new Set(given)].filter((id): id is string => typeof id === 'string' && ID.test(id)).slice(0, MAX_IDS);
}

function listIn(given: unknown): readonly unknown[] {
  return Array.isArray(given) ? given : [];
}

function parsed(text: string): JsonObject | null {
  try {
    return objectIn(JSON.parse(text));
  } catch {
    return null;
  }
}
