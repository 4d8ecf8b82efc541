/** Schemas for the requests of wire version 1 that today's pages no longer send. */
import * as v from 'valibot';
import { numberOrNone } from '../../game/schemas.ts';
import type { Sheet } from '../../class/model/legacy.ts';
import type { Outlined } from '../../game/outline.ts';
import { findProtocol } from '../../game/protocol-id.ts';

const MOST_LESSONS = 60;
const count = v.pipe(numberOrNone, v.maxValue(1_000_000));

/** Runs before `v.record`, which would silently skip a key such as `constructor`. */
function hasLessonIds(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const ids = Object.keys(value);
  return (
    ids.length <= MOST_LESSONS && ids.every((id) => /^[a-z\d-]{1,80}$/i.test(id) && !(id in {}) && id !== 'prototype')
  );
}

const lesson = v.strictObject({
  times: count,
  best: count,
  goals: count,
  done: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(8.64e15))),
});

export function handIn(protocols: Outlined) {
  // Only Paxos had progress sheets.
  const rules = findProtocol(protocols, {})?.outline.rules ?? [];
  const sheet: v.GenericSchema<unknown, Sheet> = v.strictObject({
    lessons: v.pipe(v.custom<object>(hasLessonIds), v.record(v.string(), lesson)),
    mistakes: v.strictObject(Object.fromEntries(rules.map(({ id }) => [id, v.exactOptional(count)]))),
  });
  return v.strictObject({ type: v.literal('hand-in'), sheet: v.nullable(sheet), named: v.boolean() });
}

export const SHEET_COMMANDS = [
  v.strictObject({ type: v.literal('collect'), on: v.boolean() }),
  v.strictObject({ type: v.literal('drop-sheets') }),
] as const;
