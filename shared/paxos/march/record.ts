/** Which lines a night's record may have, and how it falls into one ordinary record for each fort. */
import type { MessageLog } from '../../game/message-log.ts';
import { impossible as impossibleAnywhere } from '../../game/possible.ts';
import { recordFormat } from '../../game/record-format.ts';
import {
  anySeat,
  ENVELOPE,
  expect,
  isObject,
  isPositive,
  nested,
  positive,
  shape,
  text,
  type Fault,
} from '../../game/record-validation.ts';
import type { SessionRecord } from '../../game/record.ts';
import * as Paxos from '../play/record.ts';
import { ROUTING } from '../possible.ts';
import { fortOf, fortOfLetter, type MarchEvent } from './events.ts';
import { fortSetting, fortsOf, MOST_FORTS, type MarchHeader } from './header.ts';
import { outline } from './outline.ts';

export type NightRecord = SessionRecord<MarchHeader>;

/** In a fort's header, as `fort`. The judge ignores it. */
export interface FortNote {
  readonly number: number;
  readonly of: number;
  readonly night: MarchHeader['march']['night'];
}

const routing = { outline, replies: { ...ROUTING.replies, signal: [] }, maySend: () => true };

/** Paxos checks the rest of its own events. An id that named another fort would leave a hole in a fort's record. */
function impossible(messages: MessageLog, event: MarchEvent): Fault | null {
  if (event.type === 'sent' && event.letter.kind === 'signal' && fortOf(event) === null) {
    return impossibleAnywhere(routing, messages, event);
  }
  const fault = Paxos.RECORD.faultInEvent(messages, event);
  if (fault !== null || event.type !== 'answered' || event.reply === null) return fault;
  const { id } = event.reply;
  return fortOfLetter(id) === fortOf(event) ? null : { code: 'reply-misaddressed', params: { id, want: event.re } };
}

const AT_FORT = shape({ by: anySeat, fort: positive });
const MESSENGER = shape({ letter: text });

export const RECORD = recordFormat({
  ...routing,
  header: {
    road: text,
    wishes: expect((wishes) => Array.isArray(wishes) && wishes.every(isObject), 'object'),
    march: nested(
      shape({
        night: expect((night) => outline.nights.some((one) => one === night), 'text'),
        forts: expect((forts) => isPositive(forts) && forts <= MOST_FORTS, 'positive-integer'),
        goals: expect((goals) => Array.isArray(goals) && goals.length === 2 && goals.every(isPositive), 'object'),
      }),
      'object',
    ),
  },
  events: {
    sent: shape({ letter: nested(shape(ENVELOPE), 'letter') }),
    ...{ answered: [], ended: [], turned: shape({ seat: anySeat }), accused: shape({ by: anySeat, seat: anySeat }) },
    ...{ departed: MESSENGER, diverted: MESSENGER, delivered: MESSENGER, captured: MESSENGER },
    ...{ claimed: AT_FORT, ordered: AT_FORT, galloped: AT_FORT, ambushed: AT_FORT },
  },
  impossible,
});

/** A fort's events, with the night's numbering. */
export function eventsAt({ events }: NightRecord, fort: number): readonly MarchEvent[] {
  return (events as readonly MarchEvent[]).filter((event) => [fort, 'all'].includes(fortOf(event) ?? 0));
}

/** The vanguard's part is everything before the first `seated` event. */
export function fortRecords(night: NightRecord): readonly Paxos.SessionRecord[] {
  const { seed, valley, wishes, march } = night.header;
  return fortsOf(march).map((number) => {
    const fort: FortNote = { number, of: march.forts, night: march.night };
    return {
      header: { ...fortSetting(night.header, number), seed, valley, wishes: wishes[number - 1], fort },
      events: eventsAt(night, number).map((event, i) => ({ ...event, seq: i + 1 })),
    };
  });
}
