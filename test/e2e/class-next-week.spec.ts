/** From one meeting's exit ticket to practice, and to the opening of the next meeting. */
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { LAPTOP, look, PHONE } from './support/look.ts';
import { laptopPicture } from './support/picture.ts';

const NAMES = 'Ada Ben Cem Dara Eli Fay Gus Hana Ivo Jun Kai Lea'.split(' ');
/** Every third student misses picking the time, and every fourth misses reporting. */
const errs = (i, concept) => (concept === 'choosing' && i % 3 === 0) || (concept === 'reporting' && i % 4 === 1);

test('the next meeting opens with what the last one’s exit ticket left to do @picture', async ({ page, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass();
  const ticket = { kind: 'ticket', minutes: 4, concepts: ['promising', 'reporting', 'choosing'] };
  await instructor.rule({
    type: 'set-steps',
    steps: [{ kind: 'arrive', minutes: 2 }, ticket, { kind: 'end', minutes: 2 }],
  });
  const students = NAMES.map((name) => new LiveStudent(baseURL, name));
  for (const [i, student] of students.entries()) await student.attend(code, NAMES[i]);
  await instructor.rule({ type: 'go', from: 0, to: 1 });
  for (const [i, student] of students.entries())
    for (let column = 0; column < 6; column += 1) {
      const study = (command) => student.request('study', { id: student.newId(), command });
      await study({ type: 'pose' });
      const { asked } = await instructor.request('ticketAnswers', { cell: { student: student.desk.student, column } });
      const { key, options, concept } = asked.question;
      const option = errs(i, concept) ? options.find(({ id }) => id !== key).id : key;
      await study({ type: 'pick', question: `ticket-1-${student.desk.student}-${column + 1}`, option });
    }
  await instructor.rule({ type: 'go', from: 1, to: 2 });

  await page.setViewportSize(LAPTOP);
  await page.addInitScript(([key, token]) => localStorage.setItem(key, token), [`desk/${code}`, instructor.token]);
  await page.goto(`/desk/${code}`);
  await page.getByRole('button', { name: 'Assign practice' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByText('4 students').click();
  await expect(
    dialog.getByRole('group', { name: 'Picking the time' }).getByRole('checkbox', { checked: true }),
  ).toHaveCount(4);
  await look(page, 'practice-form', 'laptop');
  await dialog.getByRole('button', { name: 'Assign', exact: true }).click();
  await expect.poll(() => students[3].desk.homework).toMatchObject([{ task: { concepts: ['choosing'] } }]);
  expect(students[2].desk.homework).toEqual([]);

  await instructor.rule({ type: 'next-meeting', from: 1 });
  const needs = page.getByRole('region', { name: 'Still needed after meeting 1' });
  await expect(needs).toContainText(/Picking the time\s+4 need work.*Reporting\s+3 got it wrong/s);
  await look(page, 'last-week-teach', 'laptop');
  await page.setViewportSize(PHONE);
  await look(page, 'last-week-teach', 'phone');
  await page.setViewportSize(LAPTOP);
  await page.goto(`/desk/${code}?tab=meetings&meeting=2`);
  const open = needs.getByRole('button', { name: 'Discuss the top two in meeting 2' });
  await expect(open).toBeVisible();
  await look(page, 'last-week', 'laptop');
  await laptopPicture('last-week', page);
  await open.click();
  await expect(open).toBeHidden();

  await instructor.rule({ type: 'go', from: 0, to: 1 });
  await expect.poll(() => instructor.desk.discussion?.question.concept).toBe('choosing');
  for (const one of [instructor, ...students]) one.close();
});
