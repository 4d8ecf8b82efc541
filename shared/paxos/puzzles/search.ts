/** Breadth-first search for the shortest win. Pars, hints and "you can't win from here" all come from it. */
import type { Pair } from '../letters.ts';
import { isWon, startOf, type Challenge } from './challenge.ts';
import { legalMoves, play, timesChosen, type Move, type Position } from './position.ts';

export type Found =
  | { readonly kind: 'win'; readonly moves: readonly Move[]; readonly searched: number }
  /** `none`: every position was tried. `limit`: the search stopped early. */
  | { readonly kind: 'none' | 'limit'; readonly searched: number };

export interface Progress {
  readonly searched: number;
  /** There is no win in this many moves or fewer. */
  readonly depth: number;
}

/** A move with those before it. Positions share the beginnings of their paths. */
interface Path {
  readonly move: Move;
  readonly before: Path | null;
}

/** The most positions that a search visits. It fits in a phone's memory. */
export const MOST_POSITIONS = 300_000;
const REPORT_EVERY = 1000;

/** Yields its progress regularly, so that the caller can show it or give up. */
export function* search(challenge: Challenge, from: Position, limit = MOST_POSITIONS): Generator<Progress, Found> {
  if (isWon(challenge, from)) return { kind: 'win', moves: [], searched: 1 };
  const seen = new Set([keyOf(challenge, from)]);
  let frontier: readonly (readonly [Position, Path | null])[] = isHopeless(challenge, from) ? [] : [[from, null]];
  for (let depth = 0; frontier.length > 0; depth += 1) {
    const next: (readonly [Position, Path])[] = [];
    for (const [position, before] of frontier) {
      for (const move of legalMoves(challenge, position)) {
        const after = play(challenge, position, move);
        if (isWasted(challenge, after)) continue;
        const key = keyOf(challenge, after);
        if (seen.has(key)) continue;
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

function movesOf(path: Path | null): readonly Move[] {
  return path === null ? [] : [...movesOf(path.before), path.move];
}

/** Every goal but a split is lost once a time is chosen. */
function isHopeless({ goal }: Challenge, { chosen }: Position): boolean {
  return goal.kind !== 'split' && chosen.length > 0;
}

/** Unless it leads to a retry, a refusal only uses up a letter, so holding that letter back is at least as good. */
function isWasted({ plan, goal }: Challenge, { last }: Position): boolean {
  return goal.kind === 'split' && plan.refused === undefined && last?.reply?.kind === 'reject';
}

/** Positions with the same key have the same future. Generals are interchangeable, unless the plan names one. */
function keyOf({ plan, goal }: Challenge, position: Position): string {
  const { officers, powers } = position;
  const rank = plan.refused === undefined ? Number : rankIn(position);
  const voteKey = (vote: Pair | null): string => (vote === null ? '-' : `${rank(vote.n)}@${vote.value}`);
  const columns = position.generals.map(({ promised, accepted, hasSwitched, isCut }, index) => {
    let column = `${rank(promised)},${voteKey(accepted)}${hasSwitched ? 's' : ''}${isCut ? 'x' : ''}`;
    for (const { value, held, heard, acceptedBy } of officers) {
      column += held.includes(index + 1) ? 'h' : acceptedBy.includes(index + 1) ? 'a' : '-';
      if (value === null) column += heard.findIndex(({ general }) => general === index + 1) + 1;
    }
    return column;
  });
  if (plan.wait !== 'first-general') columns.sort();
  const rounds = officers.map(({ n, value, heard, refused, isCut }) => {
    const state = value ?? heard.map(({ accepted }) => voteKey(accepted)).join();
    return `${rank(n)},${state}${refused ?? ''}${isCut ? 'x' : ''}`;
  });
  const spoiled = goal.kind === 'stall' ? position.spoiled : 0;
  return [...columns, ...rounds, ...timesChosen(position), spoiled, ...Object.values(powers)].join('|');
}

/** Retries raise the numbers without end. Only their order matters, so ranking them leaves finitely many positions. */
function rankIn({ generals, officers }: Position): (n: number) => number {
  const votes = [...generals, ...officers.flatMap(({ heard }) => heard)].map(({ accepted }) => accepted?.n ?? 0);
  const ballots = officers.map(({ n }, index) => (n === 0 ? index + 1 : n));
  const numbers = [...new Set([0, ...votes, ...ballots, ...generals.map(({ promised }) => promised)])];
  numbers.sort((a, b) => a - b);
  return (n) => numbers.indexOf(n);
}

export interface Analysis {
  readonly found: Found;
  /** If there is no win: how many moves must be undone to get one back, or null if there never was one. */
  readonly undo: number | null;
}

/** Searches from the last of a game's positions. If that one is lost, it looks for the move that lost it. */
export function* analyse(challenge: Challenge, positions: readonly Position[]): Generator<Progress, Analysis> {
  const [now = startOf(challenge), ...earlier] = positions.toReversed();
  const found = yield* search(challenge, now);
  for (const [index, position] of found.kind === 'none' ? earlier.entries() : []) {
    if ((yield* search(challenge, position)).kind === 'win') return { found, undo: index + 1 };
  }
  return { found, undo: null };
}
