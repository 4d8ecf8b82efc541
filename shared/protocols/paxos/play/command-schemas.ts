import * as v from 'valibot';
import { networkSchemas, number, wholeNumber } from '#shared/engine/game/schemas.ts';
import { TIME_PATTERN } from '../settings.ts';

export const time = v.pipe(v.string('time'), v.regex(TIME_PATTERN, 'time'));

const pair = v.strictObject({ n: number, value: time });
export const reply = v.variant('kind', [
  v.strictObject({ kind: v.literal('promise'), accepted: v.nullable(pair) }),
  v.strictObject({ kind: v.literal('accepted') }),
  v.strictObject({ kind: v.literal('reject'), promised: wholeNumber }),
]);
export const entry = v.strictObject({
  promised: v.exactOptional(wholeNumber),
  accepted: v.exactOptional(v.nullable(pair)),
});

export const { match, happening, until, valley } = networkSchemas([
  'prepare',
  'promise',
  'accept',
  'accepted',
  'reject',
  'announce',
]);
