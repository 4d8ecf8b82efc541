/** Writes a program's input lines, and helps a role to read its answers with messages that a student can act on. */
import type { Input } from './breakdown.ts';
import type { FieldPatterns } from './ignored-fields.ts';
import { cut } from './phrases.ts';

/** A number beyond 2^53 − 1, as the program wrote it. JavaScript would round it, and then misquote or change it. */
class HugeNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  toJSON(): number {
    return Number(this.text);
  }
}

/** The line for an input, without its newline. What the program wrote comes back digit for digit. */
export function writeInput(input: Input): string {
  const rounded = JSON.stringify(input);
  return /\d{16}|\de|null/.test(rounded) ? writeExactly(input) : rounded;
}

function writeExactly(value: unknown): string {
  if (value instanceof HugeNumber) return value.text;
  if (Array.isArray(value)) return `[${value.map(writeExactly).join(',')}]`;
  if (!isAnswerObject(value)) return JSON.stringify(value ?? null);
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(([key, field]) => `${JSON.stringify(key)}:${writeExactly(field)}`);
  return `{${fields.join(',')}}`;
}

/** Stands in for a huge number while its line is parsed. */
const HUGE = '\0huge ';

function readExactly(text: string): unknown {
  const rounded: unknown = JSON.parse(text);
  if (!/\d{16}|\d[eE]/.test(text)) return rounded;
  const marked = text.replace(/"(?:[^"\\]+|\\.)*"|-?\d[\d.eE+-]*/g, (token) =>
    Math.abs(Number(token)) > Number.MAX_SAFE_INTEGER ? JSON.stringify(HUGE + token) : token,
  );
  return JSON.parse(marked, (_, value: unknown) =>
    typeof value === 'string' && value.startsWith(HUGE) ? new HugeNumber(value.slice(HUGE.length)) : value,
  );
}

/**
 * Parses a line, and has `read` check it with the functions below. The result lists the fields that had no effect, if
 * there are any. A string says what was expected instead.
 */
export function readAnswer<O extends object>(
  line: string,
  fields: FieldPatterns,
  read: (answer: AnswerObject) => O,
): (O & { readonly ignored?: readonly string[] }) | string {
  let answer: AnswerObject = {};
  try {
    answer = parse(line);
    const output = read(answer);
    const ignored = ignoredIn(answer, Object.keys(fields));
    return ignored.length === 0 ? output : { ...output, ignored };
  } catch (error) {
    if (error instanceof MalformedAnswer) return error.message + insteadOf(error.missing, answer);
    throw error;
  }
}

/** Unknown fields, and known top-level fields that were put inside a message by mistake. */
function ignoredIn(answer: AnswerObject, known: readonly string[]): readonly string[] {
  const misplaced = messagesIn(answer).flatMap((message) => known.filter((field) => field in message));
  const unknown = Object.keys(answer).filter((field) => !known.includes(field) && answer[field] !== null);
  return [...unknown, ...new Set(misplaced.map((field) => `send[…].${field}`))];
}

/** Lists the fields beside a missing one, such as `send[0].value`, because it is probably among them, misspelt. */
function insteadOf(path: string | undefined, answer: AnswerObject): string {
  const keys = path?.match(/\w+/g)?.slice(0, -1);
  const fields = Object.keys(keys?.reduce((outer, key) => outer[key] as AnswerObject, answer) ?? {});
  const names = fields.map((field) => JSON.stringify(field)).join(', ');
  return names === '' ? '' : ` The fields there are ${cut(names, 100)}.`;
}

/** Thrown when an answer is malformed. `readAnswer` catches it. */
export class MalformedAnswer extends Error {
  /** The path of the field, if one is missing. */
  readonly missing: string | undefined;

  constructor(message: string, missing?: string) {
    super(message);
    this.missing = missing;
  }
}

export type AnswerObject = Readonly<Record<string, unknown>>;

export const isAnswerObject = (value: unknown): value is AnswerObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof HugeNumber);

