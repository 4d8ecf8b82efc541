import { isIPv4, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Clock } from '#shared/host/base/clock.ts';
import type { Peer } from './client-address.ts';
import { isForwarded } from './request-source.ts';

const WILDCARDS: readonly string[] = ['0.0.0.0', '::'];
const OWN_MACHINE = /^(localhost|127(\.\d+){3}|::1)$/;

export function listensEverywhere(host: string | undefined): boolean {
  return host === undefined || WILDCARDS.includes(host);
}

/** Names of virtual and VPN adapters. People in the classroom cannot reach the server through them. */
const VIRTUAL_NAME =
  /docker|veth|virbr|vbox|virtualbox|vmnet|vmware|vethernet|hyper-v|wsl|bridge|^br-|podman|lxc|^(utun|tun|tap|ppp|wg|zt)|tailscale|zerotier|vpn|loopback/i;
/** MAC address prefixes of virtual adapters. */
const VIRTUAL_CARD = /^(02:42|08:00:27|0a:00:27|00:15:5d|00:50:56|00:0c:29|00:1c:42)/i;
/** Link-local addresses. A machine uses one when no network has assigned it an address. */
const UNASSIGNED = /^169\.254\./;

/** The addresses at which other machines on the local network can reach the server, most likely first. */
export function lanAddresses(host: string | undefined, networks = networkInterfaces()): readonly string[] {
  if (host !== undefined && !listensEverywhere(host)) return OWN_MACHINE.test(host) ? [] : [host];
  const found = Object.entries(networks).flatMap(([name, addresses]) =>
    (addresses ?? [])
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address, mac }) => {
        const isVirtual = VIRTUAL_NAME.test(name) || VIRTUAL_CARD.test(mac);
        return { address, unlikely: UNASSIGNED.test(address) ? 2 : isVirtual ? 1 : 0 };
      }),
  );
  return found.toSorted((a, b) => a.unlikely - b.unlikely).map(({ address }) => address);
}

const CACHE_MS = 60_000;

/** Caches `lanAddresses` for a minute. Otherwise, every room view would query the operating system. */
export function lanOf(host: string | undefined, clock: Clock, look = lanAddresses): () => readonly string[] {
  let known: { readonly at: number; readonly addresses: readonly string[] } | null = null;
  return () => {
    const at = clock.now();
    if (known === null || at - known.at >= CACHE_MS) known = { at, addresses: look(host) };
    return known.addresses;
  };
}

/** Whether the client opened the page on the server's own machine, and not through a local proxy. */
export function isAtServer(peer: Peer): boolean {
  if (isForwarded(peer)) return false;
  const { address = '', headers } = peer;
  const named = (headers.host ?? '').replace(/:\d+$/, '').replace(/^\[|\]$/g, '');
  return OWN_MACHINE.test(address.replace('::ffff:', '')) && OWN_MACHINE.test(named);
}

/** The server's IPv4 network address, if its own machine has connected to that instead of to localhost. */
export function ownAddressOf({
  remoteAddress,
  localAddress,
}: Pick<Socket, 'remoteAddress' | 'localAddress'>): string | null {
  const address = localAddress?.replace('::ffff:', '') ?? '';
  return remoteAddress === localAddress && isIPv4(address) && !OWN_MACHINE.test(address) ? address : null;
}
