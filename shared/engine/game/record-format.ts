/** Defines which lines are valid in a protocol's records. A live move passes the same checks as a line of a file. */
import type { MessageLog } from './message-log.ts';
import { defaultArmies } from './outline.ts';
import { impossibilityOf, type PhysicalEvent, type Routing } from './possible.ts';
import {
  anySeat,
  ENVELOPE,
  expect,
  faultIn,
  isPositive,
  nested,
  orNull,
  shape,
  textField,
  type FieldCheck,
  type FieldFault,
  type JsonObject,
  type RecordShape,
} from './record-validation.ts';

type Fields = Readonly<Record<string, FieldCheck>>;

interface Typed {
  readonly type: string;
}

export interface RecordDefinition extends Routing {
  /** The shape of each type of event that the judge reads. Events of other types pass unchecked. */
  readonly events: Readonly<Record<string, RecordShape>>;
  /** The header's fields, besides or in place of `id` and `armies`. */
  readonly header?: Fields;
  readonly defaults?: JsonObject;
  /** Why a well-formed event can't happen, for a protocol that rules out more than the engine's `impossibilityOf` does. */
  readonly impossible?: (messages: never, event: never) => FieldFault | null;
  /** Why a possible event conflicts with the record's header. Checked only when a record is read. */
  readonly misfit?: (header: never, event: never) => FieldFault | null;
}

export interface RecordFormat {
  readonly defaults: JsonObject;
  readonly header: RecordShape;
  readonly letterKinds: readonly string[];
  /** Whether the format knows this type of event, and so checks it. */
  readonly knows: (event: Typed) => boolean;
  /** Why an event is malformed, or impossible after the events in this log. Null if it can happen. */
  readonly faultInEvent: (messages: MessageLog, event: Typed) => FieldFault | null;
  readonly misfit: (header: object, event: Typed) => FieldFault | null;
}

export function recordFormat(definition: RecordDefinition): RecordFormat {
  const { outline, replies } = definition;
  const { least, most } = outline.armies;
  const shapes = new Map(Object.entries(definition.events));
  const whyImpossible =
    definition.impossible ??
    ((messages: MessageLog, event: PhysicalEvent) => impossibilityOf(definition, messages, event));
  return {
    defaults: { armies: defaultArmies(outline), ...definition.defaults },
    header: shape({
      id: textField,
      armies: expect((n) => isPositive(n) && n >= least && n <= most, 'armies'),
      ...definition.header,
    }),
    letterKinds: [...new Set(Object.entries(replies).flat(2))],
    knows: ({ type }) => shapes.has(type),
    misfit: (header, event) => definition.misfit?.(header as never, event as never) ?? null,
    faultInEvent(messages, event) {
      const fields = shapes.get(event.type);
      if (fields === undefined) return null;
      const { armies } = messages;
      const malformed = faultIn(event as Typed & JsonObject, fields, { armies, seats: outline.seats(armies) });
      return malformed ?? whyImpossible(messages as never, event as never);
    },
  };
}

/** The shapes of the engine's events, for a protocol whose notebooks and unprompted letters have these fields. */
export function standardEvents(notebookFields: Fields, letterFields: Fields = {}) {
  const notebook = nested(shape(notebookFields), 'object');
  return {
    sent: shape({ letter: nested(shape({ ...ENVELOPE, kind: textField, ...letterFields }), 'letter') }),
    delivered: shape({ letter: textField }),
    captured: shape({ letter: textField }),
    answered: shape({
      by: anySeat,
      re: textField,
      notebook,
      reply: orNull(nested(shape({ ...ENVELOPE, kind: textField, re: textField }), 'reply-or-null')),
    }),
    wrote: shape({ by: anySeat, notebook }),
    crashed: shape({ seat: anySeat }),
    recovered: shape({ seat: anySeat }),
    ended: [],
  };
}
