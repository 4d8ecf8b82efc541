/** How far away a request comes from. It ignores TRUST_PROXY, so a forged header can only make its sender seem further away. */
import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import proxyAddr from 'proxy-addr';
import type { Peer } from './client-address.ts';

/** `own-address`: this machine, at its address on a network. `outside`: a public address, a proxy or a tunnel. */
export type RequestSource = 'loopback' | 'own-address' | 'private-network' | 'outside';

const FORWARDING_HEADER = /^(via|(.+-)?forwarded(-.+)?|.+-(real|client|connecting)-ip)$/;

const isLoopback = proxyAddr.compile('loopback');
const isPrivate = proxyAddr.compile(['loopback', 'linklocal', 'uniquelocal', '100.64.0.0/10']);

export const isForwarded = ({ headers }: Peer): boolean =>
  Object.keys(headers).some((name) => FORWARDING_HEADER.test(name));

export function sourceOf(peer: Peer, networks = networkInterfaces()): RequestSource {
  if (isForwarded(peer)) return 'outside';
  const { host = '', origin } = peer.headers;
  const address = peer.address?.replace(/^::ffff:|%.*/gi, '') ?? '';
  const urls = origin === undefined ? [`http://${host}`] : [`http://${host}`, origin];
  const names = urls.map(hostnameIn);
  const isOwn = (name: string): boolean =>
    isLoopback(name, 0) ||
    ['localhost', hostname().toLowerCase()].includes(name) ||
    Object.values(networks).some((cards) => cards?.some((card) => card.address === name));
  if (!isOwn(address)) {
    const addresses = [address, ...names.filter((name) => isIP(name) !== 0)];
    return addresses.every((one) => isPrivate(one, 0)) ? 'private-network' : 'outside';
  }
  // A tunnel that adds no header connects from this machine, but its clients have asked for another one.
  if (!names.every(isOwn)) return 'outside';
  return isLoopback(address, 0) ? 'loopback' : 'own-address';
}

function hostnameIn(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';
}
