/**
 * The steps of a plan, for a client that doesn't know all of their fields. It is shown a step of battles as a `play` step, in
 * which the rooms play what they are set up for. If it sends a step back, the step gets what the client didn't know again.
 */
import type { ClassCommand, ClassState } from '../../class/model/class.ts';
import { PLAN_LIMITS, type Step, type StoredStep } from '../../class/model/plan.ts';
import { canonical, digestOf } from '../../class/plan-edits.ts';
import { findMeeting, meetingsIn } from '../../class/state/meeting-list.ts';
import { shownSteps } from '../../class/state/shown-plan.ts';
import { sittingOf } from '../../class/state/sittings.ts';
import { isPlay } from '../../class/state/turnout.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { findProtocol, type Named } from '../../engine/game/protocol-id.ts';
import { allConcepts } from '../../learning/questions/concepts.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { CLASS_BATTLES_SINCE, SETS_SINCE } from '../../wire/wire.ts';
import { packedDay } from './days.ts';

/** The version that introduced each field. */
const SINCE: Readonly<Record<string, number>> = {
  ...{ rich: 7, puzzle: 7, clock: 7, firstNight: 8 },
  ...{ story: 9, optional: 9, concepts: 9, sets: SETS_SINCE },
};

const isUnknown = (version: number, field: string): boolean => version < (SINCE[field] ?? 0);

/** Earlier releases sent every client the other fields, and it may pass them on. A file must not have `concepts` either. */
const HIDDEN = ['story', 'optional', 'sets'];
const HIDDEN_IN_MATERIAL = [...HIDDEN, 'concepts'];

/** The same object, unless the step has something that this version isn't shown. */
export function shownTo<One extends StoredStep>(version: number, step: One, hidden = HIDDEN): One {
  const kind = step.kind === 'battles' && version < CLASS_BATTLES_SINCE ? 'play' : step.kind;
  const fields = Object.entries(step).filter(([field]) => !hidden.includes(field) || !isUnknown(version, field));
  const isWhole = kind === step.kind && fields.length === Object.keys(step).length;
  return isWhole ? step : ({ ...Object.fromEntries(fields), kind } as One);
}

/** A step stays optional whoever starts it, so that nobody loses a mark for a game that they were told wouldn't count. */
export const startedBy = (version: number, step: StoredStep): StoredStep =>
  version < CLASS_BATTLES_SINCE ? shownTo(version, step, ['story', 'sets']) : step;

export function stepsForVersion<One extends StoredStep>(steps: readonly One[], version: number): readonly One[] {
  const shown = steps.map((step) => shownTo(version, step));
  return shown.every((step, i) => step === steps[i]) ? steps : shown;
}

export function withoutBattles(view: ClassView, version: number): ClassView {
  const knowsBattles = version >= CLASS_BATTLES_SINCE;
  if (version >= SETS_SINCE || (knowsBattles && view.role === 'student')) return view;
  if (view.role === 'student')
    return view.activity.kind === 'battles' ? { ...view, activity: { ...view.activity, kind: 'play' } } : view;
  const { agenda, counting, ...rest } = view;
  const [steps, previous] = [agenda.steps, agenda.previous];
  return {
    ...rest,
    ...(counting && (knowsBattles || !isPlay(counting.activity)) && { counting }),
    agenda: {
      ...agenda,
      steps: stepsForVersion(steps, version),
      previous: previous && stepsForVersion(previous, version),
    },
  };
}

/** In a protocol that has no battles, they become the `play` steps that this version takes them for. */
export function fitted<One extends StoredStep>(
  protocols: Outlined,
  meeting: Named,
  steps: readonly One[],
  version: number,
): readonly One[] {
  if (findProtocol(protocols, meeting)?.outline.hasCunning !== undefined) return steps;
  return steps.map((step) => (step.kind === 'battles' ? shownTo(version, step) : step));
}

/** The command as it would be if its sender had known every field of the class's plans. */
export function withHiddenFields<Command extends ClassCommand>(
  protocols: Outlined,
  state: ClassState,
  command: Command,
  version: number,
): Command;
export function withHiddenFields(
  protocols: Outlined,
  state: ClassState,
  command: ClassCommand,
  version: number,
): ClassCommand {
  if (version >= SETS_SINCE) return command;
  const { type } = command;
  if (type === 'add-material') {
    const meetings = command.material.meetings.map((one) => ({
      ...one,
      steps: fitted(protocols, one, one.steps, version),
    }));
    return { ...command, material: { ...command.material, meetings } };
  }
  if (type !== 'set-steps' && type !== 'add-meeting' && type !== 'swap-meeting' && type !== 'remove-meeting')
    return command;
  const all = meetingsIn(state);
  const key = type === 'set-steps' || type === 'remove-meeting' ? command.meeting : undefined;
  const meeting = type === 'add-meeting' ? undefined : findMeeting(all, key ?? sittingOf(state).meeting);
  const own = shownSteps(meeting?.steps ?? []);
  const isFresh = 'replaces' in command && command.replaces === digestOf(stepsForVersion(own, version));
  const checked = isFresh ? { ...command, replaces: digestOf(own) } : command;
  if (checked.type !== 'set-steps' && checked.type !== 'add-meeting') return checked;
  const protocol = checked.protocol ?? meeting?.protocol;
  const plans = [meeting, ...all].flatMap((one) => (one?.protocol === protocol && one ? [shownSteps(one.steps)] : []));
  const source = sourceOf(checked.steps, plans, version) ?? (meeting?.protocol === protocol ? own : []);
  const steps = checked.steps.map((step) => restored(step, source, version));
  return { ...checked, steps: fitted(protocols, { ...meeting, ...checked }, steps, version) };
}

