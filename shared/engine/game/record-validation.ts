/**
 * The parts from which a protocol validates the lines of a record. They are written by hand, because a class reads many long records, and
 * each fault names its field and the wanted type.
 */
import type { RecordErrorCode, ExpectedType } from './record-error.ts';
import type { Seat } from './seats.ts';

export interface FieldFault {
  readonly code: RecordErrorCode;
  readonly params: Readonly<Record<string, string | number>>;
}

export type JsonObject = Readonly<Record<string, unknown>>;

export interface RecordSeats {
  readonly armies: number;
  readonly seats: readonly Seat[];
}

export type FieldCheck = (value: unknown, field: string, table: RecordSeats) => FieldFault | null;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
export const isPositive = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) > 0;
const isWhole = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;

export function expect(holds: (value: unknown) => boolean, want: ExpectedType): FieldCheck {
  return (value, field) => (holds(value) ? null : { code: 'bad-field', params: { field, want } });
}

export const textField = expect(isText, 'text');
export const positiveField = expect(isPositive, 'positive-integer');
export const wholeField = expect(isWhole, 'whole-number');
const milliseconds = expect((value) => Number.isFinite(value) && (value as number) >= 0, 'milliseconds');

/** Checks for a seat of this game. `side` restricts it to generals or to officers. */
export function seatField(side: 'A' | 'P' | '', want: ExpectedType): FieldCheck {
  return (value, field, { armies, seats }) => {
    if (seats.includes(value as Seat)) {
      return (value as string).startsWith(side) ? null : { code: 'bad-field', params: { field, want } };
    }
    if (!isText(value)) return { code: 'bad-field', params: { field, want } };
    return { code: 'unknown-seat', params: { seat: value.slice(0, 40), armies } };
  };
}

export const anySeat = seatField('', 'text');

export type RecordShape = readonly (readonly [field: string, check: FieldCheck])[];

export function shape(fields: Readonly<Record<string, FieldCheck>>): RecordShape {
  return Object.entries(fields);
}

export function faultIn(object: JsonObject, fields: RecordShape, table: RecordSeats): FieldFault | null {
  for (const [field, check] of fields) {
    const fault = check(object[field], field, table);
    if (fault !== null) return fault;
  }
  return null;
}

/** Checks the fields of a nested object. Faults name the full path. */
function within(value: JsonObject, field: string, fields: RecordShape, table: RecordSeats): FieldFault | null {
  const fault = faultIn(value, fields, table);
  if (fault === null || fault.params['field'] === undefined) return fault;
  return { ...fault, params: { ...fault.params, field: `${field}.${fault.params['field']}` } };
}

export function nested(fields: RecordShape, want: ExpectedType): FieldCheck {
  return (value, field, table) =>
    isObject(value) ? within(value, field, fields, table) : { code: 'bad-field', params: { field, want } };
}

export const orNull =
  (check: FieldCheck): FieldCheck =>
  (value, field, table) =>
    value === null ? null : check(value, field, table);

export const ENVELOPE = { id: textField, from: anySeat, to: anySeat };

/** Checks for a letter of one of these `kinds`. A well-formed letter of one of the `others` gives a `wrong-way` fault. */
export function letterField(
  kinds: ReadonlyMap<unknown, RecordShape>,
  others: ReadonlyMap<unknown, RecordShape>,
  want: ExpectedType,
): FieldCheck {
  return (value, field, table) => {
    if (!isObject(value)) return { code: 'bad-field', params: { field, want } };
    const { kind, from, to } = value;
    const fields = kinds.get(kind);
    if (fields) return within(value, field, fields, table);
    const other = others.get(kind);
    if (!other) return { code: 'bad-field', params: { field: `${field}.kind`, want } };
    const fault = within(value, field, other, table);
    return fault ?? { code: 'wrong-way', params: { kind: String(kind), from: String(from), to: String(to) } };
  };
}

export const STAMP = shape({ seq: positiveField, at: milliseconds, type: expect(isText, 'event-type') });
