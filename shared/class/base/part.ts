/** A part of a class is one topic, such as the roster, with its fields, commands and events. */
import type { Outlined } from '../../engine/game/outline.ts';
import { done, type Decision, type DecisionContext } from './decision.ts';
import type { SeatPlace, Student } from './people.ts';
import type { ClassProtocol, ClassProtocols } from './protocol.ts';

/** The member of a union of commands or events that has this type. */
export type OfType<Union extends { readonly type: string }, Type extends Union['type']> = Extract<
  Union,
  { readonly type: Type }
>;

/** The context for deciding an instructor's command. Its functions apply events to the whole class. */
export interface CommandContext<State, Event> extends DecisionContext {
  readonly protocols: ClassProtocols;
  /** The current meeting's protocol. */
  readonly protocol: ClassProtocol;
  readonly after: (state: State, events: readonly Event[]) => State;
  /** Runs several decisions in order, each on the state that the previous one left, and returns all their events. */
  readonly inTurn: (state: State, ...decisions: ((state: State) => readonly Event[])[]) => Event[];
}

export interface StudentContext {
  readonly protocols: ClassProtocols;
  /** The current meeting's protocol. */
  readonly protocol: ClassProtocol;
  /** Milliseconds since 1970. */
  readonly now: number;
  readonly by: Student;
  /** The pseudonyms whose work the sender's device may continue. */
  readonly aliases: readonly string[];
  /** The one of them under which it answers the exit ticket. */
  readonly holder: Student;
}

export interface InternalContext {
  readonly protocols: ClassProtocols;
  /** The seat that the meeting has for a student who arrives now. Null if they have to wait. */
  readonly placeFor: (student: Student) => SeatPlace | null;
}

type Handlers<Union, State, Context, Result> = {
  readonly [Type in (Union & { type: string })['type']]: (
    state: State,
    one: Extract<Union, { type: Type }>,
    context: Context,
  ) => Result;
};

interface Members<Declared, State, Event, Context> {
  state: Declared;
  /** Each handler returns the fields that its event changes. */
  events: Handlers<Declared, State, Outlined, Partial<State>>;
  commands: Handlers<Declared, State, Context, Decision<Event>>;
  studentCommands: Handlers<Declared, State, StudentContext, Decision<Event>>;
  internalCommands: Handlers<Declared, State, InternalContext, Decision<Event>>;
}

type EventsOf<Declaration> = Declaration extends { events: infer Own } ? Own : never;

/**
 * A part's implementation, with a member for everything in its `Declaration`. `State` and `Event` are those of its subject,
 * which include the subjects below it.
 */
export type ClassPart<Declaration, State, Event, Context = DecisionContext> = {
  readonly [Key in keyof Declaration & keyof Members<never, never, never, never>]: Members<
    Declaration[Key],
    State,
    Event,
    Context
  >[Key];
} & {
  /** What other parts' events, such as `meeting-ended` and `deleted`, change for this one. */
  readonly follows?: Partial<Handlers<Exclude<Event, EventsOf<Declaration>>, State, Outlined, Partial<State>>>;
  /** Returns the part's fields without the data that is no longer needed, for a snapshot. */
  readonly trim?: (state: State) => Partial<State>;
};

export const logAsEvent = <Event>(_state: unknown, event: Event): Decision<Event> => done(event);
