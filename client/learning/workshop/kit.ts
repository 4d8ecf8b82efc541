/** How a protocol shows its workshop, and what a task leaves to the student. */
import type { Types } from '#shared/learning/puzzles/part.ts';
import type { DesignChoices, WorkshopDemands, Design, Workshop } from '#shared/learning/puzzles/workshop.ts';
import type { Gap, PlanSection } from '../../ui/parts/plan-sections.ts';
import type { PuzzleKit } from '../puzzles/kit.ts';
import type { DesignFault, SavedWork } from './stored-work.ts';

export interface WorkshopTask extends WorkshopDemands {
  /** Lines that the course hasn't taught yet. They start with the textbook's choice, and can be changed. */
  readonly given?: readonly string[];
  /** Winning designs, for hints. Each lists what it changes in the textbook's, besides the locked lines. */
  readonly answers: readonly [Design, ...Design[]];
  /** The most battles that earn the second star. */
  readonly par: number;
  /** The task's goal, which stays on screen until the task is won. */
  readonly goal: () => string;
  readonly brief: () => string;
  /** For a track's own workshop: names what the student has built. */
  readonly built?: (design: Design) => string;
  /** How a winning design differs from the paper's, if it does. */
  readonly difference?: (design: Design) => string | undefined;
  /** For the task that ends a track: the real systems that run this protocol. */
  readonly uses?: () => string;
  readonly notes: (design: Design) => readonly string[];
}

export interface WorkshopKit<T extends Types, D extends Design> extends Workshop<T, D> {
  /** The puzzle kit that plays the attacks. In its plan for a design, every editable line has a gap. */
  readonly board: PuzzleKit<T>;
  /** Each line's id in that plan, in reading order. */
  readonly lineIds: Readonly<Record<string, string>>;
  /** Explains how the red army exploited this choice. */
  readonly reasonOf: (line: string, choice: string, goal: DesignFault['goal']) => string | undefined;
  readonly words: {
    /** Texts for the safety test: its bound, its three results, and why a second test follows. */
    readonly searched: (attack: T['challenge']) => string;
    readonly split: () => string;
    readonly unbroken: (positions: { count: number }) => string;
    readonly undecided: (positions: { count: number }) => string;
    readonly safe: () => string;
    /** Texts for the liveness test: its question and its two results. */
    readonly outage: () => string;
    readonly stuck: () => string;
    readonly survives: (down: WorkshopDemands['down']) => string;
  };
  /** Reads work that an earlier release stored in another form. */
  readonly readEarlierWork?: (stored: string, task: WorkshopTask, isDone: boolean) => SavedWork | null;
}

type Lines = Pick<WorkshopKit<Types, Design>, 'textbook' | 'choices' | 'lineIds' | 'reasonOf'>;

export function editableLines({ lineIds, choices }: Lines, { locked }: WorkshopTask): readonly string[] {
  return Object.keys(lineIds).filter((line) => line in choices && !(line in locked));
}

export function editableChoices(kit: Lines, task: WorkshopTask): DesignChoices {
  return Object.fromEntries(editableLines(kit, task).map((line) => [line, kit.choices[line]]));
}

/** The winning design that keeps the most of a draft, and the lines in which the two differ. */
export function nearestAnswer(
  kit: Lines,
  task: WorkshopTask,
  draft: Design,
): { answer: Design; differing: readonly string[] } {
  return task.answers
    .map((changes) => ({ ...kit.textbook, ...task.locked, ...changes }))
    .map((answer) => ({ answer, differing: editableLines(kit, task).filter((line) => draft[line] !== answer[line]) }))
    .reduce((best, other) => (other.differing.length < best.differing.length ? other : best));
}

export function designFaultWords({ reasonOf }: Lines, design: Design, { line = '', goal }: DesignFault): string {
  return reasonOf(line, design[line] ?? '', goal) ?? '';
}

export function designPlanOf<T extends Types, D extends Design>(
  kit: WorkshopKit<T, D>,
  design: D,
): readonly PlanSection[] {
  return kit.board.planOf(kit.attackOn(design));
}

export function gapOfLine<T extends Types, D extends Design>(
  kit: WorkshopKit<T, D>,
  design: D,
  line: string,
): Gap | undefined {
  return designPlanOf(kit, design)
    .flatMap(({ lines }) => lines)
    .find(({ id }) => id === kit.lineIds[line])?.gap;
}
