/**
 * npm run --silent bench -- replay
 *
 * Measures the replay of a game of 5,000 events in a real browser. Opens the game from the library. Then drags the
 * slider over its beginning, middle and end. Does the same with a night of the march and its first fort, and opens
 * Past games with 200 games. Prints tables, then one line of JSON.
 */
import { readFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { arrayBuffer } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { chromium, expect, type Locator } from '@playwright/test';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { writeRecord, type RecordEvent } from '#shared/engine/game/record.ts';
import { acceptorsOf, proposerOf } from '#shared/engine/game/seats.ts';
import { nextMarchMove } from '#shared/protocols/paxos/march/bots.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { buildIfStale } from '../build.ts';
import { chromiumPath } from '../chromium.ts';
import { framesDuring, type Smoothness } from './support/frames.ts';
import { threadTime } from './support/main-thread.ts';
import { march, muster } from './support/marcher.ts';
import { ours } from './support/our-board.ts';
import { ServerProcess } from './support/server-process.ts';
import { SimulatedHost } from './support/simulated-host.ts';
import { temporaryFolders } from './support/temporary-folders.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  kilobytes: { most: 180, about: 'Compressed script for a direct link to the long game, with workers.' },
  'drags.*.work': {
    most: 8,
    about: 'A frame’s CPU time during a drag, in milliseconds. That leaves half of each frame to the browser.',
  },
  workPerBeginning: {
    most: 1.1,
    about: 'The same late in the game, relative to its beginning. A frame draws only what is in view.',
  },
};

const ARMIES = 3;
const EVENTS = 5000;
const OPENINGS = 5;
const PARTS = { beginning: 0, middle: 1 / 3, end: 2 / 3 } as const;
const SECONDS = 5;
/** Milliseconds between two moves of the mouse, whether or not the page has drawn the last one. */
const MOVE = 8;

interface Dragging extends Smoothness {
  /** Processor time of the page's main thread for one frame, in milliseconds. */
  readonly work: number;
}

const executablePath = chromiumPath();
if (executablePath === null) {
  console.error('This bench needs Chromium: install it, or set CHROMIUM_PATH to one.');
  process.exit(1);
}
await buildIfStale();
const server = await ServerProcess.start(ours(temporaryFolders('bench-replay-')()));
const library = `http://127.0.0.1:${server.port}/replay`;
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-US' });
page.on('pageerror', (error) => {
  throw error;
});
const board = page.locator('.desk .rounds');
const devtools = await page.context().newCDPSession(page);
await devtools.send('Performance.enable');

/** Officers take turns with ever higher numbers, and each general promises each of them. */
function longRecord(): string {
  const events: RecordEvent[] = [];
  const add = (event: object): void => {
    const seq = events.length + 1;
    events.push({ seq, at: seq * 100, ...event } as RecordEvent);
  };
  for (let n = 1; events.length < EVENTS; n += 1) {
    const from = proposerOf(((n - 1) % ARMIES) + 1);
    for (const to of acceptorsOf(ARMIES)) {
      const re = `${to}-${n}`;
      const id = `${to}-${n}-reply`;
      add({ type: 'sent', letter: { id: re, from, to, kind: 'prepare', n } });
      add({ type: 'delivered', letter: re });
      const reply = { id, from: to, to: from, re, kind: 'promise', n, accepted: null };
      add({ type: 'answered', by: to, re, notebook: { promised: n, accepted: null }, reply });
      add({ type: 'delivered', letter: id });
    }
  }
  const header = { format: RECORD_FORMAT, id: 'long', armies: ARMIES, acceptRule: 'textbook', tent: 'separate' };
  return writeRecord({ header, events } as Parameters<typeof writeRecord>[0]);
}

/** Six players march in simulated time. Returns the record of their longest night. */
async function longestNight(): Promise<string> {
  const world = new SimulatedHost('replay');
  const room = await world.host.rooms.open(campaignSettings(outline));
  const players = await muster(world, room, 6, { pace: [3000, 7000], think: nextMarchMove });
  for (let played = 0; played < outline.nights.length; played += 1) {
    players[0]?.arrange({ type: 'start' });
    await march(world, room, players);
  }
  const records = await Promise.all(room.state.nights.map(({ session }) => world.host.verdicts.record(session)));
  await world.host.stop();
  return records.reduce((a, b) => (b.length > a.length ? b : a));
}

/** Adds a record to the library, and returns its link. */
async function store(name: string, record: string): Promise<Locator> {
  await page.goto(library);
  await page.setInputFiles('input[type=file]', { name, mimeType: 'application/jsonl', buffer: Buffer.from(record) });
  const link = page.locator('li.game', { hasText: name }).getByRole('link');
  await link.waitFor();
  return link;
}

/** Milliseconds from a click until its result is there, on a page that was just loaded. */
async function open(link: Locator, result: Locator, steps: readonly Locator[]): Promise<number> {
  await page.goto(library, { waitUntil: 'networkidle' });
  for (const step of steps) await step.click();
  const begun = performance.now();
  await link.click();
  // `waitFor` looks less and less often, which would add up to half a second.
  await expect.poll(() => result.isVisible(), { intervals: [20], timeout: 30_000 }).toBe(true);
  return performance.now() - begun;
}

