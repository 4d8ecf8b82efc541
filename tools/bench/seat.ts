/**
 * npm run --silent bench -- seat [--seconds N] [--server FILE]
 *
 * Plays the busiest night, the storm with five armies, and then a battle, in Chromium: once as an officer and once as a
 * general, on a phone's screen, with bots in the other seats. Compares the thread time of each tap with that of a tap on a
 * bare page. Prints a table, then one line of JSON with the worse figures. `--server` measures another checkout's
 * dist/server/main.js.
 *
 * A tap's time is the CPU time of the page's main thread, from the touch to the end of the next frame. It leaves out the input queue
 * and drawing the server's answer. `idleMsPerSecond` is the work while nobody taps, including the rain and arriving letters.
 */
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { newToken } from '#server/system/random-ids.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { asBattle } from '#shared/engine/room/battle.ts';
import { defaultSettings, type RoomSettings } from '#shared/engine/room/settings.ts';
import { outline as paxos } from '#shared/protocols/paxos/outline.ts';
import { buildIfStale, BUILT_SERVER } from '../build.ts';
import { chromiumPath } from '../chromium.ts';
import { ours } from './support/our-board.ts';
import { ServerProcess } from './support/server-process.ts';
import { SocketIoClient } from './support/socket-io-client.ts';
import { rounded, spreadOf } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';
import { forcedLayouts, tapCosts, threadTime, traceMainThreads } from './support/main-thread.ts';
import { report, type Targets } from './support/targets.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';

const TARGETS: Targets = {
  tapMs: {
    most: 50,
    about:
      'The slowest tap but one in twenty, in the storm. On a phone a quarter as fast it is 200 ms, the Web Vitals’ limit.',
  },
  battleTapMs: { most: 50, about: 'The same in a battle.' },
  forcedLayouts: { most: 0, about: 'Layouts that a script forced during a tap.' },
};

const { values: options } = parseArgs({
  options: {
    seconds: { type: 'string', default: '60' },
    server: { type: 'string', default: BUILT_SERVER },
  },
});

interface Game {
  readonly settings: RoomSettings & { readonly road?: string };
  readonly seconds: number;
  /** What the player taps between moves. */
  readonly pastime: (turn: number) => string;
}

const STORM: Game = {
  settings: { ...campaignSettings(outline, 5, outline.nights.indexOf('storm') + 1), road: 'FOX' },
  seconds: Number(options.seconds),
  pastime: (turn) => `[data-fort="${1 + 5 * (turn % 3)}"]`,
};
const BATTLE: Game = {
  // Without the cunning red army, so that every release plays the same battle.
  settings: asBattle(defaultSettings(paxos)),
  seconds: STORM.seconds / 2,
  // A “?” in the table of rounds or, before 0.8.0, one of the desk's steps.
  pastime: (turn) => `.rounds [aria-pressed], .controls li:nth-child(${1 + (turn % 3)}) button`,
};

const PAUSE_MS = 300;
/** By then, a seat has drawn its hills, loaded the verdict's code and put the briefing away. */
const SETTLE_MS = 9000;
const IDLE_MS = 5000;

/** A hundred elements. A tap changes one line of text. The trace shows a touch only if something listens for it. */
const BARE = `<meta name="viewport" content="width=device-width"><h1>0</h1>
<div onpointerdown=";" onclick="document.querySelector('h1').textContent++">${'<button>Stamp</button>'.repeat(98)}</div>`;

const executablePath = chromiumPath();
if (executablePath === null) {
  console.error('This bench needs Chromium: install it, or set CHROMIUM_PATH to one.');
  process.exit(1);
}
if (options.server === BUILT_SERVER) await buildIfStale();
const server = await ServerProcess.start({ ...ours(temporaryFolders('bench-seat-')()), command: [options.server] });
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });

const newPhone = (): Promise<Page> =>
  browser.newPage({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, locale: 'en-US' });

async function sit({ settings }: Game, seat: Seat): Promise<Page> {
  const client = await SocketIoClient.open(server.port, { version: WIRE_VERSION }, () => undefined);
  async function ask(name: string, payload: object): Promise<{ code: string; token: string }> {
    const text = await client.ask(name, payload);
    if (!text.includes('"ok":true')) throw new Error(`${name} was refused: ${text}`);
    return JSON.parse(text) as { code: string; token: string };
  }
  const { code, token } = await ask('open', { name: 'Ann', settings });
  await ask('enter', { code, token, session: null, have: 0 });
  for (const command of [{ type: 'sit', seat }, { type: 'start' }]) await ask('arrange', { id: newToken(), command });
  client.close();
  const page = await newPhone();
  await page.addInitScript(`localStorage.setItem('room/${code}', '${token}')`);
  await page.goto(`http://127.0.0.1:${server.port}/room/${code}`);
  await page.getByText('That’s me').dispatchEvent('click');
  await page.locator('.desk').waitFor();
  return page;
}

