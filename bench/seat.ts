/**
 * npm run --silent bench -- seat [--seconds N] [--server FILE] [--uncounted]
 *
 * Plays the busiest night, the storm with five armies, and then a battle, in Chromium at a quarter of the CPU: once as an officer
 * and once as a general, on a phone's screen, with bots in the other seats. Prints a table, then one line of JSON with the
 * worse figures. `--server` measures another release's dist/server/main.js. `--uncounted` leaves out the frame counter, which
 * makes the page's main thread work on every frame.
 */
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { newToken } from '../server/system/random-ids.ts';
import type { Seat } from '../shared/engine/game/seats.ts';
import { outline } from '../shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '../shared/engine/room/campaign.ts';
import { asBattle } from '../shared/engine/room/battle.ts';
import { defaultSettings, type RoomSettings } from '../shared/engine/room/settings.ts';
import { outline as paxos } from '../shared/protocols/paxos/outline.ts';
import { buildIfStale, BUILT_SERVER } from '../tools/build.ts';
import { chromiumPath } from '../tools/chromium.ts';
import { framesDuring } from './support/frames.ts';
import { ours } from './support/our-board.ts';
import { ServerProcess } from './support/server-process.ts';
import { SocketIoClient } from './support/socket-io-client.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const { values: options } = parseArgs({
  options: {
    seconds: { type: 'string', default: '60' },
    server: { type: 'string', default: BUILT_SERVER },
    uncounted: { type: 'boolean', default: false },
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
  pastime: (turn) => `.controls li:nth-child(${1 + (turn % 3)}) button, .seat nav button`,
};

/** The wire version of 0.6.0, which later releases speak too. */
const VERSION = 8;
const BLANK_MS = 5000;
const TAP_EVERY_MS = 600;
const SLOWDOWN = 4;

const BLANK = `<style>@keyframes turn { to { rotate: 1turn } }</style>
<div style="width: 99px; height: 99px; background: navy; animation: turn 1s linear infinite"></div>`;

/** Runs in the browser. The time is from the finger's lifting until the frame after its click has been painted. */
const TIME_TAPS = `globalThis.taps = [];
addEventListener('click', ({ timeStamp }) => requestAnimationFrame(() => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => taps.push(performance.now() - timeStamp);
  port2.postMessage(null);
}), true)`;

/** Runs in the browser, and gives the milliseconds for a fixed amount of work. */
const WORK = `{
  const start = performance.now();
  for (let i = 0; i < 300; i += 1) JSON.parse(JSON.stringify(Array.from({ length: 2000 }, (_, n) => ({ n }))));
  performance.now() - start;
}`;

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

async function slowDown(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
}

async function sit({ settings }: Game, seat: Seat): Promise<Page> {
  const client = await SocketIoClient.open(server.port, { version: VERSION }, () => undefined);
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
  await page.getByRole('button', { name: 'That’s me' }).click();
  await page.locator('.desk').waitFor();
  return page;
}

/** The step that the desk offers, or else the pastime. The player is hasty, and makes mistakes. */
function nextControl(page: Page, { pastime }: Game, turn: number): Promise<[x: number, y: number] | null> {
  const wanted = [
    'article [aria-pressed=false]',
    '.controls section [role=group]:not(:has([aria-pressed=true])) .stamp',
    '.controls :not(.ahead) > [aria-keyshortcuts="1"]:enabled',
    '.queues button',
  ];
  const selectors = ['dialog[open] header button', ...(turn % 4 === 3 ? [] : wanted), pastime(turn)];
  // Playwright's locators run in the slowed page, and would cost it frames.
  return page.evaluate(`{
    const box = ${JSON.stringify(selectors)}.map((one) => document.querySelector(one)).find(Boolean)?.getBoundingClientRect();
    box ? [box.x + box.width / 2, box.y + box.height / 2] : null;
  }`);
}

type Figures = Record<'taps' | 'tapMs' | 'medianMs' | 'framesPerSecond', number>;

async function play(game: Game, seat: Seat): Promise<Figures> {
  const page = await sit(game, seat);
  await slowDown(page);
  await page.evaluate(TIME_TAPS);
  async function tapAway(): Promise<void> {
    const end = performance.now() + 1000 * game.seconds;
    for (let turn = 0; performance.now() < end; turn += 1) {
      const control = await nextControl(page, game, turn);
      if (control !== null) await page.touchscreen.tap(...control);
      await setTimeout(TAP_EVERY_MS);
    }
  }
  let perSecond = NaN;
  if (options.uncounted) await tapAway();
  else ({ perSecond } = await framesDuring(page, tapAway));
  const taps = (await page.evaluate<number[]>('taps')).sort((a, b) => a - b);
  await page.close();
  return {
    taps: taps.length,
    tapMs: Math.round(taps[Math.floor(0.95 * taps.length)] ?? NaN),
    medianMs: Math.round(taps[Math.floor(0.5 * taps.length)] ?? NaN),
    framesPerSecond: Math.round(perSecond),
  };
}

const blank = await newPhone();
await blank.setContent(BLANK);
const atFullSpeed = Math.min(await blank.evaluate<number>(WORK), await blank.evaluate<number>(WORK));
await slowDown(blank);
const slowdown = Math.round((10 * (await blank.evaluate<number>(WORK))) / atFullSpeed) / 10;
const blankFrames = Math.round((await framesDuring(blank, () => setTimeout(BLANK_MS))).perSecond);
await blank.close();

const [officer, general] = [await play(STORM, 'P1'), await play(STORM, 'A2')];
const [battleOfficer, battleGeneral] = [await play(BATTLE, 'P1'), await play(BATTLE, 'A2')];
const seats = { officer, general, battleOfficer, battleGeneral };
console.table(seats);
await browser.close();
await server.stop();

const tapMs = Math.max(officer.tapMs, general.tapMs);
const battleTapMs = Math.max(battleOfficer.tapMs, battleGeneral.tapMs);
const framesPerBlank =
  Math.round((100 * Math.min(officer.framesPerSecond, general.framesPerSecond)) / blankFrames) / 100;
console.log(JSON.stringify({ bench: 'seat', tapMs, battleTapMs, framesPerBlank, slowdown, blankFrames, ...seats }));
process.exit(0);
