/** Shows a record's replay in the user's browser. It serves the built page on loopback, with no game server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import express from 'express';
import { PAGE_ADDRESSES } from '#shared/wire/page-addresses.ts';
import { readBuiltFiles } from '../system/package-root.ts';

/** The page loads its parts on demand, so it needs the server while it is open. A script must not wait that long. */
const IDLE_LIMITS = {
  terminal: { ms: 3_600_000, words: 'an hour' },
  script: { ms: 20_000, words: '20 seconds' },
};

/** The static site's service worker is left out, because it would outlive this server and take over its port. */
function appFor(recordText: string): express.Express {
  const files = readBuiltFiles('client');
  const page = String(files.get('page.html')).replaceAll('="./', '="/').replace('<html', '<html data-server="none"');
  return express()
    .get('/lab/record.jsonl', (_request, response) => void response.type('text').send(recordText))
    .get([...PAGE_ADDRESSES], (_request, response) => void response.send(page))
    .use((request, response, next) => {
      const file = files.get(request.path.slice(1));
      if (file === undefined) next();
      else response.type(path.extname(request.path)).send(file);
    });
}

/** Having no browser is not an error, because the address has been printed. */
function openBrowser(address: string): void {
  const openers: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer' };
  const command = process.env['BROWSER'] || (openers[process.platform] ?? 'xdg-open');
  if (command === 'none') return;
  // Detached, so that Ctrl+C doesn't close the browser too.
  spawn(command, [address], { stdio: 'ignore', detached: true })
    .on('error', () => console.error(`Could not start a browser with "${command}". Open the address yourself.`))
    .unref();
}

/** Resolves on Ctrl+C, or once the browser has been idle for too long. It prints to stderr, so `--json` stays intact. */
export async function showReplay(recordText: string): Promise<void> {
  let app: express.Express;
  try {
    app = appFor(recordText);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    return console.error('Cannot show the replay, because the page has not been built. Run "npm run build" first.');
  }
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/lab/replay`;
  const limit = IDLE_LIMITS[process.stdin.isTTY && process.stderr.isTTY ? 'terminal' : 'script'];

  const reason = await new Promise<string>((resolve) => {
    const stop = (why: string): void => {
      clearTimeout(idle);
      process.off('SIGINT', interrupt);
      resolve(why);
    };
    const interrupt = (): void => stop('on Ctrl+C');
    const idle = setTimeout(stop, limit.ms, `after ${limit.words} without a request`);
    server.on('request', () => idle.refresh());
    process.on('SIGINT', interrupt);
    console.error(`The replay is at ${address}`);
    console.error(`Press Ctrl+C when you are done. It also stops after ${limit.words} without a request.`);
    openBrowser(address);
  });
  server.close();
  server.closeAllConnections();
  console.error(`Stopped serving the replay ${reason}.`);
}
