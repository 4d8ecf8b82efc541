/** An owner invites an assistant, whose change to a mark is signed, revokes the link, and deletes the class. */
import { expect, test } from './fixtures.ts';
import { besideDesk, instructorAt, openInstructorLink } from './support/class.ts';
import { lookAround, LOOKS } from './support/look.ts';
import { picture } from './support/picture.ts';

test('an assistant marks their own section until the link is revoked @picture', async ({ page, context }) => {
  const { code } = await instructorAt(page);
  await besideDesk(page, async (owner) => {
    const students = Object.entries({ Ada: 'Mon', Zeb: 'Tue' }).map(([name, section]) => ({
      name,
      section,
      id: null,
      email: null,
    }));
    await owner.request('roster', { students, only: false });
    await owner.teach({
      type: 'assign',
      task: { kind: 'questions', concepts: ['promising'], count: 3 },
      title: null,
      until: null,
    });
  });
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click();
  await page.getByRole('tab', { name: 'Settings' }).click();
  await press('Add a colleague');
  await page.getByLabel('Colleague’s name').fill('Tam');
  await page.getByLabel('May change marks').check();
  await page.getByRole('checkbox', { name: 'Mon' }).check();
  await picture('team', page.getByRole('dialog'));
  await lookAround(page, 'team-invite', LOOKS.toReversed());
  await press('Create their link');
  const link = await page.getByLabel('Colleague’s link').inputValue();
  await page.keyboard.press('Escape');

  // This is the owner's browser, which must stay the owner's.
  const tam = await context.newPage();
  await openInstructorLink(tam, link);
  await tam.getByRole('tab', { name: 'Students' }).click();
  await expect(tam.getByRole('rowheader', { name: 'Ada' })).toBeVisible();
  await tam.getByRole('button', { name: 'More about students' }).click();
  await expect(tam.getByText(/Zeb|Add students|Personal links/)).toHaveCount(0);
  await tam.getByRole('tab', { name: 'Settings' }).click();
  await expect(tam.getByRole('heading', { level: 2 })).toHaveText(['Your role']);
  await tam.getByRole('tab', { name: 'Marks' }).click();
  const cell = tam.getByRole('grid').locator('td button');
  await cell.click();
  await tam.getByText('Change or excuse').click();
  await tam.getByRole('dialog').getByRole('textbox').first().fill('80');
  await tam.keyboard.press('Enter');
  await expect(cell).toContainText('80');
  await cell.click();
  await expect(tam.getByRole('listitem').filter({ hasText: 'set to 80' })).toContainText('Tam');

  await press('Manage');
  await press('Revoke link');
  await press(/^Revoke it/);
  await expect(tam.getByText('This link no longer works')).toBeVisible();

  await page.getByLabel(/to confirm/).fill(code);
  await press('Delete permanently');
  await expect(page).toHaveURL('/');
});
