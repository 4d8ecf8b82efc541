/** The server under a path of another site, behind the real nginx: the page stays under it. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { BUILT_SERVER } from '../../tools/build.ts';
import { isInstalled } from '../../tools/programs.ts';
import { startNginx } from '../support/nginx.ts';
import { PATIENT_SERVER } from '../support/patience.ts';
import { readyAt } from '../support/server-process.ts';
import { expect, test as watched } from './fixtures.ts';

const test = watched.extend({
  // The page of every test is watched: it asks for nothing outside of this.
  // eslint-disable-next-line no-empty-pattern
  baseURL: async ({}, use) => {
    const env = { ...process.env, ...PATIENT_SERVER, BASE: '/paxos', PORT: '0', HOST: '127.0.0.1', DATA: ':memory:' };
    const server = spawn(process.execPath, [BUILT_SERVER], { env, stdio: ['ignore', 'pipe', 'pipe'] });
    const folder = mkdtempSync(path.join(tmpdir(), 'three-armies-nginx-'));
    const { origin, end } = await startNginx(await readyAt(server), folder);
    await use(`${origin}/paxos`);
    await end();
    server.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  },
});

test.skip(!isInstalled('nginx'));

test('links, rooms, invitations, reloads, replays and error pages all work under a base path @ci', async ({
  page,
  baseURL,
}) => {
  const home = baseURL ?? '';
  await page.goto(`${home}/`);
  await page.getByRole('link', { name: 'Chapters' }).click();
  await expect(page).toHaveURL(`${home}/lessons`);
  await page.locator('header').getByRole('link').first().click();
  await expect(page).toHaveURL(new RegExp(`^${home}/?$`));

  await page.getByLabel('Your name').fill('Ann');
  await page.getByRole('button', { name: 'Create room' }).click();
  const link = page.getByRole('textbox', { name: 'Link to this room' });
  await expect(link).toHaveValue(new RegExp(`^${home}/room/\\w{6}$`));
  expect(page.url()).toBe(await link.inputValue());
  await page.reload();
  await expect(link).toHaveValue(page.url());

  await page.goto(`${home}/judge`);
  await page.getByRole('link', { name: 'The duel' }).click();
  await expect(page.getByLabel('View as')).toBeVisible();

  await page.goto(`${home}/room/K7Q4MX`);
  await expect(page.getByRole('main').getByRole('link').first()).toBeVisible();
  for (const link of await page.getByRole('link').all()) {
    const href = (await link.getAttribute('href')) ?? '';
    expect(href.startsWith('#') || href.startsWith('/paxos/')).toBe(true);
  }
});
