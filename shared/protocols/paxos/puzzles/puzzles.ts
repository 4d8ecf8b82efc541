/**
 * The puzzles. The first six are cumulative: each plan is the previous one with its right repair, and the last
 * repair gives Paxos. A plan still has every later flaw, so its cast is limited until only its own flaw can be used.
 */
import type { PlanFlaw } from '#shared/learning/puzzles/part.ts';
import { outline } from '../outline.ts';
import type { Challenge, RedArmyGoal } from './challenge.ts';
import { planOf, TEXTBOOK } from './design.ts';
import type { LineId, Plan } from './plan.ts';
import type { PuzzleCast, Move } from './position.ts';

export const PUZZLE_IDS = outline.puzzles;
export type PuzzleId = (typeof PUZZLE_IDS)[number];

/** A repair rewrites the faulty line. A wrong one may need another power or goal to show how it fails. */
interface Change {
  readonly plan: Partial<Plan>;
  readonly cast?: Partial<PuzzleCast>;
  readonly goal?: RedArmyGoal;
}

const SPLIT: RedArmyGoal = { kind: 'split' };
const DEADLOCK: RedArmyGoal = { kind: 'deadlock' };
/** A repair that is safe, but stops working when one camp is cut off. */
const FRAGILE = { cast: { late: false, powers: { cut: 1 } }, goal: DEADLOCK } as const;

const REPAIRS = {
  first_only: { plan: { accept: 'first' } },
  later_time: { plan: { accept: 'later-time' } },
  earlier_time: { plan: { accept: 'earlier-time' } },
  numbers: { plan: { accept: 'higher' } },
  same_time: { plan: { accept: 'same-time' } },
  switch_once: { plan: { accept: 'once' }, ...FRAGILE },
  // An officer has no reports to pick from until it asks.
  ask: { plan: { wait: 'one', pick: 'first' } },
  ask_all: { plan: { wait: 'all' }, ...FRAGILE },
  ask_majority: { plan: { wait: 'majority' } },
  ask_first_general: { plan: { wait: 'first-general' } },
  promise: { plan: { promise: 'higher' } },
  last_report: { plan: { pick: 'last' } },
  highest_report: { plan: { pick: 'highest' } },
  latest_report: { plan: { pick: 'latest' } },
  commonest_report: { plan: { pick: 'commonest' } },
  leap: { plan: { refused: 'leap' } },
  pause: { plan: { refused: 'pause' } },
  leader: { plan: { refused: 'leader-retries' } },
  store_both: { plan: { storage: 'both' } },
  store_vote: { plan: { storage: 'vote' } },
  store_promise: { plan: { storage: 'promise' } },
  three_letters: { plan: { wait: 'all' }, cast: { powers: { copy: 2 } } },
  count_generals: { plan: { count: 'generals' } },
  count_letters: { plan: { count: 'letters' }, cast: { powers: { timeout: 1, copy: 1 } } },
  keep_number: { plan: { numbers: 'own' } },
  one_number: { plan: { numbers: 'shared' }, cast: { officers: 2 } },
  raise: { plan: { raise: true } },
  same_number: { plan: { mixesNumbers: false } },
} as const satisfies Readonly<Record<string, Change>>;
export type RepairId = keyof typeof REPAIRS;

export interface Puzzle extends Challenge {
  readonly flaw: PlanFlaw<LineId, RepairId> | null;
  readonly isImpossible?: boolean;
  readonly repeats?: PuzzleId;
}

const TWO: PuzzleCast = { generals: 3, officers: 2 };
const THREE: PuzzleCast = { generals: 3, officers: 3 };

const NAIVE: Plan = {
  numbers: 'own',
  wait: 'nobody',
  count: 'generals',
  pick: 'own',
  promise: 'none',
  accept: 'all',
  chosen: 'majority',
};

const planAfter = ({ plan, flaw }: Puzzle): Plan => ({ ...plan, ...(flaw && REPAIRS[flaw.right].plan) });

const acceptEverything: Puzzle = {
  plan: NAIVE,
  cast: TWO,
  goal: SPLIT,
  flaw: { line: 'accept', repairs: ['first_only', 'later_time', 'earlier_time'], right: 'first_only' },
};
const firstOrderWins: Puzzle = {
  plan: planAfter(acceptEverything),
  cast: THREE,
  goal: DEADLOCK,
  flaw: { line: 'accept', repairs: ['numbers', 'same_time', 'switch_once'], right: 'numbers' },
};
const noReport: Puzzle = {
  plan: planAfter(firstOrderWins),
  cast: TWO,
  goal: SPLIT,
  repeats: 'accept-everything',
  flaw: { line: 'pick', repairs: ['ask'], right: 'ask' },
};
const oneReply: Puzzle = {
  plan: planAfter(noReport),
  cast: { ...TWO, late: true },
  goal: SPLIT,
  flaw: { line: 'wait', repairs: ['ask_all', 'ask_first_general', 'ask_majority'], right: 'ask_majority' },
};
const noPromise: Puzzle = {
  plan: planAfter(oneReply),
  cast: TWO,
  goal: SPLIT,
  flaw: { line: 'promise', repairs: ['promise'], right: 'promise' },
};
const firstReport: Puzzle = {
  plan: planAfter(noPromise),
  cast: THREE,
  goal: SPLIT,
  flaw: {
    line: 'pick',
    repairs: ['commonest_report', 'highest_report', 'last_report', 'latest_report'],
    right: 'highest_report',
  },
};
const INVENTED = planAfter(firstReport);

