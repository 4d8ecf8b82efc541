/** A step's notes: the built-in ones, and the instructor's own text that replaces them. */
import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import type { TeachingNotes } from '../../base/protocol-parts.ts';
import { m } from '#messages';
import { sentences } from '#client/ui/words/text.ts';

export interface StepNotes {
  /** The index of the slide that they belong to. Null: the whole step. */
  readonly slide: number | null;
  readonly heading: string;
  readonly builtIn: TeachingNotes | null;
  readonly own: string | undefined;
  /** Returns the step with these notes. The built-in text isn't stored, so that it still follows the reader's language. */
  readonly with: (text: string) => MeetingStep;
}

export function builtInNotesText(notes: TeachingNotes | null): string {
  if (notes === null) return '';
  return `${sentences([m.notes_goal(), notes.goal()])}\n${sentences([m.notes_say(), notes.say()])}\n${sentences([m.notes_tip(), notes.tip()])}`;
}

export function withOwnNotes<Holder extends object>(
  holder: Holder,
  key: string,
  text: string,
  builtIn: TeachingNotes | null,
): Holder {
  const others = Object.entries(holder).filter(([other]) => other !== key);
  return Object.fromEntries(text === builtInNotesText(builtIn) ? others : [...others, [key, text]]) as Holder;
}
