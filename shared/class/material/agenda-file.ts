/** An agenda as a file, for next term or for a colleague. docs/reference/class-files.md describes the format. */
import * as v from 'valibot';
import type { FileFault } from '../../files/text-file.ts';
import { customLessonIn, findBuiltInLesson } from '../../learning/lessons/built-in.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { FullProtocol } from '../../full-protocol.ts';
import { protocolIn, protocolIdOf, findProtocol, type Named } from '../../engine/game/protocol-id.ts';
import { isObject } from '../../engine/game/record-validation.ts';
import { AGENDA_LIMITS, type MeetingStep } from '../meetings/agenda/agenda.ts';
import { withoutDebriefs } from '../meetings/agenda/borrowed-time.ts';
import { stepRefusal, agendaSchema, rulesOf } from '../meetings/steps/table.ts';
import { picturesIn } from '../../files/picture.ts';
import { readPicture } from '../base/pictures.ts';
import type { RichTextFlag } from '../base/questions.ts';

export const AGENDA_FORMAT = 'three-armies-plan';
export const CLASS_FORMAT = 'three-armies-class';
const VERSION = 2;

/** The parts of the protocols that are needed to check an agenda. */
export type AgendaProtocols = readonly Pick<FullProtocol, 'outline' | 'settingsSchema' | 'lessons' | 'lessonFiles'>[];

export interface AgendaFile {
  readonly protocol: string;
  readonly steps: readonly MeetingStep[];
  readonly lessons: readonly Lesson[];
}

/** Files in base64, by id. */
export type Pictures = Readonly<Record<string, string>>;

export interface AgendaFault {
  readonly code:
    | 'empty'
    | 'not-plan'
    | 'too-complex'
    | 'cut-short'
    | 'not-json'
    | 'newer'
    | 'unknown-protocol'
    | 'no-rooms'
    | 'no-battles'
    | 'other-puzzle'
    | 'other-concept'
    | 'no-steps'
    | 'too-many-steps'
    | 'too-big'
    | 'bad-lesson'
    | 'bad-picture'
    | 'unknown-kind'
    | 'unknown-field'
    | 'unknown-lesson'
    | 'other-protocol'
    | 'missing'
    | 'blank'
    | 'too-long'
    | 'too-many'
    | 'too-few'
    | 'repeated'
    | 'answer'
    | 'minutes'
    | 'time'
    | 'invalid';
  /** The index of the step, followed by the path to its field. Empty for the agenda as a whole. */
  readonly path: readonly (string | number)[];
  /** The limit that is broken, or the number of the line, lesson or picture. */
  readonly number: number;
}

export type AgendaReadResult =
  | { readonly ok: true; readonly agenda: AgendaFile; readonly pictures: Pictures }
  | { readonly ok: false; readonly fault: AgendaFault | FileFault };

export const fault = (code: AgendaFault['code'], number = 0, path: AgendaFault['path'] = []): AgendaFault => ({
  code,
  path,
  number,
});
export const refuseFile = (found: AgendaFault | FileFault) => ({ ok: false, fault: found }) as const;

export const withoutId = <One extends object>(step: One) =>
  Object.fromEntries(Object.entries(step).filter(([key]) => key !== 'id')) as One;

/** In a file of version 2, text is rich unless it says otherwise. In a class and in version 1, it is the other way round. */
function withDefaultMarkup(step: MeetingStep, isRich: boolean): MeetingStep {
  const convert = <Text extends RichTextFlag>({ rich = !isRich, ...text }: Text) => ({
    ...text,
    ...(rich !== isRich && { rich }),
  });
  if ('slides' in step) return convert(step);
  if ('question' in step) return { ...step, question: convert(step.question) };
  return 'questions' in step ? { ...step, questions: step.questions.map(convert) } : step;
}

export function writeAgendaFile({ protocol, steps, lessons }: AgendaFile, pictures: Pictures = {}): string {
  const bare = withoutDebriefs(steps).map((step) => withoutId(withDefaultMarkup(step, true)));
  return JSON.stringify({ format: AGENDA_FORMAT, version: VERSION, protocol, steps: bare, lessons, pictures }, null, 2);
}

