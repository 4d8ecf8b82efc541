/** Merges concurrent edits of an agenda, such as from an instructor's two devices, so that neither silently undoes the other. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { AgendaView, MeetingStep } from './agenda.ts';

type Steps = AgendaView['steps'];
type Step = Steps[number];

/** JSON that doesn't depend on the order of the keys. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify([value], (_key, one: unknown) =>
    typeof one !== 'object' || one === null || Array.isArray(one)
      ? one
      : Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1))),
  );
}

export const isSame = (a: unknown, b: unknown): boolean => canonicalJson(a) === canonicalJson(b);

/** A digest of the agenda or preview that an edit is based on, so that the server can refuse a stale edit. */
export function digestOf(seen: object): string {
  return bytesToHex(sha256(utf8ToBytes(canonicalJson(seen)))).slice(0, 16);
}

export const digestOfTopics = (meetings: readonly { readonly topic: string | null }[]): string =>
  digestOf(meetings.map(({ topic }) => topic));

/** The steps of prepared agendas have their indices as ids, so two agendas may use one id for different kinds. */
export const stepKeyOf = ({ id, kind }: Step): string => `${kind} ${id}`;

export interface StepMerge {
  readonly steps: Steps;
  readonly conflicts: Steps;
}

/** Combines two edits of `base`, step by step and field by field. Where they conflict, `first` wins. */
export function mergeSteps(base: Steps, first: Steps, second: Steps): StepMerge {
  const conflicts = new Set<Step>();
  const find = (steps: Steps, step: Step): Step | undefined => steps.find((one) => stepKeyOf(one) === stepKeyOf(step));

  function pick<Value>(step: Step, was: Value, one: Value, other: Value): Value {
    if (isSame(was, one)) return other;
    if (!isSame(was, other) && !isSame(one, other)) conflicts.add(step);
    return one;
  }

  function merged(step: Step): Step | undefined {
    const [was, one, other] = [base, first, second].map((steps) => find(steps, step));
    if (one === undefined || other === undefined) return pick(step, was, one, other);
    const fields = Object.keys({ ...one, ...other }).map((field) => {
      const [a, b, c] = [was, one, other].map((version): unknown => version?.[field as keyof Step]);
      return [field, pick(step, a, b, c)] as const;
    });
    return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as unknown as Step;
  }

  // The side that has moved steps gives the order. The other side's additional steps follow their predecessors.
  const common = base.filter((step) => find(first, step) && find(second, step));
  const [one = [], other = []] = [first, second].map((steps) => steps.flatMap((step) => find(common, step) ?? []));
  const [leading, following] = isSame(one, common) ? [second, first] : [first, second];
  const order = [...leading];
  let at = 0;
  for (const step of following) {
    const found = order.findIndex((placed) => stepKeyOf(placed) === stepKeyOf(step));
    if (found === -1) order.splice(at, 0, step);
    at = (found === -1 ? at : found) + 1;
  }
  const steps = order.flatMap((step) => merged(step) ?? []);

  const movedTwice = isSame(one, common) || isSame(other, common) ? [] : one.filter((step, i) => step !== other[i]);
  for (const step of movedTwice) conflicts.add(find(order, step) ?? step);
  return { steps, conflicts: [...conflicts] };
}

/**
 * Gives ids to the steps of a loaded file. If the class is past its first step, the nth step of each kind gets the id of
 * the class's nth step of that kind, so that the class stays where it is.
 */
export function assignStepIds(loaded: readonly MeetingStep[], { steps, at }: AgendaView, newId: () => string): Steps {
  const unused = at === 0 ? [] : [...steps];
  return loaded.map((step) => {
    const found = unused.findIndex(({ kind }) => kind === step.kind);
    return { ...step, id: (found === -1 ? undefined : unused.splice(found, 1)[0]?.id) ?? newId() };
  });
}

/** Puts the class's current step back if an edit lacks it, as when the class has moved on in the meantime. */
export function withCurrentStep(edited: Steps, { steps, at }: AgendaView): Steps {
  const current = steps[at];
  const keys = edited.map(stepKeyOf);
  if (at === 0 || current === undefined || keys.includes(stepKeyOf(current))) return edited;
  const nth = Math.max(...steps.slice(0, at).map((step) => keys.indexOf(stepKeyOf(step)))) + 1;
  return [...edited.slice(0, nth), current, ...edited.slice(nth)];
}