/** The kB of script, as sent, that a link to the open replay needs with an empty cache. Workers' scripts count. */
async function scriptForLink(): Promise<number> {
  const link = page.url();
  await page.goto('about:blank');
  await devtools.send('Network.clearBrowserCache');
  const scripts = new Set<string>();
  page.context().on('request', (request) => request.url().endsWith('.js') && scripts.add(request.url()));
  await page.goto(link);
  await board.waitFor();
  await page.getByRole('list', { name: 'Moves' }).waitFor();
  await page.waitForLoadState('networkidle');
  // The browser doesn't report the size of a worker's first script, so the server is asked again.
  const sizes = [...scripts].map(async (url) => {
    const headers = { 'Accept-Encoding': 'br, gzip' };
    const response = await new Promise<IncomingMessage>((resolve) => get(url, { headers }, resolve));
    return (await arrayBuffer(response)).byteLength;
  });
  return Math.round((await Promise.all(sizes)).reduce((sum, size) => sum + size, 0) / 1000);
}

/** Drags the slider's thumb over a third of the game, at constant speed. */
async function drag(start: number): Promise<Dragging> {
  const box = await page.locator('.controls input').boundingBox();
  if (box === null) throw new Error('there is no slider');
  const y = box.y + box.height / 2;
  const at = (part: number): number => box.x + 1 + (start + part / 3) * (box.width - 2);
  await page.mouse.move(at(0), y);
  await page.mouse.down();
  const before = await threadTime(devtools);
  const smoothness = await framesDuring(page, async () => {
    const begin = performance.now();
    const moves: Promise<unknown>[] = [];
    // Avoids `page.mouse`: with a button down, each of its moves also runs a script in the page.
    const type = 'mouseMoved';
    for (let part = 0; part < 1; await setTimeout(MOVE)) {
      part = Math.min(1, (performance.now() - begin) / (SECONDS * 1000));
      moves.push(devtools.send('Input.dispatchMouseEvent', { type, x: at(part), y, button: 'left', buttons: 1 }));
    }
    await Promise.all(moves);
  });
  const work = ((await threadTime(devtools)) - before) / (smoothness.perSecond * SECONDS);
  await page.mouse.up();
  return { ...smoothness, work };
}

const rounded = (figures: object) =>
  Object.fromEntries(Object.entries(figures).map(([name, x]) => [name, Math.round(Number(x) * 10) / 10]));

/** `steps`: the clicks that lead from the library to the link. They aren't timed. */
async function openings(link: Locator, result: Locator, steps: readonly Locator[] = []): Promise<object> {
  const times: number[] = [];
  while (times.length < OPENINGS) times.push(await open(link, result, steps));
  times.sort((a, b) => a - b);
  return rounded({ median: times[Math.floor(OPENINGS / 2)], worst: times.at(-1) });
}

/** Milliseconds until Past games shows its first table with this many games stored, and how many it judges. */
async function list(count: number): Promise<object> {
  const example = readFileSync('examples/story-stubborn.jsonl', 'utf8');
  const files = Array.from({ length: count }, (_, i) => ({
    name: `${i}.jsonl`,
    mimeType: 'application/jsonl',
    buffer: Buffer.from(example.replace('story-stubborn', `game-${i}`)),
  }));
  await page.goto(library);
  await page.setInputFiles('input[type=file]', files);
  await page.locator('li.game a:focus').waitFor({ timeout: 120_000 });
  const tables = page.locator('li.game .rounds');
  const begun = performance.now();
  await page.goto(library);
  await expect.poll(() => tables.count(), { intervals: [20], timeout: 30_000 }).toBeGreaterThan(0);
  const opened = performance.now() - begun;
  await page.getByRole('button', { name: /^Show earlier games/ }).click();
  await setTimeout(1000);
  return rounded({ opened, cards: await page.locator('li.game').count(), judged: await tables.count() });
}

const opened = await openings(await store('long.jsonl', longRecord()), board);
console.table({ opened });

const beginning = await drag(PARTS.beginning);
const middle = await drag(PARTS.middle);
const end = await drag(PARTS.end);
const drags = { beginning: rounded(beginning), middle: rounded(middle), end: rounded(end) };
const workPerBeginning = Number((Math.max(middle.work, end.work) / beginning.work).toFixed(2));
console.table(drags);

const kilobytes = await scriptForLink();
console.table({ link: { kilobytes } });

const nightLink = await store('night.jsonl', await longestNight());
const fort = page.locator('[data-fort="1"]');
const night = {
  opened: await openings(nightLink, fort),
  fortOpened: await openings(page.locator('dialog[open] .primary'), board, [nightLink, fort]),
  drag: rounded(await drag(PARTS.middle)),
  kilobytes: await scriptForLink(),
};
console.table(night);

const pastGames = await list(200);
console.table({ pastGames });

await browser.close();
await server.stop();
report({ bench: 'replay', events: EVENTS, opened, drags, workPerBeginning, kilobytes, night, pastGames }, TARGETS);
process.exit(0);
