/** The server addresses to give to others: to students for a class, and to players for a room. */
import { BASE } from '../browser/base.ts';
import { recall, remember } from '../browser/storage.ts';

const OWN_MACHINE = /^(localhost|127(\.\d+){3}|\[::1\])$/;

type Here = Pick<Location, 'host' | 'hostname' | 'port'>;

/**
 * Returns hosts, each with the base path. On the server's own machine, the page's address is useless to others. It then
 * returns the network addresses, with the same port.
 */
export function hostsFor(here: Here, lan: readonly string[]): readonly string[] {
  if (!OWN_MACHINE.test(here.hostname) || lan.length === 0) return [here.host + BASE];
  const port = here.port === '' ? '' : `:${here.port}`;
  return lan.map((address) => (address.includes(':') ? `[${address}]` : address) + port + BASE);
}

/** Whether the host is a loopback address, which other machines cannot open. */
export function isOwnMachine(host: string): boolean {
  return OWN_MACHINE.test(host.replace(/(:\d+)?(\/.*)?$/, ''));
}

/** A machine may be on several networks. Only its owner knows which one the students use. */
export function chosenHost(hosts: readonly string[]): string {
  const chosen = recall('desk-host');
  return hosts.find((host) => host === chosen) ?? hosts[0] ?? location.host + BASE;
}

export function chooseHost(host: string): void {
  remember('desk-host', host);
}

export function joinLink(host: string, code: string, to: 'class' | 'room' = 'class'): string {
  return `${location.protocol}//${host}/${to}/${code}`;
}

/** The part after # never reaches a server log. */
export function personalLink(host: string, code: string, secret: string): string {
  return `${joinLink(host, code)}#${secret}`;
}
