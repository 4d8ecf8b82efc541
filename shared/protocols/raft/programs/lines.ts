/** The line protocol between the checker and one Raft server (docs/reference/programs.md). */
import { COMMON_FIELDS, type FieldPatterns } from '#shared/learning/lab/ignored-fields.ts';
import {
  expectField,
  integer,
  messagesIn,
  expectObjects,
  expectOneOf,
  readAnswer,
  MalformedAnswer,
  type AnswerObject,
} from '#shared/learning/lab/lines.ts';

export const SERVERS = ['A', 'B', 'C', 'D', 'E'] as const;
export type Server = (typeof SERVERS)[number];

export interface Entry {
  readonly term: number;
  /** Null for a no-op. */
  readonly command: string | null;
}

/** A message without its addresses. It may have further fields of the program's own. */
export type Rpc = { readonly term: number } & (
  | { readonly type: 'requestVote'; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly type: 'requestVoteReply'; readonly voteGranted: boolean }
  | {
      readonly type: 'appendEntries';
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly Entry[];
      readonly leaderCommit: number;
    }
  | { readonly type: 'appendEntriesReply'; readonly success: true; readonly matchIndex: number }
  | { readonly type: 'appendEntriesReply'; readonly success: false }
);

export type RpcOf<Type extends Rpc['type']> = Extract<Rpc, { type: Type }>;

export interface Init {
  readonly type: 'init';
  readonly id: Server;
  readonly servers: readonly Server[];
  readonly stored: unknown;
}

export type Input =
  | Init
  | { readonly type: 'timeout' | 'heartbeat' }
  | { readonly type: 'command'; readonly command: string }
  | (Rpc & { readonly from: Server });

export interface AppliedEntry extends Pick<Entry, 'command'> {
  readonly index: number;
}

export interface Output {
  /** Absent if the storage is unchanged. */
  readonly store?: unknown;
  readonly send: readonly (Rpc & { readonly to: Server })[];
  readonly apply: readonly AppliedEntry[];
  readonly resetTimer: boolean;
  readonly ignored?: readonly string[];
}

export const OUTPUT_FIELDS: FieldPatterns = {
  ...COMMON_FIELDS,
  apply: /^(app?l|commit|exec)/i,
  resetTimer: /^(rese?t|timer)/i,
};

// Limits on a program's answer, which no game comes near.
const MAX_MESSAGES = 1000;
const HIGHEST_INDEX = 10_000;

/** Parses the answer to `input`, given the program's last `init`. A string result says what was expected. */
export function readOutput(line: string, init: Init, input: Input): Output | string {
  return readAnswer(line, OUTPUT_FIELDS, (answer): Output => {
    const messages = messagesIn(answer);
    if (messages.length > MAX_MESSAGES) {
      throw new MalformedAnswer(
        `Expected at most ${MAX_MESSAGES} messages in one answer. Look for a loop that keeps sending, or a list that is never cleared.`,
      );
    }
    return {
      ...('store' in answer && { store: answer['store'] }),
      send: messages.map((message, i) => messageIn(message, `send[${i}]`, init, input)),
      apply: expectObjects(answer['apply'], 'apply', 'a list of {"index": …, "command": …}').map((one, i) => ({
        index: index(one['index'], `apply[${i}].index`),
        command: commandIn(one, `apply[${i}]`),
      })),
      resetTimer: flag(answer['resetTimer'] ?? false, 'resetTimer'),
    };
  });
}

const flag = (value: unknown, path: string): boolean => expectOneOf(value, path, [true, false]);
const term = (value: unknown, path: string): number => integer(value, path, 'an integer, 0 or more', 0);

function index(value: unknown, path: string): number {
  const found = integer(value, path, 'an integer, 0 or more (the first entry has index 1, and 0 means none)', 0);
  if (found > HIGHEST_INDEX)
    throw new MalformedAnswer(
      `Expected ${path} to be an index in the log, but it is ${found}. No game has that many entries.`,
    );
  return found;
}

function commandIn({ command }: AnswerObject, path: string): string | null {
  return expectField(
    command,
    `${path}.command`,
    'a string, or null for a no-op',
    (one) => one === null || typeof one === 'string',
  );
}

/** The program's own fields stay as they are. */
function messageIn(message: AnswerObject, path: string, { id, servers }: Init, input: Input): Output['send'][number] {
  const field = <T>(name: string, read: (value: unknown, path: string) => T): T =>
    read(message[name], `${path}.${name}`);
  const among = <const T>(name: string, options: readonly T[], reason?: string): T =>
    expectOneOf(message[name], `${path}.${name}`, options, reason);
  const type = among('type', ['requestVote', 'requestVoteReply', 'appendEntries', 'appendEntriesReply']);
  if (type === 'requestVoteReply' || type === 'appendEntriesReply') {
    if (type !== `${input.type}Reply` || !('from' in input)) {
      throw new MalformedAnswer(
        `Expected no ${type} in answer to ${input.type}. A reply goes in the answer to its request.`,
      );
    }
    const reply = { ...message, to: among('to', [input.from], 'the sender'), term: field('term', term) };
    if (type === 'requestVoteReply') return { ...reply, type, voteGranted: field('voteGranted', flag) };
    return field('success', flag)
      ? { ...reply, type, success: true, matchIndex: field('matchIndex', index) }
      : { ...reply, type, success: false };
  }
  const others = servers.filter((server) => server !== id);
  const request = { ...message, to: among('to', others, 'another server'), term: field('term', term) };
  among(type === 'requestVote' ? 'candidateId' : 'leaderId', [id], 'its own id');
  if (type === 'requestVote') {
    integer(request.term, `${path}.term`, '1 or more (a candidate raises its term first)', 1);
    return { ...request, type, lastLogIndex: field('lastLogIndex', index), lastLogTerm: field('lastLogTerm', term) };
  }
  return {
    ...request,
    type,
    prevLogIndex: field('prevLogIndex', index),
    prevLogTerm: field('prevLogTerm', term),
    entries: expectObjects(message['entries'], `${path}.entries`, 'a list of {"term": …, "command": …}').map(
      (entry, i) => ({
        ...entry,
        term: term(entry['term'], `${path}.entries[${i}].term`),
        command: commandIn(entry, `${path}.entries[${i}]`),
      }),
    ),
    leaderCommit: field('leaderCommit', index),
  };
}
