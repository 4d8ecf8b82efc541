/** Nothing is lost by an update of the static site or of a server, or when the browser's storage is full. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { LivePlayer } from '../support/live-player.ts';
import { endAndRead } from '../support/live-record.ts';
import { startServer } from '../support/live-server.ts';
import { settingsWith } from '../support/live-table.ts';
import { writeSite } from '#server/commands/site.ts';
import { readBuiltFiles } from '#server/system/package-root.ts';
import { expect, NO_NETWORK, test as base } from './fixtures.ts';
import { Person } from './support/person.ts';
import { goOffline, serveFolder, untilCached, type StaticHost } from './support/site.ts';

const OLD_FILE = /status of 404.*\/assets\//;

const test = base.extend<{ host: StaticHost & { readonly folder: string } }>({
  host: async ({ context: _, tolerate }, use, info) => {
    // For a file that names no icon, a full browser asks the host for one.
    tolerate(OLD_FILE, NO_NETWORK, /status of 404.*\/favicon\.ico$/);
    const folder = info.outputPath('site');
    const host = await serveFolder(folder);
    await use({ ...host, folder });
    host.server.closeAllConnections();
    host.server.close();
  },
});

/** A build in which every script and its messages have a new name, as after a real change. */
function buildOf(version: string, part: string): ReturnType<typeof readBuiltFiles> {
  const renamed = (text: string): string =>
    text.replaceAll(/-[\w-]{8}(?=\.(js|messages|\w+\.json)\b)/g, `$&${version}`);
  const files = [...readBuiltFiles(part)].map(
    ([name, content]) => [renamed(name), /\.(js|html)$/.test(name) ? renamed(String(content)) : content] as const,
  );
  return new Map(files);
}

const publish = (folder: string, version: string): void => writeSite(folder, (part) => buildOf(version, part));

/** Writes the client that a server sends. */
function writeClient(folder: string, files: ReturnType<typeof readBuiltFiles>): void {
  for (const [name, content] of files) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), content);
  }
}

/** The same build, whose handshake names another wire version. */
function speaking(wireVersion: number, files: ReturnType<typeof readBuiltFiles>): ReturnType<typeof readBuiltFiles> {
  const version = /version:\w+(?=,replaces:)/;
  const script = [...files].find(([name, content]) => name.endsWith('.js') && version.test(String(content)));
  if (script === undefined) throw new Error('No script of the build has the handshake.');
  const [name, content] = script;
  return new Map(files).set(name, String(content).replace(version, `version:${wireVersion}`));
}

async function expectVersion(page: Page, version: string): Promise<void> {
  await expect(page.locator(`script[type=module][src$="${version}.js"]`)).toBeAttached();
  await expect(page.locator('#app #content')).toBeVisible();
}

/** Makes the browser look for an update now. Resolves to the state in which the new worker ends up. */
const update = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing ?? registration.waiting ?? registration.active;
    while (worker?.state === 'installing') await new Promise((resolve) => setTimeout(resolve, 50));
    return worker?.state ?? '';
  });

const cacheNames = (page: Page): Promise<string[]> => page.evaluate(() => caches.keys());
const notice = (page: Page) => page.getByRole('alert').filter({ hasText: 'A new version is available' });

