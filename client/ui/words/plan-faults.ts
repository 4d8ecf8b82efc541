/** Why a plan or a class can't be saved or loaded: where the fault is, and what to do about it. */
import type { PlanFault } from '../../../shared/class/plan-file.ts';
import { STEP_KINDS } from '../../../shared/class/steps/table.ts';
import type { FileFault } from '../../../shared/files/text-file.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { fileFaultWords } from './files.ts';

const SENTENCES: Readonly<Record<PlanFault['code'], (params: { number: number }) => string>> = {
  empty: () => m.plan_fault_empty(),
  'not-plan': () => m.plan_fault_not_plan(),
  'whole-class': () => m.plan_fault_whole_class(),
  'cut-short': () => m.plan_fault_cut_short(),
  'not-json': m.plan_fault_not_json,
  newer: () => m.plan_fault_newer(),
  'no-rooms': () => m.refusal_no_rooms(),
  'no-battles': () => m.refusal_no_battles(),
  'other-puzzle': () => m.refusal_other_puzzle(),
  'unknown-protocol': () => m.plan_fault_unknown_protocol(),
  'no-steps': () => m.plan_fault_no_steps(),
  'too-many-steps': m.plan_fault_too_many_steps,
  'too-big': m.plan_fault_too_big,
  'bad-lesson': m.plan_fault_bad_lesson,
  'bad-picture': m.plan_fault_bad_picture,
  'unknown-kind': () => m.plan_fault_unknown_kind({ kinds: STEP_KINDS.join(', ') }),
  'unknown-field': () => m.plan_fault_unknown_field(),
  'unknown-lesson': () => m.plan_fault_unknown_lesson(),
  'other-protocol': () => m.plan_fault_other_protocol(),
  missing: () => m.plan_fault_missing(),
  blank: () => m.plan_fault_blank(),
  'too-long': m.plan_fault_too_long,
  'too-many': m.plan_fault_too_many,
  'too-few': m.plan_fault_too_few,
  repeated: () => m.plan_fault_repeated(),
  answer: () => m.plan_fault_answer(),
  minutes: m.plan_fault_minutes,
  time: () => m.plan_fault_time(),
  invalid: () => m.plan_fault_invalid(),
};

/** The entries of a plan's lists are counted from 1, as the editor shows them. The first list is that of the steps. */
const ENTRIES = new Map<unknown, (params: { number: number }) => string>([
  [undefined, m.plan_edit_step],
  ['steps', m.plan_edit_step],
  ['meetings', ({ number }) => m.term_meeting({ meeting: number })],
  ['homework', m.term_homework],
  ['slides', m.plan_place_slide],
  ['questions', m.plan_place_question],
  ['options', m.plan_place_option],
]);
const LONGEST_FIELD = 40;

export function planFaultWords(fault: PlanFault | FileFault): string {
  if (!('path' in fault)) return fileFaultWords(fault);
  return placed(fault.path, SENTENCES[fault.code](fault));
}

/** These replace the advice that only helps somebody who edits a file. */
const IN_FORM: Partial<typeof SENTENCES> = {
  answer: () => m.plan_fault_form_answer(),
  missing: () => m.plan_fault_form_invalid(),
  invalid: () => m.plan_fault_form_invalid(),
  'unknown-field': () => m.plan_fault_form_invalid(),
  'unknown-kind': () => m.plan_fault_form_invalid(),
};

/** For the editor, whose fields don't go by the names that they have in a file. */
export function formFaultWords({ code, number, path }: PlanFault): string {
  const entries = path.filter((key, i) => typeof key === 'number' || (ENTRIES.has(key) && i + 1 < path.length));
  return placed(entries, (IN_FORM[code] ?? SENTENCES[code])({ number }));
}

function placed(path: PlanFault['path'], sentence: string): string {
  const places = path.flatMap((key, i) => {
    if (typeof key === 'number') return ENTRIES.get(path[i - 1])?.({ number: key + 1 }) ?? String(key + 1);
    const isNamedByEntry = ENTRIES.has(key) && i + 1 < path.length;
    return isNamedByEntry ? [] : m.plan_place_field({ name: key.slice(0, LONGEST_FIELD) });
  });
  return places.length === 0 ? sentence : m.plan_fault_at({ place: places.join(' › '), sentence });
}
