/** The building blocks of scenes. Each repeats its moves until it has had its effect, so it fits any correct program. */
import {
  command,
  crash,
  deliveryMove,
  heartbeat,
  isAppendRefusal,
  isUnderWay,
  timeout,
  type Cluster,
  type ClusterMessage,
  type ClusterMove,
} from './cluster.ts';
import type { Rpc, Server } from './lines.ts';

export type MoveScript = Generator<ClusterMove>;

/** How appends travel. Each way brings out other bugs. */
export interface AppendStyle {
  /** Only the newest append arrives, and it is sent at a heartbeat. */
  readonly lossy?: boolean;
  /** Every reply arrives this many times. */
  readonly echoes?: number;
  /** A server crashes just before any request reaches it, or just after answering, when no later input can make it store. */
  readonly crashes?: 'before' | 'after';
}

const ELECTIONS = 4;
const ROUNDS = 16;
const BATCH = 8;
const REFUSALS = 3;

export class Director {
  readonly cluster: Cluster;
  readonly #style: AppendStyle;

  constructor(cluster: Cluster, style: AppendStyle) {
    this.cluster = cluster;
    this.#style = style;
  }

  sent(type: Rpc['type'], from: Server, to: Server): readonly ClusterMessage[] {
    return this.cluster.messages.filter((one) => one.rpc.type === type && one.from === from && one.to === to);
  }

  last(type: Rpc['type'], from: Server, to: Server): readonly ClusterMessage[] {
    return this.sent(type, from, to).slice(-1);
  }

  *deliver(messages: readonly ClusterMessage[]): MoveScript {
    for (const message of messages) {
      const crashes = message.asked === undefined && this.#style.crashes;
      if (crashes === 'before') yield crash(message.to);
      yield deliveryMove(message);
      if (crashes === 'after') yield crash(message.to);
    }
  }

