/** Serves the static site, and takes the network away once it is cached. */
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { writeSite } from '#server/commands/site.ts';

/** Any host of plain files, with the site under a path. */
const UNDER = '/some/where';
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

export interface StaticHost {
  readonly server: Server;
  readonly home: string;
  /** What a CDN sends in place of the current file, by its URL within the site. */
  readonly stale: Map<string, Buffer | string>;
}

/** Serves a folder as GitHub Pages does: browsers may cache every file for ten minutes. */
export async function serveFolder(folder: string): Promise<StaticHost> {
  const stale: StaticHost['stale'] = new Map();
  const server = createServer(({ url = '/' }, response) => {
    const asked = new URL(url, 'http://host').pathname;
    const file = path.join(folder, asked.slice(UNDER.length), asked.endsWith('/') ? 'index.html' : '');
    const found = asked.startsWith(`${UNDER}/`) ? readFile(file) : Promise.reject(new Error('elsewhere'));
    const headers = { 'Content-Type': TYPES[path.extname(file)] ?? 'text/plain', 'Cache-Control': 'max-age=600' };
    found.then(
      (content) => response.writeHead(200, headers).end(stale.get(url.slice(UNDER.length + 1)) ?? content),
      async () => {
        const page = await readFile(path.join(folder, '404.html')).catch(() => '');
        response.writeHead(404, { 'Content-Type': 'text/html' }).end(page);
      },
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { server, stale, home: `http://127.0.0.1:${(server.address() as AddressInfo).port}${UNDER}/` };
}

export function serveSite(folder: string): Promise<StaticHost> {
  writeSite(folder);
  return serveFolder(folder);
}

/** Waits until the service worker of this page's copy of the site has stored it. */
export async function untilCached(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const script = `${location.origin}${document.documentElement.dataset['base'] ?? ''}/offline.js`;
    while (navigator.serviceWorker.controller?.scriptURL !== script)
      await new Promise((resolve) => setTimeout(resolve, 50));
  });
}

/** Stops the server once the service worker has stored the site. */
export async function goOffline(page: Page, server: Server): Promise<void> {
  await untilCached(page);
  server.closeAllConnections();
  server.close();
}
