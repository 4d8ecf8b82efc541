/** Checks a lesson's text. Apart from check.ts, which every room uses, so that only the editor loads the parser. */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { parseJson } from '#shared/files/parse-json.ts';
import { DEEPEST_JSON } from '#shared/files/text-file.ts';
import { checkLesson, LARGEST_LESSON, tooBig, type CheckedLesson } from './check.ts';

/** A text longer than this, not counting whitespace, isn't parsed. The factor allows for JSON's six-byte escapes. */
const LONGEST_TEXT = 6 * LARGEST_LESSON;

export function parseLesson(text: string): CheckedLesson {
  const dense = text.replaceAll(/[ \t\n\r]+/g, '');
  if (dense.length > LONGEST_TEXT) return { ok: false, faults: [tooBig(utf8ToBytes(dense).length)] };
  const parsed = parseJson(text);
  if (parsed.ok) return checkLesson(parsed.value);
  const { fault } = parsed;
  const params = fault.code === 'too-deep' ? { most: DEEPEST_JSON } : { line: fault.line, column: fault.column };
  return { ok: false, faults: [{ path: '', code: fault.code, params }] };
}
