/** How the pages of a class look in each of their states; the students who fill it are programs. */
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { planDiscussion, startVote, planOneGame, setSpeed, useClicker } from './support/class.ts';
import { look, lookAround, NARROW, PHONE, type Looks } from './support/look.ts';
import { variantsFor } from './support/sample.ts';

const LIGHT = { locale: 'en-US', colorScheme: 'light' } as const;
const LOOKS: readonly Looks[] = [
  { name: 'laptop-light-en', viewport: { width: 1440, height: 900 }, ...LIGHT },
  { name: 'phone-light-en', viewport: PHONE, ...LIGHT },
  { name: 'phone-dark-zh', ...NARROW },
];
/** A wall has no controls: each look is a page of its own. */
const WALLS: readonly Looks[] = [
  { name: 'projector', viewport: { width: 1920, height: 1080 }, ...LIGHT },
  { name: 'old-projector-dark-zh', viewport: { width: 1024, height: 768 }, locale: 'zh-CN', colorScheme: 'dark' },
];
/** The second one is as long as names of a roster are. */
const NAMES = ['Ann', 'Bogdana Carmen Fernández-Rodríguez', '王小明'];

/** A page for whoever holds this token: `place` is where it is kept. */
async function pageAt(
  path: string,
  [place, token]: [string, string],
  browser: Browser,
  options: BrowserContextOptions,
) {
  const context = await browser.newContext(options);
  const page = await context.newPage();
  await page.addInitScript(
    ([key, value]) => {
      localStorage.setItem(key, value);
    },
    [place, token] as const,
  );
  await page.goto(path);
  return page;
}

/** A page in the place that this program holds. */
const pageFor = (student: LiveStudent, code: string, browser: Browser, options: BrowserContextOptions) =>
  pageAt(`/class/${code}`, [`class/${code}`, student.token], browser, options);