/** The step that the desk offers, or else the pastime. The player is hasty, and makes mistakes unless they are warned. */
function nextControls({ pastime }: Game, turn: number): readonly string[] {
  const wanted = [
    '.desk > .choice .primary',
    'article [aria-pressed=false]',
    '.controls section [role=group]:not(:has([aria-pressed=true])) .stamp',
    '.controls :not(.ahead) > [aria-keyshortcuts="1"]:enabled',
    '.queues button',
  ];
  return ['dialog[open] header button', ...(turn % 4 === 3 ? [] : wanted), pastime(turn)];
}

/**
 * Taps the first of these controls that takes taps, which a stamp doesn't just after a letter has changed it. Playwright's
 * locators would run scripts in the page during the tap.
 */
async function tapFirst(page: Page, selectors: readonly string[]): Promise<void> {
  const point = await page.evaluate<[x: number, y: number] | null>(`{
    const controls = ${JSON.stringify(selectors)}.map((one) => document.querySelector(one));
    const box = controls.find((one) => one && getComputedStyle(one).pointerEvents !== 'none')?.getBoundingClientRect();
    box ? [box.x + box.width / 2, box.y + box.height / 2] : null;
  }`);
  if (point !== null) await page.touchscreen.tap(...point);
  await setTimeout(PAUSE_MS);
}

/** The main thread's time in each second while nobody taps, in milliseconds. */
async function idleCost(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  const before = await threadTime(devtools);
  await setTimeout(IDLE_MS);
  const after = await threadTime(devtools);
  await devtools.detach();
  return ((after - before) * 1000) / IDLE_MS;
}

type Figures = Record<
  'taps' | 'medianMs' | 'tapMs' | 'bareMs' | 'tapPerBare' | 'forcedLayouts' | 'idleMsPerSecond',
  number
>;

async function play(game: Game, seat: Seat, bare: Page): Promise<Figures> {
  const page = await sit(game, seat);
  await setTimeout(SETTLE_MS);
  const idle = await idleCost(page);
  // The pages take turns, so that a machine whose speed drifts slows them equally.
  const [own = [], baseline = []] = await traceMainThreads(browser, [page, bare], async () => {
    const end = performance.now() + 1000 * game.seconds;
    for (let turn = 0; performance.now() < end; turn += 1) {
      await tapFirst(page, nextControls(game, turn));
      await tapFirst(bare, ['button']);
    }
  });
  await page.close();
  const taps = tapCosts(own).toSorted((a, b) => a - b);
  if (taps.length === 0) throw new Error(`No tap reached a control of seat ${seat}.`);
  const medianMs = spreadOf(taps).median;
  const bareMs = spreadOf(tapCosts(baseline)).median;
  return {
    taps: taps.length,
    medianMs,
    tapMs: rounded(taps[Math.floor(0.95 * taps.length)] ?? NaN),
    bareMs,
    tapPerBare: rounded(medianMs / bareMs),
    forcedLayouts: forcedLayouts(own),
    idleMsPerSecond: rounded(idle),
  };
}

const bare = await newPhone();
await bare.setContent(BARE);
const seats = {
  officer: await play(STORM, 'P1', bare),
  general: await play(STORM, 'A2', bare),
  battleOfficer: await play(BATTLE, 'P1', bare),
  battleGeneral: await play(BATTLE, 'A2', bare),
};
console.table(seats);
await browser.close();
await server.stop();

const worst = (figure: keyof Figures): number => Math.max(...Object.values(seats).map((seat) => seat[figure]));
const figures = {
  tapPerBare: worst('tapPerBare'),
  forcedLayouts: worst('forcedLayouts'),
  tapMs: Math.max(seats.officer.tapMs, seats.general.tapMs),
  battleTapMs: Math.max(seats.battleOfficer.tapMs, seats.battleGeneral.tapMs),
};
report({ bench: 'seat', ...figures, ...seats }, TARGETS);
process.exit(0);
