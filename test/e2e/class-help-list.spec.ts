/** A class that only plays: a raised hand, a mistake that outlasts its battle, a paused room, and the ending. */
import { io } from 'socket.io-client';
import { newToken } from '#server/system/random-ids.ts';
import { BATTLE_AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { SimulatedStudent } from '#shared/simulation/student.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend, instructorAt, openInstructorLink, setSpeed, givePin } from './support/class.ts';
import { change, LAPTOP, look, lookAround, LOOKS } from './support/look.ts';
import { Person } from './support/person.ts';

const NAMES = 'Ada Ben Cem Dara Eli Fay Gus Hana Ivo Jun Kai'.split(' ');

/** Students who refuse every letter until the referee stops them. Returns the function that ends them. */
function refusers(origin, code) {
  const sockets = NAMES.map(() => io(origin, { auth: { version: WIRE_VERSION }, forceNew: true }));
  const students = NAMES.map((name, i) => {
    const options = { code, name, token: newToken(), habit: 'refuses', seed: name, pace: () => [100, 300] };
    return new SimulatedStudent(PROTOCOLS.filter(isTeachable), sockets[i], options);
  });
  const timer = setInterval(() => students.forEach((one) => void one.tick(Date.now())), 200);
  return () => {
    clearInterval(timer);
    for (const socket of sockets) socket.close();
  };
}

test('the help list has a raised hand and an earlier mistake until they are dealt with, and a room waits', async ({
  browser,
  page,
  baseURL,
}) => {
  test.slow();
  page.setDefaultTimeout(20_000);
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  await instructor.rule({ type: 'set-steps', steps: BATTLE_AGENDAS[50] });
  await page.setViewportSize(LAPTOP);
  await openInstructorLink(page, `/desk/${code}#${instructor.token}`);
  const stop = refusers(baseURL, code);
  await expect.poll(() => instructor.desk.students.length).toBe(NAMES.length);
  await page.getByRole('button', { name: 'Start a battle' }).click();
  await expect(page.getByRole('listitem', { name: 'Room 2' })).toContainText('Battle 1');

  await page.getByRole('listitem', { name: 'Room 1' }).getByRole('heading').getByRole('button').click();
  await page.getByRole('button', { name: /^Pause after this game/ }).click();
  await look(page, 'help-room', 'laptop');
  await page.keyboard.press('Escape');
  await setSpeed(page, 8);
  const room = page.getByRole('listitem', { name: 'Room 1' });
  await expect(room).toContainText('Paused', { timeout: 120_000 });
  await expect(page.getByRole('listitem', { name: 'Room 2' })).toContainText(/Battle [2-9]/, { timeout: 120_000 });
  await expect(room).toContainText('Battle 1');
  await page.reload();
  await expect(
    page.getByRole('listitem', { name: 'Room 2' }).getByRole('button', { name: /^Battle 1: / }),
  ).toBeVisible();
  await instructor.rule({ type: 'hold-nights', on: true });

  const lee = await Person.arrive(browser, 'Lee', { viewport: { width: 360, height: 640 } });
  await lee.page.goto('/');
  await lee.page.getByLabel('Room or class code').fill(code);
  await lee.page.getByLabel('Your name').fill(lee.name);
  await lee.button('Join').click();
  await givePin(lee.page);
  await lee.button('Raise your hand').click();
  await expect(lee.button('Raise your hand')).toHaveAttribute('aria-pressed', 'true');
  await look(lee.page, 'hand-up', 'phone');

  const listed = page.getByRole('region', { name: 'Go and see' }).getByRole('listitem');
  const dialog = page.getByRole('dialog').last();
  await expect(listed.first()).toContainText(/Lee.*Hand up/s);
  await lookAround(page, 'help-list');
  await change(page, LOOKS[0]);
  await listed.first().getByRole('button').click();
  await dialog.getByRole('button', { name: 'Dealt with' }).click();
  await expect(lee.button('Raise your hand')).toHaveAttribute('aria-pressed', 'false');

  await listed.filter({ hasText: 'Earlier:' }).first().getByRole('button').click();
  await look(page, 'help-visit', 'laptop');
  await dialog.getByRole('button', { name: 'Moves and answers' }).click();
  await expect(dialog).toContainText('Needs work');
  await lookAround(page, 'student-work');
  await change(page, LOOKS[0]);
  await expect(dialog.getByRole('button', { name: 'Replay this moment' }).first()).toBeVisible();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');

  await room.getByRole('button', { name: /^Resume/ }).click();
  await expect(room).toContainText('Battle 2');
  await lookAround(lee.page, 'hand-at-verdict');
  await change(lee.page, LOOKS[1]);

  await instructor.rule({ type: 'go', from: 1, to: 3 });
  await expect(page.getByText(/\d+ games played/)).toBeVisible();
  await expect(page.getByRole('button', { name: /^Assign/ })).toBeHidden();
  await expect(lee.page.getByText(/^The class \d+,/)).toBeVisible();
  await expect(lee.page.getByText('Your marks', { exact: true })).toBeHidden();
  await look(page, 'only-play-ending', 'laptop');
  await look(lee.page, 'only-play-ending', 'phone');
  stop();
  instructor.close();
  await lee.page.context().close();
});

test('a hand that goes up before the meeting is named, gets a hint, and stays up while its phone sleeps', async ({
  browser,
  page,
}) => {
  const instructor = await instructorAt(page);
  const lee = await attend(browser, instructor.code, 'Lee');
  await lee.button('Raise your hand').click();
  const listed = page.getByRole('region', { name: 'Go and see' }).getByRole('listitem');
  await expect(listed).toContainText(/Lee.*Hand up/s);
  await listed.getByRole('button').click();
  await page.getByLabel('Your hint:').fill('We begin in a minute.');
  await page.keyboard.press('Enter');
  await expect(lee.page.getByText('“We begin in a minute.”')).toBeVisible();
  await page.keyboard.press('Escape');

  await lee.page.context().close();
  await expect(listed).toContainText('Asked for you, and is offline now.');
  await instructor.next('Start briefing').click();
  await expect(page.getByRole('heading', { name: 'Briefing' })).toBeVisible();
  await expect(listed).toContainText(/Lee.*Hand up/s);
  await expect(page.getByRole('img', { name: '1 hand up' })).toBeVisible();
});
