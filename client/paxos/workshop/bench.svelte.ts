/** A student's work on one task. The browser remembers it, so a reload or a visit to the replay loses nothing. */
import {
  CHOICES,
  readDesign,
  TEXTBOOK,
  writeDesign,
  type Design,
  type Line,
} from '../../../shared/paxos/puzzles/design.ts';
import { recall, remember } from '../../browser/storage.ts';
import type { Earned } from '../../lessons/stored-progress.ts';
import { faultWords, type Fault } from './faults.ts';
import { blankWork, readWork, type Work } from './stored-work.ts';
import { linesIn, nearestAnswer, type Task } from './tasks.ts';

export class Bench {
  readonly #key: string;
  readonly #task: Task;
  #work: Work;
  /** Derived on its own, so that other changes keep `design` the same object. A new one would restart a battle. */
  readonly #draft = $derived.by(() => this.#work.draft);
  /** Paxos stands in for the blank lines, so those must never be shown or sent into battle. */
  readonly design: Design = $derived.by(() => ({ ...TEXTBOOK, ...this.#draft, ...this.#task.locked }));

  constructor(id: string, task: Task, isDone: boolean) {
    this.#key = `workshop:${id}`;
    this.#task = task;
    this.#work = $state.raw(readWork(recall(this.#key) ?? '', task, isDone) ?? blankWork());
  }

  get work(): Work {
    return this.#work;
  }

  get blanks(): readonly Line[] {
    return linesIn(this.#task).filter((line) => this.#work.draft[line] === undefined);
  }

  /** Whether this is the design that last faced the red army. */
  get isUnchanged(): boolean {
    return this.#work.faced === writeDesign(this.design);
  }

  /** What the red army exploited in the last battle. Null unless it won. */
  get defeatWords(): string | null {
    const { faced, defeat } = this.#work;
    return defeat && faultWords(readDesign(faced ?? '', CHOICES).design, defeat);
  }

  /** A full design gets a hint only after it has lost. Otherwise the button would tell whether it is right. */
  get hasHint(): boolean {
    return this.blanks.length > 0 || (this.#work.defeat !== null && this.isUnchanged);
  }

  get stars(): Earned {
    return { solved: true, par: this.#work.battles <= this.#task.par, unaided: !this.#work.isAided };
  }

  write(line: Line, choice: string): void {
    const { draft, hinted } = this.#work;
    if (draft[line] === choice) return;
    this.#change({ draft: { ...draft, [line]: choice }, hinted: hinted.filter((other) => other !== line) });
  }

  /**
   * Fills one line and returns it: the blank that the student has `open`, the first blank, or the cause of the last
   * defeat. If that cause is locked, it fills a line that makes up for it.
   */
  hint(open?: Line): Line | undefined {
    const { draft, hinted, defeat } = this.#work;
    const { answer, differing } = nearestAnswer(this.#task, draft);
    const [lines, wanted] = this.blanks.length > 0 ? [this.blanks, open] : [differing, defeat?.line];
    const line = lines.find((one) => one === wanted) ?? lines[0];
    if (line !== undefined)
      this.#change({ draft: { ...draft, [line]: answer[line] }, hinted: [...hinted, line], isAided: true });
    return line;
  }

  /** Watching the same battle again is free. */
  face(): void {
    if (!this.isUnchanged)
      this.#change({ battles: this.#work.battles + 1, faced: writeDesign(this.design), defeat: null });
  }

  lose(defeat: Fault): void {
    this.#change({ defeat });
  }

  win(): void {
    this.#change({ isWon: true });
  }

  reset(): void {
    this.#change(blankWork());
  }

  #change(changes: Partial<Work>): void {
    this.#work = { ...this.#work, ...changes };
    remember(this.#key, JSON.stringify(this.#work));
  }
}
