/** The state, events and commands of a class are the sum of those that its parts declare. Names are stored elsewhere. */

/** Each part adds itself by declaration merging, so that it can read the whole state without circular imports. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type
export interface DeclaredParts {}

export type DeclaredByParts<Key extends string, Part = DeclaredParts[keyof DeclaredParts]> =
  Part extends Record<Key, infer Own> ? Own : never;
/** Turns a union into an intersection. */
type AllOf<Union> = (Union extends unknown ? (one: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;

export type ClassState = AllOf<DeclaredByParts<'state'>>;
export type ClassEvent = DeclaredByParts<'events'>;
/** Commands from the instructor. The sender is a separate argument, never part of a command. */
export type ClassCommand = DeclaredByParts<'commands'>;
export type StudentCommand = DeclaredByParts<'studentCommands'>;
/** Commands that the server issues itself. */
export type InternalClassCommand = DeclaredByParts<'internalCommands'>;

export type AnyCommand = ClassCommand | StudentCommand | InternalClassCommand;
export type CommandOf<Type extends AnyCommand['type']> = Extract<AnyCommand, { readonly type: Type }>;
export type EventOf<Type extends ClassEvent['type']> = Extract<ClassEvent, { readonly type: Type }>;
