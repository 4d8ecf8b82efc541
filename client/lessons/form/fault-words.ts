/** Describes a lesson's faults in the reader's language. */
import type { LessonFault } from '../../../shared/lessons/fault.ts';
import { m } from '../../i18n/generated/messages.js';

type Sentence = (params: Readonly<Record<string, string | number>>) => string;

/** Messages looked up by a name that ends in an id. The catalogue test checks that none is missing. */
const sentences = m as unknown as Readonly<Record<string, Sentence | undefined>>;
const underscored = (id: string): string => id.replaceAll('-', '_');

export function faultWords({ code, params }: LessonFault): string {
  const { want } = params;
  const wanted = code === 'bad-field' ? sentences[`want_${underscored(String(want))}`]?.({}) : undefined;
  const filled = wanted === undefined ? params : { ...params, want: wanted };
  return sentences[`lesson_fault_${underscored(code)}`]?.(filled) ?? code;
}
