/** Lists an answer's unknown fields when a program fails. They are allowed, so a misspelling is no error. */
import { json, listed } from './phrases.ts';

const MAX_NAMED = 5;

/** The fields of an answer, each with a pattern for the names that students write instead. */
export type FieldPatterns = Readonly<Record<string, RegExp>>;

export const COMMON_FIELDS: FieldPatterns = {
  store: /^(sto|stro|state|sav|persist)/i,
  send: /^(sen[dt]|sned|message|msg|repl|respon|out)/i,
};

/** One line about these fields, or none if there are none. */
export function explainIgnored(fields: Iterable<string>, known: FieldPatterns): readonly string[] {
  const all = [...new Set(fields)];
  if (all.length === 0) return [];
  const ownFirst = Object.entries(known).toSorted(
    ([a], [b]) => Number(a in COMMON_FIELDS) - Number(b in COMMON_FIELDS),
  );
  const guesses = ownFirst.flatMap(([meant, pattern]) => {
    const written = all.find((field) => pattern.test(field) && !field.includes('['));
    return written === undefined ? [] : `Did you mean "${meant}"${all.length > 1 ? ` for ${json(written)}` : ''}?`;
  });
  const names = listed(all.slice(0, MAX_NAMED).map(json));
  const advice =
    guesses.join(' ') || `Only ${listed(Object.keys(known).map(json))} count, at the top level of an answer.`;
  return [`Ignored the unknown ${all.length === 1 ? 'field' : 'fields'} ${names}. ${advice}`];
}
