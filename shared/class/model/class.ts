/** The state, events and commands of a class are the sum of those that its parts declare. Names are stored elsewhere. */

/** Each part adds itself by declaration merging, so that it can read the whole state without circular imports. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface Parts {}

export type Declared<Key extends string, Part = Parts[keyof Parts]> = Part extends Record<Key, infer Own> ? Own : never;
/** Turns a union into an intersection. */
type AllOf<Union> = (Union extends unknown ? (one: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

export type ClassState = AllOf<Declared<'state'>>;
export type ClassEvent = Declared<'events'>;
/** Commands from the instructor. The sender is a separate argument, never part of a command. */
export type ClassCommand = Declared<'commands'>;
export type StudentCommand = Declared<'studentCommands'>;
/** Commands that the server issues itself. */
export type InternalClassCommand = Declared<'internalCommands'>;

export type AnyCommand = ClassCommand | StudentCommand | InternalClassCommand;
export type CommandOf<Type extends AnyCommand['type']> = Extract<AnyCommand, { readonly type: Type }>;
export type EventOf<Type extends ClassEvent['type']> = Extract<ClassEvent, { readonly type: Type }>;
