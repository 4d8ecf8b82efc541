/** Which lines a record of two-phase commit may have (docs/two-phase-commit.md, "The record"). */
import { addToLog, newMessageLog, type MessageLog } from '../game/message-log.ts';
import { impossible, type Post } from '../game/possible.ts';
import {
  anySeat,
  ENVELOPE,
  expect,
  faultIn,
  isPositive,
  nested,
  orNull,
  shape,
  text,
  type Fault,
  type Shape,
} from '../game/record-validation.ts';
import type { RecordEvent, RecordFormat } from '../game/record.ts';
import type { ProtocolAct, ProtocolEvent } from './events.ts';
import { kindsSentBy, NOTEBOOK_STATES, REPLIES, statesOf } from './letters.ts';
import { OFFICER, outline } from './outline.ts';

const POST: Post = {
  seats: outline.seats,
  goesThatWay: ({ from, to, kind }) => from !== to && kindsSentBy(from).some((one) => one === kind),
  replies: REPLIES,
};

const state = expect((value) => NOTEBOOK_STATES.some((one) => one === value), 'notebook-state');
const notebook = nested(shape({ state }), 'object');

const EVENTS: Readonly<Record<ProtocolEvent['type'], Shape>> = {
  sent: shape({ letter: nested(shape({ ...ENVELOPE, kind: text }), 'letter') }),
  delivered: shape({ letter: text }),
  captured: shape({ letter: text }),
  answered: shape({
    by: anySeat,
    re: text,
    notebook,
    reply: orNull(nested(shape({ ...ENVELOPE, kind: text, re: text }), 'reply-or-null')),
  }),
  wrote: shape({ by: anySeat, notebook }),
  crashed: shape({ seat: anySeat }),
  recovered: shape({ seat: anySeat }),
  ended: [],
};

export function isProtocolEvent(event: RecordEvent): event is ProtocolEvent {
  return Object.hasOwn(EVENTS, event.type);
}

/** Why an event is malformed, or impossible after the events in this log. Null if it can happen. */
export function faultInEvent(messages: MessageLog, event: ProtocolAct): Fault | null {
  const { armies } = messages;
  const malformed = faultIn(event, EVENTS[event.type], { armies, seats: outline.seats(armies) });
  return malformed ?? preparedOfficer(event) ?? impossible(POST, messages, event);
}

function preparedOfficer(event: ProtocolAct): Fault | null {
  if (event.type !== 'answered' && event.type !== 'wrote') return null;
  if (event.by !== OFFICER || statesOf(OFFICER).includes(event.notebook.state)) return null;
  return { code: 'bad-field', params: { field: 'notebook.state', want: 'notebook-state' } };
}

const { least, most } = outline.armies;

export const RECORD: RecordFormat = {
  defaults: { armies: 3 },
  header: shape({ id: text, armies: expect((n) => isPositive(n) && n >= least && n <= most, 'generals') }),
  knows: isProtocolEvent,
  newChecker(armies) {
    const messages = newMessageLog(armies);
    return (event) => {
      if (!isProtocolEvent(event)) return null;
      const fault = faultInEvent(messages, event);
      if (fault === null) addToLog(messages, event);
      return fault;
    };
  },
};
