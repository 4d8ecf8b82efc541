/** Behind a proxy each person has an address of their own. Nobody else can choose theirs. */
import { afterEach, describe, expect, test } from 'vitest';
import { configFrom } from '#server/config.ts';
import { clientAddressResolver, trustedProxies } from '#server/system/client-address.ts';
import { newLog } from '#server/system/log.ts';
import { eventually } from '../../support/eventually.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveOptions, type LiveServer } from '../../support/live-server.ts';

const ANN = '203.0.113.1';
const BEA = '203.0.113.2';

test.each([
  ['loopback', '127.0.0.1', undefined, '127.0.0.1'],
  ['loopback', '::1', ANN, ANN],
  ['loopback', '::ffff:127.0.0.1', ANN, ANN],
  ['loopback', '127.0.0.1', `${BEA}, ${ANN}`, ANN],
  ['loopback', '127.0.0.1', '2001:db8:1:2:3::4', '2001:db8:1:2'],
  ['loopback', '10.0.0.7', ANN, '10.0.0.7'],
  ['loopback, 10.0.0.0/8', '127.0.0.1', `${BEA}, ${ANN}, 10.0.0.7`, ANN],
  ['10.0.0.7', '127.0.0.1', ANN, '127.0.0.1'],
  ['1', '10.0.0.7', `${BEA}, ${ANN}`, ANN],
  ['2', '10.0.0.7', `${BEA}, ${ANN}`, BEA],
  ['off', '127.0.0.1', ANN, '127.0.0.1'],
])(
  'TRUST_PROXY=%s: a request from %s that is forwarded for %s counts as coming from %s',
  (text, address, forwarded, counted) => {
    const clientOf = clientAddressResolver(trustedProxies(text), newLog('silent'));
    expect(clientOf({ address, headers: forwarded === undefined ? {} : { 'x-forwarded-for': forwarded } })).toBe(
      counted,
    );
  },
);

test('an invalid TRUST_PROXY stops the start with an explanation', () => {
  for (const wrong of ['true', 'nginx', '10.0.0.0/99'])
    expect(() => configFrom({ TRUST_PROXY: wrong }, '/')).toThrow(/^TRUST_PROXY must be off, a number/);
});

describe('a server', () => {
  let server: LiveServer;
  const start = async (options: LiveOptions): Promise<void> => {
    server = await startServer(options);
  };
  afterEach(async () => {
    await server.close();
  });

  let names = 0;
  const join = async (code: string, forwarded: string): Promise<string> => {
    const player = new LivePlayer(server.origin, 'Ann', { headers: { 'x-forwarded-for': forwarded } });
    const answer = await player.request('join', { code, name: `Ann ${(names += 1)}` });
    player.close();
    return answer.ok ? 'in' : answer.code;
  };
  const open = async (): Promise<string> => {
    const host = await new LivePlayer(server.origin, 'host').open();
    host.close();
    return host.code;
  };

  test('rate-limits each client behind a trusted proxy separately', async () => {
    await start({ limits: { joinsPerRoom: 1 } });
    const code = await open();
    expect(await join(code, ANN)).toBe('in');
    expect(await join(code, BEA)).toBe('in');
    expect(await join(code, ANN)).toBe('too-many');
    // What somebody writes in front of their own address changes nothing.
    expect(await join(code, `198.51.100.9, ${BEA}`)).toBe('too-many');
  });

  test('ignores X-Forwarded-For from an untrusted address, and logs one warning', async () => {
    const lines: string[] = [];
    const log = newLog('warn', { write: (line) => void lines.push(line) });
    await start({ trustProxy: '192.0.2.1', limits: { joinsPerRoom: 1 }, log });
    const code = await open();
    expect(await join(code, ANN)).toBe('in');
    expect(await join(code, BEA)).toBe('too-many');
    expect(lines).toHaveLength(1);
    expect(lines[0]).toContain('TRUST_PROXY');
    expect(lines[0]).not.toContain(ANN);
  });

  test('logs the forwarded client address at the debug level', async () => {
    const lines: string[] = [];
    await start({ log: newLog('debug', { write: (line) => void lines.push(line) }) });
    await fetch(`${server.origin}/healthz`, { headers: { 'x-forwarded-for': ANN } });
    await eventually(() => lines.join('').includes(`"remoteAddress":"${ANN}"`), 'the address in the log');
  });
});
