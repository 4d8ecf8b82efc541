/** The line protocol between the game and a student's program (docs/reference/programs.md). */
import type { ReplyDraft } from '../answer.ts';
import type { Pair, Reply, Request } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { acceptorsOf, isAcceptor, type Acceptor, type Seat } from '../../../engine/game/seats.ts';

/** What a proposer is told besides its seat. Its numbers are `first`, `first + step` and so on. */
export interface ProposerSetup {
  readonly value: string;
  readonly first: number;
  readonly step: number;
}

export type Init = {
  readonly type: 'init';
  readonly id: Seat;
  readonly acceptors: readonly Acceptor[];
  readonly stored: unknown;
} & Partial<ProposerSetup>;

type Message = { readonly from: Seat; readonly n: number } & (
  | { readonly type: 'prepare' }
  | { readonly type: 'accept' | 'accepted'; readonly value: string }
  | { readonly type: 'promise'; readonly accepted: Pair | null }
  | { readonly type: 'reject'; readonly promised: number }
);

export type Input = Init | { readonly type: 'timeout' } | Message;

export type Proposal = { readonly to: Acceptor; readonly n: number } & (
  | { readonly type: 'prepare' }
  | { readonly type: 'accept'; readonly value: string }
);

/** A valid answer to one input line. */
export interface Output {
  /** The new stable storage, exactly as the program wrote it. Absent if the storage is unchanged. */
  readonly store?: unknown;
  /** An acceptor's `store` as a notebook. */
  readonly notebook: Notebook | null;
  /** An acceptor's message. */
  readonly reply: ReplyDraft | null;
  /** A proposer's messages. */
  readonly send: readonly Proposal[];
  readonly decide: Pair | null;
  /** The fields that had no effect, if there are any. */
  readonly ignored?: readonly string[];
}

export function initFor(id: Seat, armies: number, stored: unknown, proposer?: ProposerSetup): Init {
  return { type: 'init', id, acceptors: acceptorsOf(armies), stored, ...proposer };
}

export function inputFor(letter: Request | Reply): Input {
  const { from, n } = letter;
  switch (letter.kind) {
    case 'prepare':
      return { type: 'prepare', from, n };
    case 'accept':
    case 'accepted':
      return { type: letter.kind, from, n, value: letter.value };
    case 'promise':
      return { type: 'promise', from, n, accepted: letter.accepted };
    case 'reject':
      return { type: 'reject', from, n, promised: letter.promised };
  }
}

/**
 * A number beyond 2^53 − 1, as the program wrote it. JavaScript would round it, and then misquote it in a message, or
 * hand it back changed in `stored`.
 */
class HugeNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  toJSON(): number {
    return Number(this.text);
  }
}

/** The line for an input, without its newline. */
export const writeInput = (input: Input): string =>
  input.type === 'init' ? writeExactly(input) : JSON.stringify(input);

function writeExactly(value: unknown): string {
  if (value instanceof HugeNumber) return value.text;
  if (Array.isArray(value)) return `[${value.map(writeExactly).join(',')}]`;
  if (!isObject(value)) return JSON.stringify(value ?? null);
  const fields = Object.entries(value).map(([key, field]) => `${JSON.stringify(key)}:${writeExactly(field)}`);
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

/** Reads the answer to `input` in the life that began with `init`. A string says what was expected instead. */
export function readOutput(line: string, init: Init, input: Input): Output | string {
  let answer: Json = {};
  try {
    answer = parse(line);
    const output = isAcceptor(init.id) ? acceptorOutput(answer, input) : proposerOutput(answer, init);
    const ignored = ignoredIn(answer);
    return ignored.length === 0 ? output : { ...output, ignored };
  } catch (error) {
    if (error instanceof Unexpected) return error.message + insteadOf(error.missing, answer);
    throw error;
  }
}

const FIELDS = ['store', 'send', 'decide'];

/** Unknown fields, and known ones that have slipped into a message. */
function ignoredIn(answer: Json): readonly string[] {
  const misplaced = messagesIn(answer).flatMap((message) => FIELDS.filter((field) => field in message));
  const unknown = Object.keys(answer).filter((field) => !FIELDS.includes(field) && answer[field] !== null);
  return [...unknown, ...new Set(misplaced.map((field) => `send[…].${field}`))];
}

/** Lists the fields beside a missing one, such as `send[0].value`, because it is probably among them, misspelt. */
function insteadOf(path: string | undefined, answer: Json): string {
  const keys = path?.match(/\w+/g)?.slice(0, -1);
  const fields = Object.keys(keys?.reduce((outer, key) => outer[key] as Json, answer) ?? {});
  const names = fields.map((field) => JSON.stringify(field)).join(', ');
  return names === '' ? '' : ` The fields there are ${cut(names, 100)}.`;
}

/** Ends the reading of a line. It never leaves this file. */
class Unexpected extends Error {
  /** The path of the field, if one is missing. */
  readonly missing: string | undefined;

  constructor(message: string, missing?: string) {
    super(message);
    this.missing = missing;
  }
}

type Json = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof HugeNumber);

