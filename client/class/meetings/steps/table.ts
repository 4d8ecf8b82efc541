/** The instructor's views of every kind of step. A kind or a view that is missing here is a compile error. */
import type { MeetingStep, StepKind } from '#shared/class/meetings/agenda/agenda.ts';
import { agendaStepName } from '../step-name.ts';
import type { StepModule } from './step-views.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { lectureFor } from '../meeting-list.ts';
import type { Lecture, TeachingNotes } from '../../base/protocol-parts.ts';
import { withOwnNotes, type StepNotes } from './step-notes.ts';
import * as arrive from './arrive.svelte';
import * as battles from './battles.svelte';
import * as brief from './brief.svelte';
import * as discuss from './discuss.svelte';
import * as end from './end.svelte';
import * as missions from './missions.svelte';
import * as play from './play.svelte';
import * as slides from './slides.svelte';
import * as ticket from './ticket.svelte';
import * as vote from './vote.svelte';
import * as warmUp from './warm-up.svelte';

const MODULES: { readonly [Kind in StepKind]: StepModule<Kind> } = {
  slides,
  vote,
  arrive,
  brief,
  'warm-up': warmUp,
  battles,
  missions,
  play,
  discuss,
  ticket,
  end,
};

/** In the order in which the agenda editor offers them. */
export const STEP_KINDS_IN_EDITOR = Object.keys(MODULES) as readonly StepKind[];

export function stepViewsOf<Kind extends StepKind>({ kind }: { readonly kind: Kind }) {
  const { info, default: Dashboard, projector, editor, contents }: StepModule<Kind> = MODULES[kind];
  const { summary = () => '', material = () => [] } = info;
  return { ...info, summary, material, Dashboard, projector, editor, contents };
}

export function titleOf(step: MeetingStep): string {
  return step.title?.trim() || (stepViewsOf(step).name?.(step) ?? agendaStepName(step.kind));
}

export function stepNotesOf(step: MeetingStep, lecture: Lecture, view: DashboardView): readonly StepNotes[] {
  const { notes, slideNotes } = stepViewsOf(step);
  const whole = (builtIn: TeachingNotes | null): StepNotes => ({
    slide: null,
    heading: titleOf(step),
    builtIn,
    own: step.notes,
    with: (text) => withOwnNotes(step, 'notes', text, builtIn),
  });
  if (slideNotes) return [...(step.notes === undefined ? [] : [whole(null)]), ...slideNotes(step, lecture)];
  const given = lectureFor(lecture, view);
  return [whole(given.notesFor?.(step) ?? given.notes[step.kind] ?? notes?.(given, view) ?? null)];
}

export function currentNotes(view: DashboardView, lecture: Lecture): readonly StepNotes[] {
  const { steps, at, slide } = view.agenda;
  return steps[at] ? stepNotesOf(steps[at], lecture, view).filter((one) => (one.slide ?? slide) === slide) : [];
}
