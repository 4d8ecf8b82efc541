/**
 * Strict schemas for the fields of a game. They reject unknown keys, invalid numbers and texts that are too long. A
 * schema's message names the expected value. Only code that lists faults reads it.
 */
import * as v from 'valibot';
import type { NetworkSettings, ScriptLine, ReleaseTrigger } from './network.ts';
import { MAX_ARMIES, MIN_ARMIES, type Acceptor, type Seat } from './seats.ts';

const HOUR = 60 * 60 * 1000;

export const number = v.pipe(
  v.number('positive-integer'),
  v.safeInteger('positive-integer'),
  v.minValue(1, 'positive-integer'),
);
export const wholeNumber = v.pipe(
  v.number('whole-number'),
  v.safeInteger('whole-number'),
  v.minValue(0, 'whole-number'),
);
export const armiesBetween = (least: number, most: number) =>
  v.pipe(v.number('armies'), v.integer('armies'), v.minValue(least, 'armies'), v.maxValue(most, 'armies'));
export const armies = armiesBetween(MIN_ARMIES, MAX_ARMIES);
const chance = v.pipe(v.number('chance'), v.minValue(0, 'chance'), v.maxValue(1, 'chance'));
export const durationSchema = v.pipe(
  v.number('an-hour'),
  v.safeInteger('an-hour'),
  v.minValue(0, 'an-hour'),
  v.maxValue(HOUR, 'an-hour'),
);
export const span = v.pipe(
  v.strictTuple([durationSchema, durationSchema], 'span'),
  v.check(([low, high]) => low <= high, 'span'),
);

export const seat = v.custom<Seat>((value) => typeof value === 'string' && /^[AP][1-9]$/.test(value), 'seat');
export const acceptor = v.custom<Acceptor>((value) => typeof value === 'string' && /^A[1-9]$/.test(value), 'general');
export const some = <Schema extends v.GenericSchema>(one: Schema) => v.pipe(v.array(one), v.maxLength(2 * MAX_ARMIES));

export const letterId = v.pipe(v.string(), v.minLength(1), v.maxLength(40));

export function networkSchemas(kinds: readonly string[]) {
  const match = {
    from: v.exactOptional(seat),
    to: v.exactOptional(seat),
    kind: v.exactOptional(v.picklist(kinds)),
    n: v.exactOptional(number),
  };
  const letterMatch = v.strictObject({ ...match, nth: v.exactOptional(number) });
  const happening = { ...match, type: v.picklist(['sent', 'delivered', 'answered']) };
  const until: v.GenericSchema<unknown, ReleaseTrigger | null> = v.nullable(v.strictObject(happening));

  const scriptLine: v.GenericSchema<unknown, ScriptLine> = v.variant('do', [
    v.strictObject({ match: letterMatch, do: v.literal('capture') }),
    v.strictObject({ match: letterMatch, do: v.literal('delay'), by: durationSchema }),
    v.strictObject({ match: letterMatch, do: v.literal('copy'), after: durationSchema }),
    v.strictObject({ match: letterMatch, do: v.literal('hold'), until }),
  ]);

  const valley: v.GenericSchema<unknown, NetworkSettings> = v.strictObject({
    walk: span,
    capture: chance,
    delay: chance,
    hiding: span,
    copy: chance,
    ownCampAtOnce: v.boolean('yes-no'),
    script: v.pipe(v.array(scriptLine), v.maxLength(60)),
  });
  return { match, happening, until, valley };
}

/** The keys that lead from a value to one of its fields. */
export type FieldPath = readonly (string | number)[];

/** Like `v.check`, for a rule that spans several fields. `wrongField` names the one to correct, or is null if the rule holds. */
export const checkFields = <Input>(wrongField: (input: Input) => FieldPath | null): v.RawCheckAction<Input> =>
  v.rawCheck(({ dataset, addIssue }) => {
    const keys = dataset.typed ? wrongField(dataset.value) : null;
    if (keys === null) return;
    const path = keys.map((key) => ({ type: 'unknown', origin: 'value', input: dataset.value, key, value: undefined }));
    addIssue({ path: path as [v.UnknownPathItem, ...v.UnknownPathItem[]] });
  });

/** For `checkFields`: the first item whose key an earlier item has, followed by `field`. */
export function firstRepeat(keys: readonly unknown[], ...field: FieldPath): FieldPath | null {
  const seen = new Set<unknown>();
  const at = keys.findIndex((key) => seen.size === seen.add(key).size);
  return at === -1 ? null : [at, ...field];
}
