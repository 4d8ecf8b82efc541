/** A class of forty-two is led through its plan by one button. The wall and every phone follow. */
import type { Page } from '@playwright/test';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { playRound } from '../support/live-round.ts';
import { expect, test } from './fixtures.ts';
import { attend, instructorAt, useClicker, openInstructorLink } from './support/class.ts';
import { look, PHONE } from './support/look.ts';
import type { Person } from './support/person.ts';
import { variantsFor } from './support/sample.ts';

const BROWSERS = 2;
const SIMULATED = 40;
/** Long ones, and short ones in other letters. */
const NAMES = ['Christophorus Maximilian', 'MaximilianTheFirstOfMany', 'Bernadette-Charlotte', '阿依古丽', '欧阳思远'];
const WALLS = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
  { width: 1024, height: 768 },
];
/** What a room came to, in whatever words. */
const OUTCOMES = /\d\d:00\b|undecided|stuck|broken|knows|\b[PA]\d\b/;

const next = (page: Page) => page.locator('.pace').getByRole('button').last();

async function lookAtWall(wall: Page, scene: string): Promise<void> {
  for (const size of WALLS) {
    await wall.setViewportSize(size);
    // The tiles measure their room in one frame, and take their size in the next.
    await wall.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await look(wall, `wall-${scene}`, `${size.width}`);
  }
}

test('an instructor leads a class through the default plan from a laptop and from a phone', async ({
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = new LiveInstructor(origin, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const link = `${origin}/desk/${code}#${instructor.token}`;
  const open = async (width: number, height: number, address = link) => {
    const page = await browser.newPage({ locale: 'en-US', viewport: { width, height }, baseURL: origin });
    await openInstructorLink(page, address);
    return page;
  };
  const desk = await open(1366, 768);
  const phone = await open(390, 844);
  const wall = await open(1024, 768, link.replace('#', '/wall#'));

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
    await expect(wall.getByRole('heading', { name: '42 students are online' })).toBeVisible();
    await lookAtWall(wall, '1-code');
    await expect(desk.getByRole('heading', { name: '42 students are online' })).toBeVisible();
  });

  await test.step('the phone starts all games, and the laptop puts the seats on the wall', async () => {
    await next(phone).click();
    for (const { page } of people) await expect(page.getByRole('button', { name: 'Menu' })).toBeVisible();
    await desk.getByRole('button', { name: 'Seats', exact: true }).click();
    await expect(wall.locator('footer')).toContainText('Find your name');
    await expect(wall.getByRole('listitem').filter({ hasText: 'Room 1' })).toContainText('Browser 1');
    await lookAtWall(wall, '2-seats');
    await desk.getByRole('button', { name: 'This step', exact: true }).click();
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

  await test.step('Back pauses the games, and Next resumes them', async () => {
    await phone.getByRole('button', { name: 'Back Arrival' }).click();
    await expect(first.page.getByText(/so your game is paused/)).toBeVisible();
    await desk.getByRole('button', { name: /^Next: Resume games/ }).click();
    await expect(first.page.getByText(/so your game is paused/)).toBeHidden();
  });

  await test.step('a jump to the end', async () => {
    await desk.getByRole('button', { name: /Wrap-up$/ }).click();
    await desk.getByRole('button', { name: 'Go to this step' }).click();
    await expect(wall.getByRole('heading', { name: 'Key points' })).toBeVisible();
    await lookAtWall(wall, '4-end');
    await expect(next(desk)).toContainText('End the meeting');
  });
  for (const one of [instructor, ...simulated]) one.close();
});

test('a double click takes one step, and a clicker moves forwards and back @ci', async ({ page, context, baseURL }) => {
  const instructor = await instructorAt(page);
  const student = new LiveStudent(baseURL ?? '', 'student');
  await student.attend(instructor.code, 'Ann');
  const wall = await context.newPage();
  await wall.goto(`/desk/${instructor.code}/wall`);

  await instructor.next('Start briefing').dblclick();
  await expect(instructor.next('Slide 2 of 6')).toBeEnabled();
  await expect(instructor.next('Slide 2 of 6')).toBeFocused();
  await page.getByRole('button', { name: /^Slide 5 / }).click();
  await expect(wall.getByRole('heading', { name: 'A second officer tries' })).toBeVisible();
  for (const [key, moves] of [
    ['ArrowDown', 1],
    [' ', 2],
    ['ArrowLeft', 1],
  ] as const) {
    await useClicker(wall, key);
    await expect(wall.locator('.slide ol[aria-live] > li')).toHaveCount(moves);
    await expect(page.locator('.slide ol[aria-live]').first().locator('li')).toHaveCount(moves);
  }

  await instructor.jumpTo('Battles');
  await student.enterRoom();
  await student.until(() => student.room?.game?.running === true, 'the game');
  await expect(instructor.next('Start discussion Ends')).toBeEnabled();
  await page.keyboard.press('PageUp');
  await student.until(() => student.room?.game?.running === false, 'the pause');
  expect(student.room?.phase).toBe('playing');
  student.close();
});

for (const locale of variantsFor('longest plan', ['en-US', 'zh-CN'])) {
  test(`the longest plan prints on one page, without the dashboard: ${locale}`, async ({ browser, baseURL }) => {
    const page = await browser.newPage({ locale, baseURL: baseURL ?? '' });
    await page.goto('/desk');
    await page.getByRole('button', { name: /^(Start a class|创建课堂)$/ }).click();
    await page.getByRole('button', { name: /90 (min|分钟)/ }).click();
    await page.getByRole('button', { name: /^(Read the agenda|查看教案)$/ }).click();
    await expect(page.getByRole('dialog')).toContainText('85–90');
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByRole('tablist')).toBeHidden();
    const pdf = await page.pdf({ format: 'Letter' });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
    // A dialog that is too long may be cut off rather than continued.
    const hidden = await page.getByRole('dialog').evaluate((sheet) => sheet.scrollHeight - sheet.clientHeight);
    expect(hidden).toBe(0);
    await page.close();
  });
}
