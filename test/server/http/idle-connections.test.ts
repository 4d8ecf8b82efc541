/** A proxy must be the side that closes an idle connection. Otherwise a request can cross the server's close, and gets a 502. */
import { once } from 'node:events';
import { Agent, get } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { startServer } from '../../support/live-server.ts';

/** Caddy's default, in seconds. Tailscale and cloudflared keep a connection for 90, and nginx for at most 60. */
const LONGEST_PROXY_IDLE = 120;

/** The answer to one request, whose connection then stays open as a proxy's does. */
async function askAndStay(origin) {
  const agent = new Agent({ keepAlive: true });
  onTestFinished(() => agent.destroy());
  const [response] = await once(get(`${origin}/healthz`, { agent }), 'response');
  const { headers, socket } = response;
  await once(response.resume(), 'end');
  return { headers, socket };
}

test('the server keeps an idle connection longer than the documented proxies do, whether or not it has been used', async () => {
  const server = await startServer();
  onTestFinished(server.close);
  const { headers } = await askAndStay(server.origin);
  expect(Number(/timeout=(\d+)/.exec(headers['keep-alive'])[1])).toBeGreaterThan(LONGEST_PROXY_IDLE);
  const { headersTimeout, requestTimeout } = server.application.http;
  expect(Math.min(headersTimeout, requestTimeout) / 1000).toBeGreaterThan(LONGEST_PROXY_IDLE);
});

test('a stopping server closes idle connections instead of waiting for them', async () => {
  const server = await startServer();
  const { socket } = await askAndStay(server.origin);
  await Promise.all([server.close(), once(socket, 'close')]);
  expect(socket.closed).toBe(true);
});
