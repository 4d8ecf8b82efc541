/**
 * Validates a record from which a new game continues. Every event must be one that this wire could have carried.
 * Unknown fields are dropped, and missing header fields get defaults.
 */
import * as v from 'valibot';
import type { GameEvent } from '../play/events.ts';
import { number, wholeNumber, letterId, seat } from '#shared/engine/game/schemas.ts';
import { time, until } from '../play/command-schemas.ts';
import type { Header } from '../play/header.ts';
import { proposersOf } from '#shared/engine/game/seats.ts';
import { GAME_SETTINGS } from '../lessons/files/schema.ts';
import { ROOM_DEFAULTS, type RoomSettings } from '../play/room-settings.ts';

/** Game time in milliseconds, limited to about thirty years. */
const moment = v.pipe(v.number(), v.minValue(0), v.maxValue(1e12), v.transform(Math.round));
const stamp = { seq: number, at: moment };
const copy = v.optional(wholeNumber, 1);
const pair = v.object({ n: number, value: time });
const pairOrNull = v.nullable(pair);
const notebook = v.object({ promised: wholeNumber, accepted: pairOrNull });
const envelope = { id: letterId, from: seat, to: seat };
const reply = v.variant('kind', [
  v.object({ ...envelope, kind: v.literal('promise'), n: number, accepted: pairOrNull, re: letterId }),
  v.object({ ...envelope, kind: v.literal('accepted'), n: number, value: time, re: letterId }),
  v.object({ ...envelope, kind: v.literal('reject'), n: number, promised: wholeNumber, re: letterId }),
]);
const letter = v.variant('kind', [
  v.object({ ...envelope, kind: v.literal('prepare'), n: number }),
  v.object({ ...envelope, kind: v.literal('accept'), n: number, value: time }),
  v.object({ ...envelope, kind: v.literal('announce'), value: time }),
]);
const messenger = {
  letter: letterId,
  copy,
  due: v.nullable(moment),
  fate: v.picklist(['arrive', 'capture']),
  until: v.fallback(until, null),
};

const event = v.variant('type', [
  v.object({ ...stamp, type: v.literal('sent'), letter }),
  v.object({ ...stamp, type: v.picklist(['delivered', 'captured']), letter: letterId, copy }),
  v.object({ ...stamp, type: v.literal('answered'), by: seat, re: letterId, notebook, reply: v.nullable(reply) }),
  v.object({ ...stamp, type: v.literal('wrote'), by: seat, notebook, world: v.exactOptional(v.literal(true)) }),
  v.object({ ...stamp, type: v.literal('claimed'), by: seat, n: number, value: time, evidence: v.array(letterId) }),
  v.object({
    ...stamp,
    type: v.literal('ordered'),
    army: number,
    by: seat,
    value: v.nullable(time),
    standing: v.exactOptional(v.literal(true)),
  }),
  v.object({ ...stamp, type: v.picklist(['departed', 'diverted']), ...messenger }),
  v.object({ ...stamp, type: v.picklist(['paused', 'resumed', 'ended']) }),
  v.object({ ...stamp, type: v.literal('crashed'), seat, due: v.exactOptional(moment) }),
  v.object({ ...stamp, type: v.literal('recovered'), seat }),
  v.object({ ...stamp, type: v.literal('dawn'), ends: moment }),
  v.object({ ...stamp, type: v.literal('seated'), seat, player: v.nullable(v.string()), bot: v.boolean() }),
]);

/** The event without unknown fields, or null if it isn't playable. Seat permissions were checked earlier. */
export function playableEvent(given: unknown): GameEvent | null {
  const parsed = v.safeParse(event, given);
  return parsed.success ? (parsed.output as GameEvent) : null;
}

/** The settings of a room that continues such a game: those of its header where they make sense, else the defaults. */
export function forkSettingsOf(header: Header): RoomSettings {
  const kept = Object.entries(GAME_SETTINGS).flatMap(([name, schema]) => {
    const parsed = v.safeParse(schema, header[name]);
    return parsed.success ? [[name, parsed.output] as const] : [];
  });
  const wishes = v.parse(v.fallback(v.record(v.string(), v.unknown()), {}), header['wishes']);
  return {
    ...ROOM_DEFAULTS,
    ...Object.fromEntries(kept),
    wishes: proposersOf(header.armies).map((officer, i) => {
      const wish = v.safeParse(time, wishes[officer]);
      return wish.success ? wish.output : (ROOM_DEFAULTS.wishes[i] ?? '06:00');
    }),
  };
}

export const forking = { settingsOf: forkSettingsOf, playableEvent };