test('an update installs whole or not at all, and an open tab is told and keeps working', async ({ page, host }) => {
  publish(host.folder, 'v1');
  await page.goto(host.home);
  await untilCached(page);
  await page.goto(`${host.home}lessons`);
  await expect(notice(page)).toBeHidden();
  const oldHome = readFileSync(path.join(host.folder, 'index.html'));

  // The upload has stopped in the middle of a file.
  publish(host.folder, 'v2');
  const entry = /assets\/index-[^"]+/.exec(readFileSync(path.join(host.folder, 'page.html'), 'utf8'))?.[0] ?? '';
  writeFileSync(path.join(host.folder, entry), 'import');
  expect(await update(page)).toBe('redundant');
  await page.reload();
  await expectVersion(page, 'v1');

  // The upload is complete, but a CDN still has the old page and the truncated file.
  publish(host.folder, 'v2');
  host.stale.set('', oldHome).set('index.html', oldHome).set(entry, 'import');
  await expect(async () => expect(await update(page)).not.toBe('redundant')).toPass();
  await expect(notice(page)).toBeVisible();
  await goOffline(page, host.server);
  await page.getByRole('link', { name: 'Practice questions' }).click();
  await expect(page.getByRole('button', { name: 'Start 5 questions' })).toBeVisible();

  await notice(page).getByRole('button', { name: 'Reload' }).click();
  await expectVersion(page, 'v2');
  await expect(notice(page)).toBeHidden();
  await page.goto(host.home);
  await expectVersion(page, 'v2');
  await expect.poll(() => cacheNames(page)).toHaveLength(1);
});

test('copies of the site keep to their own files and caches', async ({ page, host }) => {
  publish(host.folder, 'v1');
  publish(path.join(host.folder, 'course/2025'), 'v2');
  const neighbours = ['syllabus.html', 'notes/index.html', 'lessons/week-1.html'];
  mkdirSync(path.join(host.folder, 'notes'));
  for (const name of neighbours) writeFileSync(path.join(host.folder, name), `<h1>${name}</h1>`);
  await page.goto(host.home);
  await untilCached(page);

  for (const name of neighbours) {
    await page.goto(host.home + name.replace('index.html', ''));
    await expect(page.getByRole('heading')).toHaveText(name);
  }
  await page.goto(`${host.home}course/2025/`);
  await goOffline(page, host.server);
  await expect(notice(page)).toBeHidden();

  await page.goto(`${host.home}course/2025/glossary`);
  await expectVersion(page, 'v2');
  await page.goto(`${host.home}glossary`);
  await expectVersion(page, 'v1');
});

test('a page from the HTTP cache whose scripts are gone reloads', async ({ browser, host, tolerate }) => {
  tolerate(/Service Worker registration blocked/);
  const page = await browser.newPage({ serviceWorkers: 'block' });
  publish(host.folder, 'v1');
  await page.goto(`${host.home}licenses.txt`);
  await page.evaluate(async () => (await fetch('./')).text());
  publish(host.folder, 'v2');
  await page.goto(host.home, { waitUntil: 'commit' });
  await expectVersion(page, 'v2');
  await page.close();
});

test('a dashboard and its projector view reload after a server upgrade @ci', async ({
  page,
  context,
  tolerate,
}, info) => {
  tolerate(OLD_FILE, NO_NETWORK);
  const options = { store: memoryStore(Date.now), page: info.outputPath('page') };
  writeClient(options.page, buildOf('v1', 'client'));
  const old = await startServer(options);
  await page.goto(`${old.origin}/desk`);
  await page.getByRole('button', { name: 'Start a class', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Just play' })).toBeVisible();
  const wall = await context.newPage();
  await wall.goto(`${page.url()}/wall`);
  await expectVersion(wall, 'v1');

  await old.close();
  writeClient(options.page, buildOf('v2', 'client'));
  const upgraded = await startServer({ ...options, port: Number(new URL(old.origin).port) });
  await expectVersion(page, 'v2');
  await expectVersion(wall, 'v2');
  await expect(page.getByRole('region', { name: 'Just play' })).toBeVisible();
  await expect(notice(page)).toBeHidden();
  await upgraded.close();
});

test('a page whose wire version is refused reloads, and a move that was made offline then counts once @ci', async ({
  browser,
  tolerate,
}, info) => {
  tolerate(OLD_FILE, NO_NETWORK);
  const options = { store: memoryStore(Date.now), page: info.outputPath('page') };
  // No server can be made to speak an earlier version. A later one is refused in the same way.
  const otherVersion = WIRE_VERSION + 1;
  writeClient(options.page, speaking(otherVersion, buildOf('v1', 'client')));
  const old = await startServer({ ...options, wireVersion: otherVersion });
  const host = await new LivePlayer(old.origin, 'Ada').open(settingsWith({}, { pace: [600_000, 600_000] }));
  const officer = await Person.arrive(browser, 'Bo', { baseURL: old.origin });
  const { page } = officer;
  await officer.join(host.code);
  await officer.sit('P1');
  for (const type of ['fill', 'start'] as const) await host.arrange({ type });
  await officer.atTable('P1');
  await expectVersion(page, 'v1');

  await old.close();
  await expect(page.getByText('offline', { exact: true })).toBeAttached();
  await officer.stamp('Ask with #1').click();

  writeClient(options.page, buildOf('v2', 'client'));
  const upgraded = await startServer({ ...options, port: Number(new URL(old.origin).port) });
  await expectVersion(page, 'v2');
  await expect(officer.round(1)).toBeVisible();
  await expect(page.locator('.desk [aria-busy=true]')).toHaveCount(0);

  const returned = Object.assign(new LivePlayer(upgraded.origin, 'Ada again'), { code: host.code, token: host.token });
  await returned.enter();
  const { events } = await endAndRead(returned);
  const letters = events.flatMap((event) => (event.type === 'sent' ? [event.letter] : []));
  expect(letters).toMatchObject(['A1', 'A2', 'A3'].map((to) => ({ from: 'P1', to, kind: 'prepare', n: 1 })));
  await page.context().close();
  await upgraded.close();
});

test('a solo game starts in a browser with full storage, and its record can be downloaded', async ({
  page,
  context,
}) => {
  const devTools = await context.newCDPSession(page);
  await page.goto('/lessons/one-officer');
  await devTools.send('Storage.overrideQuotaForOrigin', { origin: new URL(page.url()).origin, quotaSize: 1 });
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.waitForURL(/\/room\//);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('alert').getByRole('button', { name: 'Download games' }).click(),
  ]);
  const [header = ''] = readFileSync(await download.path(), 'utf8').split('\n');
  expect(JSON.parse(header)).toMatchObject({ lesson: 'one-officer' });
});