  /** Delivers requests, and the replies to them. */
  *call(requests: readonly ClusterMessage[]): MoveScript {
    for (const request of requests) {
      const start = this.cluster.messages.length;
      yield* this.deliver([request]);
      const replies = this.cluster.messages.slice(start).filter(({ asked }) => asked !== undefined);
      for (let left = this.#style.echoes ?? 1; left > 0; left -= 1) yield* this.deliver(replies.slice(0, 1));
    }
  }

  /** Makes each server start an election. A leader ignores its timer, so it first gets any later term's request. */
  *stand(...candidates: readonly Server[]): MoveScript {
    const { referee, messages } = this.cluster;
    for (const server of candidates) {
      const term = referee.reignOf(server)?.term ?? Infinity;
      const later = messages.filter(({ to, rpc }) => to === server && rpc.type === 'requestVote' && rpc.term > term);
      yield* this.deliver(later.slice(-1));
      const sent = messages.length;
      yield timeout(server);
      // A program may put off its vote requests until the next heartbeat.
      if (messages.length === sent && referee.reignOf(server) === undefined) yield heartbeat(server);
    }
  }

  /** Delivers the candidate's vote requests and their replies. A heartbeat then shows whether it thinks that it has won. */
  *canvass(candidate: Server, ...voters: readonly Server[]): MoveScript {
    for (const voter of voters) yield* this.call(this.last('requestVote', candidate, voter));
    yield heartbeat(candidate);
  }

  *elect(candidate: Server, ...voters: readonly Server[]): MoveScript {
    for (let left = ELECTIONS; left > 0; left -= 1) {
      yield* this.stand(candidate);
      yield* this.canvass(candidate, ...voters);
      if (this.cluster.referee.reignOf(candidate) !== undefined) return;
    }
  }

  *commands(leader: Server, count = 1): MoveScript {
    for (let left = count; left > 0; left -= 1) yield command(leader);
    yield heartbeat(leader);
  }

  /** One exchange of appends with a follower, after which both have the chance to apply. */
  *round(leader: Server, follower: Server): MoveScript {
    const { term } = this.cluster.referee.stateOf(leader);
    const appends = this.sent('appendEntries', leader, follower).filter(({ rpc }) => rpc.term === term);
    const waiting = appends.slice(appends.findLastIndex((one) => !isUnderWay(one)) + 1);
    yield* this.call(waiting.slice(this.#style.lossy === true ? -1 : -BATCH));
    yield heartbeat(follower);
    yield heartbeat(leader);
  }

  /** Goes on until each follower has acknowledged all that the leader has to send. */
  *sync(leader: Server, ...followers: readonly Server[]): MoveScript {
    const { referee } = this.cluster;
    for (const follower of followers) {
      for (let left = ROUNDS; left > 0 && referee.reignOf(leader) !== undefined; left -= 1) {
        yield* this.round(leader, follower);
        if (referee.reignOf(leader)?.acknowledged.get(follower) === referee.stateOf(leader).shown.length) break;
      }
    }
  }

  /** Like `sync`, but goes on for two rounds after the last progress, since an empty heartbeat may hide a further batch. */
  *drain(leader: Server, ...followers: readonly Server[]): MoveScript {
    const { referee } = this.cluster;
    for (const follower of followers) {
      const acknowledged = (): number | undefined => referee.reignOf(leader)?.acknowledged.get(follower);
      let idle = 0;
      for (let left = ROUNDS; left > 0 && idle < 2; left -= 1) {
        const before = acknowledged();
        yield* this.round(leader, follower);
        idle = acknowledged() === before && before === referee.stateOf(leader).shown.length ? idle + 1 : 0;
      }
    }
  }

  /** The follower refuses appends until the leader has backed up to a batch that it accepts, if possible one that ends by `index`. */
  *backUp(leader: Server, follower: Server, index: number): MoveScript {
    let append = this.last('appendEntries', leader, follower);
    for (let left = REFUSALS; left >= 0 && append.length > 0; left -= 1) {
      yield* this.deliver(append);
      const [reply] = this.last('appendEntriesReply', follower, leader);
      if (reply?.rpc.type !== 'appendEntriesReply') break;
      if (reply.rpc.success) return yield* [deliveryMove(reply), heartbeat(follower), heartbeat(leader)];
      append = yield* this.#repeatRefusal(reply, index);
    }
  }

  /** A late refusal arrives again and again, until the leader has backed up by more than a batch, or will go no further. */
  *rewind(leader: Server, follower: Server): MoveScript {
    const refusal = this.sent('appendEntriesReply', follower, leader).find(isAppendRefusal);
    const acknowledged = this.cluster.referee.reignOf(leader)?.acknowledged.get(follower) ?? 0;
    if (refusal !== undefined) yield* this.#repeatRefusal(refusal, acknowledged - 1);
  }

  /** All distinct replies that have ever been sent to the current leaders, oldest first. */
  repliesToLeaders(): readonly ClusterMessage[] {
    const { messages, referee } = this.cluster;
    const replies = messages.filter(({ asked, to }) => asked !== undefined && referee.reignOf(to) !== undefined);
    return [...new Map(replies.map((one) => [JSON.stringify([one.from, one.to, one.rpc]), one])).values()];
  }

  /** Redelivers a refusal until the leader's batch ends by `index` or stops moving back, and returns that batch. */
  *#repeatRefusal(refusal: ClusterMessage, index: number): Generator<ClusterMove, readonly ClusterMessage[]> {
    const { messages } = this.cluster;
    const batchSince = (start: number): ClusterMessage | undefined =>
      messages.slice(start).find(({ to, rpc }) => to === refusal.from && 'entries' in rpc && rpc.entries.length > 0);
    for (let previous = Infinity; ;) {
      const start = messages.length;
      yield deliveryMove(refusal);
      // Every other heartbeat may be empty.
      for (let left = 2; left > 0 && batchSince(start) === undefined; left -= 1) yield heartbeat(refusal.to);
      const batch = batchSince(start);
      if (batch?.rpc.type !== 'appendEntries') return [];
      const { prevLogIndex, entries } = batch.rpc;
      if (prevLogIndex + entries.length <= index || prevLogIndex >= previous) return [batch];
      previous = prevLogIndex;
    }
  }

  /** Makes every server start an election, which reveals its log. */
  *reveal(): MoveScript {
    const { servers, referee } = this.cluster;
    if (this.#style.crashes !== undefined) yield* servers.map(crash);
    const isLeader = (server: Server): number => Number(referee.reignOf(server) !== undefined);
    yield* this.stand(...servers.toSorted((a, b) => isLeader(a) - isLeader(b)));
  }
}
