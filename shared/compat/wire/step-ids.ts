/**
 * An older client may copy material to a class that doesn't have the original, perhaps by way of a file. Its steps have
 * no ids, so what release 0.9.0 hid from that client is encoded in a generated id, such as `v9-3-04` for a set of battles.
 * Later fields aren't encoded, and such a copy lacks them.
 */
import type { ClassState } from '../../class/model/class.ts';
import type { MeetingKey } from '../../class/model/meetings.ts';
import { AGENDA_LIMITS, type MeetingStep, type StoredStep } from '../../class/model/agenda.ts';
import { findMeeting, meetingsIn } from '../../class/state/meeting-list.ts';
import { sittingOf } from '../../class/state/sittings.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { allConcepts } from '../../learning/questions/concepts.ts';
import { packedDay } from './days.ts';
import { withoutTitleMarks } from './mastery.ts';
import { changedAt, isRaw, type Raw } from './raw-request.ts';
import { HIDDEN_STEP_FIELDS, stepForVersion, stepsForVersion } from './steps.ts';

/** Matches a packed id and captures its digits. They come last, even in an id that also encodes a day. */
const PACKED = /^(?:v9-\d+-|v10-\d+-[\d-]{10})([a-z\d]*)$/;
/** An id encodes a word as its base-36 index. Files keep ids, so only append concepts, and index other words from the end. */
const wordsOf = (protocols: Outlined): readonly string[] =>
  Object.assign(['battles', 'story', 'optional', 'concepts', 'sets', ...allConcepts(protocols)], { 35: 'campaign' });

export function packSteps(protocols: Outlined, steps: readonly MeetingStep[], version: number): readonly MeetingStep[] {
  const words = wordsOf(protocols);
  return steps.map((step, at) => {
    // An older release refuses a file that has `concepts`.
    const shown = stepForVersion(version, step, [...HIDDEN_STEP_FIELDS, 'concepts']);
    const lost = [
      ...(shown.kind === step.kind ? [] : [step.kind]),
      ...Object.keys(step).filter((field) => !(field in shown)),
      ...('concepts' in step ? step.concepts : []),
    ].filter((word) => words.includes(word));
    if (lost.length === 0) return shown;
    return { ...shown, id: `v9-${at}-${lost.map((word) => words.indexOf(word).toString(36)).join('')}` };
  });
}

const digitsOf = (id: unknown): string | undefined => (typeof id === 'string' ? PACKED.exec(id)?.[1] : undefined);

/**
 * Restores the packed steps, days and homework of a request. It has yet to be validated, because a client that repeats a packed step also
 * repeats its id. `state` is that of the sender's class.
 */
export function unpackRequest(protocols: Outlined, request: unknown, version: number, state?: ClassState): unknown {
  const withSteps = (field: string) => (parent: Raw) => {
    const { [field]: steps, type, meeting } = parent;
    if (!Array.isArray(steps)) return parent;
    const edited =
      type === 'set-steps' &&
      state &&
      findMeeting(meetingsIn(state), (meeting ?? sittingOf(state).meeting) as MeetingKey);
    const stored = stepsForVersion(edited ? edited.steps : [], version);
    return { ...withDays(parent), [field]: unpackedSteps(protocols, steps, stored) };
  };
  const places = [['command'], ['command', 'material', 'meetings']];
  return places.reduce(
    (raw, path) => changedAt(raw, path, withSteps('steps')),
    changedAt(withoutTitleMarks(request, version), [], withSteps('plan')),
  );
}

/** Restores the days in a value that has both dates and steps, which only a meeting does. */
function withDays(value: Raw): Raw {
  const { dates, steps } = value;
  if (!Array.isArray(dates) || !Array.isArray(steps)) return value;
  const ids = steps.slice(0, AGENDA_LIMITS.steps).map((step: unknown) => isRaw(step) && step['id']);
  const restored = (date: unknown): unknown => {
    const day = isRaw(date) && typeof date['at'] === 'number' ? packedDay(ids, date['at']) : undefined;
    return day === undefined ? date : { day, ...(date as Raw) };
  };
  return { ...value, dates: dates.map(restored) };
}

/**
 * Restores the fields encoded in step ids. A packed id may have replaced the client's own, so the step keeps it to be
 * recognised when resent. Among steps without ids, its index identifies it. `stored`: the agenda being replaced.
 */
function unpackedSteps(
  protocols: Outlined,
  steps: readonly unknown[],
  stored: readonly StoredStep[],
): readonly unknown[] {
  if (steps.length > AGENDA_LIMITS.steps) return steps;
  const ids = steps.map((step) => (isRaw(step) ? step['id'] : undefined));
  return steps.map((step, at) => {
    const sent = ids[at];
    const digits = digitsOf(ids[at]);
    if (!isRaw(step) || typeof sent !== 'string' || digits === undefined) return step;
    const repeats = ids.slice(0, at).filter((one) => one === sent).length;
    const id =
      repeats > 0 || sent.length > AGENDA_LIMITS.id ? `${sent.slice(0, AGENDA_LIMITS.id - 3)}_${repeats}` : sent;
    const known = stored.find((one) => one.id === id);
    // The class's step may have been edited since the digits were written.
    if (known?.kind === step['kind']) return { ...step, id };
    const keepsId = known !== undefined || !ids.includes(undefined) || ids.includes(String(at));
    return { ...unpackedStep(protocols, step, digits), ...(keepsId && { id }) };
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
    ...(step['kind'] === 'brief' && lost.includes('campaign') && { campaign: true }),
    ...(step['kind'] === 'ticket' && lost.includes('concepts') && { concepts: lost.slice(1) }),
    ...step,
    ...(isBattles && { kind: 'battles' }),
  };
}