/** Ids repeat from one plan to the next, so this is the first of the plans from which the most steps come, if most of them do. */
function sourceOf(sent: readonly Step[], plans: readonly (readonly Step[])[], version: number) {
  const texts = sent.map(canonical);
  const counts = plans.map((steps) => steps.filter((one) => texts.includes(canonical(shownTo(version, one)))).length);
  const most = Math.max(0, ...counts);
  return 2 * most > sent.length ? plans[counts.indexOf(most)] : undefined;
}

function restored(sent: Step, steps: readonly Step[], version: number): Step {
  const stored = steps.find((one) => one.id === sent.id && shownTo(version, one).kind === sent.kind);
  // A `play` step that has been given a lesson or settings is meant as one.
  if (stored === undefined || 'lesson' in sent || 'settings' in sent) return sent;
  const unknown = Object.entries(stored).filter(([field]) => isUnknown(version, field));
  return { ...Object.fromEntries(unknown), ...sent, kind: stored.kind } as Step;
}

/*
 * Material is copied to classes that don't have the original, perhaps by way of a file. Its steps have no ids, so a step
 * that loses something gets one that says what: a digit in base 36 for each of the words below. Files keep these ids, so new
 * words can only be appended. An id that carries a day has them after it.
 */
const PACKED = /^(?:v9-\d+-|v10-\d+-[\d-]{10})([a-z\d]*)$/;
const wordsOf = (protocols: Outlined): readonly string[] => [
  ...['battles', 'story', 'optional', 'concepts'],
  ...allConcepts(protocols),
  'sets',
];

export function packed(protocols: Outlined, steps: readonly Step[], version: number): readonly Step[] {
  const words = wordsOf(protocols);
  return steps.map((step, at) => {
    const shown = shownTo(version, step, HIDDEN_IN_MATERIAL);
    if (shown === step) return step;
    const lost = [
      ...(shown.kind === step.kind ? [] : [step.kind]),
      ...Object.keys(step).filter((field) => !(field in shown)),
      ...('concepts' in step ? step.concepts : []),
    ];
    return { ...shown, id: `v9-${at}-${lost.map((word) => words.indexOf(word).toString(36)).join('')}` };
  });
}

/** Where a request has steps. */
const PATHS = [['plan'], ['command', 'steps'], ['command', 'material', 'meetings', 'steps']];

type Raw = Readonly<Record<string, unknown>>;
const isRaw = (value: unknown): value is Raw => typeof value === 'object' && value !== null && !Array.isArray(value);
const digitsOf = ({ id }: Raw): string | undefined => (typeof id === 'string' ? PACKED.exec(id)?.[1] : undefined);

/** Takes a request that has yet to be validated, because a client that duplicates a packed step also duplicates its id. */
export function unpacked(protocols: Outlined, request: unknown): unknown {
  function within(value: unknown, path: readonly string[]): unknown {
    const [field, ...rest] = path;
    if (field === undefined) return Array.isArray(value) ? unpackedSteps(protocols, value) : value;
    if (Array.isArray(value)) return value.map((one: unknown) => (isRaw(one) ? within(one, path) : one));
    return isRaw(value) && field in value ? { ...withDays(value), [field]: within(value[field], rest) } : value;
  }
  return PATHS.reduce(within, request);
}

/** Changes only a meeting, which has both dates and steps. */
function withDays(value: Raw): Raw {
  const { dates, steps } = value;
  if (!Array.isArray(dates) || !Array.isArray(steps)) return value;
  const ids = steps.slice(0, PLAN_LIMITS.steps).map((step: unknown) => isRaw(step) && step['id']);
  const restored = (date: unknown): unknown => {
    const day = isRaw(date) && typeof date['at'] === 'number' ? packedDay(ids, date['at']) : undefined;
    return day === undefined ? date : { day, ...(date as Raw) };
  };
  return { ...value, dates: dates.map(restored) };
}

function unpackedSteps(protocols: Outlined, steps: readonly unknown[]): readonly unknown[] {
  // A step without an id is known by its index, which another may have as its id.
  const needsIds = steps.some((step) => isRaw(step) && 'id' in step && digitsOf(step) === undefined);
  return steps.map((step, at) => {
    const digits = isRaw(step) ? digitsOf(step) : undefined;
    if (digits === undefined) return step;
    return { ...unpackedStep(protocols, step as Raw, digits), ...(needsIds && { id: `copied-${at}` }) };
  });
}

function unpackedStep(protocols: Outlined, { id: _, ...step }: Raw, digits: string): Raw {
  const words = wordsOf(protocols);
  const lost = Array.from(digits, (digit) => words[parseInt(digit, 36)] ?? '');
  const isBattles = lost.includes('battles') && step['kind'] === 'play' && !('lesson' in step || 'settings' in step);
  return {
    ...((isBattles || step['kind'] === 'battles') && lost.includes('sets') && { sets: true }),
    ...(isBattles && lost.includes('story') && { story: true }),
    ...((isBattles || step['kind'] === 'missions') && lost.includes('optional') && { optional: true }),
    ...(step['kind'] === 'ticket' && lost.includes('concepts') && { concepts: lost.slice(1) }),
    ...step,
    ...(isBattles && { kind: 'battles' }),
  };
}
