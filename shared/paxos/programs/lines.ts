/** The line protocol between the game and a student's program (docs/programs.md). */
import type { ReplyDraft } from '../answer.ts';
import type { Pair, Reply, Request } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { acceptorsOf, isAcceptor, type Acceptor, type Seat } from '../../game/seats.ts';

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

/** Reads the answer to `input` in the life that began with `init`. A string says what was expected instead. */
export function readOutput(line: string, init: Init, input: Input): Output | string {
  try {
    const answer = parse(line);
    return isAcceptor(init.id) ? acceptorOutput(answer, input) : proposerOutput(answer, init);
  } catch (error) {
    if (error instanceof Unexpected) return error.message;
    throw error;
  }
}

/** Ends the reading of a line. It never leaves this file. */
class Unexpected extends Error {}

type Json = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function parse(line: string): Json {
  const text = line.trim();
  try {
    const value: unknown = JSON.parse(text);
    if (isObject(value)) return value;
  } catch {
    // The advice below covers this case too.
  }
  throw new Unexpected(`Expected one JSON object on one line. ${adviceOnText(text)}`);
}

function adviceOnText(text: string): string {
  if (text === '' || text === 'null' || text === 'None') return 'Write {} when there is nothing to say.';
  if (text === '{') return "Don't indent the JSON, because that spreads it over several lines.";
  if (text.startsWith('[{')) return 'Put a list of messages in the field "send": {"send": [...]}.';
  const log = 'Write debug output to stderr, because stdout is for answers only.';
  return /^\{\s*['\w]/.test(text) ? `Serialise the answer with json.dumps or JSON.stringify. ${log}` : log;
}

function check<T>(value: unknown, path: string, want: string, holds: (value: unknown) => value is T): T {
  if (holds(value)) return value;
  const kind = Array.isArray(value) ? 'a list' : isObject(value) ? 'an object' : JSON.stringify(value);
  throw new Unexpected(`Expected ${path} to be ${want}, but it is ${value === undefined ? 'missing' : cut(kind, 60)}.`);
}

export const cut = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text;

const isInteger =
  (least: number) =>
  (value: unknown): value is number =>
    Number.isSafeInteger(value) && (value as number) >= least;

const ballot = (value: unknown, path: string): number => check(value, path, 'a positive integer', isInteger(1));
const promised = (value: unknown, path: string): number => check(value, path, 'an integer, 0 or more', isInteger(0));
const text = (value: unknown, path: string): string =>
  check(value, path, 'a non-empty string', (one): one is string => typeof one === 'string' && one !== '');

function oneOf<const T>(value: unknown, path: string, options: readonly T[], reason = ''): T {
  const want = `${options.map((option) => JSON.stringify(option)).join(' or ')}${reason && ` (${reason})`}`;
  return check(value, path, want, (one): one is T => options.includes(one as T));
}

function pairOrNull(value: unknown, path: string): Pair | null {
  if (value === null) return null;
  const pair = check(value, path, 'null or {"n": …, "value": …}', isObject);
  return { n: ballot(pair['n'], `${path}.n`), value: text(pair['value'], `${path}.value`) };
}

/** Many languages write an unused field as null, so that counts as absent. */
function messagesIn(answer: Json): readonly Json[] {
  const list = check<unknown[]>(answer['send'] ?? [], 'send', 'a list of messages', Array.isArray);
  return list.map((message, i) => check(message, `send[${i}]`, 'an object', isObject));
}

const storeIn = (answer: Json): Pick<Output, 'store'> => ('store' in answer ? { store: answer['store'] } : {});

function acceptorOutput(answer: Json, input: Input): Output {
  const [message, second] = messagesIn(answer);
  if (second !== undefined)
    throw new Unexpected('Expected at most one message: an acceptor only replies to the sender.');
  if ((answer['decide'] ?? null) !== null) throw new Unexpected('Expected no "decide": only a proposer decides.');
  return {
    ...storeIn(answer),
    notebook: 'store' in answer ? notebookIn(answer['store']) : null,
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
  return { ...storeIn(answer), notebook: null, reply: null, send, decide };
}
