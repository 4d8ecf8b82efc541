/** A student's attack on a plan: the moves so far, and the positions that they lead through. */
import { startIn, type Types } from '../../shared/puzzles/part.ts';
import type { Earned } from '../lessons/stored-progress.ts';
import type { Kit } from './kit.ts';

const [UNDONE, AIDED] = ['undone=', 'aided'];

export class Attempt<T extends Types = Types> {
  readonly kit: Kit<T>;
  readonly challenge: T['challenge'];
  moves = $state.raw<readonly T['move'][]>([]);
  /** Moves that were taken back since the board was last empty. They count against par. */
  undone = $state(0);
  /** The student has had help. Starting again doesn't make them forget it, unless they have won. */
  isAided = $state(false);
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

  /** Continues from the parts of `saved`, as far as its moves are legal. */
  static after(kit: Kit, challenge: object, ids: readonly string[]): Attempt {
    const attempt = new Attempt(kit, challenge, kit.model.movesNamed(challenge, ids, startIn(kit.model, challenge)));
    const undone = Number(ids.find((id) => id.startsWith(UNDONE))?.slice(UNDONE.length));
    attempt.undone = Number.isSafeInteger(undone) && undone > 0 ? undone : 0;
    attempt.isAided = ids.includes(AIDED);
    return attempt;
  }

  /** The ids of the moves, and then what the stars depend on, joined by dots. */
  get saved(): string {
    const notes = [...(this.undone > 0 ? [UNDONE + this.undone] : []), ...(this.isAided ? [AIDED] : [])];
    return [...this.moveIds, ...notes].join('.');
  }

  /** Every move made, including those that were undone. */
  get spent(): number {
    return this.moves.length + this.undone;
  }

  stars(par: number | undefined): Earned {
    const solved = this.isWon;
    return { solved, par: solved && this.spent <= (par ?? 0), unaided: solved && !this.isAided };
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
    const left = Math.max(0, this.moves.length - count);
    if (left === 0 && this.isWon) this.isAided = false;
    this.undone = left === 0 ? 0 : this.undone + count;
    this.moves = this.moves.slice(0, left);
  }
}
