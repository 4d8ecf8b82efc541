/** A class's material as one file. docs/reference/class-files.md describes the format. */
import * as v from 'valibot';
import { protocolIn } from '../../engine/game/protocol-id.ts';
import type { BaseProtocols } from '../../full-protocol.ts';
import { findBuiltInLesson } from '../../learning/lessons/built-in.ts';
import { midnightOf } from '../base/calendar-day.ts';
import type { LocalTime, Material } from './material.ts';
import {
  CLASS_FORMAT,
  fault,
  schemaFaultOf,
  picturesFor,
  parseAgenda,
  refuseFile,
  type Pictures,
  type AgendaFault,
} from './agenda-file.ts';
import { readJson } from './read-agenda-file.ts';
import { stepRefusal } from '../meetings/steps/table.ts';
import { materialSchema } from './schema.ts';

const VERSION = 1;

export interface ClassFile {
  readonly material: Material<LocalTime>;
  readonly pictures: Pictures;
}

type ReadClass = ({ readonly ok: true } & ClassFile) | ReturnType<typeof refuseFile>;

const isLocalTime = (text: string): boolean =>
  midnightOf(text.slice(0, 10)) !== null && /^[T ]([01]\d|2[0-3])(:[0-5]\d){1,2}$/.test(text.slice(10));

/** People type a space for the T, and tools that rewrite JSON add the seconds. */
const localTime = v.pipe(
  v.custom<LocalTime>((value) => typeof value === 'string' && isLocalTime(value), 'time'),
  v.transform((time) => `${time.slice(0, 10)}T${time.slice(11, 16)}`),
);

export function writeClassFile({ material, pictures }: ClassFile): string {
  const { name, start, meetings, homework, weights, lessons } = material;
  const file = { format: CLASS_FORMAT, version: VERSION, name, start, meetings, homework, weights, lessons, pictures };
  return JSON.stringify(file, null, 2);
}

/** An agenda's file is read as a class of one meeting. */
export function readClassFile(protocols: BaseProtocols, bytes: Uint8Array): ReadClass {
  const read = readJson('class', bytes);
  if (!read.ok) return read;
  const { format, version, pictures = {}, ...given } = read.file;
  if (format !== CLASS_FORMAT) {
    const single = parseAgenda(protocols, read.file);
    if (!single.ok) return single;
    const { lessons, ...meeting } = single.plan;
    const material = { lessons, meetings: [{ topic: null, ...meeting }], homework: [] };
    return { ok: true, material, pictures: single.pictures };
  }
  if (typeof version === 'number' && version > VERSION) return refuseFile(fault('newer'));
  if (version !== VERSION) return refuseFile(fault(version === undefined ? 'missing' : 'invalid', 0, ['version']));
  const parsed = v.safeParse(
    materialSchema(protocols, localTime),
    { lessons: [], homework: [], ...given },
    { abortEarly: true },
  );
  if (!parsed.success) return refuseFile(schemaFaultOf(parsed.issues[0]));
  const material = parsed.output;
  const found = misfitInMaterial(protocols, material);
  if (found !== null) return refuseFile(found);
  const shown = picturesFor(material, pictures);
  return shown.ok ? { ...shown, material } : shown;
}

/** Finds the material's first fault. Like a class, it allows an old agenda to name a deleted lesson. */
function misfitInMaterial(
  protocols: BaseProtocols,
  { meetings, homework, lessons }: Material<LocalTime>,
): AgendaFault | null {
  if (meetings.length === 0) return fault('too-few', 1, ['meetings']);
  for (const [i, meeting] of meetings.entries()) {
    for (const [at, step] of meeting.steps.entries()) {
      const misfit = stepRefusal(protocolIn(protocols, meeting).outline, step);
      if (misfit) return fault(misfit, 0, ['meetings', i, 'steps', at]);
    }
  }
  const stray = homework.findIndex(({ meeting }) => Number(meeting) > meetings.length);
  if (stray !== -1) return fault('invalid', 0, ['homework', stray, 'meeting']);
  const lacking = homework.findIndex(
    (one) =>
      'lesson' in one &&
      !(one.own ? (one.copy ?? lessons.find(({ id }) => id === one.lesson)) : findBuiltInLesson(protocols, one.lesson)),
  );
  return lacking === -1 ? null : fault('unknown-lesson', 0, ['homework', lacking]);
}
