/** What went wrong in a finished game (SPEC.md, "The diagnosis"). Every count, mark and explanation reads this, and not the verdict's lists. */
import type { SessionRecord } from '../game/record.ts';
import { isMistake, type Violation } from '../game/verdict.ts';
import { smallestSubset } from '../judge/smallest-subset.ts';

/** One wrong move, however many rules it broke. With `world`, it is the rain that erased a notebook. */
export interface Mistake<Rule extends string = string> extends Violation<Rule> {
  /** The other rules that the move broke, and the later moves that only followed from it. */
  readonly sequels: readonly Violation<Rule>[];
}

/** A violation together with its sequels, which have the same details. */
export type WithSequels<V> = V & { readonly sequels: readonly V[] };

/** Each move that broke a rule, under its one grade. */
export interface GradedMoves<M = Mistake> {
  /** The moves that were unsafe or lacked proof. */
  readonly mistakes: readonly M[];
  /** Safe moves that hindered progress. They aren't mistakes, but a class marks them as wrong. */
  readonly slowMoves: readonly M[];
  /** Harmless moves that differ from the textbook's. */
  readonly safeMoves: readonly M[];
  /** Each erased notebook. Its sequels are the honest answers that followed. */
  readonly rain: readonly M[];
}

/**
 * The first thing that went wrong for the armies.
 *
 *  split   safety broke
 *  astray  an army attacked at a time that was never chosen
 *  alone   too few armies attacked at the chosen time
 */
export interface Failure<M = Mistake> {
  readonly kind: 'split' | 'astray' | 'alone';
  /** The event at which it happened. */
  readonly seq: number;
  /**
   * The mistakes and rains behind it, the earliest first. Correcting them together prevents it. Empty if nobody erred, or if
   * telling would take a record that the reader doesn't have.
   */
  readonly causes: readonly M[];
}

export interface Diagnosis<M = Mistake> extends GradedMoves<M> {
  readonly failure: Failure<M> | null;
}

/** How a protocol's violations belong together. A topic is any name, such as that of one field in one seat's notebook. */
export interface Grading<V> {
  /** The topics that a violation spoils. */
  readonly spoils?: (violation: V) => readonly string[];
  /** The topic whose last spoiling a violation only follows from. */
  readonly follows?: (violation: V) => string | null;
  readonly isSlow?: (violation: V) => boolean;
}

export function gradeMoves<V extends Violation>(
  violations: readonly V[],
  { isSlow = ({ severity }) => severity === 'slow', ...tracing }: Grading<V> = {},
): GradedMoves<WithSequels<V>> {
  const rankOf = (one: V): number => (isGrave(one) ? 0 : isSlow(one) ? 1 : 2);
  const worstFirst = violations.toSorted((a, b) => a.seq - b.seq || rankOf(a) - rankOf(b));
  const moves = asMoves(worstFirst, tracing);
  const minor = moves.filter((one) => !isGrave(one));
  return {
    mistakes: moves.filter(isMistake),
    slowMoves: minor.filter(isSlow),
    safeMoves: minor.filter((one) => !isSlow(one)),
    rain: moves.filter(({ world }) => world),
  };
}

const isGrave = (violation: Violation): boolean => isMistake(violation) || violation.world === true;

/** A grave violation joins the move that it follows from, or else its own event's. A lesser one goes with its event's worst. */
function asMoves<V extends Violation>(violations: readonly V[], tracing: Grading<V>): WithSequels<V>[] {
  const { spoils = ({ by, world }) => (world ? [by] : []), follows = ({ by, root }) => (root ? null : by) } = tracing;
  type Growing = V & { readonly sequels: V[] };
  const moves = new Map<number, Growing>();
  const spoilers = new Map<string | null, Growing>();
  const owners = new Map<number, Growing>();
  for (const violation of violations) {
    const { seq, root, world } = violation;
    const source = spoilers.get(follows(violation));
    const earlier = isGrave(violation) ? (source ?? moves.get(seq)) : owners.get(seq);
    // The verdict excuses every consequence after a rain, even one that the rain had no part in.
    const move = earlier ?? { ...violation, ...(world && !root && { world: undefined }), sequels: [] };
    if (earlier === undefined) moves.set(seq, move);
    else earlier.sequels.push(violation);
    owners.set(seq, moves.get(seq) ?? move);
    if (isGrave(violation)) for (const topic of spoils(violation)) spoilers.set(topic, move);
  }
  return [...moves.values()];
}

export const inGameOrder = <M extends { readonly seq: number }>(moves: Iterable<M>): readonly M[] =>
  [...new Set(moves)].sort((a, b) => a.seq - b.seq);

/** Whatever can be a failure's cause: the mistakes and the rains. */
export const faultsIn = <M extends Mistake>({ mistakes, rain }: GradedMoves<M>): readonly M[] =>
  inGameOrder([...mistakes, ...rain]);

export const causesIn = <M>({ failure }: Diagnosis<M>): readonly M[] => failure?.causes ?? [];

/** The events that correcting these moves changes. */
export const seqsOf = (moves: readonly Mistake[]): ReadonlySet<number> =>
  new Set(moves.flatMap((move) => [move, ...move.sequels]).map(({ seq }) => seq));

/** The wrong move or the rain that the event `seq` belongs to. */
export function wrongMoveAt<M extends Mistake>(graded: GradedMoves<M>, seq: number): M | undefined {
  const moves = [...faultsIn(graded), ...graded.slowMoves];
  return moves.find((one) => one.seq === seq) ?? moves.find(({ sequels }) => sequels.some((one) => one.seq === seq));
}

/** Without the record, a split's cause is certain only if a single unsafe move came before it. */
export function soleSuspect<M extends Mistake>(graded: GradedMoves<M>, seq: number): readonly M[] {
  const suspects = faultsIn(graded).filter((one) => one.seq <= seq && one.severity === 'unsafe');
  return suspects.length === 1 ? suspects : [];
}

/** A game that was played to its end with some moves corrected, and which the judge has found sound. */
export interface CorrectedGame<M = Mistake, R = SessionRecord> {
  readonly record: R;
  /** The failure's causes, and the move that was asked about. */
  readonly corrected: readonly M[];
  /** The mistakes that had to be corrected too, because they would have lost the game instead. */
  readonly others: readonly M[];
}

/** The most games to try in the search for `others`, which then settles for a set that may not be the smallest. */
const MAX_TRIES = 24;

/** `replay` plays the game to its end with some moves corrected. Null if there is nothing to correct, or if no correction helps. */
export function correctGame<M extends Mistake, R>(
  diagnosis: Diagnosis<M>,
  asked: M | undefined,
  replay: (moves: readonly M[]) => R,
  isSound: (record: R) => boolean,
): CorrectedGame<M, R> | null {
  const corrected = inGameOrder([...causesIn(diagnosis), ...(asked ? [asked] : [])]);
  if (corrected.length === 0) return null;
  const rest = faultsIn(diagnosis).filter((one) => !corrected.includes(one));
  const isEnough = (others: readonly M[]): boolean => isSound(replay([...corrected, ...others]));
  let others = isEnough([]) ? [] : smallestSubset(rest, isEnough, MAX_TRIES);
  // The page says that each of the others would have lost the game, which a search that ran out of tries can't vouch for.
  for (const one of others.length > 1 ? others.slice(0, MAX_TRIES) : []) {
    const fewer = others.filter((other) => other !== one);
    if (isEnough(fewer)) others = fewer;
  }
  const record = replay([...corrected, ...others]);
  return isSound(record) ? { record, corrected, others } : null;
}