async function openClass(page: Page): Promise<string> {
  await page.goto('/desk');
  await press(page, /^(Start a class|创建课堂)$/);
  await page.waitForURL(/\/desk\//);
  return new URL(page.url()).pathname.slice('/desk/'.length);
}

async function enterByName(origin: string, code: string): Promise<readonly LiveStudent[]> {
  const students: LiveStudent[] = [];
  for (const one of NAMES) {
    const student = new LiveStudent(origin, one);
    expect(await student.attend(code, one)).toMatchObject({ ok: true });
    students.push(student);
  }
  return students;
}

const tokenOf = async (page: Page, code: string) =>
  (await page.evaluate((key) => localStorage.getItem(key), `desk/${code}`)) ?? '';

async function openWalls(page: Page, code: string, browser: Browser, baseURL: string): Promise<readonly Page[]> {
  const place: [string, string] = [`desk/${code}`, await tokenOf(page, code)];
  return Promise.all(WALLS.map((looks) => pageAt(`/desk/${code}/wall`, place, browser, { ...looks, baseURL })));
}

async function lookAtWalls(walls: readonly Page[], state: string): Promise<void> {
  for (const [i, wall] of variantsFor(state, [...walls.entries()])) {
    await look(wall, `class-wall-${state}`, WALLS[i]?.name ?? '');
  }
}

/** On the wall until the next step, whatever the plan says. */
const holdSeats = (page: Page) => page.getByRole('button', { name: /^(Seats|席位表)$/ }).click();

const TABS = ['teach', 'meetings', 'students', 'marks'] as const;
const goTo = (page: Page, tab: (typeof TABS)[number]) => page.getByRole('tab').nth(TABS.indexOf(tab)).click();

const press = (page: Page, name: RegExp) => page.getByRole('button', { name }).first().click();

test.use(NARROW);

test('a class’s screens pass the visual checks, from its opening to its records', async ({
  page,
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const options = { ...NARROW, baseURL: origin };
  const code = await openClass(page);
  await goTo(page, 'students');
  await lookAround(page, 'class-desk-empty', LOOKS);

  const students = await enterByName(origin, code);
  const stranger = await (await browser.newContext(options)).newPage();
  await stranger.goto(`/class/${code}`);
  await lookAround(stranger, 'class-enter', LOOKS);
  await stranger.context().close();
  const [ann, bo] = students;
  if (!ann || !bo) throw new Error('nobody came');
  const player = await pageFor(ann, code, browser, options);
  await lookAround(player, 'class-waiting', LOOKS);

  await goTo(page, 'teach');
  await page.getByRole('link', { name: /^(Seating|席位安排)$/ }).click();
  await press(page, /\(3\)|（3）/);
  await expect(page.getByRole('button', { name: /Ann/ })).toBeVisible();
  await lookAround(page, 'class-desk-seats', LOOKS);
  await page.getByRole('button', { name: /^Bo/ }).click();
  await lookAround(page, 'class-desk-menu', LOOKS);
  await page.keyboard.press('Escape');
  await lookAround(player, 'class-lobby', LOOKS);

  // Bo commands the red army, and the third one sits beside Ann; bots do the rest.
  const desk = new LiveStudent(origin, 'desk');
  await desk.request('enterClass', { code, token: await tokenOf(page, code) });
  const room = ann.desk.place?.room ?? '';
  const placed = async (student: string, role: 'red' | 'partner', seat: 'P1' | null) =>
    expect(
      await desk.request('teach', {
        id: `place-${student}-${role}`,
        command: { type: 'move', student, place: { room, seat, role } },
      }),
    ).toEqual({ ok: true });
  await placed(bo.desk.student, 'red', null);
  const third = students.at(-1);
  await placed(third?.desk.student ?? '', 'partner', 'P1');
  desk.close();
  const red = await pageFor(bo, code, browser, options);
  const partner = third && (await pageFor(third, code, browser, options));

  await goTo(page, 'teach');
  await planOneGame(page);
  await press(page, /Start games|开始对局/);
  await expect(player.getByRole('heading', { level: 1 })).toBeVisible();
  await press(page, /^更多控制$/);
  for (const option of ['more', '8']) await page.getByLabel('速度').selectOption(option);
  await expect(
    page
      .getByRole('listitem')
      .filter({ hasText: /knows|知道/ })
      .first(),
  ).toBeVisible();
  await page.getByLabel('速度').selectOption('1');
  await page.keyboard.press('Escape');
  await lookAround(page, 'class-rooms', LOOKS);
  await press(page, /^(Open room|打开房间)/);
  await lookAround(page, 'class-room', LOOKS);
  await lookAround(red, 'class-red', LOOKS);
  if (partner) await lookAround(partner, 'class-partner', LOOKS);
  await page.keyboard.press('Escape');

  await planDiscussion(page);
  await press(page, /Start discussion|开始讨论/);
  await startVote(page);
  await player
    .getByRole('list', { name: /^(Answers|选项)$/ })
    .getByRole('button')
    .first()
    .click();
  await lookAround(player, 'class-question', LOOKS);
  await lookAround(page, 'class-discuss', LOOKS);
  for (const stage of [/Talk it over|同桌讨论/, /Vote again|再次投票/, /Reveal to the class|向全班揭晓/])
    await press(page, stage);
  await expect(player.getByText(/^(The answer is|答案是)/)).toBeVisible();
  await lookAround(player, 'class-outcome', LOOKS);
  await goTo(page, 'meetings');
  await page.getByRole('heading', { name: /^(Games played|玩过的对局)$/ }).click();
  await page
    .getByLabel(/^(More: |更多：)/)
    .first()
    .click();
  await expect(page.getByRole('button', { name: /\(CSV\): |（CSV）：/ }).first()).toBeVisible();
  await lookAround(page, 'class-sessions', LOOKS);
  for (const one of [player, red, partner]) await one?.context().close();
});

test('the dashboard and the projector pass the visual checks at each step of a plan', async ({
  page,
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const code = await openClass(page);
  const walls = await openWalls(page, code, browser, origin);
  const [wall] = walls;
  if (!wall) throw new Error('no wall');
  /** Both walls show this by themselves; `words` are English. */
  const onWall = async (state: string, words: string | RegExp): Promise<void> => {
    await expect(wall.getByText(words).first()).toBeVisible();
    await lookAtWalls(walls, state);
  };
  await onWall('empty', 'No one has joined yet.');
  await lookAround(page, 'class-now-empty', LOOKS);
  await planOneGame(page);
  const strip = page.locator('.strip');
  await strip.click();
  await lookAround(page, 'class-plan-unfolded', LOOKS);
  await press(page, /^(Edit agenda|修改教案)$/);
  await lookAround(page, 'class-plan-editor', LOOKS);
  await page.keyboard.press('Escape');
  await strip.click();

  const [ann] = await enterByName(origin, code);
  if (!ann) throw new Error('nobody came');
  await onWall('code', '3 students are online');
  await lookAround(page, 'class-now-arrive', LOOKS);

  await press(page, /Next: Start games|下一步：开始对局/);
  await ann.enterRoom();
  await ann.until(() => ann.room?.game?.running === true, 'the game');
  await onWall('game', 'Agree on one attack time.');
  await expect(wall.getByRole('listitem').filter({ hasText: 'Room 1' })).toContainText('Ann');
  await lookAround(page, 'class-now-play', LOOKS);

  await press(page, /Wrap up|收尾/);
  await onWall('end', 'Key points');
  await lookAround(page, 'class-now-end', LOOKS);
  await page.locator('.strip').click();
  await holdSeats(page);
  await onWall('seats', 'Room 1');
});

test('every prepared slide and step passes the visual checks, and notes show only on the dashboard', async ({
  page,
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const code = await openClass(page);
  const walls = await openWalls(page, code, browser, origin);
  const [wall] = walls;
  if (!wall) throw new Error('no wall');
  const students = await enterByName(origin, code);

  await press(page, /Start briefing|开始讲解/);
  for (const [i, title] of ['The problem', 'Roles', 'Phase 1', 'Phase 2', 'A second', 'What this'].entries()) {
    await expect(wall.getByRole('heading', { name: title })).toBeVisible();
    for (let move = 1; move <= ([0, 0, 3, 2, 3][i] ?? 0); move += 1) {
      await useClicker(wall);
      await expect(wall.locator('ol[aria-live] > li')).toHaveCount(move);
    }
    await lookAtWalls(walls, `slide-${i + 1}`);
    await expect(wall.getByText(/Goal:|Say:|Tip:/)).toHaveCount(0);
    if (i === 4) await lookAround(page, 'class-now-brief', LOOKS);
    await useClicker(wall);
  }

  const current = page.locator('.strip b');
  for (const [state, name] of [
    ['warm-up', /Warm-up|热身/],
    ['battles', /Battles|战斗/],
    ['discuss', /Discussion|讨论/],
  ] as const) {
    await expect(current).toHaveText(name);
    if (state === 'warm-up') {
      await page.locator('.strip').click();
      await press(page, /^(Notes|提示)/);
    }
    await expect(page.getByText(/^(Say:|可以这样讲：)$/)).toBeVisible();
    await lookAround(page, `class-now-${state}`, LOOKS);
    if (state === 'battles') await setSpeed(page, 8);
    // A discussion takes several presses.
    await expect(async () => {
      if (name.test(await current.innerText())) await wall.keyboard.press('PageDown');
      await expect(current).not.toHaveText(name, { timeout: 3000 });
    }).toPass();
  }
  for (const state of ['ticket', 'key-points']) {
    await expect(wall.getByRole('heading', { name: state === 'ticket' ? 'Exit ticket' : 'Key points' })).toBeVisible();
    await expect(wall.getByRole('row', { name: 'general acceptor' })).toBeVisible();
    await lookAtWalls(walls, state);
    await useClicker(wall);
  }
  for (const one of students) one.close();
});