function parse(line: string): AnswerObject {
  const text = line.trim();
  try {
    const value = readExactly(text);
    if (isAnswerObject(value)) return value;
    // PHP has one type for lists and objects, and writes an empty one as [].
    if (Array.isArray(value) && value.length === 0) return {};
  } catch {
    // The advice below covers this case too.
  }
  throw new MalformedAnswer(`Expected one JSON object on one line. ${adviceOnText(text)}`);
}

function adviceOnText(text: string): string {
  if (text === '' || text === 'null' || text === 'None') return 'Write {} when there is nothing to say.';
  if (text.includes('\0')) return 'The line has NUL bytes, as UTF-16 has. Write UTF-8.';
  if (/^\{".*[:,[]\s*(-?Infinity|NaN)\b/.test(text))
    return 'JSON has no Infinity or NaN. Use 0 or null for "none yet".';
  if (text === '{') return "Don't indent the JSON, because that spreads it over several lines.";
  if (text.startsWith('[{')) return 'Put a list of messages in the field "send": {"send": [...]}.';
  const log = 'Write debug output to stderr, because stdout is for answers only.';
  return /^\{\s*['\w]/.test(text) ? `Serialise the answer with json.dumps or JSON.stringify. ${log}` : log;
}

export function expectField<T>(
  value: unknown,
  path: string,
  want: string,
  holds: (value: unknown) => value is T,
  advice = '',
): T {
  if (holds(value)) return value;
  const message = `Expected ${path} to be ${want}, but it is ${describe(value)}. ${advice}`.trimEnd();
  throw new MalformedAnswer(message, value === undefined ? path : undefined);
}

function describe(value: unknown): string {
  if (value === undefined) return 'missing';
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : 'a list';
  return isAnswerObject(value) ? 'an object' : cut(writeExactly(value), 60);
}

/** What to do instead of writing a number that is too large, or not whole. */
export interface NumberAdvice {
  readonly huge: string;
  readonly fraction: string;
}

export function integer(value: unknown, path: string, want: string, least: number, advice?: NumberAdvice): number {
  const holds = (one: unknown): one is number => Number.isSafeInteger(one) && (one as number) >= least;
  return holds(value) ? value : expectField(value, path, want, holds, adviceOnNumber(value, advice));
}

function adviceOnNumber(value: unknown, advice?: NumberAdvice): string {
  if (value instanceof HugeNumber && !value.text.startsWith('-')) {
    return `The limit is ${Number.MAX_SAFE_INTEGER} (2^53 − 1), because many JSON libraries round larger numbers. ${advice?.huge ?? ''}`;
  }
  if (typeof value === 'string' && /^\d+$/.test(value)) return 'That is a string. Write the number without quotes.';
  if (typeof value === 'number' && !Number.isInteger(value)) {
    return advice?.fraction ?? 'Use integer division (// in Python).';
  }
  return '';
}

export const text = (value: unknown, path: string): string =>
  expectField(value, path, 'a non-empty string', (one): one is string => typeof one === 'string' && one !== '');

export function expectOneOf<const T>(value: unknown, path: string, options: readonly T[], reason = ''): T {
  const want = `${options.map((option) => JSON.stringify(option)).join(' or ')}${reason && ` (${reason})`}`;
  const advice = typeof options[0] === 'number' && typeof value === 'string' ? adviceOnNumber(value) : '';
  return expectField(value, path, want, (one): one is T => options.includes(one as T), advice);
}

/** Many languages write an unused field as null, so that counts as absent. Lua writes an empty list as {}. */
export function expectObjects(value: unknown, path: string, want: string): readonly AnswerObject[] {
  if (isAnswerObject(value) && Object.keys(value).length === 0) return [];
  const list = expectField<unknown[]>(value ?? [], path, want, Array.isArray);
  return list.map((item, i) => expectField(item, `${path}[${i}]`, 'an object', isAnswerObject));
}

export const messagesIn = (answer: AnswerObject): readonly AnswerObject[] =>
  expectObjects(answer['send'], 'send', 'a list of messages');
