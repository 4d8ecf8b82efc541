/** The server's address to give to others: to students for a class, and to players for a room. None ends in a slash. */
import { BASE_PATH, HAS_SERVER } from '../browser/base.ts';
import { siteConfig } from '../browser/public-url.svelte.ts';
import { recall, remember } from '../browser/storage.ts';

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

type Here = Pick<Location, 'protocol' | 'host' | 'hostname' | 'port'>;

/**
 * The public address, if the server has one, and otherwise this page's. But localhost is useless to others, so there it
 * returns the server's addresses in its network (`lan`), with the same port.
 */
export function addressesFor(lan: readonly string[] | null, here: Here = location): readonly [string, ...string[]] {
  if (siteConfig.publicUrl !== null) return [siteConfig.publicUrl];
  const port = here.port === '' ? '' : `:${here.port}`;
  const inNetwork = LOOPBACK.test(here.hostname) ? (lan ?? []) : [];
  const [first = here.host, ...others] = inNetwork.map((name) => (name.includes(':') ? `[${name}]` : name) + port);
  const urlOf = (host: string): string => `${here.protocol}//${host}${BASE_PATH}`;
  return [urlOf(first), ...others.map(urlOf)];
}

/** Storage isn't reactive, so this counter changes whenever an address is chosen in this tab. */
const choices = $state({ count: 0 });

/** The address to give out. The user can choose it, because only they know which of the machine's networks the students use. */
export function inviteAddress(lan: readonly string[] | null): string {
  const addresses = addressesFor(lan);
  const chosen = (void choices.count, recall('desk-host'));
  return addresses.find((address) => asTyped(address) === chosen) ?? addresses[0];
}

export function chooseAddress(address: string): void {
  remember('desk-host', asTyped(address));
  choices.count += 1;
}

/** An address for people to type. A public one keeps its scheme, because a tunnel may answer only to that. */
export function asTyped(address: string): string {
  return address === siteConfig.publicUrl ? address : address.replace(/^\w+:\/\//, '');
}

/** Whether only the server's own machine can open this address. */
export const isLoopback = (address: string): boolean => LOOPBACK.test(new URL(address).hostname);

/** Whether this browser runs on the server's own machine, which is then most likely a laptop. */
export function isOnServerMachine(): boolean {
  const { ownAddress } = document.documentElement.dataset;
  return HAS_SERVER && (LOOPBACK.test(location.hostname) || location.hostname === ownAddress);
}

export function joinLink(address: string, code: string, to: 'class' | 'room' = 'class'): string {
  return `${address}/${to}/${code}`;
}

/** The part after # never reaches a server log. */
export function personalLink(address: string, code: string, secret: string): string {
  return `${joinLink(address, code)}#${secret}`;
}
