/** A student's attack on a plan: the moves so far, and the positions that they lead through. */
import { isWon, type Challenge } from '../../shared/paxos/puzzles/challenge.ts';
import {
  legalMove,
  moveId,
  opening,
  positionsOf,
  type Move,
  type Position,
} from '../../shared/paxos/puzzles/position.ts';

export class Attempt {
  readonly challenge: Challenge;
  moves = $state.raw<readonly Move[]>([]);
  /** The prologue's positions come first, so that the board knows their history too. */
  readonly positions: readonly Position[];
  readonly position: Position;
  readonly isWon: boolean;

  constructor(challenge: Challenge, moves: readonly Move[] = []) {
    this.challenge = challenge;
    this.moves = moves;
    this.positions = $derived(positionsOf(challenge, this.allMoves));
    this.position = $derived(this.positions.at(-1) ?? opening(challenge));
    this.isWon = $derived(isWon(challenge, this.position));
  }

  get allMoves(): readonly Move[] {
    return [...(this.challenge.prologue ?? []), ...this.moves];
  }

  /** A second tap on a letter that has already gone does nothing. */
  play(move: Move): void {
    if (!this.isWon && legalMove(this.challenge, this.position, moveId(move))) this.moves = [...this.moves, move];
  }

  undo(count = 1): void {
    this.moves = this.moves.slice(0, Math.max(0, this.moves.length - count));
  }
}
