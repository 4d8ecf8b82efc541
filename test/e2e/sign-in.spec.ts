/** Campus sign-in through a real provider, with the built server under a base path. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { BUILT_SERVER } from '../../tools/build.ts';
import { isInstalled } from '../../tools/programs.ts';
import { startCampus, verified, type CampusOptions } from '../support/campus.ts';
import { LiveInstructor } from '../support/live-class.ts';
import { PATIENT_SERVER } from '../support/patience.ts';
import { newCluster } from '../support/postgres.ts';
import { readyAt } from '../support/server-process.ts';
import { expect, test as watched } from './fixtures.ts';
import { lookAround, LOOKS } from './support/look.ts';
import { purge, untilSaved } from './support/purge.ts';

const PEOPLE = {
  prof: verified('Prof Lamport', 'prof@staff.example.edu'),
  ada: verified('A. Lovelace', 'ada@example.edu'),
  bob: { name: 'Bobby', preferred_username: 'rlee7@example.edu' },
};
const SIGN_IN = 'Sign in with your campus account';

const test = watched.extend({
  /** With `many`, two servers share PostgreSQL, and a sign-in always ends on the one where it didn't begin. */
  // eslint-disable-next-line no-empty-pattern
  startSite: async ({}, use) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'three-armies-sign-in-'));
    const endings = [() => rmSync(folder, { recursive: true })];
    await use(async (many: boolean, options: CampusOptions = {}, instructors = '@staff.example.edu') => {
      const ports: number[] = [];
      let turn = 0;
      // A class stays on the first server, as it would behind a load balancer.
      const portFor = (url: string): number => ports[/home=[A-Z\d]{6}(&|$)/.test(url) ? 0 : turn % ports.length];
      const proxy = createServer((incoming, response) => {
        const { url, method, headers } = incoming;
        if (url.startsWith('/paxos/sign-in?')) turn += 1;
        const outgoing = request({ host: '127.0.0.1', port: portFor(url), path: url, method, headers }, (answer) =>
          answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
        );
        incoming.pipe(outgoing.on('error', () => response.destroy()));
      }).on('upgrade', ({ url, headers }, socket) => {
        const line = connect(portFor(url), '127.0.0.1');
        const fields = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`);
        line.write(`GET ${url} HTTP/1.1\r\n${fields.join('')}\r\n`);
        for (const one of [line, socket]) one.on('error', () => [line.destroy(), socket.destroy()]);
        socket.pipe(line).pipe(socket);
      });
      await once(proxy.listen(0, '127.0.0.1'), 'listening');
      const home = `http://127.0.0.1:${proxy.address().port}/paxos`;
      const campus = await startCampus(`${home}/sign-in`, PEOPLE, options);
      const cluster = many ? await newCluster(path.join(folder, 'cluster')) : null;
      endings.push(
        campus.close,
        () => proxy.close(),
        () => cluster?.stop(),
      );
      const env = {
        ...process.env,
        ...PATIENT_SERVER,
        ...campus.env,
        OIDC_INSTRUCTORS: instructors,
        BASE: '/paxos',
        PORT: '0',
        HOST: '127.0.0.1',
        LOG_LEVEL: 'debug',
        DATA: folder,
        DATABASE_URL: cluster?.address ?? '',
      };
      const log: string[] = [];
      while (ports.length < (many ? 2 : 1)) {
        const server = spawn(process.execPath, [BUILT_SERVER], { env, stdio: ['ignore', 'pipe', 'pipe'] });
        endings.push(() => server.kill('SIGKILL'));
        server.stdout.on('data', (text) => log.push(String(text)));
        ports.push(Number(new URL(await readyAt(server)).port));
      }
      return { home, campus, log, origin: `http://127.0.0.1:${ports[0]}` };
    });
    for (const end of endings.toReversed()) end();
  },
});

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function logIn(page: Page, sub: string, button = SIGN_IN): Promise<void> {
  await press(page, button);
  await page.getByLabel('Campus login').fill(sub);
  await press(page, 'Log in');
}

async function device(browser: Browser, address: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await page.goto(address);
  return page;
}

/** Each look-around ends in English on a laptop. */
const look = (page: Page, state: string) => lookAround(page, state, LOOKS.toReversed());

async function startClass(page: Page, home: string): Promise<string> {
  await page.goto(`${home}/desk`);
  await logIn(page, 'prof');
  await expect(page.getByText('Signed in as prof@staff.example.edu')).toBeVisible();
  await press(page, 'Start a class');
  await expect(page).toHaveURL(/\/desk\/\w{6}/);
  return /\/desk\/(\w{6})/.exec(page.url())[1];
}

