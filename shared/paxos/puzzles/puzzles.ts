/**
 * The puzzles. The first six are cumulative: each plan is the previous one with its right repair, and the last
 * repair gives Paxos. A plan still has every later flaw, so its cast is limited until only its own flaw can be used.
 */
import type { Flaw } from '../../puzzles/part.ts';
import { outline } from '../outline.ts';
import type { Challenge, Goal } from './challenge.ts';
import type { LineId, Plan } from './plan.ts';
import type { Cast, Move } from './position.ts';

export const PUZZLE_IDS = outline.puzzles;
export type PuzzleId = (typeof PUZZLE_IDS)[number];

/** What a repair changes in the plan. A wrong repair may need another cast or goal to show how it fails. */
interface Change {
  readonly plan: Partial<Plan>;
  readonly cast?: Partial<Cast>;
  readonly goal?: Goal;
}

const SPLIT: Goal = { kind: 'split' };
const DEADLOCK: Goal = { kind: 'deadlock' };
/** A repair that is safe, but stops working when one camp is cut off. */
const FRAGILE = { cast: { late: false, powers: { cut: 1 } }, goal: DEADLOCK } as const;

const REPAIRS = {
  unanimous: { plan: { chosen: 'all' } },
  first_only: { plan: { accept: 'first' } },
  later_time: { plan: { accept: 'later-time' } },
  resend: { plan: { refused: 'resend' } },
  five_generals: { plan: {}, cast: { generals: 5 } },
  numbers: { plan: { accept: 'higher' } },
  ask: { plan: { wait: 'one', pick: 'first' } },
  lower_wins: { plan: { accept: 'lower' } },
  switch_once: { plan: { accept: 'once' } },
  ask_all: { plan: { wait: 'all' }, ...FRAGILE },
  ask_majority: { plan: { wait: 'majority' } },
  ask_first_general: { plan: { wait: 'first-general' } },
  lock: { plan: { promise: 'first' }, ...FRAGILE },
  more_replies: { plan: { wait: 'all' } },
  promise: { plan: { promise: 'higher' } },
  last_report: { plan: { pick: 'last' } },
  highest_report: { plan: { pick: 'highest' } },
  commonest_report: { plan: { pick: 'commonest' } },
  leap: { plan: { refused: 'leap' } },
  no_promises: { plan: { promise: 'none' }, goal: SPLIT },
  leader: { plan: { refused: 'leader-retries' } },
  store_both: { plan: { storage: 'both' } },
  store_vote: { plan: { storage: 'vote' } },
  store_promise: { plan: { storage: 'promise' } },
  three_letters: { plan: { wait: 'all' }, cast: { powers: { copy: 2 } } },
  count_generals: { plan: { count: 'generals' } },
  // Officers do this already.
  check_numbers: { plan: {} },
} as const satisfies Readonly<Record<string, Change>>;
export type RepairId = keyof typeof REPAIRS;

export interface Puzzle extends Challenge {
  readonly flaw: Flaw<LineId, RepairId> | null;
  readonly isImpossible?: boolean;
}

const TWO: Cast = { generals: 3, officers: 2 };
const THREE: Cast = { generals: 3, officers: 3 };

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
  flaw: { line: 'accept', repairs: ['unanimous', 'first_only', 'later_time'], right: 'first_only' },
};
const firstOrderWins: Puzzle = {
  plan: planAfter(acceptEverything),
  cast: THREE,
  goal: DEADLOCK,
  flaw: { line: 'accept', repairs: ['resend', 'five_generals', 'numbers'], right: 'numbers' },
};
const noReport: Puzzle = {
  plan: planAfter(firstOrderWins),
  cast: TWO,
  goal: SPLIT,
  flaw: { line: 'pick', repairs: ['switch_once', 'ask', 'lower_wins'], right: 'ask' },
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
  flaw: { line: 'promise', repairs: ['promise', 'lock', 'more_replies'], right: 'promise' },
};
const firstReport: Puzzle = {
  plan: planAfter(noPromise),
  cast: THREE,
  goal: SPLIT,
  flaw: { line: 'pick', repairs: ['commonest_report', 'highest_report', 'last_report'], right: 'highest_report' },
};
const INVENTED = planAfter(firstReport);

const round = (officer: number, ...generals: readonly number[]): readonly Move[] => [
  { kind: 'start', officer },
  ...generals.map((general) => ({ kind: 'deliver', officer, general }) as const),
];

/** Two generals hold 06:00 under different numbers. It isn't chosen, and 07:00 can still win. */
const sameNumber: Puzzle = {
  plan: { ...INVENTED, refused: 'retry' },
  cast: THREE,
  goal: { kind: 'choose', value: '07:00' },
  prologue: [
    ...round(1, 1, 2, 1),
    ...round(2, 2, 3, 2),
    ...round(3, 1, 3, 3),
    { kind: 'deliver', officer: 2, general: 3 },
  ],
  flaw: null,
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
    flaw: { line: 'retry', repairs: ['leap', 'no_promises', 'leader'], right: 'leader' },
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
    flaw: { line: 'wait', repairs: ['count_generals', 'three_letters', 'check_numbers'], right: 'count_generals' },
  },
};

/** The challenge of breaking a puzzle's plan after this repair. */
export function repaired({ plan, cast, goal }: Challenge, repair: RepairId): Challenge {
  const change: Change = REPAIRS[repair];
  return { plan: { ...plan, ...change.plan }, cast: { ...cast, ...change.cast }, goal: change.goal ?? goal };
}
