/** A student's attack on a plan: the moves so far, and the positions that they lead through. */
import { startIn, type Types } from '../../shared/puzzles/part.ts';
import type { Kit } from './kit.ts';

export class Attempt<T extends Types = Types> {
  readonly kit: Kit<T>;
  readonly challenge: T['challenge'];
  moves = $state.raw<readonly T['move'][]>([]);
  /** The prologue's positions come first, so that the board knows their history too. */
  readonly positions: readonly T['position'][];
  readonly position: T['position'];
  readonly isWon: boolean;

  constructor(kit: Kit<T>, challenge: T['challenge'], moves: readonly T['move'][] = []) {
    const { model } = kit;
    this.kit = kit;
    this.challenge = challenge;
    this.moves = moves;
    this.positions = $derived(model.positionsOf(challenge, this.allMoves));
    this.position = $derived(this.positions.at(-1) ?? model.opening(challenge));
    this.isWon = $derived(model.isWon(challenge, this.position));
  }

  /** Continues after the moves with these ids, as far as they are legal. */
  static after(kit: Kit, challenge: object, ids: readonly string[]): Attempt {
    return new Attempt(kit, challenge, kit.model.movesNamed(challenge, ids, startIn(kit.model, challenge)));
  }

  get allMoves(): readonly T['move'][] {
    return [...(this.kit.model.prologue?.(this.challenge) ?? []), ...this.moves];
  }

  get moveIds(): readonly string[] {
    return this.moves.map(this.kit.model.moveId);
  }

  /** A second tap on a letter that has already gone does nothing. */
  play(move: T['move']): void {
    const { legalMove, moveId } = this.kit.model;
    if (!this.isWon && legalMove(this.challenge, this.position, moveId(move))) this.moves = [...this.moves, move];
  }

  undo(count = 1): void {
    this.moves = this.moves.slice(0, Math.max(0, this.moves.length - count));
  }
}