test('students sign in to a class and its homework, and the instructor matches the others @ci', async ({
  page,
  browser,
  startSite,
}) => {
  const { home, origin, campus, log } = await startSite(false);
  const code = await startClass(page, home);
  const desk = Object.assign(new LiveInstructor(origin, 'beside'), { code });
  await desk.enterClass(await page.evaluate((key) => localStorage.getItem(key), `/paxosdesk/${code}`));
  const students = [
    { name: 'Ada Lovelace', id: '0011', email: 'ada@example.edu' },
    { name: 'Robert Lee', id: '0012', email: 'robert.lee@example.edu' },
  ];
  await desk.request('roster', { students, only: true });
  await desk.rule({ type: 'assign', lesson: 'one-officer', own: false, title: null, until: null });
  await desk.rule({ type: 'set-joining', joining: 'nobody' });
  await desk.rule({ type: 'lock', on: true });
  desk.close();

  const shared = await device(browser, `${home}/class/${code}/assignment/1`);
  campus.intercept = (_, response) => Boolean(response.writeHead(503).end());
  await press(shared, SIGN_IN);
  await expect(shared.getByRole('alert')).toContainText('Campus sign-in isn’t responding');
  await look(shared, 'sign-in-homework');
  campus.intercept = null;
  await logIn(shared, 'ada');
  await expect(shared.getByText('You’ve joined as Ada Lovelace')).toBeVisible();
  await expect(shared).toHaveURL(`${home}/class/${code}/assignment/1`);

  // The provider still has Ada's session, and must ask all the same.
  await press(shared, 'Sign out');
  await press(shared, 'Yes, sign out');
  await shared.goto(`${home}/class/${code}`);
  await expect(shared.getByLabel('Your name')).toBeVisible();
  await look(shared, 'sign-in-door');
  await logIn(shared, 'bob');
  await expect(shared.getByRole('heading', { name: 'Waiting for your instructor' })).toBeVisible();
  await shared.reload();
  await expect(shared.getByText('You signed in as rlee7@example.edu')).toBeVisible();
  await look(shared, 'sign-in-waiting');

  await press(page, 'Match them');
  await page.getByLabel('Which student is Bobby?').selectOption('Robert Lee · robert.lee@example.edu');
  await look(page, 'sign-in-match');
  await press(page, 'Match');
  await expect(shared.getByRole('status').getByText('You’ve joined as Robert Lee')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Match them' })).toBeHidden();
  expect(log.join('')).toContain('"url":"/sign-in"');
  expect(log.join('')).not.toMatch(/code=|state=|\w@[\w.]*example\.edu/);
});

test('an instructor finds a class on another device, when the callback reaches another server', async ({
  page,
  browser,
  startSite,
}) => {
  test.skip(!isInstalled('PostgreSQL'));
  const { home } = await startSite(true);
  const code = await startClass(page, home);

  const laptop = await device(browser, `${home}/`);
  await laptop.getByRole('link', { name: 'Start or open a class' }).click();
  await logIn(laptop, 'prof');
  await expect(laptop.getByText('Signed in as prof@staff.example.edu')).toBeVisible();
  await look(laptop, 'sign-in-my-classes');
  await laptop.locator(`a[href="/paxos/desk/${code}"]`).click();
  await laptop.getByRole('tab', { name: 'Settings' }).click();
  await expect(laptop.getByText('Tied to prof@staff.example.edu')).toBeVisible();
  await look(laptop, 'sign-in-settings');

  await page.getByRole('tab', { name: 'Settings' }).click();
  await press(page, 'Replace link');
  await page.getByRole('button', { name: /^Replace it/ }).click();
  await expect(laptop.getByText('Is a class missing?')).toBeVisible();
  await logIn(page, 'prof', 'Tie this class to my account');
  await expect(page.getByText('Tied to prof@staff.example.edu')).toBeVisible();
  await press(laptop, 'Look for my classes again');
  await laptop.getByRole('link', { name: 'My classes and sign-out' }).click();
  await press(laptop, 'Sign out');
  await expect(laptop.getByRole('button', { name: SIGN_IN })).toBeVisible();
  await laptop.goto(`${home}/desk/${code}`);
  await expect(laptop.getByRole('heading', { name: 'You need the instructor link' })).toBeVisible();
});

test('after a purge, an instructor and a student are still signed in', async ({ page, browser, startSite }) => {
  const { home, origin } = await startSite(false);
  const code = await startClass(page, home);
  const desk = Object.assign(new LiveInstructor(origin, 'beside'), { code });
  await desk.enterClass(await page.evaluate((key) => localStorage.getItem(key), `/paxosdesk/${code}`));
  await desk.request('roster', { students: [{ name: 'Ada Lovelace', id: '1', email: 'ada@example.edu' }], only: true });
  desk.close();

  const phone = await device(browser, `${home}/class/${code}`);
  await logIn(phone, 'ada');
  await untilSaved(phone.context(), home, `link/${code}`);
  const purgedPhone = await purge(phone.context(), home);
  await purgedPhone.goto(`${home}/class/${code}`);
  await expect(purgedPhone.getByRole('main').getByText('Ada Lovelace').first()).toBeVisible();

  const laptop = await device(browser, `${home}/desk`);
  await logIn(laptop, 'prof');
  await untilSaved(laptop.context(), home, code);
  const purged = await purge(laptop.context(), home);
  await purged.goto(`${home}/desk`);
  await expect(purged.getByText('Signed in as prof@staff.example.edu')).toBeVisible();
  await purged.locator(`a[href="/paxos/desk/${code}"]`).click();
  await expect(purged.getByRole('tab', { name: 'Marks' })).toBeVisible();
  await purged.goto(`${home}/desk`);
  await press(purged, 'Sign out');
  await expect
    .poll(() => purged.context().cookies(`${home}/keyring/restore`))
    .not.toContainEqual(expect.objectContaining({ name: expect.stringMatching(/^key/) }));
});

test('a server without a provider has no sign-in', async ({ page, request: http }) => {
  expect((await http.get('/sign-in')).status()).toBe(404);
  await page.goto('/desk');
  await expect(page.getByLabel('Class code')).toBeVisible();
  await expect(page.getByText(/sign in/i)).toHaveCount(0);
});

test('on a shared computer, the previous user’s login is refused if the provider skips the login prompt', async ({
  page,
  startSite,
}) => {
  const { home, campus } = await startSite(false, { client: { require_auth_time: true } });
  campus.intercept = (request) => {
    request.url = request.url.replace('&prompt=login', '').replace('&max_age=1', '');
    return false;
  };
  await page.goto(`${home}/desk`);
  await logIn(page, 'prof');
  await press(page, 'Sign out');
  const signOut = page.getByRole('link', { name: 'Sign out of campus account' });
  await expect(signOut).toBeVisible();
  await look(page, 'sign-in-signed-out');
  campus.forged = { claims: { auth_time: Math.floor(Date.now() / 1000) - 600 } };
  await press(page, SIGN_IN);
  await expect(page.getByText('this may be someone else’s account')).toBeVisible();
  await look(page, 'sign-in-old-login');

  campus.forged = null;
  const [provider] = await Promise.all([page.context().waitForEvent('page'), signOut.click()]);
  await press(provider, 'Log out');
  await expect(provider.getByText('Logged out')).toBeVisible();
  await logIn(page, 'ada');
  await expect(page.getByText('Signed in as ada@example.edu')).toBeVisible();
});

test('an expired sign-in must be renewed to start a class, and signing out then removes access to that class', async ({
  page,
  startSite,
}) => {
  const { home } = await startSite(false, {}, '');
  await page.goto(`${home}/desk`);
  await logIn(page, 'prof');
  await expect(page.getByText('Signed in as prof@staff.example.edu')).toBeVisible();
  // The server treats a proof that it can't read as one that has expired.
  await page.evaluate((key) => {
    localStorage.setItem(key, JSON.stringify({ ...JSON.parse(localStorage.getItem(key)), proof: 'old' }));
  }, '/paxosaccount');
  await page.goto(`${home}/desk`);
  await press(page, 'Start a class');
  await expect(page.getByText('Your sign-in is too old')).toBeVisible();
  await look(page, 'sign-in-too-old');
  await press(page, 'Sign in again');
  await expect(page.getByRole('button', { name: 'Sign in again' })).toBeHidden();
  await press(page, 'Start a class');
  await expect(page).toHaveURL(/\/desk\/\w{6}/);
  const desk = page.url();
  await page.goto(`${home}/desk`);
  await press(page, 'Sign out');
  await expect(page.getByRole('button', { name: SIGN_IN })).toBeVisible();
  await page.goto(desk);
  await expect(page.getByRole('heading', { name: 'You need the instructor link' })).toBeVisible();
});
