/** A class of forty-two is led through its plan by one button. The wall and every phone follow. */
import type { Page } from '@playwright/test';
import { CLASS_DEFAULTS } from '../../shared/class/state.ts';
import type { Seat } from '../../shared/game/seats.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { playRound } from '../support/live-round.ts';
import { expect, test } from './fixtures.ts';
import { attend, inLastOrders, setSpeed } from './table/class.ts';
import { look, PHONE } from './table/look.ts';
import type { Person } from './table/person.ts';

const BROWSERS = 12;
const SIMULATED = 30;
/** Long ones, and short ones in other letters. */
const NAMES = ['Christophorus Maximilian', 'MaximilianTheFirstOfMany', 'Bernadette-Charlotte', '阿依古丽', '欧阳思远'];
const WALLS = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
];
/** What a room came to, in whatever words. */
const OUTCOMES = /\d\d:00\b|undecided|stuck|broken|knows|\b[PA]\d\b/;

const next = (page: Page) => page.locator('.next').getByRole('button').last();

async function lookAtWall(wall: Page, scene: string): Promise<void> {
  for (const size of WALLS) {
    await wall.setViewportSize(size);
    await look(wall, `wall-${scene}`, `${size.width}`);
  }
}

test('the plan of a class that has set none, by the next button alone, from a laptop and from a phone @long', async ({
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = new LiveInstructor(origin, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const link = `${origin}/desk/${code}#${instructor.token}`;
  const open = async (width: number, height: number, address = link) => {
    const page = await browser.newPage({ locale: 'en-US', viewport: { width, height }, baseURL: origin });
    await page.goto(address);
    return page;
  };
  const [desk, phone, wall] = [
    await open(1366, 768),
    await open(390, 844),
    await open(1024, 768, link.replace('#', '/wall#')),
  ] as const;

  // Who comes first is seated first: officers.
  const people: Person[] = [];
  for (let i = 1; i <= BROWSERS; i += 1)
    people.push(await attend(browser, code, `Browser ${i}`, { baseURL: origin, viewport: PHONE }));
  const simulated = Array.from({ length: SIMULATED }, (_, i) => new LiveStudent(origin, `simulated ${i + 1}`));
  for (const [i, student] of simulated.entries()) {
    expect(await student.attend(code, NAMES[i] ?? `Student ${i + 1}`)).toMatchObject({ ok: true });
  }
  const [first] = people;
  if (first === undefined) throw new Error('nobody came');

  await test.step('everybody is on the wall', async () => {
    await expect(wall.getByRole('heading', { name: '42 students have joined' })).toBeVisible();
    await lookAtWall(wall, '1-code');
    await expect(desk.getByRole('heading', { name: '42 of 42 present' })).toBeVisible();
  });

  await test.step('the phone seats everyone: the wall and each phone say the same place', async () => {
    await next(phone).click();
    await expect(first.page.getByRole('heading', { name: /^Room \d$/, level: 1 })).toBeVisible();
    const room = await first.page.getByRole('heading', { level: 1 }).innerText();
    await expect(wall.getByRole('row', { name: new RegExp(`^${room}.*Browser 1\\b`) })).toBeVisible();
    await lookAtWall(wall, '2-seats');
  });

  await test.step('the laptop begins all games', async () => {
    await next(desk).click();
    for (const { page } of people) await expect(page.getByRole('button', { name: 'Menu' })).toBeVisible();
    await expect(wall.getByText('Agree on one attack time.')).toBeVisible();
  });

  await test.step('a time is chosen in one room, and the wall says nothing of it', async () => {
    const [room = ''] = instructor.desk.rooms;
    await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0, beside: true });
    await instructor.request('arrange', { id: instructor.newId(), room, command: { type: 'speed', speed: 8 } });
    const inRoom = simulated.filter((one) => one.desk.place?.room === room);
    for (const one of inRoom) await one.enterRoom();
    const at = (seat: Seat): LiveStudent => {
      const one = inRoom.find(({ desk: { place } }) => place?.seat === seat);
      if (one === undefined) throw new Error(`nobody at ${seat}`);
      return one;
    };
    await playRound({ at }, 'P3', 3, '08:00');
    expect(await wall.locator('body').innerText()).not.toMatch(OUTCOMES);
    await lookAtWall(wall, '3-game');
  });

  await test.step('the last orders, with the time that is left', async () => {
    const call = () => next(phone).click();
    await inLastOrders(desk, call, async () => {
      for (const page of [wall, desk, phone]) await expect(page.getByText(/Last orders/).first()).toBeVisible();
      await expect(wall.getByRole('timer')).toHaveText(/^\d+ s$/);
      expect(await wall.locator('body').innerText()).not.toMatch(OUTCOMES);
      await lookAtWall(wall, '5-last-orders');
    });
    await setSpeed(desk, 8);
  });

  await test.step('looking back: the best game is on the wall without another press', async () => {
    await expect(wall.getByText(/^Room \d$/)).toBeVisible();
    await expect(wall.getByRole('heading', { level: 1 })).toBeVisible();
    await expect(first.page.getByText('You’re following along.').first()).toBeVisible();
    await lookAtWall(wall, '6-replay');
    await setSpeed(desk, 1);
  });

  await test.step('the second game, and to the end', async () => {
    for (const [does, scene] of [
      ['Start game', /Agree on one attack time/],
      ['Start debrief', /Class debrief/],
      ['Wrap up', /Well played/],
    ] as const) {
      if (does === 'Start debrief') await setSpeed(desk, 8);
      // The wall may show a step before the desk does. Until then the button still asks for that same step.
      await expect(next(desk).locator('b').first()).toContainText(does);
      await next(desk).click();
      await expect(next(desk).locator('b').first()).not.toContainText(does);
      await expect(wall.getByText(scene).first()).toBeVisible();
    }
    await lookAtWall(wall, '7-end');
    await expect(desk.getByRole('heading', { name: /^(Grades|Marks)/ }).first()).toBeVisible();
    await expect(next(desk)).toContainText('View results');
  });
  for (const one of [instructor, ...simulated]) one.close();
});

test('from the home page to a running game: two presses', async ({ page, baseURL }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Start a class' }).click();
  await expect(page.getByText('Open the projector view so students can see')).toBeVisible();
  const student = new LiveStudent(baseURL ?? '', 'student');
  await student.attend(new URL(page.url()).pathname.slice('/desk/'.length), 'Ann');
  await page.getByRole('button', { name: 'Skip to missions' }).click();
  await student.enterRoom();
  await student.until(() => student.room?.phase === 'playing', 'the game');
  expect(student.room?.campaign?.night).toBe(1);
  student.close();
});

for (const locale of ['en-US', 'zh-CN']) {
  test(`the longest plan prints on one page, without the dashboard: ${locale}`, async ({ browser, baseURL }) => {
    const page = await browser.newPage({ locale, baseURL: baseURL ?? '' });
    await page.goto('/');
    await page.getByRole('button', { name: /^(Start a class|创建课堂)$/ }).click();
    await page.getByRole('button', { name: /90 (min|分钟)/ }).click();
    await page.getByRole('button', { name: /print the whole plan|打印完整教案/ }).click();
    await expect(page.getByRole('dialog')).toContainText('85–90');
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.rail')).toBeHidden();
    const pdf = await page.pdf({ format: 'Letter' });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
    // A dialog that is too long may be cut off rather than continued.
    const hidden = await page.getByRole('dialog').evaluate((sheet) => sheet.scrollHeight - sheet.clientHeight);
    expect(hidden).toBe(0);
    await page.close();
  });
}
