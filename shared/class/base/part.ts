/** A part of a class is one subject, such as the roster, with its fields, commands and events. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { ClassProtocol, ClassProtocols } from './protocol.ts';
import type { ClassCommand, ClassEvent, ClassState, DeclaredByParts } from './class.ts';
import { done, type ClassDecision, type DecisionContext } from './decision.ts';
import type { Student } from './people.ts';

/** The context for deciding an instructor's command. Its functions cover all parts, so that parts needn't import each other. */
export interface Deciding extends DecisionContext {
  readonly protocols: ClassProtocols;
  /** The current meeting's protocol. */
  readonly protocol: ClassProtocol;
  readonly after: (state: ClassState, events: readonly ClassEvent[]) => ClassState;
  /** Runs several decisions in order, each on the state that the previous one left, and returns all their events. */
  readonly inTurn: (state: ClassState, ...decisions: ((state: ClassState) => readonly ClassEvent[])[]) => ClassEvent[];
  readonly decide: (state: ClassState, command: ClassCommand) => ClassDecision;
}

export type StudentContext = Pick<Deciding, 'protocols' | 'protocol' | 'now'> & {
  by: Student;
  /** The pseudonyms whose work the sender's device may continue. */
  aliases: readonly string[];
  /** The one of them under which it answers the exit ticket. */
  holder: Student;
};
export type InternalContext = Pick<Deciding, 'protocols'>;

export type Handler<One, Context, Result = ClassDecision> = (state: ClassState, one: One, context: Context) => Result;

type Handlers<Union, Context, Result = ClassDecision> = {
  readonly [Type in (Union & { type: string })['type']]: Handler<Extract<Union, { type: Type }>, Context, Result>;
};

interface Members<Declaration> {
  state: Declaration;
  /** Each handler returns the fields that its event changes. */
  events: Handlers<Declaration, Outlined, Partial<ClassState>>;
  commands: Handlers<Declaration, Deciding>;
  studentCommands: Handlers<Declaration, StudentContext>;
  internalCommands: Handlers<Declaration, InternalContext>;
}

type OwnChanges<Part> = {
  [Key in keyof ClassState]?: Part extends { state: infer Own } ? Own[Key & keyof Own] : never;
};

/** A part's implementation, with a member for everything that `Part` declares. */
export type ClassPart<Part> = { readonly [Key in keyof Part & keyof Members<never>]: Members<Part[Key]>[Key] } & {
  /** What other parts' events, such as `meeting-ended` and `deleted`, do to its own fields. */
  readonly follows?: Partial<
    Handlers<Exclude<ClassEvent, DeclaredByParts<'events', Part>>, Outlined, OwnChanges<Part>>
  >;
  /** Returns the part's fields without the data that is no longer needed, for a snapshot. */
  readonly trim?: (state: ClassState) => OwnChanges<Part>;
};

export const logAsEvent = (_state: ClassState, event: ClassEvent): ClassDecision => done(event);
