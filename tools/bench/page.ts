/**
 * npm run --silent bench -- page
 *
 * Measures a new visitor on a slow network and a slow phone. Reports the times to first paint, to a working button, and
 * to the course's opening, and what a link to a puzzle or a class costs. A student types a name as soon as there is a field, and presses the
 * button three seconds later. Their PIN takes as long. `join.joinedMs` ends at the waiting room. Prints tables, then one line of JSON.
 */
import { chromium, type BrowserContext, type Page } from '@playwright/test';
import { SIMULATED_PIN } from '#shared/simulation/student.ts';
import { BUILT_SERVER, buildIfStale } from '../build.ts';
import { chromiumPath } from '../chromium.ts';
import { ServerProcess } from './support/server-process.ts';
import { rounded } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  'cold.painted': {
    most: 1800,
    about: 'First paint with an empty cache, in milliseconds: the Web Vitals’ limit for a good one.',
  },
  'cold.inCourse': { most: 2500, about: 'Until the course is ready: their limit for the main content.' },
  inCoursePerPainted: { most: 1.8, about: 'Until the course is ready, relative to the first paint.' },
  'join.kilobytes': { most: 150, about: 'What a link to a class loads before the app has its form.' },
  'join.fieldPerPainted': {
    most: 1.3,
    about: 'Until that link’s field takes a name, relative to the home page’s first paint.',
  },
};

const ROUNDS = 5;
const BITS = 1.6e6;
const LINE = { offline: false, latency: 150, downloadThroughput: BITS / 8, uploadThroughput: BITS / 8 };
/** The processor works at a quarter of its speed. */
const SLOWER = 4;
/** A person reads the first page before pressing. */
const READS_MS = 6000;
/** How long a student takes to tap the field, type a name or a PIN, and press the button. */
const TYPES_MS = 3000;

interface Visit {
  /** Milliseconds since the page was requested. */
  readonly painted: number;
  readonly pressable: number;
  readonly inCourse: number;
  /** Data received until the course was ready, in kB. */
  readonly kilobytes: number;
  /** Cumulative layout shift. 0 means none. */
  readonly shift: number;
}

type LinkVisit = Pick<Visit, 'inCourse' | 'kilobytes'>;

type Noted = typeof globalThis & { readonly notes?: Partial<Visit & JoinVisit> };

/** Runs in the page. Presses the first button once it is seen, but not before `readsMs`. Records the times until `ready` matches. */
const watch = (readsMs: number, ready = 'main .action button'): string => `
  globalThis.notes = { shift: 0 };
  new PerformanceObserver((list) => {
    for (const { value } of list.getEntries()) if (!('pressable' in notes)) notes.shift += value;
  }).observe({ type: 'layout-shift', buffered: true });
  const watching = setInterval(() => {
    notes.painted = performance.getEntriesByName('first-contentful-paint')[0]?.startTime;
    if (notes.painted === undefined || performance.now() < ${readsMs}) return;
    const start = document.querySelector('.start a.button');
    if (!('pressable' in notes) && start !== null) {
      notes.pressable = performance.now();
      start.click();
    }
    if (document.querySelector('${ready}') === null) return;
    notes.inCourse = performance.now();
    clearInterval(watching);
  }, 5);
`;

/** Runs in the page. Joins under this name, and records when the field was painted, and when the waiting room appeared. */
const join = (name: string): string => `
  globalThis.notes = {};
  const painted = new Promise((resolve) => {
    new PerformanceObserver((list) => {
      for (const { startTime } of list.getEntriesByName('first-contentful-paint')) resolve(startTime);
    }).observe({ type: 'paint' });
  });
  let hasField = false;
  let hasPin = false;
  new MutationObserver(async () => {
    const now = performance.now();
    const pin = document.querySelector('input[autocomplete=new-password]');
    if (pin !== null && !hasPin) {
      hasPin = true;
      pin.value = '${SIMULATED_PIN}';
      pin.dispatchEvent(new Event('input'));
      setTimeout(() => pin.form.requestSubmit(), ${TYPES_MS});
    }
    if (pin === null && document.querySelector('main .card')?.textContent.includes('${name}')) notes.joinedMs ??= now;
    if (hasField || document.querySelector('form input') === null) return;
    hasField = true;
    notes.fieldMs = Math.max(now, await painted);
    const typed = document.querySelector('form input');
    typed.value = '${name}';
    typed.dispatchEvent(new Event('input'));
    setTimeout(() => document.querySelector('form button').click(), notes.fieldMs + ${TYPES_MS} - performance.now());
  }).observe(document, { childList: true, subtree: true });
`;

const executablePath = chromiumPath();
if (executablePath === null) {
  console.error('This bench needs Chromium: install it, or set CHROMIUM_PATH to one.');
  process.exit(1);
}
await buildIfStale();
const server = await ServerProcess.start({
  name: 'three-armies',
  command: [BUILT_SERVER],
  env: { DATA: temporaryFolders('bench-page-')(), LOG_LEVEL: 'warn' },
});
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });

