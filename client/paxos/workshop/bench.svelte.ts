/** A student's work on one task. The browser remembers it, so a reload or a visit to the replay loses nothing. */
import { CHOICES, readDesign, writeDesign, type Design } from '../../../shared/paxos/puzzles/design.ts';
import { recall, remember } from '../../browser/storage.ts';
import type { Earned } from '../../lessons/stored-progress.ts';
import type { Task } from './tasks.ts';

export class Bench {
  readonly #key: string;
  readonly #task: Task;
  /** Shuffles the choices. */
  readonly seed: string;
  design: Design;
  battles = $state(0);
  isAided = $state(false);
  /** The design that last faced the red army, as text. */
  #faced = $state<string | null>(null);

  constructor(id: string, task: Task) {
    this.#key = `workshop:${id}`;
    this.#task = task;
    const [seed = '', battles, aided, text] = (recall(this.#key) ?? '').split(' ');
    const { design, faults } = readDesign(text ?? '', CHOICES);
    const line = task.lock?.line;
    const isWhole =
      text !== undefined && faults.length === 0 && (line === undefined || design[line] === task.start[line]);
    this.seed = seed === '' ? String(Math.random()) : seed;
    this.design = $state.raw(isWhole ? design : task.start);
    if (isWhole) [this.battles, this.isAided] = [Math.max(0, Number.parseInt(battles ?? '') || 0), aided === 'aided'];
  }

  get isUnchanged(): boolean {
    return this.#faced === writeDesign(this.design);
  }

  get stars(): Earned {
    return { solved: true, par: this.battles <= this.#task.par, unaided: !this.isAided };
  }

  /** Watching the same battle again is free. */
  face(): void {
    if (!this.isUnchanged) this.battles += 1;
    this.#faced = writeDesign(this.design);
  }

  reset(): void {
    [this.design, this.battles, this.isAided, this.#faced] = [this.#task.start, 0, false, null];
  }

  save(): void {
    remember(this.#key, [this.seed, this.battles, this.isAided ? 'aided' : '-', writeDesign(this.design)].join(' '));
  }
}
