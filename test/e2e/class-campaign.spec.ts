/** A class's campaign on the students' phones, the dashboard and the projector. */
import { AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { besideDesk, attend, instructorAt, setSpeed, openInstructorLink, givePin } from './support/class.ts';
import { look, lookAround, PHONE } from './support/look.ts';
import { Person } from './support/person.ts';

const steps = (['arrive', 'missions', 'end'] as const).map((kind) => ({ kind, minutes: 10 }));
const TO_MISSIONS = { type: 'go', from: 0, to: 1 } as const;

test('each class meeting starts the campaign of its own protocol, when Paxos and two-phase commit alternate', async ({
  browser,
  baseURL: origin,
}) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const { page } = await attend(browser, code, 'Ann', { baseURL, viewport: PHONE });
  const paxos = page.getByRole('button', { name: /^Citadel/ });
  const commit = page.getByText('Night 1/4');
  for (const [i, protocol] of ['paxos', 'two-phase-commit', 'paxos'].entries()) {
    if (i > 0) await instructor.rule({ type: 'next-meeting', from: i });
    await instructor.rule({ type: 'set-steps', steps, protocol });
    // A fresh page has loaded nothing of the protocol yet.
    await page.reload();
    await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
    await instructor.rule(TO_MISSIONS);
    const [own, other] = protocol === 'paxos' ? [paxos, commit] : [commit, paxos];
    await expect(own.or(other).first()).toBeVisible();
    expect(await other.count()).toBe(0);
  }
  instructor.close();
  await page.context().close();
});

test('the dashboard and projector show each room’s campaign progress, and a latecomer is seated with classmates', async ({
  browser,
  page,
  baseURL: origin,
}) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const student = await attend(browser, code, 'Ann', { baseURL, viewport: PHONE });
  const others = Array.from({ length: 11 }, (_, i) => new LiveStudent(baseURL, `student ${i}`));
  for (const [i, other] of others.entries()) await other.attend(code, `Student ${i}`);
  await instructor.rule({ type: 'set-steps', steps });
  await instructor.rule(TO_MISSIONS);
  const [first = '', second = ''] = instructor.desk.rooms;
  const command = async (room: string, type: 'pause' | 'end'): Promise<void> => {
    await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0 });
    await expect
      .poll(() => instructor.request('act', { id: instructor.newId(), room, command: { type } }))
      .toMatchObject({ ok: true });
  };
  // Bots cover for the scripted students, and would take forts while a slow machine looks at the pages.
  for (const room of [first, second]) await command(room, 'pause');
  await expect(student.page.getByText('Night 1/5')).toBeVisible();
  await look(student.page, 'mission', 'student');
  const late = await Person.arrive(browser, 'Lee', { viewport: PHONE });
  await late.page.goto('/');
  await late.page.getByLabel('Room or class code').fill(code);
  await late.page.getByLabel('Your name').fill(late.name);
  await late.button('Join').click();
  await givePin(late.page);
  await expect(late.page.getByText('You’ll get a seat of your own in the next game.')).toBeVisible();
  await look(late.page, 'mission', 'latecomer');

  await command(first, 'end');
  for (const one of [student, late]) {
    // Ready is offered once the next night's picture has been seen.
    await one.page.getByRole('heading', { name: 'Night 2: The long road' }).evaluate((title) => title.scrollIntoView());
    await one.button('Ready').click();
  }
  await expect(late.page.getByText('Night 2/5')).toBeVisible();
  await command(first, 'pause');
  await expect(late.page.getByRole('toolbar', { name: /^The road/ })).toBeVisible();

  await openInstructorLink(page, `/desk/${code}#${instructor.token}`);
  await expect(page.getByText('Let them play two nights')).toBeVisible();
  const card = page.getByRole('listitem', { name: 'Room 1' });
  await expect(card).toContainText('Night 2: The long road');
  await expect(card.getByRole('img', { name: '0 of 3 stars so far' })).toBeVisible();
  await expect(card.getByRole('group', { name: 'All forts' }).getByRole('img')).toHaveCount(12);
  await page.goto(`/desk/${code}/wall`);
  await expect(page.getByRole('listitem').filter({ hasText: /Room/ })).toHaveText([
    /^1\s*Room 1 0 forts ☆☆☆ .*Lee/s,
    /^Room 2\s+Night 1\/5/,
  ]);
  await look(page, 'mission', 'projector');
  await page.goto(`/desk/${code}`);
  await expect(card).toContainText('of 12 forts');
  await lookAround(page, 'mission-dashboard');
  for (const one of [instructor, ...others]) one.close();
  for (const one of [student, late]) await one.page.context().close();
});

test('a rehearsal plays the march at the chosen pace, and its nights can be discussed, debriefed and replayed', async ({
  page,
  context,
}) => {
  const instructor = await instructorAt(page);
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps: AGENDAS[50] }));
  await expect(page.getByRole('region', { name: 'Teach a meeting' })).toContainText('Nights');
  await instructor.button(/^Rehearse$/).click();
  await expect(page.getByText('Student 11', { exact: true })).toBeVisible();
  await instructor.editPlan();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /Nights/ })
    .first()
    .click();
  await page.getByText('No clock', { exact: true }).click();
  await look(page, 'march', 'pace');
  await instructor.button('Save agenda').click();
  await instructor.jumpTo('Nights');
  const card = page.getByRole('listitem', { name: 'Room 1' });
  await expect(card).toContainText('of 4 forts');
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect(card).toBeInViewport({ ratio: 1 });
  await instructor.opener(1).click();
  for (const name of ['All rooms', /^Ash/, /^Command the red army/])
    await expect(instructor.button(name)).toBeInViewport({ ratio: 1 });
  await instructor.button('All rooms').click();
  await setSpeed(page, 8);
  await expect(card.getByRole('img', { name: /taken/ }).first()).toBeVisible();
  await look(page, 'march', 'cards');
  const wall = await context.newPage();
  await wall.goto(`${new URL(page.url()).pathname}/wall`);
  await expect(wall.getByRole('heading', { name: /^Take the forts/ })).toBeVisible();
  await expect(wall.getByRole('figure', { name: /leads/ }).getByRole('img', { name: /^Ash/ })).toBeInViewport();

  const next = instructor.next('');
  await next.click();
  await expect(page.getByText(/night 1, fort \d/).first()).toBeVisible();
  await look(page, 'march', 'shortlist');

  await next.click();
  await instructor.button('Show what led here').click();
  await expect(wall.locator('.screen svg').first()).toBeVisible();
  await look(wall, 'march', 'film');
  // No debrief opens while a question's answer is hidden.
  await instructor.jumpTo('Exit ticket');
  await expect(instructor.plan.locator('[aria-current=step]')).toContainText('Exit ticket');

  await page.getByRole('tab', { name: 'Meetings' }).click();
  await page
    .getByRole('main')
    .getByRole('button', { name: /^Meeting 1/ })
    .click();
  const game = page.getByRole('region', { name: /^Room \d, night \d/ });
  await game.getByRole('combobox', { name: 'Fort' }).selectOption({ index: 0 });
  await expect(game.locator('.board')).toBeVisible();
  await look(page, 'march', 'recap');
  await instructor.button('Present this game').click();
  await expect(wall.getByRole('heading', { name: /· Room \d/ })).toBeVisible();
  await page.goBack();
  await instructor.button('Full replay').click();
  await expect(page).toHaveURL(/\/replay\//);
  await expect(page.getByRole('combobox', { name: 'Fort' })).toBeVisible();
});