/** Takes a file whose format has been checked. */
export function parseAgenda(protocols: AgendaProtocols, file: Readonly<Record<string, unknown>>): AgendaReadResult {
  const { version, protocol = protocolIdOf({}), steps: given, lessons: included = [], pictures = {} } = file;
  if (typeof version === 'number' && version > VERSION) return refuseFile(fault('newer'));
  if (version !== 1 && version !== VERSION)
    return refuseFile(fault(version === undefined ? 'missing' : 'invalid', 0, ['version']));
  if (typeof protocol !== 'string' || findProtocol(protocols, { protocol }) === undefined)
    return refuseFile(fault('unknown-protocol'));
  if (!Array.isArray(given)) return refuseFile(fault('no-steps'));
  if (!Array.isArray(included)) return refuseFile(fault('invalid', 0, ['lessons']));

  const own = included.map((value) => customLessonIn(protocols, value));
  if (own.includes(null)) return refuseFile(fault('bad-lesson', own.indexOf(null) + 1));
  const lessons = own.filter((lesson) => lesson !== null);
  const steps = given.map((step: unknown) =>
    isObject(step) ? { minutes: null, ...withoutId(step) } : step,
  ) as MeetingStep[];
  const found = faultInAgenda(protocols, steps, protocol, lessons);
  if (found !== null) return refuseFile(found);
  const converted = version === 1 ? steps : steps.map((step) => withDefaultMarkup(step, false));
  const shown = picturesFor(converted, pictures);
  return shown.ok ? { ...shown, agenda: { protocol, steps: converted, lessons: lessonsIn(steps, lessons) } } : shown;
}

/** Takes only the pictures that the material shows. One that the file lacks appears as its description. */
export function picturesFor(material: object, included: unknown) {
  if (!isObject(included)) return refuseFile(fault('invalid', 0, ['pictures']));
  const pictures: Record<string, string> = {};
  for (const [i, id] of picturesIn(material).entries()) {
    const data = included[id];
    if (data === undefined) continue;
    const picture = readPicture(typeof data === 'string' ? data : '');
    if (typeof picture === 'string' || picture.id !== id) return refuseFile(fault('bad-picture', i + 1));
    pictures[id] = picture.data;
  }
  return { ok: true, pictures } as const;
}

const playsOf = (step: MeetingStep) => rulesOf(step).plays?.(step) ?? {};

export function lessonsIn<One extends Pick<Lesson, 'id'>>(
  steps: readonly MeetingStep[],
  lessons: readonly One[],
): One[] {
  const ids = new Set(steps.map((step) => playsOf(step).lesson));
  return lessons.filter(({ id }) => ids.delete(id));
}

/** The first reason why a class with these lessons of its own couldn't run the steps. */
export function faultInAgenda(
  protocols: AgendaProtocols,
  steps: readonly MeetingStep[],
  protocol: string,
  lessons: readonly (Named & Pick<Lesson, 'id'>)[],
): AgendaFault | null {
  if (steps.length === 0) return fault('no-steps');
  if (steps.length > AGENDA_LIMITS.steps) return fault('too-many-steps', AGENDA_LIMITS.steps);
  const [issue] = v.safeParse(agendaSchema(protocols), steps, { abortEarly: true }).issues ?? [];
  if (issue !== undefined) return schemaFaultOf(issue);
  for (const [at, step] of steps.entries()) {
    const misfit = stepRefusal(protocolIn(protocols, { protocol }).outline, step);
    if (misfit) return fault(misfit, 0, [at]);
    const { lesson, settings } = playsOf(step);
    if (settings !== undefined && protocolIdOf(settings) !== protocol) return fault('other-protocol', 0, [at]);
    if (typeof lesson !== 'string') continue;
    const played = lessons.find(({ id }) => id === lesson) ?? findBuiltInLesson(protocols, lesson);
    if (played === null) return fault('unknown-lesson', 0, [at]);
    if (protocolIdOf(played) !== protocol) return fault('other-protocol', 0, [at]);
  }
  return null;
}

export function schemaFaultOf(issue: v.BaseIssue<unknown>): AgendaFault {
  const { type, input, message, expected, requirement } = issue;
  const path = (issue.path ?? []).map(({ key }) => key as string | number);
  const limit = Number(requirement);
  const field = path.at(-1);
  if (message === 'size') return fault('too-big', AGENDA_LIMITS.size, path);
  if (message === 'blank' || message === 'repeated' || message === 'time') return fault(message, 0, path);
  if (expected === 'never') return fault('unknown-field', 0, path);
  if (input === undefined) return fault('missing', 0, path);
  if (field === 'kind' && (path.at(-3) ?? 'steps') === 'steps') return fault('unknown-kind', 0, path);
  if (field === 'protocol' && path.at(-3) === 'meetings') return fault('unknown-protocol', 0, path.slice(0, -1));
  if (field === 'answer' || field === 'minutes') return fault(field, AGENDA_LIMITS.minutes, path);
  if (type === 'max_length') return fault(typeof input === 'string' ? 'too-long' : 'too-many', limit, path);
  return type === 'min_length' && Array.isArray(input) ? fault('too-few', limit, path) : fault('invalid', 0, path);
}
