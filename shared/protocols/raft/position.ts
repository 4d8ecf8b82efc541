/** A game of Raft with three generals, as plain data. Steps of a log count from 1. */
import type { Plan } from './design.ts';

export const GENERALS = [0, 1, 2] as const;
export type Id = (typeof GENERALS)[number];
export const NAMES = ['A', 'B', 'C'] as const;
export type Each<T> = readonly [T, T, T];

/** The plan that the generals follow, and the limits within which the red army must make their armies' routes diverge. */
export interface Challenge {
  readonly plan: Plan;
  /** The moves before the student's first. The limits don't apply to them. */
  readonly start: readonly Move[];
  /** The highest term allowed. */
  readonly terms: number;
  /** The most orders in the game, those of the start included. */
  readonly orders?: number;
  /** The most entries in a log. */
  readonly entries?: number;
  readonly raids?: boolean;
  /** No letter gets to or from this general. */
  readonly cutOff?: Id;
  /** A request stays on the road when its candidacy ends. */
  readonly keepsRequests?: boolean;
  /** The goal is not to split the armies, but to leave an order uncommitted although every letter has arrived. */
  readonly isAboutProgress?: boolean;
  /** The goal is that the generals can't get two armies to march, even once the red army stops interfering. */
  readonly isOutage?: boolean;
  /** The puzzle that this game belongs to, and any wrong repair that is being tried. The workshop has neither. */
  readonly puzzle?: string;
  readonly repair?: string;
}

export interface Entry {
  readonly term: number;
  readonly step: number;
  /** Orders are numbered from 0, and each names a new place. */
  readonly place: number;
  /** The number of earlier orders with this term and step. It is 0 unless the term had several leaders. */
  readonly twins: number;
}

export type Log = readonly Entry[];

export interface VoteRequest {
  readonly term: number;
  readonly length: number;
  readonly lastTerm: number;
}

/** The letters that a general sent as the leader of one term: an append for every step of the log, and march letters. */
export interface LeaderLetters {
  readonly term: number;
  readonly log: Log;
  readonly marches: readonly number[];
}

export interface General {
  readonly term: number;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly votedFor: Id | null;
  readonly log: Log;
  /** The entries that the army has marched to: in Raft's terms, those applied to the state machine. */
  readonly route: Log;
  readonly votes: readonly Id[];
  /** The highest step that each general has acknowledged to a leader. */
  readonly matchIndex: Each<number>;
  readonly requests: readonly VoteRequest[];
  readonly reigns: readonly LeaderLetters[];
}

export interface Delivery {
  readonly kind: 'request' | 'append' | 'march';
  readonly from: Id;
  readonly to: Id;
  readonly term: number;
  /** 0 for a request. */
  readonly step: number;
}

export type Move = Delivery | { readonly kind: 'timeout' | 'order' | 'raid'; readonly at: Id };

/** Why a letter was refused: its term is over, the vote is spent, the candidate's log is behind, or the logs differ. */
export type RefusalReason = 'stale' | 'voted' | 'behind' | 'mismatch';

export interface RaftPosition {
  readonly generals: Each<General>;
  readonly orders: Log;
  readonly last: Move | null;
  readonly refusal: RefusalReason | null;
  readonly isIdle: boolean;
  /** In a replay, the third general has just been given the last letter too, and has refused it. */
  readonly alsoRefused?: Id;
}

export const lastTermOf = (log: Log): number => log.at(-1)?.term ?? 0;

/** The term at a step, or 0 if the log doesn't reach it. */
export const termAt = (log: Log, step: number): number => log[step - 1]?.term ?? 0;

/** The first step at which two routes name different places. */
export function divergenceStep({ generals }: RaftPosition): number | null {
  const { route: longest } = generals.reduce((a, b) => (b.route.length > a.route.length ? b : a));
  const differs = ({ place }: Entry, i: number): boolean =>
    generals.some(({ route }) => i < route.length && route[i]?.place !== place);
  return longest.find(differs)?.step ?? null;
}

/** The same letter, to the sender's other addressee. */
export function toOtherAddressee(letter: Delivery): Delivery {
  return { ...letter, to: GENERALS.find((id) => id !== letter.from && id !== letter.to) ?? letter.to };
}

const LETTERS = { timeout: 't', order: 'o', raid: 'r', request: 'v', append: 'a', march: 'm' } as const;

/** As in `tA`, `vAB2` (A's request of term 2 reaches B) and `aAB2-1` (its append for step 1 does). */
export function moveId(move: Move): string {
  if ('at' in move) return LETTERS[move.kind] + NAMES[move.at];
  const { kind, from, to, term, step } = move;
  return `${LETTERS[kind]}${NAMES[from]}${NAMES[to]}${term}${kind === 'request' ? '' : `-${step}`}`;
}
