/** A student's work on one task. The browser remembers it, so a reload or a visit to the replay loses nothing. */
import type { Types } from '#shared/learning/puzzles/part.ts';
import { readDesign, writeDesign, type Design } from '#shared/learning/puzzles/workshop.ts';
import { recall, remember } from '../../platform/browser/storage.ts';
import type { EarnedStars } from '../progress/stored-progress.ts';
import {
  editableChoices,
  designFaultWords,
  editableLines,
  nearestAnswer,
  type WorkshopTask,
  type WorkshopKit,
} from './kit.ts';
import { blankSavedWork, parseSavedWork, type DesignFault, type SavedWork } from './stored-work.ts';

export class Workbench<T extends Types, D extends Design> {
  readonly #kit: WorkshopKit<T, D>;
  readonly #key: string;
  readonly #task: WorkshopTask;
  #work: SavedWork;
  /** Derived on its own, so that other changes keep `design` the same object. A new one would restart a battle. */
  readonly #draft = $derived.by(() => this.#work.draft);
  /** Blank lines are filled with the textbook's choices, so they must never be shown or sent into battle. */
  readonly design: D = $derived.by(() => ({ ...this.#kit.textbook, ...this.#draft, ...this.#task.locked }));

  constructor(kit: WorkshopKit<T, D>, id: string, task: WorkshopTask, isDone: boolean) {
    this.#kit = kit;
    this.#key = `workshop:${id}`;
    this.#task = task;
    const stored = recall(this.#key) ?? '';
    const work =
      parseSavedWork(stored, editableChoices(kit, task), isDone) ?? kit.readEarlierWork?.(stored, task, isDone);
    this.#work = $state.raw(work ?? blankSavedWork());
  }

  get work(): SavedWork {
    return this.#work;
  }

  get blanks(): readonly string[] {
    return editableLines(this.#kit, this.#task).filter((line) => !(line in this.#work.draft || line in this.#given));
  }

  get #given(): Design {
    return Object.fromEntries(this.#task.given?.map((line) => [line, this.#kit.textbook[line]]) ?? []);
  }

  get isUnchanged(): boolean {
    return this.#work.faced === writeDesign(this.#kit, this.design);
  }

  /** What the red army exploited in the last battle. Null unless it won. */
  get defeatWords(): string | null {
    const { faced, defeat } = this.#work;
    return defeat && designFaultWords(this.#kit, readDesign(this.#kit, faced ?? '').design, defeat);
  }

  get stars(): EarnedStars {
    return { solved: true, par: this.#work.battles <= this.#task.par, unaided: !this.#work.isAided };
  }

  write(line: string, choice: string): void {
    const { draft, hinted } = this.#work;
    if (draft[line] === choice) return;
    this.#change({ draft: { ...draft, [line]: choice }, hinted: hinted.filter((other) => other !== line) });
  }

  /**
   * Fills in one line and returns it. Straight after a defeat, it picks the line that caused it or, if that is locked, a
   * line that makes up for it. Otherwise the design is untested, so the pick must not reveal what is wrong: it is the
   * line that the student has `open`, the first blank, or the cause of the last defeat.
   */
  hint(open?: string): string | undefined {
    const { draft, hinted, defeat } = this.#work;
    const { answer, differing } = nearestAnswer(this.#kit, this.#task, { ...this.#given, ...draft });
    const unhinted = editableLines(this.#kit, this.#task).filter((one) => !hinted.includes(one));
    const [lines, wanted] =
      defeat !== null && this.isUnchanged
        ? [differing, defeat.line]
        : [this.blanks.length > 0 ? this.blanks : unhinted, open ?? defeat?.line];
    const line = lines.find((one) => one === wanted) ?? lines[0];
    if (line !== undefined)
      this.#change({ draft: { ...draft, [line]: answer[line] }, hinted: [...hinted, line], isAided: true });
    return line;
  }

  /** Counts a battle, unless the design is unchanged since the last one. */
  face(): void {
    if (!this.isUnchanged)
      this.#change({ battles: this.#work.battles + 1, faced: writeDesign(this.#kit, this.design), defeat: null });
  }

  lose(defeat: DesignFault): void {
    this.#change({ defeat });
  }

  win(): void {
    this.#change({ isWon: true });
  }

  reset(): void {
    this.#change(blankSavedWork());
  }

  #change(changes: Partial<SavedWork>): void {
    this.#work = { ...this.#work, ...changes };
    remember(this.#key, JSON.stringify(this.#work));
  }
}
