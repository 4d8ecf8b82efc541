/** What a protocol supplies for break-it puzzles: a turn-based game whose positions are small and immutable. */
import type { SessionRecord } from '../../engine/game/record.ts';

/** A protocol names narrower types, and `defineFullProtocol` erases them. All three are plain data. */
export interface Types {
  /** The plan that the bots follow, and what the red army may do and has to achieve. */
  readonly challenge: object;
  readonly position: object;
  readonly move: object;
}

interface Rules<Setup, Position, Move> {
  readonly opening: (setup: Setup) => Position;
  /** Of several shortest solutions, the search finds the one whose moves come first here. */
  readonly legalMoves: (setup: Setup, position: Position) => readonly Move[];
  readonly play: (setup: Setup, position: Position, move: Move) => Position;
  /** A short name without dots or spaces. Browsers and classes store it. */
  readonly moveId: (move: Move) => string;
}

export interface PuzzleGame<Setup, Position, Move> extends Rules<Setup, Position, Move> {
  /** Every position of a game, from the first to the last. */
  readonly positionsOf: (setup: Setup, moves: readonly Move[], from?: Position) => readonly Position[];
  readonly legalMove: (setup: Setup, position: Position, id: string) => Move | undefined;
  /** The moves with these names, up to the first that isn't legal. */
  readonly movesNamed: (setup: Setup, ids: readonly string[], from?: Position) => readonly Move[];
}

export function gameOf<Setup, Position, Move>(rules: Rules<Setup, Position, Move>): PuzzleGame<Setup, Position, Move> {
  const { opening, legalMoves, play, moveId } = rules;
  const legalMove = (setup: Setup, position: Position, id: string): Move | undefined =>
    legalMoves(setup, position).find((move) => moveId(move) === id);
  return {
    ...rules,
    legalMove,
    positionsOf(setup, moves, from = opening(setup)) {
      let position = from;
      return [from, ...moves.map((move) => (position = play(setup, position, move)))];
    },
    movesNamed(setup, ids, from = opening(setup)) {
      const moves: Move[] = [];
      let position = from;
      for (const id of ids) {
        const move = legalMove(setup, position, id);
        if (move === undefined) break;
        moves.push(move);
        position = play(setup, position, move);
      }
      return moves;
    },
  };
}

export interface PlanFlaw<Line extends string = string, Repair extends string = string> {
  /** The line of the plan that the attack exploits. */
  readonly line: Line;
  /** Each rewrites that line in a different way. */
  readonly repairs: readonly Repair[];
  readonly right: Repair;
}

export type Puzzle<T extends Types = Types> = T['challenge'] & {
  /** Null if the plan is sound, which makes the puzzle impossible. */
  readonly flaw: PlanFlaw | null;
  /** The goal is out of reach, and the student plays until they are convinced. */
  readonly isImpossible?: boolean;
  /** An earlier puzzle whose attack works here too. It is replayed for the student. */
  readonly repeats?: string;
};

/** A student's attack, played again after a repair. */
export interface Rematch<Position> {
  readonly positions: readonly Position[];
  /** True if the attack still reaches its goal. */
  readonly isBroken: boolean;
  /** The attack is over at this index. Any further positions show the armies carrying on undisturbed. */
  readonly attackEnds: number;
  /** The index of the position that shows the repair at work, usually the first in which a move has another outcome. */
  readonly turnsAt: number;
}

export interface Model<T extends Types = Types> extends PuzzleGame<T['challenge'], T['position'], T['move']> {
  readonly puzzle: (id: string) => Puzzle<T>;
  /** Moves that are played before the student's first. */
  readonly prologue?: (challenge: T['challenge']) => readonly T['move'][];
  readonly isWon: (challenge: T['challenge'], position: T['position']) => boolean;

  /** Positions with the same key have the same future. Null for a position that no shortest win passes through. */
  readonly keyOf: (challenge: T['challenge'], position: T['position']) => string | null;
  /** Lets the search prune a position from which no win is possible. */
  readonly isHopeless?: (challenge: T['challenge'], position: T['position']) => boolean;

  /** The challenge of breaking the plan after this repair. */
  readonly repaired: (challenge: T['challenge'], repair: string) => T['challenge'];
  readonly rematch: (
    original: T['challenge'],
    attack: readonly T['move'][],
    repaired: T['challenge'],
  ) => Rematch<T['position']>;
  /** Converts these positions into an ordinary record, from which the ending, the verdict and the replay are built. */
  readonly recordOf?: (challenge: T['challenge'], positions: readonly T['position'][], id: string) => SessionRecord;
}

export function startIn<T extends Types>(model: Model<T>, challenge: T['challenge']): T['position'] {
  return model.positionsOf(challenge, model.prologue?.(challenge) ?? []).at(-1) ?? model.opening(challenge);
}
