/**
 * Judges each answer of a Raft server by what that server has sent and received. It never reads storage, so it keeps two
 * bounds on a log: what the server must still hold, and all that it could hold. A correct program is always between them.
 *
 * Sending or applying an entry doesn't show that it is stored, because a leader may write in parallel with its followers
 * (Ongaro's thesis, §10.2.1). A server must hold an entry once it has acknowledged it, or a commit has relied on its copy.
 */
import { quorumOf } from '#shared/engine/game/seats.ts';
import type { Fault } from './faults.ts';
import type { AppliedEntry, Input, Output, Rpc, RpcOf, Server } from './lines.ts';
import {
  commonPrefixLength,
  hasPrefix,
  entryId,
  withPrefix,
  isLogBehind,
  lastTermOf,
  logEndingAt,
  leaderLogUpTo,
  termAt,
  type LogTerms,
  type LeaderTerm,
} from './logs.ts';

export interface Exchange {
  readonly server: Server;
  readonly input: Input;
  readonly output: Output;
  /** If the input is a reply, the term of its request. */
  readonly asked?: number | undefined;
}

export class ServerState {
  /** The highest term in which it has sent anything. That must survive a crash. */
  sentTerm = 0;
  /** `sentTerm`, or a higher term that the server has heard of since its last crash. */
  term = 0;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  /** Since its last message, it may have moved to a later term without showing it, and so have left that role. */
  mayHaveMovedOn = false;
  readonly votes = new Map<number, Server>();
  readonly candidacies = new Map<number, { log: LogTerms; readonly voters: Set<Server> }>();
  /** The entries that it must keep: those that it acknowledged or counted its own copy of, unless a later leader replaced them. */
  kept: LogTerms = [];
  /** Every entry that has reached it, by `entryId`. */
  readonly received = new Set<string>();
  /** Its log as its messages last showed it. No rule depends on this. */
  shown: LogTerms = [];
  applied: AppliedEntry['command'][] = [];
}

type Finding = Omit<Fault, 'server'> | null;
const found = (kind: Fault['kind'], facts: Fault['facts'] = {}): Finding => ({ kind, facts });

export const commandName = (command: string | null): string => command?.slice(0, 40) ?? 'no-op';

export class Referee {
  readonly reigns = new Map<number, LeaderTerm>();
  /** The command of each entry that has been sent, by `entryId`. */
  readonly commands = new Map<string, string | null>();
  readonly given = new Set<string>();
  /** What some server has rightly applied, or announced as committed. */
  #committed: LogTerms = [];
  readonly #states: ReadonlyMap<Server, ServerState>;
  readonly isAboutElections: boolean;

  /** In a game about elections, a server may overlook appends and their replies, whose handlers come in a later stage. */
  constructor(servers: readonly Server[], isAboutElections = false) {
    this.isAboutElections = isAboutElections;
    this.#states = new Map(servers.map((server) => [server, new ServerState()]));
  }

  get quorum(): number {
    return quorumOf(this.#states.size);
  }

  stateOf(server: Server): ServerState {
    return this.#states.get(server) as ServerState;
  }

  /** The term that this server leads, unless it has stepped down. */
  reignOf(server: Server): LeaderTerm | undefined {
    const { role, term } = this.stateOf(server);
    return role === 'leader' ? this.reigns.get(term) : undefined;
  }

  /** Takes in one exchange, and returns its first fault. After a fault, the referee can't go on. */
  judge(exchange: Exchange): Fault | null {
    const { server, input, output } = exchange;
    this.#receive(exchange);
    let finding: Finding = null;
    for (const rpc of output.send) {
      finding = this.#term(server, rpc, input) ?? this.#send(server, rpc, input);
      if (finding !== null) return { ...finding, server, message: rpc };
    }
    const highest = this.stateOf(server).applied.length + output.apply.length;
    for (const applied of output.apply) finding ??= this.#apply(server, applied, highest);
    return finding && { ...finding, server };
  }

  #receive({ server, input, output, asked }: Exchange): void {
    const state = this.stateOf(server);
    if (input.type === 'init') {
      state.term = state.sentTerm;
      state.role = 'follower';
      state.applied = [];
    }
    if (input.type === 'command') this.given.add(input.command);
    if (input.type === 'timeout' && state.role !== 'leader') state.mayHaveMovedOn = true;
    if (!('from' in input)) return;
    for (const { leader, acknowledged, heard } of this.reigns.values())
      if (leader === server) heard.set(input.from, acknowledged.get(input.from) ?? 0);
    const { term } = input;
    // A server may drop a reply that it is no longer waiting for.
    const waiter = input.type === 'requestVoteReply' ? 'candidate' : 'leader';
    const mustRead = asked === undefined || (asked === state.term && state.role === waiter && !state.mayHaveMovedOn);
    const isOverlooked = this.isAboutElections && input.type.startsWith('appendEntries') && output.send.length === 0;
    if (term > state.term && mustRead && !isOverlooked) {
      state.term = term;
      state.role = 'follower';
    }
    if (term > state.term) state.mayHaveMovedOn = true;

    const candidacy = state.candidacies.get(term);
    if (input.type === 'requestVoteReply' && input.voteGranted && candidacy !== undefined) {
      if (candidacy.voters.add(input.from).size < this.quorum || this.reigns.has(term)) return;
      this.reigns.set(term, { term, leader: server, base: candidacy.log, acknowledged: new Map(), heard: new Map() });
      if (state.role === 'candidate' && term === state.term) state.role = 'leader';
    }
    const reign = this.reigns.get(term);
    if (input.type !== 'appendEntries' || reign === undefined) return;
    for (const [i, entry] of input.entries.entries())
      state.received.add(entryId(input.prevLogIndex + i + 1, entry.term));
    if (term < state.term) return;
    state.role = 'follower';
    state.kept = state.kept.slice(0, commonPrefixLength(state.kept, leaderLogUpTo(reign, state.kept.length)));
  }

