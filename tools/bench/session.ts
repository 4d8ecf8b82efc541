/**
 * npm run --silent bench -- session [STUDENTS]
 *
 * Measures the replay of a whole meeting, for 24 students and for 400. It teaches the 50-minute meeting, and then opens it in a real
 * browser, each time on a server that has just started. Prints a table, then one line of JSON.
 *
 * Opening lasts from the press on the meeting until the timeline and the first game are drawn. `first` is the same for a meeting
 * whose digests aren't stored, such as one that an earlier release taught.
 */
import { setTimeout } from 'node:timers/promises';
import { chromium } from '@playwright/test';
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { digestsStream } from '#shared/host/base/stream-names.ts';
import { buildIfStale } from '../build.ts';
import { chromiumPath } from '../chromium.ts';
import { probe } from './support/probe.ts';
import { startCheckout } from './support/server-process.ts';
import { SimulatedTerm } from './support/simulated-term.ts';
import { report, type Targets } from './support/targets.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const TARGETS: Targets = {
  openMs: { most: 1000, about: 'Until the larger meeting’s timeline and first game are drawn.' },
  kilobytes: { most: 300, about: 'The data that the page receives for that, uncompressed.' },
  growth: { most: 20, about: 'The server’s CPU time for the larger meeting, relative to the smaller.' },
  games: { most: 1, about: 'How many games the page fetches.' },
  waitMs: { most: 100, about: 'The longest that another client’s request waits meanwhile.' },
};

const SIZES = [24, Number(process.argv[2] ?? 400)];
const OPENINGS = 3;

interface Taught {
  readonly folder: string;
  readonly code: string;
  readonly token: string;
  readonly played: number;
}

type Opening = Readonly<Record<'openMs' | 'kilobytes' | 'cpuMs' | 'games' | 'waitMs', number>>;

const executablePath = chromiumPath();
if (executablePath === null) {
  console.error('This bench needs Chromium: install it, or set CHROMIUM_PATH to one.');
  process.exit(1);
}
await buildIfStale();
const newFolder = temporaryFolders('bench-session-');
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });

async function teach(students: number): Promise<Taught> {
  const folder = newFolder();
  const store = sqliteStore(databaseFileIn(folder));
  const term = new SimulatedTerm(students, 'coarse', 1, store);
  await term.open();
  await term.meet();
  await term.desk.ask('teach', { id: 'end-the-meeting', command: { type: 'next-meeting', from: 1 } });
  await term.server.host.classes.running(term.credential.code)?.recaps.settled();
  const played = term.desk.view.played.length;
  await term.server.host.stop();
  await store.close();
  return { folder, ...term.credential, played };
}

async function open(taught: Taught): Promise<Opening> {
  const { folder, code, token } = taught;
  const { server, version } = await startCheckout('.', { DATA: folder });
  const origin = `http://127.0.0.1:${server.port}`;
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-US', bypassCSP: true });
  const traffic = { bytes: 0, games: 0 };
  page.on('websocket', (socket) => {
    socket.on('framereceived', ({ payload }) => (traffic.bytes += Buffer.byteLength(payload)));
    socket.on('framesent', ({ payload }) => (traffic.games += Number(payload.includes('["session",'))));
  });
  await page.addInitScript(`localStorage.setItem('desk/${code}', '${token}')`);
  await page.goto(`${origin}/desk/${code}?tab=meetings`);
  const link = page.getByRole('button', { name: /^Meeting 1\b/ });
  await link.waitFor();
  await setTimeout(2000);

  const stopProbing = await probe(origin, version, { code, token });
  const before = { bytes: traffic.bytes, cpu: server.cpu(), at: performance.now() };
  await link.dispatchEvent('click');
  await page.waitForFunction(`document.querySelector('.bar') && document.querySelector('.stage .rounds')`);
  const openMs = performance.now() - before.at;
  const cpuMs = server.cpu() - before.cpu;
  const waitMs = await stopProbing();
  await page.close();
  await server.stop('SIGTERM');
  return { openMs, kilobytes: (traffic.bytes - before.bytes) / 1000, cpuMs, games: traffic.games, waitMs };
}

async function measure(students: number) {
  const taught = await teach(students);
  const all: Opening[] = [];
  while (all.length < OPENINGS) all.push(await open(taught));
  const store = sqliteStore(databaseFileIn(taught.folder));
  await store.remove(digestsStream(taught.code, 1));
  await store.close();
  const first = await open(taught);
  const median = (name: keyof Opening): number =>
    Math.round(all.map((one) => one[name]).sort((a, b) => a - b)[OPENINGS >> 1] ?? NaN);
  return {
    students,
    played: taught.played,
    openMs: median('openMs'),
    kilobytes: median('kilobytes'),
    cpuMs: median('cpuMs'),
    games: median('games'),
    waitMs: median('waitMs'),
    firstOpenMs: Math.round(first.openMs),
    firstWaitMs: Math.round(first.waitMs),
  };
}

const rows = [];
for (const students of SIZES) rows.push(await measure(students));
await browser.close();
console.table(rows);
const [small, large] = rows;
const { openMs, kilobytes, games, waitMs, cpuMs = NaN } = large ?? {};
const growth = Number((cpuMs / (small?.cpuMs ?? NaN)).toFixed(1));
report({ rows, openMs, kilobytes, growth, games, waitMs }, TARGETS);
process.exit(0);
