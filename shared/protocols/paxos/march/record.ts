/** Validates a night's record, and splits it into one ordinary record for each fort. */
import type { MessageLog } from '#shared/engine/game/message-log.ts';
import { impossibilityOf } from '#shared/engine/game/possible.ts';
import { recordFormat } from '#shared/engine/game/record-format.ts';
import {
  anySeat,
  ENVELOPE,
  expect,
  isObject,
  isPositive,
  nested,
  positiveField,
  shape,
  textField,
  type FieldFault,
} from '#shared/engine/game/record-validation.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import * as Paxos from '../play/record.ts';
import { ROUTING } from '../possible.ts';
import { fortOf, fortOfLetter, type MarchEvent } from './events.ts';
import { fortHeaderFields, fortNumbers, type MarchHeader } from './header.ts';
import { outline } from './outline.ts';
import { fortNote } from '../play/fort-game.ts';
import { MAX_FORTS } from '../forts.ts';

export type NightRecord = SessionRecord<MarchHeader>;

const routing = { outline, replies: { ...ROUTING.replies, signal: [] }, maySend: () => true };

/** Paxos validates its own events. This also refuses a reply whose id names another fort, which would leave a gap in a record. */
function impossible(messages: MessageLog, event: MarchEvent): FieldFault | null {
  if (event.type === 'sent' && event.letter.kind === 'signal' && fortOf(event) === null) {
    return impossibilityOf(routing, messages, event);
  }
  const fault = Paxos.RECORD.faultInEvent(messages, event);
  if (fault !== null || event.type !== 'answered' || event.reply === null) return fault;
  const { id } = event.reply;
  return fortOfLetter(id) === fortOf(event) ? null : { code: 'reply-misaddressed', params: { id, want: event.re } };
}

/** Refuses a move that belongs to no fort of the road, since no referee would judge it. Only a signal's id may name no fort. */
function misfit({ march }: MarchHeader, event: MarchEvent | { readonly type: 'wrote' }): FieldFault | null {
  const fault = { code: 'unknown-fort', params: { forts: march.forts } } as const;
  if (event.type === 'wrote') return fault;
  const isSent = event.type === 'sent';
  const fort =
    isSent && event.letter.kind === 'signal'
      ? event.letter.fort
      : 'fort' in event && !isSent
        ? event.fort
        : fortOf(event);
  if (fort === 'all' || (fort === null && !isSent && event.type !== 'answered')) return null;
  return isPositive(fort) && fort <= march.forts ? null : fault;
}

const AT_FORT = shape({ by: anySeat, fort: positiveField });
const VOTE = shape({ by: anySeat, seat: anySeat });
const MESSENGER = shape({ letter: textField });

export const RECORD = recordFormat({
  ...routing,
  header: {
    armies: expect((n) => isPositive(n) && n >= outline.armies.least && n <= outline.armies.most, 'march-armies'),
    road: textField,
    wishes: expect((wishes) => Array.isArray(wishes) && wishes.every(isObject), 'list'),
    march: nested(
      shape({
        night: expect((night) => outline.nights.some((one) => one === night), 'night'),
        forts: expect((forts) => isPositive(forts) && forts <= MAX_FORTS, 'forts'),
        goals: expect((goals) => Array.isArray(goals) && goals.length === 2 && goals.every(isPositive), 'goals'),
      }),
      'object',
    ),
  },
  events: {
    sent: shape({ letter: nested(shape(ENVELOPE), 'letter') }),
    answered: [],
    ended: [],
    council: [],
    turned: shape({ seat: anySeat }),
    suspected: VOTE,
    accused: VOTE,
    departed: MESSENGER,
    diverted: MESSENGER,
    delivered: MESSENGER,
    captured: MESSENGER,
    claimed: AT_FORT,
    ordered: AT_FORT,
    galloped: AT_FORT,
    ambushed: AT_FORT,
  },
  impossible,
  misfit,
});

/** A fort's events, with the night's numbering. */
export function eventsAtFort({ events }: NightRecord, fort: number): readonly MarchEvent[] {
  return (events as readonly MarchEvent[]).filter((event) => [fort, 'all'].includes(fortOf(event) ?? 0));
}

/** The vanguard's part is everything before the first `seated` event. */
export function fortRecords(night: NightRecord): readonly Paxos.SessionRecord[] {
  const { seed, valley, wishes, march } = night.header;
  return fortNumbers(march).map((number) => {
    const fort = fortNote(march, number);
    return {
      header: { ...fortHeaderFields(night.header, number), seed, valley, wishes: wishes[number - 1], fort },
      events: eventsAtFort(night, number).map((event, i) => ({ ...event, seq: i + 1 })),
    };
  });
}
