import { recordFormat } from '#shared/engine/game/record-format.ts';
import {
  anySeat,
  ENVELOPE,
  expect,
  isObject,
  isPositive,
  isText,
  letterField,
  nested,
  orNull,
  positiveField,
  seatField,
  shape,
  textField,
  wholeField,
  type FieldCheck,
  type RecordShape,
} from '#shared/engine/game/record-validation.ts';
import * as Engine from '#shared/engine/game/record.ts';
import type { ProtocolEvent, ProtocolEventType } from '../events.ts';
import { paxosImpossibility, ROUTING } from '../possible.ts';
import type { Header } from './header.ts';

export type SessionRecord = Engine.SessionRecord<Header>;
export type ReadResult = Engine.ReadResult<Header>;

const isPair = (value: unknown) => isObject(value) && isPositive(value['n']) && isText(value['value']);
const isPairOrNull = (value: unknown) => value === null || isPair(value);

const pairOrNull = expect(isPairOrNull, 'pair-or-null');
const valueOrNull = expect((value) => value === null || isText(value), 'value-or-null');
const letterIds = expect((value) => Array.isArray(value) && value.every(isText), 'letter-ids');
const general = seatField('A', 'general');
const officer = seatField('P', 'officer');

const army: FieldCheck = (value, field, { armies }) =>
  isPositive(value) && value <= armies ? null : { code: 'bad-field', params: { field, want: 'army' } };

const notebook = nested(shape({ promised: wholeField, accepted: pairOrNull }), 'notebook');

const REPLY = { ...ENVELOPE, n: positiveField, re: textField };

/** The shapes of letters in `sent` events, and of replies in `answered` events. */
const SENT: ReadonlyMap<unknown, RecordShape> = new Map([
  ['prepare', shape({ ...ENVELOPE, n: positiveField })],
  ['accept', shape({ ...ENVELOPE, n: positiveField, value: textField })],
  ['announce', shape({ ...ENVELOPE, value: textField })],
]);
const REPLIES: ReadonlyMap<unknown, RecordShape> = new Map([
  ['promise', shape({ ...REPLY, accepted: pairOrNull })],
  ['accepted', shape({ ...REPLY, value: textField })],
  ['reject', shape({ ...REPLY, promised: wholeField })],
]);

/** Raids are among the events that this format ignores (SPEC.md, "Raids and rain"). */
const EVENTS: Readonly<Record<ProtocolEventType, RecordShape>> = {
  sent: shape({ letter: letterField(SENT, REPLIES, 'letter') }),
  delivered: shape({ letter: textField }),
  captured: shape({ letter: textField }),
  answered: shape({
    by: general,
    re: textField,
    notebook,
    reply: orNull(letterField(REPLIES, SENT, 'reply-or-null')),
  }),
  wrote: shape({ by: general, notebook }),
  claimed: shape({ by: officer, n: positiveField, value: textField, evidence: letterIds }),
  ordered: shape({ army, by: anySeat, value: valueOrNull }),
  ended: [],
};

export const RECORD = recordFormat({
  ...ROUTING,
  events: EVENTS,
  header: {
    acceptRule: expect((rule) => rule === 'textbook' || rule === 'seed', 'accept-rule'),
    tent: expect((tent) => tent === 'separate' || tent === 'shared', 'tent'),
  },
  defaults: { acceptRule: 'textbook', tent: 'separate' },
  impossible: paxosImpossibility,
});

export function isProtocolEvent(event: Engine.RecordEvent): event is ProtocolEvent {
  return RECORD.knows(event);
}

/** Refuses the records of other protocols. */
export function readRecord(text: string): ReadResult {
  return Engine.parseRecord(text, (protocol) => (protocol === undefined ? RECORD : null)) as ReadResult;
}
