/**
 * Finds the client address of a request. A proxy reports it in a header that anyone can forge. So the header is trusted
 * only from configured proxies, and only back to the first untrusted address.
 */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Logger } from 'pino';
import proxyAddr from 'proxy-addr';

export interface Peer {
  /** Undefined if the connection has already closed, although Socket.IO's types say otherwise. */
  readonly address: string | undefined;
  readonly headers: IncomingHttpHeaders;
}

/** Whether a proxy at this address is trusted. `hop`: the number of proxies between it and the server. */
export type TrustsProxy = (address: string, hop: number) => boolean;

/** Returns the client address that all rate limits use as their key. */
export type ClientAddressOf = (asker: Peer) => string;

/** Parses Express's format: a comma-separated list of addresses, networks and their names, or a number of proxies. */
export function trustedProxies(text: string): TrustsProxy {
  const setting = text.trim();
  if (setting === 'off') return () => false;
  if (/^\d+$/.test(setting)) return (_, hop) => hop < Number(setting);
  try {
    return proxyAddr.compile(setting.split(/[\s,]+/).filter((part) => part !== ''));
  } catch {
    throw new Error(
      `TRUST_PROXY must be off, a number of proxies, or addresses such as "loopback, 10.0.0.0/8", not "${text}".`,
    );
  }
}

export function peerOf({ socket, headers }: Pick<IncomingMessage, 'socket' | 'headers'>): Peer {
  return { address: socket.remoteAddress, headers };
}

/** Logs one warning when an untrusted address first sends X-Forwarded-For. */
export function clientAddressResolver(trusts: TrustsProxy, log: Pick<Logger, 'warn'>): ClientAddressOf {
  let hasWarned = false;
  return ({ address = '', headers }) => {
    if (!hasWarned && headers['x-forwarded-for'] !== undefined && !trusts(address, 0)) {
      hasWarned = true;
      log.warn(
        'Ignoring X-Forwarded-For from an address that is not in TRUST_PROXY. If this is your proxy, add its address to' +
          ' TRUST_PROXY. Until then, all clients behind it share the same rate limits.',
      );
    }
    const request = { socket: { remoteAddress: address }, headers } as unknown as IncomingMessage;
    return networkOf(proxyAddr(request, trusts));
  };
}

/** One IPv6 customer has a network of 2^64 addresses, so that network counts as one address. */
export function networkOf(address: string): string {
  if (!address.includes(':') || address.includes('.')) return address.replace(/^::ffff:/i, '');
  const [front = '', back] = address.split('::');
  const groups = front.split(':');
  const zeros = back === undefined ? [] : Array<string>(8).fill('0');
  return [...(front === '' ? [] : groups), ...zeros].slice(0, 4).join(':');
}
