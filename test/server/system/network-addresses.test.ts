import type { NetworkInterfaceInfo } from 'node:os';
import { expect, test } from 'vitest';
import { isAtServer, lanAddresses, lanOf } from '#server/system/network-addresses.ts';
import { configFrom } from '#server/config.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { instructorAt, LiveInstructor } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';

const at = (address: string, family: 'IPv4' | 'IPv6', internal = false): NetworkInterfaceInfo =>
  ({ address, family, internal, netmask: '', mac: '', cidr: null }) as NetworkInterfaceInfo;

const NETWORKS = {
  lo: [at('127.0.0.1', 'IPv4', true), at('::1', 'IPv6', true)],
  wifi: [at('192.168.1.7', 'IPv4'), at('fe80::7', 'IPv6')],
  cable: [at('10.0.0.7', 'IPv4')],
};

test.each([
  [undefined, ['192.168.1.7', '10.0.0.7']],
  ['0.0.0.0', ['192.168.1.7', '10.0.0.7']],
  ['::', ['192.168.1.7', '10.0.0.7']],
  ['localhost', []],
  ['127.0.0.1', []],
  ['127.1.2.3', []],
  ['::1', []],
  ['192.168.1.7', ['192.168.1.7']],
  ['school.example', ['school.example']],
])('a server that listens at %s is reached by others at %j', (host, addresses) => {
  expect(lanAddresses(host, NETWORKS)).toEqual(addresses);
});

test.each([
  ['Linux', { docker0: '172.17.0.1', 'br-1f2e': '172.18.0.1', wlp3s0: '192.168.1.7', tun0: '10.8.0.2' }],
  ['Windows', { 'vEthernet (WSL)': '172.28.0.1', 'VirtualBox Host-Only Network': '192.168.56.1', WLAN: '192.168.1.7' }],
  ['macOS', { bridge100: '192.168.64.1', utun3: '100.64.0.2', en5: '169.254.10.20', en0: '192.168.1.7' }],
])('%s: the address of a real network comes first, and all others can still be chosen', (_, addresses) => {
  const networks = Object.fromEntries(
    Object.entries(addresses).map(([name, address]) => [name, [at(address, 'IPv4')]]),
  );
  const found = lanAddresses(undefined, networks);
  expect(found[0]).toBe('192.168.1.7');
  expect([...found].sort()).toEqual(Object.values(addresses).sort());
});

test('a virtual machine’s network card is recognised by its MAC address, whatever its name', () => {
  const card = (address: string, mac: string) => [{ ...at(address, 'IPv4'), mac }];
  const networks = { Ethernet: card('192.168.56.1', '0a:00:27:00:00:05'), WLAN: card('10.0.0.7', 'a4:c3:f0:11:22:33') };
  expect(lanAddresses(undefined, networks)).toEqual(['10.0.0.7', '192.168.56.1']);
});

test('an empty HOST is treated as unset', () => {
  expect(configFrom({ HOST: '' }, '/').host).toBeUndefined();
  expect(configFrom({ HOST: '::1' }, '/').host).toBe('::1');
});

test('only a room’s host and a class’s instructor are sent the LAN addresses', async () => {
  const server = await startServer({ host: '192.168.1.7' });
  const host = await new LivePlayer(server.origin, 'host').open();
  const player = await new LivePlayer(server.origin, 'player').join(host.code);
  const instructor = instructorAt(server);
  await instructor.openClass();
  expect(host.room?.lan).toEqual(['192.168.1.7']);
  expect(player.room?.lan).toBeNull();
  expect(instructor.desk.lan).toEqual(['192.168.1.7']);
  for (const one of [host, player, instructor]) one.close();
  await server.close();
});

test('a client that connects through a proxy is sent no LAN addresses', async () => {
  const server = await startServer({ host: '192.168.1.7' });
  const headers = { 'x-forwarded-for': '203.0.113.9' };
  const host = await new LivePlayer(server.origin, 'host', { headers }).open();
  const owner = instructorAt(server);
  const instructor = new LiveInstructor(server.origin, 'instructor', { headers });
  instructor.code = await owner.openClass();
  await instructor.enterClass(owner.token);
  expect(host.room).toMatchObject({ lan: null, you: { host: true } });
  expect(instructor.desk.lan).toEqual([]);
  await instructor.rule({ type: 'lock', on: true });
  expect(instructor.desk.lan).toEqual([]);
  for (const one of [host, owner, instructor]) one.close();
  await server.close();
});

test.each([
  ['127.0.0.1', { host: 'localhost:3000' }, true],
  ['::1', { host: '[::1]:3000' }, true],
  ['::ffff:127.0.0.1', { host: '127.0.0.1' }, true],
  ['192.168.1.9', { host: 'localhost:3000' }, false],
  ['127.0.0.1', { host: 'paxos.example' }, false],
  ['127.0.0.1', {}, false],
  ['127.0.0.1', { host: 'localhost:3000', 'x-forwarded-for': '203.0.113.9' }, false],
  ['127.0.0.1', { host: 'localhost:3000', forwarded: 'for=203.0.113.9' }, false],
])('a client at %s with the headers %j is on the server’s machine: %s', (address, headers, at) => {
  expect(isAtServer({ address, headers })).toBe(at);
});

test('the LAN addresses are looked up at most once a minute', () => {
  const clock = fakeClock();
  let looks = 0;
  const lan = lanOf(undefined, clock, () => {
    looks += 1;
    return [`192.168.1.${looks}`];
  });
  expect([lan(), lan()]).toEqual([['192.168.1.1'], ['192.168.1.1']]);
  clock.advance(59_999);
  expect(lan()).toEqual(['192.168.1.1']);
  clock.advance(1);
  expect(lan()).toEqual(['192.168.1.2']);
});

test('a server that listens to its own machine only has no address for others', async () => {
  const server = await startServer({ host: '127.0.0.1' });
  const instructor = instructorAt(server);
  await instructor.openClass();
  expect(instructor.desk.lan).toEqual([]);
  instructor.close();
  await server.close();
});
