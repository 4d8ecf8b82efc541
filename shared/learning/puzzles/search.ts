/** Breadth-first search for the shortest win. Par scores, hints and "you can't win from here" all come from it. */
import { startIn, type Model, type Types } from './part.ts';

export type SearchResult<Move = object> =
  | { readonly kind: 'win'; readonly moves: readonly Move[]; readonly searched: number }
  /** Every position was tried. */
  | { readonly kind: 'none'; readonly searched: number }
  /** The search stopped early, so there may still be a win. */
  | { readonly kind: 'limit'; readonly searched: number };

export interface SearchProgress {
  readonly searched: number;
  /** There is no win in this many moves or fewer. */
  readonly depth: number;
}

/** A linked list of moves, the last first, so that positions share common prefixes. */
interface Path<Move> {
  readonly move: Move;
  readonly before: Path<Move> | null;
}

/** The most positions that a search visits. It fits in a phone's memory. */
export const MAX_POSITIONS = 300_000;
const REPORT_EVERY = 1000;

/** Yields its progress regularly, so that the caller can show it or give up. */
export function* searchForWin<T extends Types>(
  model: Model<T>,
  challenge: T['challenge'],
  from = startIn(model, challenge),
  limit = MAX_POSITIONS,
): Generator<SearchProgress, SearchResult<T['move']>> {
  type Reached = readonly [T['position'], Path<T['move']> | null];
  const { legalMoves, play, isWon, keyOf, isHopeless = () => false } = model;
  if (isWon(challenge, from)) return { kind: 'win', moves: [], searched: 1 };
  const seen = new Set([keyOf(challenge, from)]);
  let frontier: readonly Reached[] = isHopeless(challenge, from) ? [] : [[from, null]];
  for (let depth = 0; frontier.length > 0; depth += 1) {
    const next: Reached[] = [];
    for (const [position, before] of frontier) {
      for (const move of legalMoves(challenge, position)) {
        const after = play(challenge, position, move);
        const key = keyOf(challenge, after);
        if (key === null || seen.has(key)) continue;
        seen.add(key);
        const path = { move, before };
        if (isWon(challenge, after)) return { kind: 'win', moves: movesOf(path), searched: seen.size };
        if (seen.size >= limit) return { kind: 'limit', searched: seen.size };
        if (seen.size % REPORT_EVERY === 0) yield { searched: seen.size, depth };
        if (!isHopeless(challenge, after)) next.push([after, path]);
      }
    }
    frontier = next;
  }
  return { kind: 'none', searched: seen.size };
}

export function runSearch<Result>(steps: Generator<SearchProgress, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

function movesOf<Move>(path: Path<Move> | null): readonly Move[] {
  return path === null ? [] : [...movesOf(path.before), path.move];
}

export interface PuzzleAnalysis<Move = object> {
  readonly found: SearchResult<Move>;
  /** If there is no win: how many moves must be undone to get one back, or null if there never was one. */
  readonly undo: number | null;
}

/** Searches from the last of a game's positions. If that one is lost, it looks for the move that lost it. */
export function* analyse<T extends Types>(
  model: Model<T>,
  challenge: T['challenge'],
  positions: readonly T['position'][],
): Generator<SearchProgress, PuzzleAnalysis<T['move']>> {
  const [now = startIn(model, challenge), ...earlier] = positions.toReversed();
  const found = yield* searchForWin(model, challenge, now);
  for (const [index, position] of found.kind === 'none' ? earlier.entries() : []) {
    if ((yield* searchForWin(model, challenge, position)).kind === 'win') return { found, undo: index + 1 };
  }
  return { found, undo: null };
}
