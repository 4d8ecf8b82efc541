/** Which games a client can play, as far as its handshake tells. */
import type { Socket } from 'socket.io';
import { protocolField, type Named } from '../../shared/engine/game/protocol-id.ts';
import { MARCH_SINCE, PROTOCOLS_SINCE, RAFT_SINCE } from '../../shared/wire/wire.ts';

type Client = Pick<Socket, 'handshake'>;

const KNOWN_SINCE: Readonly<Record<string, number>> = { march: MARCH_SINCE, raft: RAFT_SINCE };

/** Whether this client doesn't know the protocol of these settings or this game, or would take it for Paxos. */
export function isClientTooOld({ handshake }: Client, named: Named): boolean {
  const { protocol } = protocolField(named);
  return protocol !== undefined && Number(handshake.auth['version']) < (KNOWN_SINCE[protocol] ?? PROTOCOLS_SINCE);
}

/**
 * Whether this looks like the `play` command at a game other than Paxos. In every release, `play` reads the room's
 * protocol, tells its user, and goes without telling the server why. Like a page it names its `home`, but it is no browser.
 */
export function isPlayCommandLeaving({ handshake: { auth, headers, query } }: Client, named: Named): boolean {
  const isProgram = 'home' in query && headers['user-agent']?.startsWith('Mozilla/') !== true;
  return isProgram && Number(auth['version']) >= PROTOCOLS_SINCE && protocolField(named).protocol !== undefined;
}
