/** The tests of progress, or "calms": new messages arrive and timers run, except at servers that are down. */
import { Dice } from '#shared/engine/game/dice.ts';
import { command, deliveryMove, heartbeat, timeout, type Cluster, type ClusterMove } from './cluster.ts';
import type { Fault } from './faults.ts';
import type { Server } from './lines.ts';
import { stallFaultOf } from './stall.ts';

/**
 *  leader   somebody sends appends
 *  command  every survivor applies a fresh command, which each new leader is given
 *  steady   once every survivor has heard from a leader, nobody stands against it
 *  quiet    after one heartbeat, and with the clock stopped, the messages come to an end
 */
export const PROGRESS_GOALS = ['leader', 'command', 'steady', 'quiet'] as const;

export interface ProgressTest {
  readonly do: 'calm';
  readonly goal: (typeof PROGRESS_GOALS)[number];
  readonly down: readonly Server[];
  readonly seed: string;
}

export const MAX_TICKS = 500;
const STEADY_TICKS = 20;
const HOPS = 4;
const QUIET_HOPS = 100;
/** The messages that one link carries in a hop. Only a flood has more. */
const LINK_CAPACITY = 32;

/** Returns why the goal wasn't reached, or null if it was. */
export function* progressTestMoves(
  cluster: Cluster,
  { goal, down, seed }: ProgressTest,
): Generator<ClusterMove, Fault | null> {
  const { messages, exchanges, referee } = cluster;
  const up = cluster.servers.filter((server) => !down.includes(server));
  const dice = new Dice(seed);
  const start = exchanges.length;
  /** Random timeouts are drawn only at the next tick, because most timers are reset again before then. */
  const timers = new Map<Server, number>();
  /** The terms in which appends have been sent, each with its leader and the tick at which it began. */
  const leaders = new Map<number, { readonly server: Server; readonly since: number }>();
  const fresh = new Map<number, string>();
  let unsent = messages.length;
  let tick = 0;

  function* make(move: ClusterMove): Generator<ClusterMove> {
    yield move;
    const { server } = move;
    const output = exchanges.at(-1)?.output;
    if (move.do === 'timeout' || output?.resetTimer === true) timers.delete(server);
    const term = output?.send.find(({ type }) => type === 'appendEntries')?.term;
    if (term !== undefined && !leaders.has(term)) leaders.set(term, { server, since: tick });
  }

  function* hops(count: number): Generator<ClusterMove> {
    for (let left = count; left > 0; left -= 1) {
      const links = new Map<string, Set<string>>();
      const batch = messages.slice(unsent).filter(({ to }) => up.includes(to));
      unsent = messages.length;
      for (const message of batch) {
        const link = message.from + message.to;
        const text = JSON.stringify(message.rpc);
        const carried = links.get(link) ?? new Set<string>();
        if (carried.has(text) || carried.size >= LINK_CAPACITY || cluster.isFlooded) continue;
        links.set(link, carried.add(text));
        yield* make(deliveryMove(message));
      }
    }
  }

  const endless = (): Fault => ({
    kind: 'endless',
    server: messages.findLast(({ asked }) => asked === undefined)?.from ?? 'A',
    facts: {},
  });
  if (goal === 'quiet') {
    for (const server of up) yield heartbeat(server);
    yield* hops(QUIET_HOPS);
    return unsent < messages.length || cluster.isFlooded ? endless() : null;
  }

  let settled: { readonly term: number; readonly since: number } | undefined;
  for (; tick < MAX_TICKS; tick += 1) {
    for (const server of up) {
      timers.set(server, timers.get(server) ?? tick + 4 + dice.below(6));
      if (timers.get(server) === tick) yield* make(timeout(server));
      yield* make(heartbeat(server));
    }
    yield* hops(HOPS);
    if (cluster.isFlooded) return endless();
    if (goal === 'leader' && leaders.size > 0) return null;
    if (goal === 'steady') {
      const term = Math.max(...up.map((server) => referee.stateOf(server).term));
      if (settled !== undefined && term > settled.term) {
        const server = up.find((one) => referee.stateOf(one).candidacies.has(term)) ?? 'A';
        return { kind: 'unsteady', server, facts: { leader: leaders.get(settled.term)?.server ?? '' } };
      }
      // An append may have left in a tick's last hop, and so arrives in the next.
      if ((leaders.get(term)?.since ?? tick) < tick) settled ??= { term, since: tick };
      if (settled !== undefined && tick >= settled.since + STEADY_TICKS) return null;
    }
    if (goal !== 'command') continue;
    if ([...fresh.values()].some((one) => up.every((server) => referee.stateOf(server).applied.includes(one))))
      return null;
    for (const [term, { server }] of leaders) {
      if (fresh.has(term)) continue;
      fresh.set(term, cluster.nextCommand);
      yield* make(command(server));
    }
  }
  return stallFaultOf(referee, exchanges.slice(start), up);
}
