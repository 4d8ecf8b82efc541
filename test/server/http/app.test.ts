import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Router } from 'express';
import { pino } from 'pino';
import { createApp } from '#server/http/app.ts';
import { clientAddressResolver, trustedProxies } from '#server/system/client-address.ts';
import { newMetrics } from '#server/system/metrics.ts';

let server: Server;
let page: string;
let origin: string;
let healthy = true;

beforeAll(async () => {
  page = mkdtempSync(path.join(tmpdir(), 'three-armies-page-'));
  mkdirSync(path.join(page, 'assets'));
  writeFileSync(path.join(page, 'index.html'), '<!doctype html><title>home</title>');
  writeFileSync(path.join(page, 'page.html'), '<!doctype html><title>elsewhere</title>');
  writeFileSync(path.join(page, '404.html'), '<!doctype html><title>nobody here</title>');
  writeFileSync(path.join(page, 'assets', 'index-abc.js'), `// ${'long enough to be worth packing '.repeat(100)}`);
  const log = pino({ level: 'silent' });
  const clientOf = clientAddressResolver(trustedProxies('loopback'), log);
  const parts = {
    page,
    base: '',
    publicUrl: null,
    log,
    clientOf,
    metrics: newMetrics(),
    healthy: () => healthy,
    ready: () => healthy,
  };
  server = createServer(createApp({ ...parts, showMetrics: 'local', routes: Router() }));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterAll(() => {
  server.close();
  rmSync(page, { recursive: true });
});

describe('the server', () => {
  test('serves the page with revalidation', async () => {
    const response = await fetch(`${origin}/`);
    expect(response.status).toBe(200);
    expect(response.headers.get('cache-control')).toBe('no-cache');
    expect(await response.text()).toContain('home');
  });

  test('compresses hashed files, and lets them be cached for good', async () => {
    const response = await fetch(`${origin}/assets/index-abc.js`);
    expect(response.headers.get('cache-control')).toContain('immutable');
    expect(response.headers.get('content-encoding')).toMatch(/^(gzip|br)$/);
  });

  test.each(['br', 'gzip', 'identity'])('sends the same file to a client that accepts only %s', async (encoding) => {
    const address = `${origin}/assets/index-abc.js`;
    const response = await fetch(address, { headers: { 'accept-encoding': encoding } });
    expect(response.headers.get('content-encoding') ?? 'identity').toBe(encoding);
    expect(response.headers.get('vary')).toBe('Accept-Encoding');
    expect(await response.text()).toBe(await (await fetch(address)).text());
  });

  test('allows only its own scripts, styles, workers and requests', async () => {
    const policy = (await fetch(`${origin}/`)).headers.get('content-security-policy') ?? '';
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self'");
    expect(policy).toContain("style-src 'self'");
    expect(policy).toContain("worker-src 'self'");
    expect(policy).not.toMatch(/unsafe|data:|https?:|\*/);
  });

  test.each(['/embed', '/embed/', '/embed?at=3'])('lets any page frame %s', async (address) => {
    const { headers, status } = await fetch(origin + address);
    expect([status, headers.get('x-frame-options')]).toEqual([200, null]);
    expect(headers.get('content-security-policy')).toContain("script-src 'self'");
    expect(headers.get('content-security-policy')).not.toContain('frame-ancestors');
  });

  test.each(['/', '/board', '/desk', '/page.html', '/embed/desk', '/replay/embed'])(
    'forbids framing %s',
    async (address) => {
      const { headers } = await fetch(origin + address);
      expect(headers.get('x-frame-options')).toBe('SAMEORIGIN');
      expect(headers.get('content-security-policy')).toContain("frame-ancestors 'none'");
    },
  );

  test('lets a sandboxed frame read the page’s own files, and nothing else', async () => {
    const openness = async (address: string) => {
      const { headers } = await fetch(origin + address, { headers: { origin: 'null' } });
      return [headers.get('access-control-allow-origin'), headers.get('cross-origin-resource-policy')];
    };
    expect(await openness('/assets/index-abc.js')).toEqual(['*', 'cross-origin']);
    for (const address of ['/', '/embed', '/board', '/page.html', '/assets/none.js', '/healthz', '/metrics'])
      expect(await openness(address)).toEqual([null, 'same-origin']);
  });

  test('lets a sandboxed frame open the board in a tab, and no other page', async () => {
    const policyOf = async (address: string) =>
      (await fetch(origin + address)).headers.get('cross-origin-opener-policy');
    expect(await Promise.all(['/board?at=3', '/', '/desk'].map(policyOf))).toEqual([
      null,
      'same-origin',
      'same-origin',
    ]);
  });

  test('reports that it is healthy', async () => {
    const response = await fetch(`${origin}/healthz`);
    expect(response.headers.get('cache-control')).toBe('no-store');
    expect(await response.json()).toEqual({ ok: true });
  });

  test('reports that it is unhealthy while the store cannot write', async () => {
    healthy = false;
    const response = await fetch(`${origin}/healthz`);
    healthy = true;
    expect(response.status).toBe(503);
    expect(await response.json()).toEqual({ ok: false });
  });

  test('reports that it is alive while the store cannot write', async () => {
    healthy = false;
    const response = await fetch(`${origin}/livez`);
    healthy = true;
    expect(response.status).toBe(200);
  });

  test('serves its metrics to this machine', async () => {
    const text = await (await fetch(`${origin}/metrics`)).text();
    for (const name of ['rooms', 'sockets', 'commands_total', 'refusals_total', 'commit_seconds', 'publish_seconds'])
      expect(text).toContain(`three_armies_${name}`);
  });

  test('refuses its metrics to requests through a proxy on this machine', async () => {
    const response = await fetch(`${origin}/metrics`, { headers: { 'X-Forwarded-For': '203.0.113.9' } });
    expect(response.status).toBe(404);
  });

  test.each([
    '/judge',
    '/lessons',
    '/lessons/one-officer',
    '/glossary',
    '/practice',
    '/puzzles/no-promise',
    '/sandbox?off=promise.store&moves=s10.d11',
    '/room/K7Q4MX',
    '/class/K7Q4MX',
    '/desk',
    '/desk/K7Q4MX',
    '/desk/K7Q4MX/wall',
  ])('serves the page at %s', async (where) => {
    const response = await fetch(`${origin}${where}`);
    expect(response.status).toBe(200);
    expect(await response.text()).toContain('elsewhere');
  });

  test.each([
    '/nowhere',
    '/assets/nothing.js',
    '/assets/..%2f..%2f..%2f..%2fetc%2fpasswd',
    '/../package.json',
    '/%2e%2e/package.json',
  ])('answers 404 at %s', async (where) => {
    const response = await fetch(`${origin}${where}`);
    expect(response.status).toBe(404);
    expect(await response.text()).toContain('nobody here');
  });

  test('does not name its framework', async () => {
    expect((await fetch(`${origin}/`)).headers.get('x-powered-by')).toBeNull();
  });
});
