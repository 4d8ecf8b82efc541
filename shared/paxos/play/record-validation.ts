/** The shapes of the lines in a record of Paxos. */
import type { Fault, JsonObject, Check, Shape, Table } from '../../game/record-validation.ts';
import {
  anySeat,
  ENVELOPE,
  expect,
  faultIn,
  isObject,
  isPositive,
  isText,
  letter,
  nested,
  orNull,
  positive,
  seat,
  shape,
  text,
  whole,
} from '../../game/record-validation.ts';
import { MAX_ARMIES, MIN_ARMIES } from '../../game/seats.ts';
import type { ProtocolEventType } from '../events.ts';

const isPair = (value: unknown) => isObject(value) && isPositive(value['n']) && isText(value['value']);
const isPairOrNull = (value: unknown) => value === null || isPair(value);

const pairOrNull = expect(isPairOrNull, 'pair-or-null');
const valueOrNull = expect((value) => value === null || isText(value), 'value-or-null');
const letterIds = expect((value) => Array.isArray(value) && value.every(isText), 'letter-ids');
const general = seat('A', 'general');
const officer = seat('P', 'officer');

const army: Check = (value, field, { armies }) =>
  isPositive(value) && value <= armies ? null : { code: 'bad-field', params: { field, want: 'army' } };

const notebook = nested(shape({ promised: whole, accepted: pairOrNull }), 'notebook');

const REPLY = { ...ENVELOPE, n: positive, re: text };

/** The shapes of letters in `sent` events, and of replies in `answered` events. */
const SENT: ReadonlyMap<unknown, Shape> = new Map([
  ['prepare', shape({ ...ENVELOPE, n: positive })],
  ['accept', shape({ ...ENVELOPE, n: positive, value: text })],
  ['announce', shape({ ...ENVELOPE, value: text })],
]);
const REPLIES: ReadonlyMap<unknown, Shape> = new Map([
  ['promise', shape({ ...REPLY, accepted: pairOrNull })],
  ['accepted', shape({ ...REPLY, value: text })],
  ['reject', shape({ ...REPLY, promised: whole })],
]);

const EVENTS: Readonly<Record<ProtocolEventType, Shape>> = {
  sent: shape({ letter: letter(SENT, REPLIES, 'letter') }),
  delivered: shape({ letter: text }),
  captured: shape({ letter: text }),
  answered: shape({
    by: general,
    re: text,
    notebook,
    reply: orNull(letter(REPLIES, SENT, 'reply-or-null')),
  }),
  wrote: shape({ by: general, notebook }),
  claimed: shape({ by: officer, n: positive, value: text, evidence: letterIds }),
  ordered: shape({ army, by: anySeat, value: valueOrNull }),
  ended: [],
};

export function isProtocolType(type: string): type is ProtocolEventType {
  return Object.hasOwn(EVENTS, type);
}

/** The first fault in the fields of an event, with or without its stamp. */
export function faultInEvent(event: JsonObject & { readonly type: ProtocolEventType }, table: Table): Fault | null {
  return faultIn(event, EVENTS[event.type], table);
}

export const HEADER = shape({
  id: text,
  armies: expect((n) => isPositive(n) && n >= MIN_ARMIES && n <= MAX_ARMIES, 'armies'),
  acceptRule: expect((rule) => rule === 'textbook' || rule === 'seed', 'accept-rule'),
  tent: expect((tent) => tent === 'separate' || tent === 'shared', 'tent'),
});