export const roundMoves = (officer: number, ...generals: readonly number[]): readonly Move[] => [
  { kind: 'start', officer },
  ...generals.map((general) => ({ kind: 'deliver', officer, general }) as const),
];

/** Two generals hold 06:00 under different numbers. Officer 3 takes that for chosen, but 07:00 can still win. */
const sameNumber: Puzzle = {
  plan: { ...INVENTED, refused: 'retry', mixesNumbers: true },
  cast: { ...THREE, only: 2 },
  goal: { kind: 'choose', value: '07:00' },
  prologue: [
    ...roundMoves(1, 1, 2, 1),
    ...roundMoves(2, 2, 3, 2),
    ...roundMoves(3, 1, 3, 3),
    { kind: 'deliver', officer: 2, general: 1 },
    { kind: 'deliver', officer: 2, general: 3 },
  ],
  flaw: { line: 'chosen', repairs: ['same_number'], right: 'same_number' },
};

/**
 * The finished Paxos, in the most tempting position for the red army. Generals 2 and 3 have chosen #2, general 1 knows
 * nothing of it, the accepts for #1 are still on their way, and officer 3 is asking.
 */
export const SIEGE_CHALLENGE: Challenge = {
  plan: { ...INVENTED, refused: 'retry', storage: 'both' },
  cast: { ...THREE, powers: { raid: Infinity, copy: Infinity } },
  goal: SPLIT,
  prologue: [...roundMoves(1, 1, 2), ...roundMoves(2, 1, 2, 2, 3), ...roundMoves(3)],
};

export const PUZZLES: Readonly<Record<PuzzleId, Puzzle>> = {
  'accept-everything': acceptEverything,
  'first-order-wins': firstOrderWins,
  'no-report': noReport,
  'one-reply': oneReply,
  'no-promise': noPromise,
  'first-report': firstReport,
  'same-number': sameNumber,
  paxos: { plan: INVENTED, cast: THREE, goal: SPLIT, flaw: null, isImpossible: true },
  'paxos-stall': {
    plan: { ...INVENTED, refused: 'retry' },
    cast: TWO,
    goal: { kind: 'stall', rounds: 3 },
    flaw: { line: 'retry', repairs: ['leap', 'pause', 'leader'], right: 'leader' },
  },
  'memory-only': {
    plan: { ...INVENTED, storage: 'nothing' },
    cast: { ...TWO, powers: { raid: 1 } },
    goal: SPLIT,
    flaw: { line: 'store', repairs: ['store_vote', 'store_promise', 'store_both'], right: 'store_both' },
  },
  'count-copies': {
    plan: { ...INVENTED, count: 'letters' },
    cast: { ...TWO, powers: { copy: 1 } },
    goal: SPLIT,
    flaw: { line: 'wait', repairs: ['count_generals', 'three_letters', 'ask_first_general'], right: 'count_generals' },
  },
  'late-promise': {
    plan: planOf({ ...TEXTBOOK, count: 'any-round' }),
    cast: { ...TWO, powers: { timeout: 1 } },
    goal: SPLIT,
    prologue: [...roundMoves(1, 1), ...roundMoves(2, 1, 2, 1, 2)],
    flaw: { line: 'count', repairs: ['count_generals', 'count_letters'], right: 'count_generals' },
  },
  'reused-number': {
    plan: planOf({ ...TEXTBOOK, numbers: 'forgotten' }),
    cast: { generals: 3, officers: 1, powers: { restart: 1 } },
    goal: SPLIT,
    prologue: roundMoves(1, 1, 2, 1, 2),
    flaw: { line: 'number', repairs: ['keep_number', 'one_number'], right: 'keep_number' },
  },
  'unraised-promise': {
    plan: planOf({ ...TEXTBOOK, raise: 'no' }),
    cast: THREE,
    goal: SPLIT,
    prologue: [...roundMoves(1, 1, 2), ...roundMoves(2, 1, 2)],
    flaw: { line: 'raise', repairs: ['raise'], right: 'raise' },
  },
};

/**
 * The ids of the moves that the course makes for the student. They begin a shortest win. A prologue wouldn't do, because
 * classes have stored solutions from the real opening.
 */
export const HEAD_STARTS: Readonly<Partial<Record<string, readonly string[]>>> = {
  'first-report': ['s10', 'd11', 'd12', 'd11'],
  'memory-only': ['s10', 'd11', 'd12', 'd11', 'd12'],
};

export function withRepair({ plan, cast, goal }: Challenge, repair: RepairId): Challenge {
  const change: Change = REPAIRS[repair];
  return { plan: { ...plan, ...change.plan }, cast: { ...cast, ...change.cast }, goal: change.goal ?? goal };
}
