/** A part of a class is one subject, such as the roster, with its fields, commands and events. */
import type { Outlined } from '../../engine/game/outline.ts';
import type { ClassProtocol, ClassProtocols } from '../protocol.ts';
import type { ClassCommand, ClassEvent, ClassState, Declared } from './class.ts';
import { done, type ClassDecision, type DecisionContext } from './decision.ts';
import type { Student } from './people.ts';
import type { Policy } from './policy.ts';

/** What an instructor's command is decided with. The functions reach all parts, so that a part needn't import them. */
export interface Deciding extends DecisionContext {
  readonly protocols: ClassProtocols;
  /** The current meeting's. */
  readonly protocol: ClassProtocol;
  readonly policy: Policy;
  readonly after: (state: ClassState, events: readonly ClassEvent[]) => ClassState;
  /** The events of several decisions, each of which sees the class as the one before has left it. */
  readonly inTurn: (state: ClassState, ...decisions: ((state: ClassState) => readonly ClassEvent[])[]) => ClassEvent[];
  readonly decide: (state: ClassState, command: ClassCommand) => ClassDecision;
}

/** `aliases`: all pseudonyms of this student. */
export type FromStudent = Pick<Deciding, 'protocols' | 'protocol' | 'now'> & {
  by: Student;
  aliases: readonly string[];
};
export type FromServer = Pick<Deciding, 'protocols'> & { mostStudents: number };

export type Handler<One, Context, Result = ClassDecision> = (state: ClassState, one: One, context: Context) => Result;

type Handlers<Union, Context, Result = ClassDecision> = {
  readonly [Type in (Union & { type: string })['type']]: Handler<Extract<Union, { type: Type }>, Context, Result>;
};

interface Members<Declaration> {
  /** The fields' values before the first event. */
  state: Declaration;
  /** Each gives the fields that its event changes. */
  events: Handlers<Declaration, Outlined, Partial<ClassState>>;
  commands: Handlers<Declaration, Deciding>;
  studentCommands: Handlers<Declaration, FromStudent>;
  internalCommands: Handlers<Declaration, FromServer>;
}

type OwnChanges<Part> = {
  [Key in keyof ClassState]?: Part extends { state: infer Own } ? Own[Key & keyof Own] : never;
};

/** It has a member for everything that `Part` declares. */
export type ClassPart<Part> = { readonly [Key in keyof Part & keyof Members<never>]: Members<Part[Key]>[Key] } & {
  /** What other parts' events, such as `meeting-ended` and `deleted`, do to its own fields. */
  readonly follows?: Partial<Handlers<Exclude<ClassEvent, Declared<'events', Part>>, Outlined, OwnChanges<Part>>>;
  /** Its fields without what nothing reads any more, for a snapshot. */
  readonly trim?: (state: ClassState) => OwnChanges<Part>;
};

/** Decides a command that is its own event. */
export const logged = (_state: ClassState, event: ClassEvent): ClassDecision => done(event);
