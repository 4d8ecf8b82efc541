/** The instructor teaches at localhost, and the students come through a tunnel, whose name then changes. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { BUILT_SERVER } from '../../tools/build.ts';
import { freePort } from '../../tools/free-port.ts';
import { LiveStudent } from '../support/live-class.ts';
import { PATIENT_SERVER } from '../support/patience.ts';
import { CLI, readyAt } from '../support/server-process.ts';
import { expect, NO_NETWORK, test as watched } from './fixtures.ts';
import { besideDesk, instructorAt, givePin } from './support/class.ts';
import { skipDawn } from './support/dawn.ts';
import { LAPTOP, lookAround, LOOKS } from './support/look.ts';
import { Person } from './support/person.ts';
import { expiringLink } from './support/replay.ts';
import { IPHONE } from './support/table.ts';

const test = watched.extend({
  // eslint-disable-next-line no-empty-pattern
  laptop: async ({}, use) => {
    const port = await freePort();
    const DATA = mkdtempSync(path.join(tmpdir(), 'three-armies-laptop-'));
    const tunnel = createServer((outer) => {
      const inner = connect(port, '127.0.0.1');
      for (const end of [inner, outer]) end.on('error', () => [inner, outer].map((one) => one.destroy()));
      outer.pipe(inner).pipe(outer);
    });
    await once(tunnel.listen(0, '127.0.0.1'), 'listening');
    let server;
    /** Starts the server, or stops it and starts it again. Returns its public address. */
    async function start(name) {
      if (server?.kill('SIGINT')) await once(server, 'exit');
      const PUBLIC_URL = `http://${name}:${tunnel.address().port}`;
      const settings = { PUBLIC_URL, DATA, PORT: String(port), HOST: '127.0.0.1', TRUST_PROXY: 'off' };
      server = spawn(process.execPath, [BUILT_SERVER], { env: { ...process.env, ...PATIENT_SERVER, ...settings } });
      await readyAt(server);
      return PUBLIC_URL;
    }
    const password = () =>
      execFileSync(process.execPath, [...CLI, 'password', '--data', DATA])
        .toString()
        .trim();
    await use({
      start,
      password,
      origin: `http://127.0.0.1:${port}`,
      forwarded: `http://127.0.0.1:${tunnel.address().port}`,
    });
    if (server?.kill('SIGKILL')) await once(server, 'exit');
    tunnel.close();
    rmSync(DATA, { recursive: true });
  },
  baseURL: ({ laptop }, use) => use(laptop.origin),
});

/** Chromium says that it ignores two security headers over plain HTTP. */
test.beforeEach(({ tolerate }) => tolerate(/Cross-Origin-Opener-Policy header has been ignored|Origin-Agent-Cluster/));

/** Reads the address off the projector, and types the code and a name there. */
async function joinByProjector(browser, wall, code, name) {
  const [address] = /http:\S+/.exec(await wall.getByText(/[Gg]o to http/).innerText());
  const student = await Person.arrive(browser, name, IPHONE);
  await student.page.goto(address);
  await student.page.getByRole('textbox', { name: /code/ }).fill(code);
  await student.page.getByRole('textbox', { name: /Your name/ }).fill(name);
  await student.button(/^Join/).click();
  await givePin(student.page);
  return student;
}

async function pasted(page) {
  await page.evaluate(() => document.body.append(Object.assign(document.createElement('textarea'), { id: 'paste' })));
  await page.locator('#paste').press('ControlOrMeta+v');
  return page.locator('#paste').inputValue();
}

test('at the public address, starting a class asks for the password that the command prints', async ({
  page,
  laptop,
}) => {
  await page.goto(`${await laptop.start('first.test')}/desk`);
  await page.getByRole('button', { name: 'Start a class', exact: true }).click();
  await expect(page.getByRole('alert')).toContainText('three-armies password');
  await lookAround(page, 'server-password', LOOKS.toReversed());
  await page.getByLabel('Server password').fill(laptop.password());
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tab', { name: 'Marks' })).toBeVisible();
});

