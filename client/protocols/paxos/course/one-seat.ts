/** The booking system on the puzzles' board, and what its moves do in words. */
import { acceptorOf, armyOf, isAcceptor, proposerOf } from '#shared/engine/game/seats.ts';
import { samePair, type Pair } from '#shared/protocols/paxos/letters.ts';
import {
  generalIn,
  officerIn,
  repliesNeeded,
  votesNeeded,
  type PaxosPosition,
  type Setup,
} from '#shared/protocols/paxos/puzzles/position.ts';
import {
  buyerKnownTo,
  customerOf,
  isDown,
  REPLICAS,
  SALE,
  SERVERS,
  type SaleMove,
} from '#shared/protocols/paxos/puzzles/sale.ts';
import type {
  BoardCamp,
  BoardMove,
  BoardPosition,
  CampLabel,
  RoadSpot,
} from '#client/learning/puzzles/board-position.ts';
import { m } from '#messages';
import type { Names } from '#client/ui/words/named-cast.ts';
import { ballotLabel, kindWords } from '../words/letters.ts';

export interface Sale {
  readonly setup: Setup;
  readonly moves: readonly SaleMove[];
  readonly position: PaxosPosition;
  /** Once a leader has been elected, the other server sends nothing. */
  readonly leader: number | null;
}

/** What a tap on a message does. */
export type Tap = 'deliver' | 'lose';

export const customerName = (server: number): string => (server === 1 ? m.replicas_first() : m.replicas_second());
/** Both customers' names, if this one has the seat. */
export const customersIf = (buyer: number): { buyer: string; other: string } => ({
  buyer: customerName(buyer),
  other: customerName(buyer === 1 ? 2 : 1),
});
const serverName = (server: number): string => m.sale_server({ name: customerName(server) });
const replicaName = (number: number): string => m.replicas_replica({ number });
const proposalLabel = ({ n, value }: Pair): string => `${ballotLabel(n)} ${customerName(customerOf(value))}`;

/** The board shows each seat's part in the story beneath these names. */
export const machineNames = (): Names =>
  new Map([
    ...SERVERS.map((server) => [proposerOf(server), serverName(server)] as const),
    ...REPLICAS.map((replica) => [acceptorOf(replica), replicaName(replica)] as const),
  ]);

/** Empty if the move isn't legal. */
function offered({ setup, position }: Sale, move: SaleMove, title: string, label: string): readonly BoardMove[] {
  const id = SALE.moveId(move);
  return SALE.legalMove(setup, position, id) === undefined ? [] : [{ id, title, label }];
}

const isChosen = ({ chosen }: PaxosPosition, pair: Pair): boolean => chosen.some((one) => samePair(one, pair));

function replicaCamp(sale: Sale, replica: number): BoardCamp {
  const { promised, accepted } = generalIn(sale.position, replica);
  const look = accepted !== null && isChosen(sale.position, accepted) ? 'chosen' : undefined;
  return {
    lines: [
      { entry: m.sale_disk(), look: 'note' },
      { label: m.puzzle_promised(), entry: promised > 0 ? ballotLabel(promised) : '–' },
      { label: m.puzzle_vote(), entry: accepted === null ? '–' : proposalLabel(accepted), look },
    ],
    room: 3,
    kept: 'notebook',
    powers: [
      ...offered(sale, { kind: 'crash', replica }, m.sale_crash(), m.sale_crash_label({ replica })),
      ...offered(sale, { kind: 'restart', replica }, m.sale_restart(), m.sale_restart_label({ replica })),
    ],
  };
}

function serverLines({ setup, position }: Sale, server: number): readonly CampLabel[] {
  const { n, value, heard, acceptedBy } = officerIn(position, server);
  if (value === null)
    return [{ entry: m.puzzle_replies({ n, got: heard.length, count: repliesNeeded(setup) }), look: 'note' }];
  const proposal: CampLabel = { label: m.puzzle_proposes(), entry: proposalLabel({ n, value }) };
  const buyer = buyerKnownTo(setup, position, server);
  if (buyer === null)
    return [proposal, { entry: m.sale_accepted({ got: acceptedBy.length, count: votesNeeded(setup) }), look: 'note' }];
  return [
    proposal,
    { entry: (buyer === server ? m.sale_yours : m.sale_taken)({ name: customerName(server) }), look: 'known' },
  ];
}

/** A server is down from its crash until it retries. */
const hasFailed = ({ moves }: Sale, server: number): boolean =>
  moves.findLast((move) => move.server === server)?.kind === 'fail';

