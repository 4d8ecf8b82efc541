/** What a kind of step supplies to the instructor's pages. Each function that returns text reads the current language. */
import type { Snippet, Component } from 'svelte';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { StepKind, StepOf } from '#shared/class/meetings/agenda/agenda.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { DashboardProps } from '../../base/class-model.svelte.ts';
import type { ClassPageProtocol } from '../../base/class-protocols.ts';
import type { Lecture, TeachingNotes } from '../../base/protocol-parts.ts';
import type { OwnQuestion } from '#shared/class/base/questions.ts';
import type { StepNotes } from './step-notes.ts';

/** The class at this step, as the dashboard and the projector know it. */
export interface StepContext<Kind extends StepKind> extends DashboardProps {
  readonly protocol: ClassPageProtocol;
  readonly step: StepOf<Kind>;
}

export interface StepPanelProps<Kind extends StepKind> extends StepContext<Kind> {
  readonly onroom: (code: string) => void;
  /** The instructor's notes, for a step that has room for them. */
  readonly notes: Snippet;
}

export interface ProjectorProps<Kind extends StepKind> extends StepContext<Kind> {
  /** Milliseconds left in this step. Null if it isn't timed. */
  readonly left: number | null;
}

export interface EditorProps<Kind extends StepKind> extends StepContext<Kind> {
  /** True once the instructor has tried to save, so that empty fields are shown as errors. */
  readonly checked: boolean;
  readonly onchange: (step: StepOf<Kind>) => void;
}

/** What a press of Next or Back does. */
export interface StepAction {
  readonly name: string;
  readonly hint?: string;
  /** The step that the hint may quote. */
  readonly about?: StepOf<StepKind>;
  /** What the press can't undo, or what it cuts short. */
  readonly warning?: string;
  /** What is sent to the class, or else what this page does. */
  readonly command: ClassCommand | (() => void);
}

export type QuestionOrSlide = Pick<OwnQuestion, 'text'> & Partial<OwnQuestion>;

export interface StepInfo<Kind extends StepKind> {
  /** What this kind of step is for, where the editor offers it. */
  readonly about: () => string;
  /** A line about this step, shown below its name. */
  readonly summary?: (step: StepOf<Kind>, view: DashboardView, protocol: ClassPageProtocol) => string;
  /** The instructor's own slides and questions. */
  readonly material?: (step: StepOf<Kind>) => readonly QuestionOrSlide[];
  /** The instructor's own material on the printed agenda, a line for each slide or question. */
  readonly outline?: (step: StepOf<Kind>) => readonly string[];
  readonly blank: () => StepOf<Kind>;
  /** The default notes, used unless the protocol has its own. */
  readonly notes?: (lecture: Lecture, view: DashboardView) => TeachingNotes | null;
  /** For a step that has notes for each of its slides instead. */
  readonly slideNotes?: (step: StepOf<Kind>, lecture: Lecture) => readonly StepNotes[];
  /** The step's name, if it has a better one than its kind's. */
  readonly name?: (step: StepOf<Kind>) => string | undefined;
  /** What Next says when it leads to this step. */
  readonly start: () => string;
  /** What Next and Back do within the step. If omitted or null, they go to the neighbouring steps. */
  readonly next?: (at: StepContext<Kind>) => StepAction | null;
  readonly back?: (at: StepContext<Kind>) => StepAction | null;
  /** What Next cuts short, and what Back can't undo, when they leave this step. */
  readonly nextWarning?: (at: StepContext<Kind>) => string;
  readonly backWarning?: (at: StepContext<Kind>) => string;
  /** What Back can't undo when it returns to this step after the class has played. */
  readonly returnWarning?: () => string;
  /** What the projector's footer calls the step, if its name is meant for the instructor. */
  readonly publicName?: () => string;
  /** The projector's view shows the class code itself, so it needs no footer for latecomers. */
  readonly showsCode?: true;
}

export interface StepModule<Kind extends StepKind> {
  readonly info: StepInfo<Kind>;
  /** The module's own component is the step's view on the dashboard. */
  readonly default: Component<StepPanelProps<Kind>>;
  readonly projector: Snippet<[ProjectorProps<Kind>]>;
  /** What the step shows when it is expanded in a read-only agenda, if that isn't its `material`. */
  readonly contents?: Snippet<[Omit<StepContext<Kind>, 'model'>]>;
  readonly editor?: Snippet<[EditorProps<Kind>]>;
}
