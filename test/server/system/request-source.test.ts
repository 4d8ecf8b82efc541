import { expect, test } from 'vitest';
import { sourceOf } from '#server/system/request-source.ts';

const NETWORKS = { eth0: [{ address: '198.51.100.4' }] };

test.each([
  ['127.0.0.1', { host: 'localhost:3000', origin: 'http://localhost:5173' }, 'loopback'],
  ['::ffff:127.0.0.1', { host: '127.0.0.1:3000' }, 'loopback'],
  ['::1', { host: '[::1]:3000' }, 'loopback'],
  ['::ffff:198.51.100.4', { host: '198.51.100.4:3000' }, 'own-address'],
  ['::ffff:192.168.1.20', { host: '192.168.1.7:3000' }, 'private-network'],
  ['10.1.2.3', { host: 'localhost:3000' }, 'private-network'],
  ['fe80::1%eth0', { host: 'laptop.local:3000' }, 'private-network'],
  ['203.0.113.9', { host: 'localhost:3000' }, 'outside'],
  ['2001:db8::1', { host: 'localhost:3000' }, 'outside'],
  ['192.168.1.1', { host: '203.0.113.9:3000' }, 'outside'],
  ['127.0.0.1', { host: 'tunnel.example.org' }, 'outside'],
  ['127.0.0.1', { host: '127.0.0.1:3000', origin: 'https://paxos.example.org' }, 'outside'],
  ['127.0.0.1', {}, 'outside'],
  [undefined, { host: 'localhost:3000' }, 'outside'],
])('a request from %s with the headers %j has the source %s', (address, headers, source) => {
  expect(sourceOf({ address, headers }, NETWORKS)).toBe(source);
});

test.each([
  'forwarded',
  'x-forwarded-for',
  'x-forwarded-proto',
  'x-real-ip',
  'cf-connecting-ip',
  'true-client-ip',
  'via',
])('a request with the header %s comes from outside, whatever address it names', (name) => {
  expect(sourceOf({ address: '127.0.0.1', headers: { host: 'localhost', [name]: '127.0.0.1' } })).toBe('outside');
});
