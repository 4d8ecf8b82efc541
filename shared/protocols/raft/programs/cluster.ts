/** What has happened in a game so far, as scenes read it to choose their next move. */
import type { Fault } from './faults.ts';
import type { Rpc, Server } from './lines.ts';
import { Referee, type Exchange } from './referee.ts';

interface Delivery {
  readonly do: 'deliver';
  readonly server: Server;
  readonly from: Server;
  readonly type: Rpc['type'];
  /** The id of the move that caused the message, and its place among that move's messages of this type to this server. */
  readonly cause: number;
  readonly nth: number;
}

/** One input line for one server. Moves name no terms or entries, so they fit any program, and survive the removal of others. */
export type ClusterMove = { readonly id?: number } & (
  | { readonly do: 'timeout' | 'heartbeat' | 'command' | 'crash'; readonly server: Server }
  | Delivery
);

export interface ClusterMessage extends Pick<Delivery, 'from' | 'cause' | 'nth'> {
  readonly to: Server;
  readonly rpc: Rpc;
  /** For a reply, the term of its request. */
  readonly asked: number | undefined;
  /** Indexes into `exchanges`: when the message was sent, and each time that it was delivered. */
  readonly sentAt: number;
  readonly deliveredAt: number[];
}

export const timeout = (server: Server): ClusterMove => ({ do: 'timeout', server });
export const heartbeat = (server: Server): ClusterMove => ({ do: 'heartbeat', server });
export const command = (server: Server): ClusterMove => ({ do: 'command', server });
export const crash = (server: Server): ClusterMove => ({ do: 'crash', server });

export function deliveryMove({ from, to, rpc, cause, nth }: ClusterMessage): ClusterMove {
  return { do: 'deliver', server: to, from, type: rpc.type, cause, nth };
}

export const isAppendRefusal = ({ rpc }: ClusterMessage): boolean => rpc.type === 'appendEntriesReply' && !rpc.success;

export const isUnderWay = ({ deliveredAt }: ClusterMessage): boolean => deliveredAt.length === 0;

/** A game's messages may take this many characters. A correct program needs a small fraction of them. */
const MAX_TRAFFIC = 8_000_000;

export class Cluster {
  readonly servers: readonly Server[];
  readonly referee: Referee;
  readonly exchanges: Exchange[] = [];
  readonly messages: ClusterMessage[] = [];
  #traffic = 0;

  constructor(servers: readonly Server[], isAboutElections: boolean) {
    this.servers = servers;
    this.referee = new Referee(servers, isAboutElections);
  }

  get nextCommand(): string {
    return `c${this.referee.given.size + 1}`;
  }

  get isFlooded(): boolean {
    return this.#traffic > MAX_TRAFFIC;
  }

  /** Identical messages in one answer count as one, because the network repeats messages anyway. */
  protected take(exchange: Exchange, cause: number): Fault | null {
    const { server: from, input, output } = exchange;
    const sentAt = this.exchanges.push(exchange) - 1;
    const counts = new Map<string, number>();
    for (const [text, { to, ...rpc }] of new Map(output.send.map((one) => [JSON.stringify(one), one]))) {
      const nth = counts.get(to + rpc.type) ?? 0;
      counts.set(to + rpc.type, nth + 1);
      const asked = rpc.type.endsWith('Reply') && 'from' in input ? input.term : undefined;
      this.messages.push({ from, to, rpc, cause, nth, asked, sentAt, deliveredAt: [] });
      this.#traffic += text.length;
    }
    return this.referee.judge(exchange);
  }

  /** The message that a delivery names. If its cause is gone or the program has changed, the latest such message in transit. */
  protected toDeliver({ server, from, type, cause, nth }: Delivery): ClusterMessage | undefined {
    const fits = (one: ClusterMessage): boolean => one.to === server && one.from === from && one.rpc.type === type;
    return (
      this.messages.findLast((one) => fits(one) && one.cause === cause && one.nth === nth) ??
      this.messages.findLast((one) => fits(one) && isUnderWay(one))
    );
  }
}
