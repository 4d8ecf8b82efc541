/** An answer may have fields of the program's own, so a misspelt one is no error. It is named when the program fails. */
import { json, listed } from './phrases.ts';

const MOST_NAMED = 5;
const LOOKALIKES = [
  ['decide', /^(de[cs]i|dec[de]|chose|learn)/i],
  ['store', /^(sto|stro|state|sav|persist)/i],
  ['send', /^(sen[dt]|sned|message|msg|repl|respon|out)/i],
] as const;

/** One line about these fields, or none if there are none. */
export function explainIgnored(fields: Iterable<string>): readonly string[] {
  const all = [...new Set(fields)];
  if (all.length === 0) return [];
  const guesses = LOOKALIKES.flatMap(([meant, pattern]) => {
    const written = all.find((field) => pattern.test(field) && !field.includes('['));
    return written === undefined ? [] : `Did you mean "${meant}"${all.length > 1 ? ` for ${json(written)}` : ''}?`;
  });
  const names = listed(all.slice(0, MOST_NAMED).map(json));
  const advice = guesses.join(' ') || 'Only "store", "send" and "decide" count, at the top level of an answer.';
  return [`Ignored the unknown ${all.length === 1 ? 'field' : 'fields'} ${names}. ${advice}`];
}