function parse(line: string): Json {
  const text = line.trim();
  try {
    const value = readExactly(text);
    if (isObject(value)) return value;
    // PHP has one type for lists and objects, and writes an empty one as [].
    if (Array.isArray(value) && value.length === 0) return {};
  } catch {
    // The advice below covers this case too.
  }
  throw new Unexpected(`Expected one JSON object on one line. ${adviceOnText(text)}`);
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

function check<T>(value: unknown, path: string, want: string, holds: (value: unknown) => value is T, advice = ''): T {
  if (holds(value)) return value;
  const message = `Expected ${path} to be ${want}, but it is ${describe(value)}. ${advice}`.trimEnd();
  throw new Unexpected(message, value === undefined ? path : undefined);
}

function describe(value: unknown): string {
  if (value === undefined) return 'missing';
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : 'a list';
  return isObject(value) ? 'an object' : cut(writeExactly(value), 60);
}

export const cut = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

function integer(value: unknown, path: string, want: string, least: number): number {
  const holds = (one: unknown): one is number => Number.isSafeInteger(one) && (one as number) >= least;
  return holds(value) ? value : check(value, path, want, holds, adviceOnNumber(value));
}

function adviceOnNumber(value: unknown): string {
  if (value instanceof HugeNumber && !value.text.startsWith('-')) {
    return `The limit is ${Number.MAX_SAFE_INTEGER} (2^53 − 1), because many JSON libraries round larger numbers. Count first, first + step and so on from init, instead of using a clock or a random number.`;
  }
  if (typeof value === 'string' && /^\d+$/.test(value)) return 'That is a string. Write the number without quotes.';
  if (typeof value === 'number' && !Number.isInteger(value)) {
    return 'Count first, first + step and so on from init, and use integer division (// in Python).';
  }
  return '';
}

const ballot = (value: unknown, path: string): number => integer(value, path, 'a positive integer', 1);
const promised = (value: unknown, path: string): number => integer(value, path, 'an integer, 0 or more', 0);
const text = (value: unknown, path: string): string =>
  check(value, path, 'a non-empty string', (one): one is string => typeof one === 'string' && one !== '');

function oneOf<const T>(value: unknown, path: string, options: readonly T[], reason = ''): T {
  const want = `${options.map((option) => JSON.stringify(option)).join(' or ')}${reason && ` (${reason})`}`;
  const advice = typeof options[0] === 'number' && typeof value === 'string' ? adviceOnNumber(value) : '';
  return check(value, path, want, (one): one is T => options.includes(one as T), advice);
}

function pairOrNull(value: unknown, path: string): Pair | null {
  if (value === null) return null;
  const pair = check(value, path, 'null or {"n": …, "value": …}', isObject);
  return { n: ballot(pair['n'], `${path}.n`), value: text(pair['value'], `${path}.value`) };
}

/** Many languages write an unused field as null, so that counts as absent. Lua writes an empty list as {}. */
function messagesIn(answer: Json): readonly Json[] {
  const send = answer['send'] ?? [];
  if (isObject(send) && Object.keys(send).length === 0) return [];
  const list = check<unknown[]>(send, 'send', 'a list of messages', Array.isArray);
  return list.map((message, i) => check(message, `send[${i}]`, 'an object', isObject));
}

function acceptorOutput(answer: Json, input: Input): Output {
  const [message, second] = messagesIn(answer);
  if (second !== undefined)
    throw new Unexpected('Expected at most one message: an acceptor only replies to the sender.');
  if ((answer['decide'] ?? null) !== null) throw new Unexpected('Expected no "decide": only a proposer decides.');
  // Go and Jackson write an unset field as null, and an acceptor has no reason to erase its storage.
  const store = answer['store'] ?? null;
  return {
    ...(store === null ? { notebook: null } : { store, notebook: notebookIn(store) }),
    reply: message === undefined ? null : replyIn(message, input),
    send: [],
    decide: null,
  };
}

function notebookIn(value: unknown): Notebook {
  const store = check(value, 'store', '{"promised": …, "accepted": …}, or to be left out', isObject);
  return {
    promised: promised(store['promised'], 'store.promised'),
    accepted: pairOrNull(store['accepted'], 'store.accepted'),
  };
}

function replyIn(message: Json, input: Input): ReplyDraft {
  if (input.type !== 'prepare' && input.type !== 'accept') {
    throw new Unexpected('Expected no message: an acceptor only replies to prepare and accept.');
  }
  const kinds = [input.type === 'prepare' ? 'promise' : 'accepted', 'reject'] as const;
  const kind = oneOf(message['type'], 'send[0].type', kinds, `the replies to ${input.type}`);
  oneOf(message['to'], 'send[0].to', [input.from], 'the sender');
  oneOf(message['n'], 'send[0].n', [input.n], "a reply repeats the request's number");
  if (kind === 'reject') return { kind, promised: promised(message['promised'], 'send[0].promised') };
  if (input.type === 'prepare') {
    return { kind: 'promise', accepted: pairOrNull(message['accepted'], 'send[0].accepted') };
  }
  oneOf(message['value'], 'send[0].value', [input.value], "accepted repeats the request's value");
  return { kind: 'accepted' };
}

function proposerOutput(answer: Json, { acceptors }: Init): Output {
  const send = messagesIn(answer).map((message, i): Proposal => {
    const type = oneOf(message['type'], `send[${i}].type`, ['prepare', 'accept']);
    const to = oneOf(message['to'], `send[${i}].to`, acceptors, 'one message for each acceptor');
    const n = ballot(message['n'], `send[${i}].n`);
    return type === 'prepare' ? { to, type, n } : { to, type, n, value: text(message['value'], `send[${i}].value`) };
  });
  const decide = pairOrNull(answer['decide'] ?? null, 'decide');
  return { ...('store' in answer && { store: answer['store'] }), notebook: null, reply: null, send, decide };
}
