/** An instructor rehearses alone, with simulated students. */
import type { Page } from '@playwright/test';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt } from './support/class.ts';

test.use({ locale: 'en-US' });

const titleWith = (code: string): RegExp => new RegExp(`${code.slice(0, 3)}.?${code.slice(3)}`);

test('a rehearsal has simulated students and a Rehearsal badge, and the projector switches to it and back @ci', async ({
  page,
  context,
  browser,
}) => {
  const instructor = await instructorAt(page);
  const real = instructor.code;
  const wall = await context.newPage();
  await wall.goto(`/desk/${real}/wall`);
  const badge = (at: Page) => at.getByRole('note').filter({ hasText: 'Rehearsal' });
  await expect(wall).toHaveTitle(titleWith(real));

  await instructor.button(/^Rehearse$/).click();
  await expect(page.getByText('This is a rehearsal.')).toBeVisible();
  const code = new URL(page.url()).pathname.slice('/desk/'.length);
  await expect(badge(wall)).toBeVisible();
  await expect(wall).toHaveTitle(titleWith(code));
  await expect(page.getByText('Student 3', { exact: true })).toBeVisible();
  await page.reload();
  await wall.goto(`/desk/${code}/wall`);
  await expect(badge(wall)).toBeVisible();
  const { page: phone } = await attend(browser, code, 'Ms Wu');
  await expect(badge(phone)).toBeVisible();
  await expect(page.getByText('Student 11', { exact: true })).toBeVisible();
  await expect(page.getByText('Student 1 (2)')).toHaveCount(0);

  await instructor.next('Start briefing').click();
  await instructor.button(/^Notes/).click();
  await instructor.button('Edit notes').click();
  await page.getByRole('textbox', { name: /^Notes/ }).fill('Open the windows.');
  await instructor.button('Discard changes').click();
  await expect(instructor.button('Discard what you typed?')).toBeVisible();
  await instructor.button('Save notes').click();
  await expect(instructor.button('Edit notes')).toBeVisible();
  await expect(instructor.plan.getByText('Open the windows.')).toBeVisible();

  await instructor.button('End rehearsal').press('Enter');
  await expect(page).toHaveURL(`/desk/${real}`);
  await expect(page.getByText('The editor has changes that you haven’t saved.').first()).toBeVisible();
  await instructor.editPlan();
  await instructor.button('Save agenda').click();
  await instructor.button('Read the agenda').click();
  await expect(page.getByRole('dialog')).toContainText('Open the windows.');
  await page.keyboard.press('Escape');
  await expect(instructor.button(/^Rehearse$/)).toBeVisible();
  await expect(page.getByText('Student 1', { exact: true })).toHaveCount(0);
  await expect(wall).toHaveTitle(titleWith(real));
  await expect(badge(wall)).toHaveCount(0);
  await expect(phone.getByRole('heading', { name: 'This rehearsal has ended' })).toBeVisible();
});

test('a rehearsal gets the custom lessons in its plan, and closing it returns the projector to the real class', async ({
  page,
  context,
}) => {
  const instructor = await instructorAt(page);
  await besideDesk(page, async (desk) => {
    await desk.rule({ type: 'keep-lesson', lesson: { ...oneOfficer, id: 'our-own' } });
    const play = { kind: 'play', minutes: null, lesson: 'our-own', title: 'Our game' } as const;
    await desk.rule({ type: 'set-steps', steps: [...desk.desk.agenda.steps, play] });
  });
  await expect(page.getByText('Our game').first()).toBeAttached();
  const wall = await context.newPage();
  await wall.goto(`/desk/${instructor.code}/wall`);
  await instructor.button(/^Rehearse$/).click();
  await expect(wall.getByRole('note')).toHaveText('Rehearsal');
  await besideDesk(page, (desk) => {
    expect(desk.desk.lessons.map(({ id }) => id)).toEqual(['our-own']);
    expect(desk.desk.agenda.steps.at(-1)).toMatchObject({ title: 'Our game' });
    return Promise.resolve();
  });
  await page.close();
  await expect(wall).toHaveTitle(titleWith(instructor.code));
});

test('one press opens the demo dashboard, which leads to a real class, whose own demo uses the class’s protocol @ci', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'See a live dashboard' }).click();
  await expect(page.getByRole('button', { name: /^Open room \d/ }).first()).toBeInViewport();
  await page.getByRole('button', { name: 'Start a real class' }).click();
  await expect(page.getByRole('button', { name: 'Rehearse' })).toBeInViewport();
  await page.getByLabel('Protocol of this meeting').selectOption('Two-phase commit');
  await expect(page.getByRole('button', { name: '20 min' })).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: 'See a live dashboard' }).click();
  await expect(page.getByRole('button', { name: /^Open room \d.* in doubt/ }).first()).toBeVisible();
});