function serverCamp(sale: Sale, server: number): BoardCamp {
  const named = { server: serverName(server) };
  if (sale.leader !== null && sale.leader !== server)
    return { lines: [{ entry: m.sale_follows(), look: 'note' }], room: 2 };
  const retry = hasFailed(sale, server) ? m.sale_restart() : m.sale_retry();
  return {
    lines: serverLines(sale, server),
    room: 2,
    powers: [
      ...offered(sale, { kind: 'retry', server }, retry, m.sale_server_move({ ...named, move: retry })),
      ...offered(
        sale,
        { kind: 'fail', server },
        m.sale_crash(),
        m.sale_server_move({ ...named, move: m.sale_crash() }),
      ),
    ],
  };
}

function roadSpot(sale: Sale, tap: Tap, server: number, replica: number): RoadSpot {
  const { n, value, held, acceptedBy } = officerIn(sale.position, server);
  const spot = { from: proposerOf(server), to: acceptorOf(replica), row: server - 1 };
  if (!held.includes(replica) || (sale.leader ?? server) !== server) {
    const isAccepted = value !== null && acceptedBy.includes(replica);
    return isAccepted ? { ...spot, trace: { icon: 'check', isChosen: isChosen(sale.position, { n, value }) } } : spot;
  }
  const title = kindWords(value === null ? 'prepare' : 'accept');
  const detail = value === null ? ballotLabel(n) : proposalLabel({ n, value });
  return {
    ...spot,
    letter: {
      id: SALE.moveId({ kind: tap, server, replica }),
      title,
      detail,
      label: m.sale_message_label({ tap, letter: `${title} ${detail}`, server: serverName(server), replica }),
      look: value === null ? 'ask' : 'tell',
      isHeld: tap === 'deliver' && isDown(sale.position, replica),
    },
  };
}

export function saleBoardPosition(sale: Sale, tap: Tap): BoardPosition {
  const { move, reply } = sale.position.last ?? {};
  const spot = move?.officer && move.general ? roadSpot(sale, tap, move.officer, move.general) : undefined;
  return {
    turn: sale.moves.length,
    far: REPLICAS.map(acceptorOf),
    near: SERVERS.map(proposerOf),
    campOf: (seat) => (isAcceptor(seat) ? replicaCamp : serverCamp)(sale, armyOf(seat)),
    down: [
      ...REPLICAS.filter((replica) => isDown(sale.position, replica)).map(acceptorOf),
      ...SERVERS.filter((server) => hasFailed(sale, server)).map(proposerOf),
    ],
    active: spot?.to,
    targets: 'all',
    rows: SERVERS.length,
    stops: SERVERS.flatMap((server) => REPLICAS.map((replica) => roadSpot(sale, tap, server, replica))),
    used: spot ? [spot] : [],
    delivered: spot,
    reply: reply && spot && { from: spot.to, to: spot.from, text: kindWords(reply.kind) },
  };
}

function deliveryWords({ position }: Sale, server: number, replica: number): string {
  const { request, reply, proposed, chose } = position.last ?? {};
  const n = request?.n ?? 0;
  if (reply?.kind === 'reject') return m.sale_refuses({ replica, n });
  if (chose !== undefined) {
    const names = customersIf(customerOf(chose.value));
    const name = names.buyer;
    return position.chosen.length === 1 ? m.sale_sold({ name, other: names.other }) : m.sale_confirmed({ name });
  }
  if (reply?.kind === 'accepted') return m.sale_accepts({ replica, n });
  const buyer = proposed === undefined ? server : customerOf(proposed.value);
  if (buyer !== server) return m.sale_adopts({ server: serverName(server), name: customerName(buyer) });
  const report = reply?.kind === 'promise' ? reply.accepted : null;
  return report === null
    ? m.sale_promises({ replica, n })
    : m.sale_reports({ replica, n, report: proposalLabel(report) });
}

/** What the last move did. Empty before the first. */
export function saleMoveWords(sale: Sale): string {
  const move = sale.moves.at(-1);
  switch (move?.kind) {
    case undefined:
      return '';
    case 'deliver':
      return deliveryWords(sale, move.server, move.replica);
    case 'lose':
      return m.sale_lost();
    case 'retry':
      return m.sale_retried({ server: serverName(move.server), n: officerIn(sale.position, move.server).n });
    case 'fail':
      return m.sale_failed({ server: serverName(move.server) });
    case 'crash': {
      const running = REPLICAS.filter((replica) => !isDown(sale.position, replica)).length;
      return running >= votesNeeded(sale.setup) ? m.sale_crashed(move) : m.sale_no_majority();
    }
    case 'restart':
      return m.sale_restarted(move);
  }
}
