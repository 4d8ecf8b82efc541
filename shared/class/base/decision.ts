/** What a command comes to: the events to log, or a refusal. */
import type { Student } from './people.ts';
import type { SectionLookup } from './sections.ts';

interface Refused {
  readonly ok: false;
  readonly code: ClassRefusal;
  readonly params?: Readonly<Record<string, number>>;
}

export type Decision<Event> = { readonly ok: true; readonly events: readonly Event[] } | Refused;

export const done = <Event = never>(...events: NoInfer<Event>[]): Decision<Event> => ({ ok: true, events });
export const refuse = (code: ClassRefusal): Refused => ({ ok: false, code });
export const eventsOf = <Event>(decision: Decision<Event>): readonly Event[] => (decision.ok ? decision.events : []);

/** What the host has gathered for a decision, beyond the class's own state. */
export interface DecisionContext {
  /** The codes of rooms that were opened for this command, as many as its `PreparedCommand` asked for. */
  readonly fresh: readonly string[];
  readonly playing: ReadonlySet<string>;
  /** For `remove` and `dismiss`: all the pseudonyms of this student. */
  readonly aliasesOf?: (student: Student) => readonly string[];
  /** For the commands that name a section. */
  readonly sections?: SectionLookup;
  /** Milliseconds since 1970. */
  readonly now: number;
}

export type ClassRefusal =
  | 'class-locked'
  | 'rehearsal-ended'
  | 'class-full'
  /** Somebody else has changed the same thing since the sender saw it. */
  | 'changed-meanwhile'
  | 'unknown-student'
  | 'unknown-section'
  | 'too-many-sections'
  | 'unknown-meeting'
  | 'too-many-meetings'
  | 'too-many-dates'
  /** A meeting's agenda plays this lesson. */
  | 'lesson-in-use'
  | 'not-in-class'
  | 'place-taken'
  /** A partner can only join a seat that has a player. */
  | 'nobody-to-pair'
  | 'no-such-seat'
  | 'nobody-waits'
  | 'game-on'
  /** This question, option or puzzle is not on offer now. */
  | 'not-offered'
  /** The moves don't solve the puzzle, or there is no solution to show. */
  | 'not-solved'
  | 'no-discussion'
  | 'vote-closed'
  | 'no-such-option'
  /** A replay could give away the answer to the open question. */
  | 'answer-hidden'
  /** The meeting has begun, so its protocol can't change. */
  | 'meeting-begun'
  /** The meeting's protocol isn't played in rooms. */
  | 'no-rooms'
  | 'no-battles'
  /** A step names a puzzle of another protocol. */
  | 'other-puzzle'
  /** A discussion names a concept of another protocol. */
  | 'other-concept'
  | 'unknown-step'
  /** The new agenda lacks the step that the class is at. */
  | 'current-step'
  | 'unknown-lesson'
  | 'too-many-lessons'
  | 'unknown-assignment'
  | 'unknown-column'
  | 'column-exists'
  | 'too-many-columns'
  | 'assignment-closed'
  | 'too-many-assignments'
  /** The student has had as many of this homework's questions as a day allows. Retry in `hours`. */
  | 'daily-limit'
  /** Requests came faster than a person can act, or read an explanation. Retry in `seconds`. */
  | 'too-fast'
  | 'attempts-used';
