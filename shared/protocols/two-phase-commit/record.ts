/** Which lines a record of two-phase commit may have (docs/reference/two-phase-commit.md, "The record"). */
import type { MessageLog } from '../../engine/game/message-log.ts';
import { impossibilityOf, type Routing } from '../../engine/game/possible.ts';
import { recordFormat, standardEvents } from '../../engine/game/record-format.ts';
import { expect, isPositive, type FieldFault } from '../../engine/game/record-validation.ts';
import type { RecordEvent } from '../../engine/game/record.ts';
import type { MoveEvent, ProtocolAct, ProtocolEvent } from './events.ts';
import { kindsSentBy, NOTEBOOK_STATES, REPLIES, writableStates } from './letters.ts';
import { OFFICER, outline } from './outline.ts';

const ROUTING: Routing = {
  outline,
  replies: REPLIES,
  maySend: ({ from, to, kind }) => from !== to && kindsSentBy(from).some((one) => one === kind),
};

const { least, most } = outline.armies;

export const RECORD = recordFormat({
  ...ROUTING,
  events: standardEvents({ state: expect((value) => NOTEBOOK_STATES.some((one) => one === value), 'notebook-state') }),
  header: { armies: expect((n) => isPositive(n) && n >= least && n <= most, 'generals') },
  impossible: (messages: MessageLog, event: ProtocolAct) =>
    preparedOfficer(event) ?? impossibilityOf(ROUTING, messages, event),
});

export function isProtocolEvent(event: RecordEvent): event is ProtocolEvent {
  return RECORD.knows(event);
}

export const isMove = (event: ProtocolEvent): event is MoveEvent =>
  event.type === 'sent' || event.type === 'answered' || event.type === 'wrote';

export const isPossible = (messages: MessageLog, event: ProtocolAct): boolean =>
  impossibilityOf(ROUTING, messages, event) === null;

function preparedOfficer(event: ProtocolAct): FieldFault | null {
  if (event.type !== 'answered' && event.type !== 'wrote') return null;
  if (event.by !== OFFICER || writableStates(OFFICER).includes(event.notebook.state)) return null;
  return { code: 'bad-field', params: { field: 'notebook.state', want: 'notebook-state' } };
}