/** `received` counts in kB. */
async function slowPage(context: BrowserContext): Promise<{ readonly page: Page; readonly received: () => number }> {
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', LINE);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  let bytes = 0;
  devtools.on('Network.loadingFinished', ({ encodedDataLength }) => (bytes += encodedDataLength));
  return { page, received: () => bytes / 1000 };
}

/** Milliseconds until one line of text is painted, without styles or scripts. No page can be quicker. */
async function bareVisit(context: BrowserContext): Promise<number> {
  const { page } = await slowPage(context);
  await page.goto(`http://127.0.0.1:${server.port}/livez`);
  const painted = await page.waitForFunction(
    () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
  );
  const milliseconds = Number(await painted.jsonValue());
  await page.close();
  return Math.round(milliseconds);
}

async function visit(context: BrowserContext, readsMs = 0): Promise<Visit> {
  const { page, received } = await slowPage(context);
  await page.addInitScript(watch(readsMs));
  await page.goto(`http://127.0.0.1:${server.port}/`, { waitUntil: 'commit' });
  await page.waitForFunction(() => (globalThis as Noted).notes?.inCourse);
  const kilobytes = received();
  const times = await page.evaluate<Omit<Visit, 'kilobytes'>>('notes');
  await page.close();
  return { ...times, kilobytes };
}

/** A first visit by a link, until `ready` matches. */
async function linkVisit(context: BrowserContext, link: string, ready: string): Promise<LinkVisit> {
  const { page, received } = await slowPage(context);
  await page.addInitScript(watch(0, ready));
  await page.goto(`http://127.0.0.1:${server.port}${link}`, { waitUntil: 'commit' });
  await page.waitForFunction(() => (globalThis as Noted).notes?.inCourse);
  const kilobytes = Math.round(received());
  const figures = { inCourse: Math.round(await page.evaluate<number>('notes.inCourse')), kilobytes };
  await context.close();
  return figures;
}

interface JoinVisit {
  readonly fieldMs: number;
  readonly joinedMs: number;
}

async function joinVisit(context: BrowserContext, link: string, name: string): Promise<JoinVisit> {
  const { page } = await slowPage(context);
  await page.addInitScript(join(name));
  await page.goto(`http://127.0.0.1:${server.port}${link}`, { waitUntil: 'commit' });
  await page.waitForFunction(() => (globalThis as Noted).notes?.joinedMs);
  const times = await page.evaluate<JoinVisit>('notes');
  await context.close();
  return times;
}

/** Opens a class as an instructor does, and returns the students' link. */
async function classLink(context: BrowserContext): Promise<string> {
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${server.port}/desk`);
  await page.getByRole('button', { name: 'Start a class', exact: true }).click();
  await page.waitForURL(/\/desk\//);
  const { pathname } = new URL(page.url());
  await context.close();
  return pathname.replace('/desk/', '/class/');
}

/** The best value of each metric. Other work on this machine can only make the values worse. */
function best(visits: readonly Visit[]): Visit {
  const of = (part: keyof Visit): number => Math.min(...visits.map((one) => one[part]));
  return {
    painted: Math.round(of('painted')),
    pressable: Math.round(of('pressable')),
    inCourse: Math.round(of('inCourse')),
    kilobytes: Math.round(of('kilobytes')),
    shift: Math.round(of('shift') * 1000) / 1000,
  };
}

const cold: Visit[] = [];
const warm: Visit[] = [];
const reader: Visit[] = [];
const bare: number[] = [];
const puzzles: LinkVisit[] = [];
const forms: LinkVisit[] = [];
const joins: JoinVisit[] = [];
const newPhone = () => browser.newContext({ viewport: { width: 390, height: 844 }, locale: 'en-US' });
const toClass = await classLink(await newPhone());
for (let round = 0; round < ROUNDS; round += 1) {
  const context = await newPhone();
  cold.push(await visit(context));
  warm.push(await visit(context));
  reader.push(await visit(context, READS_MS));
  bare.push(await bareVisit(context));
  await context.close();
  puzzles.push(await linkVisit(await newPhone(), '/puzzles/accept-everything', 'main button'));
  forms.push(await linkVisit(await newPhone(), toClass, '#app input#name'));
  joins.push(await joinVisit(await newPhone(), toClass, `Student ${round + 1}`));
}
await browser.close();
await server.stop();
const quickest = (visits: readonly LinkVisit[]) => visits.toSorted((a, b) => a.inCourse - b.inCourse)[0];
const soonest = (part: keyof JoinVisit): number => Math.round(Math.min(...joins.map((one) => one[part])));
const figures = {
  cold: best(cold),
  warm: best(warm),
  reader: best(reader),
  puzzle: quickest(puzzles),
  join: {
    ...quickest(forms),
    fieldMs: soonest('fieldMs'),
    joinedMs: soonest('joinedMs'),
    fieldPerPainted: rounded(soonest('fieldMs') / best(cold).painted),
  },
  bare: { painted: Math.min(...bare) },
};
const ratios = {
  paintedPerBare: rounded(figures.cold.painted / figures.bare.painted),
  inCoursePerPainted: rounded(figures.cold.inCourse / figures.cold.painted),
};
console.table(figures);
console.table(ratios);
report({ ...figures, ...ratios }, TARGETS);
