/** Records of Paxos. */
import { addToLog, newMessageLog } from '../../game/message-log.ts';
import * as Engine from '../../game/record.ts';
import { seatsOf } from '../../game/seats.ts';
import type { ProtocolEvent } from '../events.ts';
import type { Letter } from '../letters.ts';
import { impossible } from '../possible.ts';
import type { Header } from './header.ts';
import { faultInEvent, HEADER, isProtocolType } from './record-validation.ts';

export type SessionRecord = Engine.SessionRecord<Header>;
export type ReadResult = Engine.ReadResult<Header>;

export function isProtocolEvent(event: Engine.RecordEvent): event is ProtocolEvent {
  return isProtocolType(event.type);
}

/** Raids are among the events that this format ignores (SPEC.md, "Raids and rain"). */
export const RECORD: Engine.RecordFormat = {
  defaults: { armies: 3, acceptRule: 'textbook', tent: 'separate' },
  header: HEADER,
  knows: isProtocolEvent,
  newChecker(armies) {
    const table = { armies, seats: seatsOf(armies) };
    const messages = newMessageLog<Letter>(armies);
    return (event) => {
      if (!isProtocolEvent(event)) return null;
      const fault = faultInEvent(event, table) ?? impossible(messages, event);
      if (fault === null) addToLog(messages, event);
      return fault;
    };
  },
};

/** Refuses the records of other protocols. */
export function readRecord(text: string): ReadResult {
  return Engine.readRecord(text, (protocol) => (protocol === undefined ? RECORD : null)) as ReadResult;
}
