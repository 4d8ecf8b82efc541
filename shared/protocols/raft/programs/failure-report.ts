/** Describes a failed game move by move, for the terminal and for the replay page. */
import { cut } from '#shared/learning/lab/phrases.ts';
import { MAX_TICKS } from './calm.ts';
import { isUnderWay } from './cluster.ts';
import { FAULTS, mayBeFromLostState, LOSS_BY_FAULT, ruleOfFault, type Fault } from './faults.ts';
import type { Entry, Input, Output, Server } from './lines.ts';
import { commandName, type Exchange } from './referee.ts';
import type { Trial } from './trial.ts';

/** Formats the message whose key is `raft_lab_` and this name. */
export type LabTranslator = (name: string, facts?: object) => string;

export interface NarratedMove {
  /** What happens to a server, and what it does. */
  readonly event: string;
  readonly actions: readonly string[];
  /** How many exchanges have been played after it, counting one that got no answer. */
  readonly played: number;
  /** What the server loses in this move, if that leads to the fault in a later one. */
  readonly slip?: string;
}

export interface FaultExplanation {
  readonly fault: string;
  readonly notes: readonly (readonly [heading: string, text: string])[];
}

const MAX_ACTIONS = 6;
/** A longer run of commands, copies or entries is abbreviated to its first and last. */
const LONGEST_LIST = 3;
/** A calm without progress repeats itself, so this many of its moves are enough. */
const LAST_OF_CALM = 5;

/** The exchanges before any stall, as the first and last index of each move. A long run of like exchanges is one move. */
export function moveRanges({
  exchanges,
  servers,
  stalledAt,
  steps,
  messages,
}: Trial): readonly (readonly [number, number])[] {
  const heard = new Set(messages.filter((one) => !isUnderWay(one)).map(({ sentAt }) => sentAt));
  const kinds = exchanges
    .slice(0, stalledAt ?? undefined)
    .map(({ server, input }) => server + (input.type === 'command' ? '' : JSON.stringify(input)));
  // Only a run's last answer is shown, so the others must have no effect.
  const runsOn = (at: number): boolean =>
    kinds[at] === kinds[at + 1] && !heard.has(at) && exchanges[at]?.output.apply.length === 0;
  const moves: (readonly [number, number])[] = [];
  for (let first = steps.length === 0 ? Math.max(0, exchanges.length - 1) : servers.length; first < kinds.length;) {
    let last = first;
    while (runsOn(last)) last += 1;
    if (last - first < LONGEST_LIST) last = first;
    moves.push([first, last]);
    first = last + 1;
  }
  return moves;
}

const moveOf = (trial: Trial, at: number): number => moveRanges(trial).filter(([first]) => first <= at).length;

/** The index of the exchange since which the faulty server has lacked the entry, vote or term that its fault is about. */
export function stateLossIndex(trial: Trial): number | undefined {
  const { fault, exchanges, observations } = trial;
  const loss = fault && LOSS_BY_FAULT[fault.kind];
  if (!loss) return undefined;
  const own = moveRanges(trial)
    .slice(0, -1)
    .flatMap(([, last]) => (exchanges[last]?.server === fault.server ? last : []));
  return own[own.findLastIndex((at) => !observations[at]?.lost?.includes(loss)) + 1];
}

