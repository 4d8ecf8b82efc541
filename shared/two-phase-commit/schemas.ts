/** Strict schemas for the moves and the settings of two-phase commit. */
import * as v from 'valibot';
import type { Seat } from '../game/seats.ts';
import type { PlayerCommand } from './events.ts';
import { NOTEBOOK_STATES, REPLY_KINDS, SENT_KINDS } from './letters.ts';
import { outline } from './outline.ts';

const { least, most } = outline.armies;
const seat = v.picklist<readonly Seat[]>(outline.seats(most));
const state = v.picklist(NOTEBOOK_STATES);

export const MOVE: v.GenericSchema<unknown, PlayerCommand> = v.variant('type', [
  v.strictObject({
    type: v.literal('send'),
    kind: v.picklist(SENT_KINDS),
    to: v.pipe(v.array(seat), v.maxLength(most)),
  }),
  v.strictObject({
    type: v.literal('answer'),
    re: v.pipe(v.string(), v.minLength(1), v.maxLength(40)),
    entry: v.strictObject({ state: v.exactOptional(state) }),
    reply: v.nullable(v.strictObject({ kind: v.picklist(REPLY_KINDS) })),
  }),
  v.strictObject({ type: v.literal('write'), entry: v.strictObject({ state }) }),
]);

/** The fields that this protocol adds to, or narrows in, the settings of a room or a lesson. */
export const SETTINGS = {
  protocol: v.literal(outline.id),
  armies: v.pipe(
    v.number('generals'),
    v.integer('generals'),
    v.minValue(least, 'generals'),
    v.maxValue(most, 'generals'),
  ),
  ready: v.exactOptional(v.pipe(v.array(v.boolean('yes-no')), v.maxLength(most))),
};
