/** Why an agenda or a class can't be saved or loaded: where the fault is, and what to do about it. */
import type { AgendaFault } from '#shared/class/material/agenda-file.ts';
import { STEP_KINDS } from '#shared/class/meetings/steps/table.ts';
import type { FileFault } from '#shared/files/text-file.ts';
import { m } from '#messages';
import { messageFor } from './by-id.ts';
import { fileFaultWords } from './files.ts';

function sentenceOf({ code, number }: AgendaFault): string {
  // The server refuses such a step in the same words.
  if (code === 'no-rooms' || code === 'no-battles' || code === 'other-puzzle' || code === 'other-concept')
    return messageFor(`refusal_${code}`);
  return messageFor(`plan_fault_${code}`, { number, kinds: STEP_KINDS.join(', ') });
}

/** The entries of an agenda's lists are counted from 1, as the editor shows them. The first list is that of the steps. */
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

export function agendaFaultWords(fault: AgendaFault | FileFault): string {
  if (!('path' in fault)) return fileFaultWords(fault, m.plan_fault_not_plan);
  return placed(fault.path, sentenceOf(fault));
}

/** Messages for the editor's form. They replace advice that only helps somebody who edits a file. */
const IN_FORM: Partial<Record<AgendaFault['code'], () => string>> = {
  answer: m.plan_fault_form_answer,
  missing: m.plan_fault_form_invalid,
  invalid: m.plan_fault_form_invalid,
  'unknown-field': m.plan_fault_form_invalid,
  'unknown-kind': m.plan_fault_form_invalid,
};

/** Describes a fault for the editor. It omits the file's field names, which the editor's fields don't use. */
export function agendaFormFaultWords(fault: AgendaFault): string {
  const { code, path } = fault;
  const entries = path.filter((key, i) => typeof key === 'number' || (ENTRIES.has(key) && i + 1 < path.length));
  return placed(entries, IN_FORM[code]?.() ?? sentenceOf(fault));
}

function placed(path: AgendaFault['path'], sentence: string): string {
  const places = path.flatMap((key, i) => {
    if (typeof key === 'number') return ENTRIES.get(path[i - 1])?.({ number: key + 1 }) ?? String(key + 1);
    const isNamedByEntry = ENTRIES.has(key) && i + 1 < path.length;
    return isNamedByEntry ? [] : m.plan_place_field({ name: key.slice(0, LONGEST_FIELD) });
  });
  return places.length === 0 ? sentence : m.plan_fault_at({ place: places.join(' › '), sentence });
}