export function narrateMoves(trial: Trial, say: LabTranslator): readonly NarratedMove[] {
  const { exchanges, servers, stalledAt, steps, breakdown, fault } = trial;
  const hasCrash = steps.some((step) => step.do === 'crash');
  const slip = stateLossIndex(trial);
  const beats = moveRanges(trial).map(([first, last]): NarratedMove => {
    const { server, input } = exchanges[first] as Exchange;
    const end = exchanges[last] as Exchange;
    const count = last - first + 1;
    const once = eventWords(trial, server, input, first, say);
    const run = (): string =>
      input.type === 'command' && end.input.type === 'command'
        ? say('commands', { server, count, first: input.command, last: end.input.command })
        : say('repeats', { event: once, count });
    const stores = hasCrash && 'store' in end.output ? [say('stores')] : [];
    return {
      event: count === 1 ? once : run(),
      actions: [...stores, ...actionWords(end.output, say)].slice(0, MAX_ACTIONS),
      played: last + 1,
      ...(last === slip &&
        fault && { slip: say(`slip_${LOSS_BY_FAULT[fault.kind]}`, { ...trial.observations[last]?.state, server }) }),
    };
  });
  const last = steps.at(-1);
  if (breakdown !== null) {
    const played = exchanges.length;
    const server = last !== undefined && 'server' in last ? last.server : (servers[played] ?? 'A');
    const event = eventWords(trial, server, breakdown.input as Input, played, say);
    return [...beats, { event, actions: [say('no_answer')], played: played + 1 }];
  }
  if (last?.do !== 'calm') return beats;
  const event = say('calm', { count: last.down.length, down: last.down.join(', ') });
  const isOneReign = fault !== null && 'reign' in fault.facts;
  const busy = [...exchanges.entries()]
    .slice(stalledAt ?? 0)
    .filter(([, { input, output }]) => input.type !== 'heartbeat' || output.send.length > 0)
    .filter(([, exchange]) => !isOneReign || isInReign(exchange, fault));
  const ending = busy
    .slice(-LAST_OF_CALM)
    .map(
      ([at, { server, input, output }]) =>
        `· ${[eventWords(trial, server, input, at, say), ...actionWords(output, say)].slice(0, MAX_ACTIONS).join(' ')}`,
    );
  const actions = [
    say(`goal_${last.goal}`, { ticks: MAX_TICKS }),
    ...(ending.length > 0 ? [isOneReign ? say('ending_reign', fault.facts) : say('ending'), ...ending] : []),
  ];
  const lastTold = isOneReign ? busy.at(-1)?.[0] : undefined;
  return [...beats, { event, actions, played: lastTold === undefined ? exchanges.length : lastTold + 1 }];
}

/** Leaders may keep changing in a stall, so its story keeps to the term and the servers that the fault names. */
function isInReign({ server, input, output }: Exchange, { server: blamed, facts }: Fault): boolean {
  const rpcs = [...('from' in input ? [input] : []), ...output.send];
  return (
    [blamed, facts['leader'], facts['follower']].includes(server) &&
    rpcs.some(({ type, term }) => type.startsWith('appendEntries') && term === facts['reign'])
  );
}

function eventWords(trial: Trial, server: Server, input: Input, at: number, say: LabTranslator): string {
  const { messages, servers, stalledAt } = trial;
  if (input.type === 'init')
    return say(at < servers.length ? 'start' : 'crash', { server, stored: cut(JSON.stringify(input.stored), 200) });
  if (!('from' in input)) return say(input.type, { ...input, server });
  const name = {
    requestVote: 'request',
    appendEntries: 'entries' in input && input.entries.length === 0 ? 'empty_append' : 'append',
    requestVoteReply: 'voteGranted' in input && input.voteGranted ? 'vote' : 'refusal',
    appendEntriesReply: 'success' in input && input.success ? 'ack' : 'refusal',
  }[input.type];
  const { sentAt = at - 1, deliveredAt = [at] } = messages.find((one) => one.deliveredAt.includes(at)) ?? {};
  const arrival =
    deliveredAt[0] !== at ? 'gets_copy' : sentAt < at - 1 && at < (stalledAt ?? Infinity) ? 'gets_late' : 'gets';
  return say(arrival, { server, what: say(name, input), move: moveOf(trial, sentAt) });
}

function namesOf(entries: readonly Pick<Entry, 'command'>[]): string {
  const names = entries.map(({ command }) => commandName(command));
  return (names.length > LONGEST_LIST + 1 ? [names[0], '…', ...names.slice(-2)] : names).join(', ');
}

function actionWords({ send, apply }: Output, say: LabTranslator): readonly string[] {
  const wordsFor = (rpc: Output['send'][number], to: string): string => {
    if (rpc.type === 'requestVote') return say('stands', rpc);
    if (rpc.type === 'requestVoteReply') return say(rpc.voteGranted ? 'grants' : 'refuses', rpc);
    if (rpc.type === 'appendEntriesReply') return say(rpc.success ? 'acknowledges' : 'refuses', rpc);
    const entries = namesOf(rpc.entries);
    return say('sends', { ...rpc, to, entries, count: rpc.entries.length });
  };
  const alike = new Map<string, { readonly rpc: Output['send'][number]; readonly to: Set<Server> }>();
  for (const rpc of send) {
    const key = wordsFor(rpc, '');
    alike.set(key, { rpc, to: (alike.get(key)?.to ?? new Set<Server>()).add(rpc.to) });
  }
  const applied =
    apply.length > LONGEST_LIST
      ? [say('applies_many', { entries: namesOf(apply), first: apply[0]?.index, last: apply.at(-1)?.index })]
      : apply.map(({ index, command }) => say('applies', { index, command: commandName(command) }));
  return [...applied, ...[...alike.values()].map(({ rpc, to }) => wordsFor(rpc, [...to].sort().join(', ')))];
}

