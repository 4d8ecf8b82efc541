/** A latecomer, an idle student and a disconnected one: from their seats through the list of who needs help to their marks. */
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor, studentsAt } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { openInstructorLink, setSpeed, givePin } from './support/class.ts';
import { lookAround } from './support/look.ts';
import { Person } from './support/person.ts';

const steps = [
  { kind: 'arrive', minutes: null },
  { kind: 'missions', minutes: null, firstNight: 2 },
  { kind: 'end', minutes: null },
] as const;

test('the dashboard tells idle students from offline ones, and one press excuses a student from a game @ci', async ({
  browser,
  page,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = new LiveInstructor(origin, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const [gone] = await studentsAt({ origin }, code, 1);
  await instructor.rule({ type: 'set-steps', steps });
  await openInstructorLink(page, `/desk/${code}#${instructor.token}`);
  const late = await Person.arrive(browser, 'Lee', { viewport: { width: 390, height: 664 } });
  await late.page.goto('/');
  await late.page.getByLabel('Room or class code').fill(code);
  await late.page.getByLabel('Your name').fill(late.name);
  await instructor.rule({ type: 'go', from: 0, to: 1 });
  gone.close();
  await expect(page.getByRole('listitem', { name: 'Room 1' })).toContainText('Night 2');
  await instructor.rule({ type: 'hold-nights', on: true });
  await late.button('Join').click();
  await givePin(late.page);
  await expect(late.page.getByRole('toolbar', { name: /^The road/ })).toBeVisible();
  expect(instructor.desk.students.map(({ place }) => place?.role)).toEqual(['player', 'player']);

  const listed = page.getByRole('region', { name: 'Go and see' }).getByRole('listitem');
  await expect(listed.filter({ hasText: 'Student 1' })).toContainText('Is offline');
  await setSpeed(page, 8);
  await expect(listed.filter({ hasText: 'Lee' })).toContainText('Is idle');
  await instructor.rule({ type: 'go', from: 1, to: 2 });

  await page.getByRole('tab', { name: 'Marks' }).click();
  const dialog = page.getByRole('dialog');
  const openMark = (name: RegExp) => page.getByRole('row', { name }).locator('td button').first().click();
  await openMark(/Lee/);
  await expect(dialog).toContainText(/Idle\s*Connected for/);
  await page.keyboard.press('Escape');
  await openMark(/Student 1/);
  await expect(dialog).toContainText('Disconnected for');
  await dialog.getByRole('button', { name: 'Excuse: Game 1' }).press('Enter');
  await expect(dialog.getByRole('button', { name: 'Count again: Game 1' })).toBeFocused();
  await expect(dialog).toContainText(/Participation\s*Excused/);
  await lookAround(page, 'excused-activity');
  instructor.close();
  await late.page.context().close();
});
