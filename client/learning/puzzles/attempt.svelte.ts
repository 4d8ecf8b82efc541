/** A student's attack on a plan: the moves so far, and the positions that they lead through. */
import { startIn, type Types } from '#shared/learning/puzzles/part.ts';
import type { EarnedStars } from '../progress/stored-progress.ts';
import type { PuzzleKit } from './kit.ts';

const AIDED = 'aided';

export class PuzzleAttack<T extends Types = Types> {
  readonly kit: PuzzleKit<T>;
  readonly challenge: T['challenge'];
  moves = $state.raw<readonly T['move'][]>([]);
  /** True if the student has had help. Restarting resets it only after a win. */
  isAided = $state(false);
  /** The latest search to finish found no win from its position. */
  isLost = $state(false);
  /** Includes the prologue's positions, so that the board has the whole history. */
  readonly positions: readonly T['position'][];
  readonly position: T['position'];
  readonly isWon: boolean;
  /** Moves that are made for the student at every start. Unlike a prologue, they are stored with the student's own. */
  #headStart: readonly T['move'][] = [];

  constructor(kit: PuzzleKit<T>, challenge: T['challenge'], moves: readonly T['move'][] = []) {
    const { model } = kit;
    this.kit = kit;
    this.challenge = challenge;
    this.moves = moves;
    this.positions = $derived(model.positionsOf(challenge, this.allMoves));
    this.position = $derived(this.positions.at(-1) ?? model.opening(challenge));
    this.isWon = $derived(model.isWon(challenge, this.position));
  }

  /** Restores an attempt from `saved`, split at its dots. It replays the moves for as long as they are legal. */
  static after(
    kit: PuzzleKit,
    challenge: object,
    ids: readonly string[],
    headStart: readonly string[] = [],
  ): PuzzleAttack {
    const named = (some: readonly string[]) => kit.model.movesNamed(challenge, some, startIn(kit.model, challenge));
    const attempt = new PuzzleAttack(kit, challenge, named(ids));
    attempt.#headStart = named(headStart);
    if (attempt.moves.length === 0) attempt.moves = attempt.#headStart;
    attempt.isAided = ids.includes(AIDED);
    return attempt;
  }

  /** The stored form: the move ids, then a marker if the student has had help, joined by dots. */
  get saved(): string {
    return [...this.moveIds, ...(this.isAided ? [AIDED] : [])].join('.');
  }

  /** How many moves can't be undone. A stored game may have begun without the head start. */
  get #fixed(): number {
    const { moveIds } = this;
    return this.#headStart.every((move, index) => this.kit.model.moveId(move) === moveIds[index])
      ? this.#headStart.length
      : 0;
  }

  get isAtStart(): boolean {
    return this.moves.length === this.#fixed;
  }

  /** The number of moves that the student has made, excluding those that were undone. */
  get spent(): number {
    return this.moves.length - this.#fixed;
  }

  /** The fewest moves that the student needs: `shortest`, the length of the shortest win, minus the head start. */
  par(shortest: number | undefined): number | undefined {
    return shortest === undefined ? undefined : shortest - this.#fixed;
  }

  stars(shortest: number | undefined): EarnedStars {
    const solved = this.isWon;
    return { solved, par: solved && this.spent <= (this.par(shortest) ?? 0), unaided: solved && !this.isAided };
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
    const left = this.moves.length - count;
    const restarts = left <= this.#fixed;
    if (restarts && this.isWon) this.isAided = false;
    this.moves = restarts ? [...this.#headStart] : this.moves.slice(0, left);
  }
}