  #term(server: Server, rpc: Rpc, input: Input): Finding {
    const state = this.stateOf(server);
    const { term } = rpc;
    const isVote = rpc.type === 'requestVoteReply' && rpc.voteGranted;
    const later = Math.max(term, state.term);
    if ((isVote || (rpc.type === 'appendEntriesReply' && rpc.success)) && 'from' in input && input.term < later) {
      return found(isVote ? 'stale_vote' : 'stale_append', { term: input.term, later });
    }
    if (term < later) return found(term < state.sentTerm ? 'old_term' : 'ignored_term', { term, later });
    if (term > state.term) state.role = 'follower';
    state.term = state.sentTerm = term;
    state.mayHaveMovedOn = false;
    return null;
  }

  #send(server: Server, rpc: Rpc, input: Input): Finding {
    if (rpc.type === 'requestVote') return this.#stand(server, rpc);
    if (rpc.type === 'appendEntries') return this.#lead(server, rpc);
    if (rpc.type === 'requestVoteReply') {
      return rpc.voteGranted && input.type === 'requestVote' ? this.#grant(server, input.from, input) : null;
    }
    return rpc.success && input.type === 'appendEntries' ? this.#acknowledge(server, input, rpc.matchIndex) : null;
  }

  #vote(server: Server, term: number, second: Server): Finding {
    const { votes } = this.stateOf(server);
    const first = votes.get(term) ?? second;
    votes.set(term, second);
    return first === second ? null : found('two_votes', { term, first, second });
  }

  #stand(server: Server, { term, lastLogIndex, lastLogTerm }: RpcOf<'requestVote'>): Finding {
    const state = this.stateOf(server);
    if (state.role === 'follower') state.role = 'candidate';
    const twice = this.#vote(server, term, server);
    const log = logEndingAt(this.reigns, lastLogIndex, lastLogTerm);
    if (log === null || this.#firstMissing(server, log) > 0) return found('false_log', { lastLogIndex, lastLogTerm });
    state.shown = log;
    state.candidacies.set(term, { log, voters: state.candidacies.get(term)?.voters ?? new Set([server]) });
    const index = commonPrefixLength(state.kept, log) + 1;
    const lost = state.kept[index - 1];
    return lost === undefined ? twice : found('lost_entry', { index, term: lost, lastLogIndex, lastLogTerm });
  }

  #grant(server: Server, candidate: Server, { term, lastLogIndex, lastLogTerm }: RpcOf<'requestVote'>): Finding {
    const { votes, kept } = this.stateOf(server);
    // A repeated vote is always allowed, because the network could have duplicated the first one.
    if (votes.get(term) === candidate) return null;
    const log = logEndingAt(this.reigns, lastLogIndex, lastLogTerm) ?? [];
    const facts = { candidate, lastLogIndex, lastLogTerm, index: kept.length, term: lastTermOf(kept) };
    return this.#vote(server, term, candidate) ?? (isLogBehind(log, kept) ? found('behind', facts) : null);
  }

  #lead(server: Server, { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: RpcOf<'appendEntries'>): Finding {
    const state = this.stateOf(server);
    const reign = this.reigns.get(term);
    state.role = 'leader';
    if (reign?.leader !== server) {
      const count = state.candidacies.get(term)?.voters.size;
      return count === undefined
        ? found('never_stood', { term })
        : found('few_votes', { term, count, quorum: this.quorum });
    }
    if (prevLogTerm !== termAt(reign, prevLogIndex)) {
      return found('false_prev', { prevLogIndex, prevLogTerm, term: termAt(reign, prevLogIndex) });
    }
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + i + 1;
      const id = entryId(index, termAt(reign, index));
      if (!this.commands.has(id)) this.commands.set(id, entry.command);
      const command = commandName(entry.command);
      const known = this.commands.get(id) ?? null;
      if (entry.term !== termAt(reign, index) || entry.command !== known) {
        return found('changed_entry', {
          index,
          command,
          term: entry.term,
          known: commandName(known),
          knownTerm: termAt(reign, index),
        });
      }
      if (entry.command !== null && !this.given.has(entry.command)) return found('invented', { command });
    }
    state.shown = withPrefix(state.shown, leaderLogUpTo(reign, prevLogIndex + entries.length));
    return this.#commitsEarly(reign, leaderCommit);
  }

  /** The server treats this index as committed. Returns the committed log, or null if the acknowledgements don't allow that. */
  #commit(server: Server, index: number): LogTerms | null {
    if (index <= this.#committed.length) return this.#committed;
    const reigns = [...this.reigns.values()].sort((a, b) => b.term - a.term);
    /** `ends` says how far each follower's copy reaches, and `own` counts the leader's. */
    const areEnough = ({ base }: LeaderTerm, ends: LeaderTerm['heard'], own: 0 | 1): boolean =>
      [...ends.values()].some((reached, _, all) => {
        const needed = reached > base.length ? this.quorum : this.#states.size;
        return reached >= index && own + all.filter((end) => end >= reached).length >= needed;
      });
    // If a later leader lacks the entry, then its own leader crashed before storing it.
    const able = reigns.filter(
      (reign, i) =>
        areEnough(reign, reign.acknowledged, 1) &&
        reigns.slice(0, i).every(({ base }) => hasPrefix(base, leaderLogUpTo(reign, index))),
    );
    const byFollowersAlone = able.find((reign) =>
      areEnough(reign, reign.leader === server ? reign.heard : reign.acknowledged, 0),
    );
    const reign = byFollowersAlone ?? able.find(({ leader }) => leader === server) ?? able[0];
    if (reign === undefined || !hasPrefix(leaderLogUpTo(reign, index), this.#committed)) return null;
    this.#committed = leaderLogUpTo(reign, index);
    const leader = this.stateOf(reign.leader);
    if (byFollowersAlone === undefined) leader.kept = withPrefix(leader.kept, this.#committed);
    return this.#committed;
  }

  #commitsEarly(reign: LeaderTerm, index: number): Finding {
    if (hasPrefix(this.#commit(reign.leader, index) ?? [], leaderLogUpTo(reign, index))) return null;
    const count = holderCount(reign, index);
    // Two entries have been committed at one index, which shows when this one is applied.
    if (count >= this.quorum && index > reign.base.length) return null;
    return count < this.quorum
      ? found('minority', { index, count, quorum: this.quorum, term: reign.term })
      : found('old_entry', { index, term: reign.term, old: termAt(reign, index) });
  }

  #acknowledge(server: Server, append: RpcOf<'appendEntries'>, matchIndex: number): Finding {
    const state = this.stateOf(server);
    const reign = this.reigns.get(append.term) as LeaderTerm;
    const end = append.prevLogIndex + append.entries.length;
    const log = leaderLogUpTo(reign, end);
    const index = this.#firstMissing(server, log);
    if (index > 0) return found('false_ack', { index, term: termAt(reign, index), end });
    if (matchIndex !== end) return found('match_index', { matchIndex, end });
    state.kept = withPrefix(state.kept, log);
    state.shown = withPrefix(state.shown, log);
    reign.acknowledged.set(server, Math.max(end, reign.acknowledged.get(server) ?? 0));
    return null;
  }

  /** `highest` is the last index that this answer applies. A leader counts copies of that entry, which commits the earlier ones. */
  #apply(server: Server, { index, command }: AppliedEntry, highest: number): Finding {
    const state = this.stateOf(server);
    const expected = state.applied.length + 1;
    if (index !== expected) return found('apply_order', { index, expected });
    state.applied.push(command);
    const facts = { index, command: commandName(command) };
    const reign = this.reignOf(server);
    const early = reign && this.#commitsEarly(reign, highest);
    if (early) return early;
    const log = this.#commit(server, index)?.slice(0, index);
    if (log === undefined) return found('early_apply', facts);
    const known = this.commands.get(entryId(index, lastTermOf(log))) ?? null;
    if (command !== null && !this.given.has(command)) return found('invented', facts);
    if (command !== known || this.#firstMissing(server, log) > 0) {
      const kind = hasPrefix(state.kept, log) ? 'kept_conflict' : 'wrong_command';
      return found(kind, { ...facts, known: commandName(known), term: lastTermOf(log) });
    }
    if (command !== null && state.applied.indexOf(command) < index - 1) return found('repeated', facts);
    state.shown = withPrefix(state.shown, log);
    return null;
  }

  /** The first index of this log that the server has neither received nor created, or 0. */
  #firstMissing(server: Server, log: LogTerms): number {
    const { received } = this.stateOf(server);
    return (
      log.findIndex((term, i) => this.reigns.get(term)?.leader !== server && !received.has(entryId(i + 1, term))) + 1
    );
  }
}

/** How many servers hold this index, including the leader. */
export const holderCount = ({ acknowledged }: LeaderTerm, index: number): number =>
  1 + [...acknowledged.values()].filter((reached) => reached >= index).length;
