/** One student on two devices and under two names. */
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt } from './support/class.ts';
import { look } from './support/look.ts';

test('a personal link signs in on two devices, and a nickname is merged with a roster entry and unmerged @ci', async ({
  page,
  browser,
}) => {
  const instructor = await instructorAt(page);
  const { code } = instructor;
  let secret = '';
  await besideDesk(page, async (desk) => {
    await desk.request('roster', { students: [{ name: 'Robert Lee', id: '0012', email: null }], only: false });
    await desk.rule({ type: 'assign', lesson: 'one-officer', own: false, title: null, until: null });
    const reply = await desk.request('links', {});
    secret = reply.ok ? (reply.links[0]?.link ?? '') : '';
  });
  const { page: phone } = await attend(browser, code, 'Rob', { viewport: { width: 390, height: 664 } });

  await instructor.tab('Students');
  await instructor.button(/^Rob not on/).click();
  await page.getByText('Student record').click();
  await instructor.button('Merge with…').click();
  await instructor.button('Robert Lee · 0012').click();
  await instructor.button(/^Merge$/).click();
  await expect(page.getByRole('complementary', { name: 'Robert Lee' })).toContainText('Merged with Rob');
  await look(page, 'student-record', 'laptop-light-en');
  await instructor.button('Undo merge').click();
  await expect(page.getByRole('complementary', { name: 'Rob', exact: true })).toContainText('Not on the roster');

  // The phone has the class open already. The instructor's browser is the second device.
  await phone.goto(`/class/${code}#${secret}`);
  await phone.getByRole('button', { name: 'Sign in as Robert Lee' }).click();
  await expect(phone.getByRole('main')).toContainText('You’ve joined as Robert Lee');
  await expect(phone).toHaveURL(`/class/${code}`);
  await page.goto(`/class/${code}/assignment/1#${secret}`);
  await instructor.button('Sign in as Robert Lee').click();
  await expect(page.getByRole('main')).toContainText('You’ve joined as Robert Lee');
  await phone.getByRole('main').getByRole('button', { name: 'My marks' }).click();
  await expect(phone.getByRole('dialog').getByRole('link', { name: 'Open homework' })).toBeVisible();
});
