/** The line protocol between the game and a student's program (docs/reference/programs.md). */
import type { ReplyDraft } from '../answer.ts';
import type { Pair, Reply, Request } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { acceptorsOf, isAcceptor, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import { COMMON_FIELDS, type FieldPatterns } from '#shared/learning/lab/ignored-fields.ts';
import {
  expectField,
  integer,
  isAnswerObject,
  messagesIn,
  expectOneOf,
  readAnswer,
  text,
  MalformedAnswer,
  type AnswerObject,
  type NumberAdvice,
} from '#shared/learning/lab/lines.ts';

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

export type ProposerMessage = { readonly to: Acceptor; readonly n: number } & (
  | { readonly type: 'prepare' }
  | { readonly type: 'accept'; readonly value: string }
);

export interface Output {
  /** The new stable storage, exactly as the program wrote it. Absent if the storage is unchanged. */
  readonly store?: unknown;
  /** An acceptor's `store` as a notebook. */
  readonly notebook: Notebook | null;
  /** An acceptor's message. */
  readonly reply: ReplyDraft | null;
  /** A proposer's messages. */
  readonly send: readonly ProposerMessage[];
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

/** Parses the answer to `input`, given the program's last `init`. A string result says what was expected. */
export function readOutput(line: string, init: Init, input: Input): Output | string {
  return readAnswer(line, OUTPUT_FIELDS, (answer) =>
    isAcceptor(init.id) ? acceptorOutput(answer, input) : proposerOutput(answer, init),
  );
}

export const OUTPUT_FIELDS: FieldPatterns = { ...COMMON_FIELDS, decide: /^(de[cs]i|dec[de]|chose|learn)/i };

const COUNTING: NumberAdvice = {
  huge: 'Count first, first + step and so on from init, instead of using a clock or a random number.',
  fraction: 'Count first, first + step and so on from init, and use integer division (// in Python).',
};

const ballot = (value: unknown, path: string): number => integer(value, path, 'a positive integer', 1, COUNTING);
const promised = (value: unknown, path: string): number => integer(value, path, 'an integer, 0 or more', 0, COUNTING);

function pairOrNull(value: unknown, path: string): Pair | null {
  if (value === null) return null;
  const pair = expectField(value, path, 'null or {"n": …, "value": …}', isAnswerObject);
  return { n: ballot(pair['n'], `${path}.n`), value: text(pair['value'], `${path}.value`) };
}

function acceptorOutput(answer: AnswerObject, input: Input): Output {
  const [message, second] = messagesIn(answer);
  if (second !== undefined)
    throw new MalformedAnswer('Expected at most one message: an acceptor only replies to the sender.');
  if ((answer['decide'] ?? null) !== null) throw new MalformedAnswer('Expected no "decide": only a proposer decides.');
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
  const store = expectField(value, 'store', '{"promised": …, "accepted": …}, or to be left out', isAnswerObject);
  return {
    promised: promised(store['promised'], 'store.promised'),
    accepted: pairOrNull(store['accepted'], 'store.accepted'),
  };
}

function replyIn(message: AnswerObject, input: Input): ReplyDraft {
  if (input.type !== 'prepare' && input.type !== 'accept') {
    throw new MalformedAnswer('Expected no message: an acceptor only replies to prepare and accept.');
  }
  const kinds = [input.type === 'prepare' ? 'promise' : 'accepted', 'reject'] as const;
  const kind = expectOneOf(message['type'], 'send[0].type', kinds, `the replies to ${input.type}`);
  expectOneOf(message['to'], 'send[0].to', [input.from], 'the sender');
  expectOneOf(message['n'], 'send[0].n', [input.n], "a reply repeats the request's number");
  if (kind === 'reject') return { kind, promised: promised(message['promised'], 'send[0].promised') };
  if (input.type === 'prepare') {
    return { kind: 'promise', accepted: pairOrNull(message['accepted'], 'send[0].accepted') };
  }
  expectOneOf(message['value'], 'send[0].value', [input.value], "accepted repeats the request's value");
  return { kind: 'accepted' };
}

function proposerOutput(answer: AnswerObject, { acceptors }: Init): Output {
  const send = messagesIn(answer).map((message, i): ProposerMessage => {
    const type = expectOneOf(message['type'], `send[${i}].type`, ['prepare', 'accept']);
    const to = expectOneOf(message['to'], `send[${i}].to`, acceptors, 'one message for each acceptor');
    const n = ballot(message['n'], `send[${i}].n`);
    return type === 'prepare' ? { to, type, n } : { to, type, n, value: text(message['value'], `send[${i}].value`) };
  });
  const decide = pairOrNull(answer['decide'] ?? null, 'decide');
  return { ...('store' in answer && { store: answer['store'] }), notebook: null, reply: null, send, decide };
}
