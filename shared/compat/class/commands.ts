/** The class commands that only older clients send, with their schemas. */
import * as v from 'valibot';
import type { ClassCommand, StudentCommand } from '../../class/model/class.ts';
import { AGENDA_LIMITS } from '../../class/model/agenda.ts';
import type { BaseProtocols } from '../../full-protocol.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import { number, wholeNumber, seat, some } from '../../engine/game/schemas.ts';
import { lessonId } from '../../learning/lessons/schema.ts';
import { protocolId } from '../../engine/room/settings-schema.ts';
import type { PollGuess } from '../poll/model.ts';
import { OLD_STEP_KINDS, WALL_SCENES, type OldStep, type RoundsCommand } from '../rounds/model.ts';
import type { HandIn, ProgressSheet, SheetCommand } from '../sheets/sheets.ts';

export type RetiredCommand = Exclude<RoundsCommand, { readonly type: 'hold-wall' }> | SheetCommand;
export type AnyClassCommand = ClassCommand | RoundsCommand | SheetCommand;
export type RetiredStudentCommand = { readonly type: 'guess'; readonly guess: PollGuess } | HandIn;
export type AnyStudentCommand = StudentCommand | RetiredStudentCommand;

const RETIRED = new Set(['step', 'plan', 'next-round', 'freeze', 'show', 'thaw', 'collect', 'drop-sheets']);
export const isRetiredCommand = (command: AnyClassCommand): command is RetiredCommand => RETIRED.has(command.type);

const oldStep: v.GenericSchema<unknown, OldStep> = v.strictObject({
  kind: v.picklist(OLD_STEP_KINDS),
  minutes: v.nullable(v.pipe(number, v.maxValue(AGENDA_LIMITS.minutes))),
  lesson: v.exactOptional(v.nullable(lessonId)),
});
export const oldSteps = v.pipe(v.array(oldStep), v.minLength(1), v.maxLength(AGENDA_LIMITS.steps));

export function oldClassCommands(protocols: BaseProtocols, code: v.GenericSchema<unknown, string>) {
  const campaign = v.exactOptional(v.literal(true));
  return [
    v.strictObject({ type: v.literal('step'), from: wholeNumber, to: wholeNumber, campaign }),
    v.strictObject({ type: v.literal('plan'), steps: oldSteps, protocol: v.exactOptional(protocolId(protocols)) }),
    v.strictObject({ type: v.literal('next-round'), rotate: v.boolean() }),
    v.strictObject({ type: v.literal('freeze'), rooms: v.pipe(v.array(code), v.minLength(1), v.maxLength(200)) }),
    v.strictObject({ type: v.picklist(['show', 'thaw', 'drop-sheets']) }),
    v.strictObject({ type: v.literal('hold-wall'), scene: v.picklist(WALL_SCENES) }),
    v.strictObject({ type: v.literal('collect'), on: v.boolean() }),
  ] as const;
}

export function oldStudentCommands(protocols: Outlined) {
  return [v.strictObject({ type: v.literal('guess'), guess }), handIn(protocols)] as const;
}

const guess: v.GenericSchema<unknown, PollGuess> = v.strictObject({
  chosen: v.nullable(v.boolean()),
  value: v.nullable(v.pipe(v.string('time'), v.regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'time'))),
  open: v.nullable(v.boolean()),
  known: some(seat),
  unopened: v.exactOptional(v.literal(true)),
});

const MOST_LESSONS = 60;
const count = v.pipe(wholeNumber, v.maxValue(1_000_000));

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

function handIn(protocols: Outlined) {
  // Only Paxos had progress sheets.
  const rules = findProtocol(protocols, {})?.outline.rules ?? [];
  const sheet: v.GenericSchema<unknown, ProgressSheet> = v.strictObject({
    lessons: v.pipe(v.custom<object>(hasLessonIds), v.record(v.string(), lesson)),
    mistakes: v.strictObject(Object.fromEntries(rules.map(({ id }) => [id, v.exactOptional(count)]))),
  });
  return v.strictObject({ type: v.literal('hand-in'), sheet: v.nullable(sheet), named: v.boolean() });
}