test('a class, its replay and its homework work through a tunnel, and a student returns as herself when its name changes', async ({
  browser,
  page,
  context,
  laptop,
  tolerate,
}) => {
  tolerate(NO_NETWORK);
  const first = await laptop.start('first.test');
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  const wall = await context.newPage();
  await wall.goto(`/desk/${code}/wall`);
  await expect(wall.getByText(`Go to ${first} and enter`)).toBeVisible();
  const ann = await joinByProjector(browser, wall, code, 'Ann');
  await expect(ann.page.getByRole('heading', { name: 'You’re in' })).toBeVisible();

  await test.step('one press opens the dashboard at the public address', async () => {
    await instructor.button('Open this dashboard at the public address').click();
    await expect.poll(() => context.pages().length).toBe(3);
    const other = context.pages()[2];
    await other.getByRole('button', { name: 'Continue as the instructor' }).click();
    await expect(other.getByText('Ann')).toBeVisible();
    expect(other.url()).toBe(`${first}/desk/${code}`);
    await expect(other.getByRole('button', { name: 'Phones can’t connect?' })).toHaveCount(0);
    await other.close();
  });

  await test.step('homework has a public link, and a note that the laptop must stay on', async () => {
    await instructor.addHomework();
    await expect(page.getByRole('dialog')).toContainText('Homework needs a server that stays on');
    await page.getByRole('button', { name: 'Assign', exact: true }).click();
    const field = page.getByLabel('Link for students');
    await expect(field).toHaveValue(`${first}/class/${code}/assignment/1`);
    const tab = await ann.page.context().newPage();
    await tab.goto(await field.inputValue());
    await tab.getByRole('button', { name: 'Open homework' }).click();
    await expect(tab.locator('[data-option]').first()).toBeVisible();
    await tab.close();
    await field.press('Escape');
    await instructor.tab('Teach');
  });

  await test.step('a battle is played, and the instructor shares its replay', async () => {
    await instructor.button('Start a battle').click();
    await ann.atTable('P1');
    await besideDesk(page, (desk) =>
      desk.request('arrange', { id: desk.newId(), room: desk.desk.rooms[0], command: { type: 'speed', speed: 8 } }),
    );
    await skipDawn(ann.page);
    await instructor.button('Pause all').click();
    await instructor.pastGames();
    await instructor
      .button(/^Replay: .*Room \d/)
      .first()
      .click();
    const link = await expiringLink(page);
    expect(new URL(link).origin).toBe(first);
    const { page: stranger } = await Person.arrive(browser, 'Stranger', {});
    await stranger.goto(link);
    await expect(stranger.getByRole('combobox', { name: 'View as' })).toBeVisible();
    await stranger.context().close();
    await page.goto(`/desk/${code}`);
  });

  const phone = new LiveStudent(laptop.forwarded, 'Linked');
  await phone.attend(code, 'Linked');
  phone.close();
  let link;
  await besideDesk(page, async (desk) => {
    ({ link } = (await desk.request('links', {})).links.at(-1));
    expect(
      await desk.request('signIn', { code, token: 'l'.repeat(32), by: { kind: 'link', secret: link }, mine: true }),
    ).toMatchObject({ ok: true });
  });
  await ann.page.context().close();

  const second = await laptop.start('second.test');
  await expect(wall.getByText(second).first()).toBeVisible();
  await expect(page.getByRole('region', { name: 'Go and see' }).getByRole('button', { name: /^Phones/ })).toBeVisible();
  const annAgain = await joinByProjector(browser, wall, code, 'Ann');
  await expect(annAgain.button('Class')).toBeVisible();
  await besideDesk(page, async (desk) => {
    const { records } = await desk.request('records', {});
    expect(records.map(({ name }) => name)).toEqual(['Ann', 'Linked']);
  });

  await test.step('a personal link with the old name is pasted at the new one', async () => {
    const linked = await Person.arrive(browser, 'Linked', IPHONE);
    await linked.page.goto(second);
    await linked.page.getByRole('textbox', { name: /code/ }).fill(`${first}/class/${code}#${link}`);
    await linked.button(/^Join/).click();
    await linked.button('Sign in as Linked').click();
    await expect
      .poll(async () => {
        let here;
        await besideDesk(page, ({ desk }) =>
          Promise.resolve((here = desk.students.find(({ name }) => name === 'Linked'))),
        );
        return here;
      })
      .toMatchObject({ is: 'here' });
  });
});

test('the lobby at the server explains why phones can’t connect, and a guest copies its link over plain HTTP @ci', async ({
  browser,
  page,
  laptop,
}) => {
  const address = await laptop.start('first.test');
  const code = await new Person(page, 'Ann').createRoom();
  await expect(page.getByRole('textbox', { name: 'Link to this room' })).toHaveValue(`${address}/room/${code}`);
  await page.getByRole('button', { name: 'Phones can’t connect?' }).click();
  const help = page.getByRole('dialog', { name: 'Phones can’t connect?' });
  await expect(help).toContainText(/isolates.*firewall.*VPN.*WSL/s);
  await help.getByText('SSH to a department').click();
  await expect(help).toContainText(/CLASS_PASSWORD=.*TRUST_PROXY=off/s);
  await lookAround(page, 'phones-help');

  const guest = await Person.arrive(browser, 'Bo', {});
  await guest.page.goto(address);
  expect(await guest.page.evaluate(() => isSecureContext)).toBe(false);
  await guest.page.getByLabel('Your name').fill('Bo');
  await guest.button('Create room').click();
  await guest.button('Copy link').click();
  await expect(guest.page.getByText(/^Link copied/)).toBeVisible();
  await expect(guest.button('Copy link')).toBeFocused();
  await expect(guest.button('Phones can’t connect?')).toHaveCount(0);
  expect(await pasted(guest.page)).toBe(guest.page.url());
});
