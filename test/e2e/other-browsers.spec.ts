/** A lesson, a room and the dashboard in WebKit, which every iPhone uses, and in Firefox. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test as base } from '@playwright/test';
import { readBuiltFiles } from '#server/system/package-root.ts';
import { isInstalled, onPath } from '../../tools/programs.ts';
import { LiveStudent } from '../support/live-class.ts';
import { LivePlayer } from '../support/live-player.ts';
import { startServer } from '../support/live-server.ts';
import { overflowing } from './support/overflow.ts';
import { drive, type DrivenBrowser } from './support/webdriver.ts';

/** Runs before the page's own scripts, because WebDriver has no access to the console. The list outlives a navigation. */
function watchForTrouble(): void {
  const note = (what: unknown) =>
    sessionStorage.setItem(
      'trouble',
      `${sessionStorage.getItem('trouble') ?? ''}${location.pathname}: ${String(what)}\n`,
    );
  addEventListener('error', ({ message }) => {
    // This one only says that a measurement arrives a frame later.
    if (!message.startsWith('ResizeObserver loop')) note(message);
  });
  addEventListener('unhandledrejection', ({ reason }) => note(reason));
  addEventListener('securitypolicyviolation', (event) =>
    note(`${event.violatedDirective} blocked ${event.blockedURI}`),
  );
  console.error = console.warn = (...args) => note(args.join(' '));
  // WebKit reports an error for a worker that is still loading when the page is left.
  let isLeaving = false;
  addEventListener('beforeunload', () => (isLeaving = true));
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener('error', ({ message }) => isLeaving || note(`worker: ${message}`));
    }
  };
}

const test = base.extend<{ origin: string }>({
  // The real server and its policy, with a copy of the built page that has one more script.
  origin: async ({ baseURL: _ }, use, info) => {
    const page = info.outputPath('page');
    mkdirSync(path.join(page, 'assets'), { recursive: true });
    writeFileSync(path.join(page, 'watch.js'), `(${watchForTrouble.toString()})();`);
    for (const [name, content] of readBuiltFiles('client')) {
      const watched = () => String(content).replace('<script', '<script src="/watch.js"></script><script');
      writeFileSync(path.join(page, name), name.endsWith('.html') ? watched() : content);
    }
    const server = await startServer({ page });
    await use(server.origin);
    await server.close();
  },
});

/** Checks what Chromium's tests can't see: errors, blocked requests, and this engine's own layout and controls. */
async function check(browser: DrivenBrowser, state: string): Promise<void> {
  expect.soft(await overflowing({ evaluate: browser.run }), state).toEqual([]);
  const found = await browser.run(() => ({
    trouble: sessionStorage.getItem('trouble'),
    // WebKit paints a native menu in its own colours, but keeps the page's text colour.
    nativeMenus: [...document.querySelectorAll('select')].filter((one) => getComputedStyle(one).appearance !== 'none')
      .length,
    stretchedPopovers: [...document.querySelectorAll(':popover-open')].filter(
      ({ clientHeight }) => clientHeight > 0.9 * innerHeight,
    ).length,
  }));
  expect.soft(found, state).toEqual({ trouble: null, nativeMenus: 0, stretchedPopovers: 0 });
  await browser.run(() => sessionStorage.removeItem('trouble'));
  if (process.env['SCREENS'] !== '1') return;
  mkdirSync('test-results/screens', { recursive: true });
  writeFileSync(`test-results/screens/${browser.name.toLowerCase()}-${state}.png`, await browser.screenshot());
}

/** Answers a general's first letter, a prepare, with a promise. */
async function promise(browser: DrivenBrowser, state: string): Promise<void> {
  const stamp = /^Write #1 as promised$/;
  // WebDriver clicks without waiting for the letter to come to rest, and may miss.
  const isWritten = () => browser.run(() => document.querySelector('article [aria-pressed=true]') !== null);
  await expect(async () => {
    if (!(await isWritten())) await browser.click('button', stamp);
    expect(await isWritten()).toBe(true);
  }).toPass();
  await check(browser, state);
  await browser.click('.desk button', /^Promise$/);
}

