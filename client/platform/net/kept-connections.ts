/**
 * Shares one connection among the requests of a join, because on a slow network a handshake takes longer than any of
 * them. The page of the room or class then takes the connection over.
 */
import { showBusyUntil } from '../browser/waiting-button.ts';
import { balancerKeyOf } from './balancer-key.ts';
import { Connection, type Requester } from './connection.svelte.ts';
import { openSocket } from './open-socket.ts';

/** How long an idle connection stays open: long enough to type a name. */
const IDLE_MS = 60_000;

interface Kept {
  readonly connection: Connection;
  requests: number;
  idle?: ReturnType<typeof setTimeout>;
}

/** The open connections, by the load balancer's key. */
const kept = new Map<string, Kept>();

function take(home: string): Connection | undefined {
  const one = kept.get(home);
  kept.delete(home);
  clearTimeout(one?.idle);
  return one?.connection;
}

addEventListener('pagehide', () => {
  for (const home of kept.keys()) take(home)?.close();
});

/** Sends requests about a room or a class over the shared connection. Don't use it to enter: the sender would stay present. */
export function sharedRequester(code: string): Requester {
  return async (...request) => {
    const home = balancerKeyOf(code);
    const one = kept.get(home) ?? { connection: new Connection(openSocket(code)), requests: 0 };
    kept.set(home, one);
    clearTimeout(one.idle);
    one.requests += 1;
    const reply = await showBusyUntil(one.connection.request(...request));
    one.requests -= 1;
    if (one.requests === 0 && kept.get(home) === one) one.idle = setTimeout(() => take(home)?.close(), IDLE_MS);
    return reply;
  };
}

/** The connection for the page of a room or a class. The caller closes it. */
export function connectTo(code: string): Connection {
  return take(balancerKeyOf(code)) ?? new Connection(openSocket(code));
}