/** Explains the fault, the clause that it breaks and its harm, with a hint. It assumes a shrunk game. */
export function explainFault(trial: Trial, fault: Fault, say: LabTranslator): FaultExplanation {
  const { kind, server, facts } = fault;
  const own = trial.exchanges.slice(trial.servers.length).filter((one) => one.server === server);
  const hasForgotten = mayBeFromLostState(fault) && own.some(({ input }) => input.type === 'init');
  const suspect = suspectAppend(trial, fault, own);
  const isOwnEntry =
    LOSS_BY_FAULT[kind] === 'entry' && trial.referee.reigns.get(Number(facts['term']))?.leader === server;
  const hint = hasForgotten ? (isOwnEntry ? 'own_copy' : 'crash') : (suspect?.hint ?? hintOn(trial, fault, own));
  return {
    fault: say(`fault_${kind}`, { ...facts, server }),
    notes: [
      [say('clause'), say(`clause_${hasForgotten ? 'persist' : FAULTS[kind][1]}`)],
      [say('harm'), say(`harm_${kind === 'old_entry' ? kind : (ruleOfFault(fault) ?? 'stall')}`)],
      ...(hint === null ? [] : [[say('hint'), say(`hint_${hint}`, { ...facts, ...suspect, server })] as const]),
    ],
  };
}

/** A damaged log shows only later, in an election. Unless the move is known, the last append is the likely cause. */
function suspectAppend(trial: Trial, { kind, facts }: Fault, own: readonly Exchange[]) {
  const last =
    trial.exchanges[stateLossIndex(trial) ?? -1] ?? own.findLast(({ input }) => input.type === 'appendEntries');
  if (last?.input.type !== 'appendEntries' || (kind !== 'lost_entry' && kind !== 'behind')) return null;
  const move = moveOf(trial, trial.exchanges.indexOf(last));
  const end = last.input.prevLogIndex + last.input.entries.length;
  const index = Number(facts['index']);
  const hadEntry = own
    .slice(0, own.indexOf(last))
    .flatMap(({ output }) => output.send)
    .some((rpc) => rpc.type === 'appendEntriesReply' && rpc.success && rpc.matchIndex >= index);
  if (hadEntry && end < index) return { hint: 'truncated', move, end };
  return kind === 'lost_entry' ? { hint: 'last_append', move, end } : null;
}

function hintOn({ referee }: Trial, { kind, server, facts }: Fault, own: readonly Exchange[]): string | null {
  const inputs = own.map(({ input }) => input);
  const isOld = ({ term }: { readonly term: number }): boolean => term !== facts['term'];
  const hasCopies = (replies: readonly Input[]): boolean =>
    new Set(replies.map((one) => JSON.stringify(one))).size < replies.length;
  if (kind === 'few_votes') {
    const replies = inputs.filter((input) => input.type === 'requestVoteReply');
    if (replies.some(({ voteGranted }) => !voteGranted)) return 'refusals';
    return replies.some(isOld) ? 'old_votes' : hasCopies(replies) ? 'copies' : null;
  }
  if (kind === 'minority') {
    const acks = inputs.filter((input) => input.type === 'appendEntriesReply').filter((reply) => reply.success);
    if (acks.some(isOld)) return 'old_acks';
    return hasCopies(acks) ? 'copies' : (acks.at(-1)?.matchIndex ?? Infinity) < Number(facts['index']) ? 'match' : null;
  }
  if (kind === 'resent') return 'late_replies';
  if (kind === 'two_votes') return inputs.some(({ type }) => type === 'appendEntries') ? 'cleared' : null;
  const hasLed = [...referee.reigns.values()].some(({ leader }) => leader === server);
  return !hasLed && inputs.some(({ type }) => type === 'command') ? 'command' : null;
}
