/**
 * npm run --silent bench -- raft
 *
 * Times Raft's workshop in Chromium at a quarter of the CPU, from pressing the button to the first test's result.
 * Prints a table, then one line of JSON.
 *
 * Each design gets a fresh page, whose process is paused three quarters of the time. `workerSlowdown` is the effect of that.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { chromium } from '@playwright/test';
import { blankSavedWork } from '#client/learning/workshop/stored-work.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { CHOICES } from '#shared/protocols/raft/design.ts';
import { BUILT_SERVER, buildIfStale } from '../build.ts';
import { chromiumPath } from '../chromium.ts';
import { PHONE } from './support/course-walk.ts';
import { ServerProcess } from './support/server-process.ts';

const SAMPLE = 15;

const executablePath = chromiumPath();
if (executablePath === null) {
  console.error('This bench needs Chromium: install it, or set CHROMIUM_PATH to one.');
  process.exit(1);
}
await buildIfStale();
const server = await ServerProcess.start({
  name: 'three-armies',
  command: [BUILT_SERVER],
  env: { DATA: ':memory:', LOG_LEVEL: 'warn' },
});
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
const devTools = await browser.newBrowserCDPSession();
const page = await browser.newPage(PHONE);

/** Chromium's own throttle is for a page's main thread, so this stops its whole process three quarters of the time. */
async function throttled<Result>(work: () => Promise<Result>): Promise<Result> {
  const { processInfo } = await devTools.send('SystemInfo.getProcessInfo');
  const renderers = processInfo.filter(({ type }) => type === 'renderer');
  const result = work();
  const isOver = result.then(() => true);
  for (;;) {
    const start = performance.now();
    if (await Promise.race([isOver, sleep(10, false)])) return result;
    for (const { id } of renderers) process.kill(id, 'SIGSTOP');
    await sleep(3 * (performance.now() - start));
    for (const { id } of renderers) process.kill(id, 'SIGCONT');
  }
}

/** Each design gets a fresh page, so nothing is warm. */
async function battle(
  choose: (choices: readonly string[]) => string | undefined,
): Promise<{ ms: number; falls: boolean }> {
  const draft = Object.fromEntries(Object.entries(CHOICES).map(([line, choices]) => [line, choose(choices)]));
  await page.evaluate(
    `localStorage.setItem('workshop:raft-workshop', '${JSON.stringify({ ...blankSavedWork(), draft })}')`,
  );
  await page.reload();
  await page.getByRole('button', { name: 'Face the red army' }).focus();
  return throttled(async () => {
    const start = performance.now();
    await page.keyboard.press('Enter');
    // Playwright's own waiting backs off to half a second.
    let text = '';
    while (!/found an attack|never parted/.test(text)) {
      if (performance.now() - start > 120_000) throw new Error(`No result for ${JSON.stringify(draft)}`);
      await sleep(100);
      text = await page.evaluate<string>('document.body.textContent');
    }
    return { ms: Math.round(performance.now() - start), falls: text.includes('found an attack') };
  });
}

/** How often the search's worker gets round a loop in two seconds. */
async function workerSpeed(): Promise<number> {
  const laps = await page.workers()[0]?.evaluate(() => {
    let count = 0;
    for (const end = Date.now() + 2000; Date.now() < end;) count += 1;
    return count;
  });
  return laps ?? Number.NaN;
}

try {
  await page.goto(`http://127.0.0.1:${server.port}/course/raft-workshop`);
  const textbook = await battle(([first]) => first);
  const slowdown = (await workerSpeed()) / (await throttled(workerSpeed));
  const dice = new Dice('raft');
  const unsafe: number[] = [];
  while (unsafe.length < SAMPLE) {
    const { ms, falls } = await battle((choices) => dice.shuffled(choices)[0]);
    if (falls) unsafe.push(ms);
  }
  const figures = {
    textbookMs: textbook.ms,
    medianUnsafeMs: unsafe.toSorted((a, b) => a - b)[(SAMPLE - 1) / 2],
    workerSlowdown: Number(slowdown.toFixed(1)),
  };
  console.table(figures);
  console.log(JSON.stringify(figures));
} finally {
  await browser.close();
  await server.stop();
}
