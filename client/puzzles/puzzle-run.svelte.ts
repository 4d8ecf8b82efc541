/**
 * A student's way through one puzzle: the attack, the repairs that they have tried, and the stage that they are at. The
 * browser remembers it, so a reload or a visit to the replay loses nothing.
 */
import type { Puzzle } from '../../shared/puzzles/part.ts';
import type { PuzzleId } from '../../shared/puzzles/puzzles.ts';
import { recall, remember } from '../browser/storage.ts';
import { Attempt } from './attempt.svelte.ts';
import type { Kit } from './kit.ts';

export type Stage = 'brief' | 'attack' | 'choose' | { readonly repair: string } | 'interlude' | 'end';

export class PuzzleRun {
  readonly kit: Kit;
  readonly id: PuzzleId;
  readonly puzzle: Puzzle;
  readonly attempt: Attempt;
  stage = $state.raw<Stage>('brief');
  tried = $state.raw<readonly string[]>([]);

  /** Continues where the student was. A finished puzzle opens at its brief, and a trial at the list of repairs. */
  constructor(kit: Kit, id: PuzzleId) {
    this.kit = kit;
    this.id = id;
    this.puzzle = kit.model.puzzle(id);
    const [stage, moves = '', tried = ''] = (recall(`puzzle:${id}`) ?? '').split(' ');
    this.attempt = Attempt.after(kit, this.puzzle, moves.split('.'));
    this.tried = this.puzzle.flaw?.repairs.filter((repair) => tried.split('.').includes(repair)) ?? [];
    if (stage === 'attack' || (stage === 'choose' && this.attempt.isWon)) this.stage = stage;
  }

  get isRepaired(): boolean {
    return this.tried.some((repair) => repair === this.puzzle.flaw?.right);
  }

  /** Starts the attack. After a finished puzzle, the repairs are a fresh choice too. */
  begin(): void {
    this.attempt.undo(this.attempt.moves.length);
    this.tried = [];
    this.stage = 'attack';
  }

  /** Leaves the trial of a repair. */
  tested(repair: string): void {
    this.tried = [...this.tried, repair];
    if (repair !== this.puzzle.flaw?.right) this.stage = 'choose';
    else this.stage = this.kit.interludeAfter?.(repair) === undefined ? 'end' : 'interlude';
  }

  save(): void {
    if (this.stage === 'brief') return;
    const stage = typeof this.stage === 'object' ? 'choose' : this.stage;
    remember(`puzzle:${this.id}`, [stage, this.attempt.saved, this.tried.join('.')].join(' '));
  }
}
