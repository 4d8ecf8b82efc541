/** A step's notes: the built-in ones, and the instructor's own text that replaces them. */
import { SLIDES, type Step } from '../../../shared/class/model/plan.ts';
import type { DeskView } from '../../../shared/wire/class-view.ts';
import { lectureFor } from '../meetings/meeting-list.ts';
import type { Lecture, Notes } from '../model/protocol-parts.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { titleOf, viewsOf } from './table.ts';
import { sentences } from '../../ui/words/text.ts';

export interface StepNotes<Of extends Step = Step> {
  /** The index of the slide that they belong to. Null: the whole step. */
  readonly slide: number | null;
  readonly heading: string;
  readonly builtIn: Notes | null;
  readonly own: string | undefined;
  /** The step with this text instead. The built-in text isn't stored, so that it still follows the reader's language. */
  readonly with: (text: string) => Of;
}

export function textOf(notes: Notes | null): string {
  if (notes === null) return '';
  return `${sentences([m.notes_goal(), notes.goal()])}\n${sentences([m.notes_say(), notes.say()])}\n${sentences([m.notes_tip(), notes.tip()])}`;
}

function withText<Holder extends object>(holder: Holder, key: string, text: string, builtIn: Notes | null): Holder {
  const others = Object.entries(holder).filter(([other]) => other !== key);
  return Object.fromEntries(text === textOf(builtIn) ? others : [...others, [key, text]]) as Holder;
}

/** A briefing has notes for each slide, and any other step has one set. */
export function notesOf<Of extends Step>(step: Of, lecture: Lecture, view: DeskView): readonly StepNotes<Of>[] {
  const whole = (builtIn: Notes | null): StepNotes<Of> => ({
    slide: null,
    heading: titleOf(step),
    builtIn,
    own: step.notes,
    with: (text) => withText(step, 'notes', text, builtIn),
  });
  if (step.kind !== 'brief') {
    const given = lectureFor(lecture, view);
    return [whole(given.notesFor?.(step) ?? given.notes[step.kind] ?? viewsOf(step).notes?.(given, view) ?? null)];
  }

  const { slideNotes = {}, ...bare } = step;
  const slides = SLIDES.map((name, slide): StepNotes<Of> => {
    const { title, notes } = lecture.slides[name];
    return {
      slide,
      heading: m.plan_slide({ number: slide + 1, title: title() }),
      builtIn: notes,
      own: slideNotes[name],
      with: (text) => {
        const changed = withText(slideNotes, name, text, notes);
        return (Object.keys(changed).length === 0 ? bare : { ...bare, slideNotes: changed }) as Of;
      },
    };
  });
  return step.notes === undefined ? slides : [whole(null), ...slides];
}

/** The notes of the step that the class is at, and of its slide. */
export function currentNotes(view: DeskView, lecture: Lecture): readonly StepNotes[] {
  const { steps, at, slide } = view.agenda;
  return steps[at] ? notesOf(steps[at], lecture, view).filter((one) => (one.slide ?? slide) === slide) : [];
}
