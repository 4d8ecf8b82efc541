/**
 * An older client may copy material to a class that doesn't have the original, perhaps by way of a file. Its steps have no
 * ids, so a step that loses something on the way gets one that says what, such as `v9-3-04` for a set of battles.
 */
import { PLAN_LIMITS, type Step } from '../../class/model/plan.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { allConcepts } from '../../learning/questions/concepts.ts';
import { packedDay } from './days.ts';
import { HIDDEN, shownTo } from './steps.ts';

/** The digits come last, also in an id that carries a day. */
const PACKED = /^(?:v9-\d+-|v10-\d+-[\d-]{10})([a-z\d]*)$/;
/** A word's digit is its index in base 36. Files keep these ids, so new words can only be appended. */
const wordsOf = (protocols: Outlined): readonly string[] => [
  ...['battles', 'story', 'optional', 'concepts', 'sets'],
  ...allConcepts(protocols),
];

export function packed(protocols: Outlined, steps: readonly Step[], version: number): readonly Step[] {
  const words = wordsOf(protocols);
  return steps.map((step, at) => {
    // An older release refuses a file that has `concepts`.
    const shown = shownTo(version, step, [...HIDDEN, 'concepts']);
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
