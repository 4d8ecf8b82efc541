/**
 * The course's last step: its opening's booking system, running on the puzzles' engine. Each customer's server is an officer
 * who wants that customer's time, and each replica is a general. The student is the network, and can also crash any machine.
 */
import { armiesOf } from '#shared/engine/game/seats.ts';
import { gameOf } from '#shared/learning/puzzles/part.ts';
import { play, startRound, withGeneral, withOfficer } from './moves.ts';
import type { Plan } from './plan.ts';
import {
  generalIn,
  initialWish,
  officerIn,
  opening,
  repliesNeeded,
  storedOf,
  votesNeeded,
  type PaxosPosition,
  type Setup,
} from './position.ts';

export const SERVERS = armiesOf(2);
export const REPLICAS = armiesOf(3);

export type SaleMove =
  | { readonly kind: 'deliver' | 'lose'; readonly server: number; readonly replica: number }
  | { readonly kind: 'retry' | 'fail'; readonly server: number; readonly replica?: never }
  | { readonly kind: 'crash' | 'restart'; readonly server?: never; readonly replica: number };

export const saleUnder = (plan: Plan): Setup => ({
  plan,
  cast: { generals: REPLICAS.length, officers: SERVERS.length },
});

/** The number of the server whose customer a time stands for. */
export const customerOf = (value: string): number => SERVERS.find((server) => initialWish(server) === value) ?? 0;

/** The buyer that this server has learned of, and tells its customer about. Null until a majority has accepted its proposal. */
export function buyerKnownTo(setup: Setup, position: PaxosPosition, server: number): number | null {
  const { value, acceptedBy } = officerIn(position, server);
  return value !== null && acceptedBy.length >= votesNeeded(setup) ? customerOf(value) : null;
}

export const isDown = (position: PaxosPosition, replica: number): boolean => generalIn(position, replica).isCut;

/** A server tries again once it has been refused, or once too few of its messages can still arrive. */
function mayRetry(setup: Setup, position: PaxosPosition, server: number): boolean {
  const { value, heard, acceptedBy, held, refused } = officerIn(position, server);
  if (buyerKnownTo(setup, position, server) !== null) return false;
  const missing = value === null ? repliesNeeded(setup) - heard.length : votesNeeded(setup) - acceptedBy.length;
  return refused !== null || held.filter((replica) => !isDown(position, replica)).length < missing;
}

function legalMoves(setup: Setup, position: PaxosPosition): readonly SaleMove[] {
  const moves: SaleMove[] = [];
  for (const server of SERVERS) {
    for (const replica of officerIn(position, server).held) {
      if (!isDown(position, replica)) moves.push({ kind: 'deliver', server, replica });
      moves.push({ kind: 'lose', server, replica });
    }
    if (buyerKnownTo(setup, position, server) === null)
      moves.push({ kind: mayRetry(setup, position, server) ? 'retry' : 'fail', server });
  }
  for (const replica of REPLICAS) moves.push({ kind: isDown(position, replica) ? 'restart' : 'crash', replica });
  return moves;
}

function playMove(setup: Setup, before: PaxosPosition, move: SaleMove): PaxosPosition {
  const position = { ...before, last: null };
  switch (move.kind) {
    case 'deliver':
      return play(setup, position, { kind: 'deliver', officer: move.server, general: move.replica });
    case 'lose': {
      const held = officerIn(position, move.server).held.filter((replica) => replica !== move.replica);
      return withOfficer(position, move.server, { held });
    }
    // A server that crashes halfway never sends the rest of its messages, and comes back with a new round.
    case 'fail':
      return withOfficer(position, move.server, { held: [] });
    case 'retry':
      return startRound(setup, position, move.server);
    case 'crash': {
      const onDisk = storedOf(setup.plan, generalIn(position, move.replica));
      return withGeneral(position, move.replica, { ...onDisk, isCut: true });
    }
    case 'restart':
      return withGeneral(position, move.replica, { isCut: false });
  }
}

const INITIALS = { deliver: 'd', lose: 'l', retry: 's', fail: 'c', crash: 'c', restart: 'r' } as const;

/** Both servers have sent their first prepares when the game opens. */
export const SALE = gameOf<Setup, PaxosPosition, SaleMove>({
  opening: (setup) => SERVERS.reduce((position, server) => startRound(setup, position, server), opening(setup)),
  legalMoves,
  play: playMove,
  moveId: ({ kind, server = 0, replica = 0 }) => `${INITIALS[kind]}${server}${replica}`,
});

/** Whether both customers have been told who has the seat. */
export const isSettled = (setup: Setup, position: PaxosPosition): boolean =>
  SERVERS.every((server) => buyerKnownTo(setup, position, server) !== null);

/** How many rounds must have a proposal refused, with the seat unsold, for the sale to count as stalled. */
export const STALL_ROUNDS = 2;

export const isStalled = ({ chosen, spoiled }: PaxosPosition): boolean =>
  chosen.length === 0 && spoiled >= STALL_ROUNDS;

/** The attempt to stall the sale begins once the first server is proposing. */
export const STALL_HEAD_START = ['d11', 'd12'];