async function endGame(browser: DrivenBrowser): Promise<void> {
  for (const name of [/^Menu$/, /^End now$/, /^Yes, end it now$/]) await browser.click('button', name);
  await browser.see('h1', /^Verdict$/);
}

async function lesson(browser: DrivenBrowser, origin: string): Promise<void> {
  await browser.open(`${origin}/`);
  await browser.see('button', /^Create room$/);
  await check(browser, 'home');
  await browser.open(`${origin}/lessons/one-general`);
  await browser.click('button', /^Start$/);
  await promise(browser, 'lesson');
  await browser.see('button', /^Write #2 as promised$/);
  await endGame(browser);
  await check(browser, 'lesson-ending');
}

async function room(browser: DrivenBrowser, origin: string): Promise<void> {
  const host = await new LivePlayer(origin, 'Ann').open();
  await browser.open(`${origin}/room/${host.code}`);
  await browser.type('input', 'Bo');
  await browser.click('button', /^Join/);
  await browser.click('button', /^Sit here: general 1/);
  await browser.see('button', /^Leave seat/);
  await check(browser, 'lobby');
  await host.sit('P1');
  await host.arrange({ type: 'fill' });
  await host.arrange({ type: 'start' });
  await host.enter(true);
  await host.do({ type: 'prepare', to: ['A1'], n: 1 });
  await promise(browser, 'room');
  await host.letter('promise', 'A1', 1);
  await host.do({ type: 'end' });
  await browser.see('h1', /^Verdict$/);
  await browser.see('main', /^(?!.*The referee is reviewing)/);
  await check(browser, 'verdict');
  host.close();
}

async function replay(browser: DrivenBrowser, origin: string): Promise<void> {
  await browser.open(`${origin}/replay`);
  await browser.click('a', /^Crossing proposals/);
  await browser.see('.question', /^What if/);
  await check(browser, 'replay-board');
  await browser.click('button', /^Diagram$/);
  await browser.click('button', /^Filter and export$/);
  await browser.see(':popover-open');
  await check(browser, 'replay');
}

async function dashboard(browser: DrivenBrowser, origin: string): Promise<void> {
  await browser.open(`${origin}/desk`);
  await browser.click('button', /^Start a class$/);
  await browser.see('[role=tab]', /^Teach/);
  const code = await browser.run(() => location.pathname.slice('/desk/'.length));
  const student = new LiveStudent(origin, 'student');
  await student.attend(code, 'Ada');
  await browser.see('main *', /^Ada$/);
  await check(browser, 'dashboard');
  for (const tab of ['Students', 'Marks', 'Teach']) {
    await browser.click('[role=tab]', new RegExp(`^${tab}`));
    await browser.see('[role=tab][aria-selected=true]', new RegExp(`^${tab}`));
    await check(browser, `dashboard-${tab.toLowerCase()}`);
  }
  await browser.open(`${origin}/desk/${code}/wall`);
  await browser.see('main *', /^Ada$/);
  await check(browser, 'projector');
  student.close();
}

const BROWSERS = [
  { name: 'WebKit', isThere: isInstalled('WebKit'), executable: onPath('WebKitWebDriver') },
  { name: 'Firefox', isThere: isInstalled('Firefox'), executable: onPath('firefox-esr', 'firefox') },
];

for (const { name, isThere, executable } of BROWSERS) {
  test(`a lesson, a room and the dashboard work in ${name}`, async ({ origin }, info) => {
    test.skip(!isThere);
    const browser = await drive(name, executable, info.outputPath('home'));
    try {
      await browser.resize(1280, 900);
      await test.step('a replay', () => replay(browser, origin));
      await test.step('the dashboard', () => dashboard(browser, origin));
      // Neither browser's window gets as narrow as a phone.
      await browser.resize(500, 900);
      await test.step('a lesson', () => lesson(browser, origin));
      await test.step('a room', () => room(browser, origin));
    } finally {
      await browser.close();
    }
  });
}
