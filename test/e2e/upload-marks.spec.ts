import { expect, test } from './fixtures.ts';
import { besideDesk, instructorAt } from './support/class.ts';
import { look } from './support/look.ts';
import { picture } from './support/picture.ts';

test('lab marks are previewed, uploaded again without losing an override, renamed and removed @picture', async ({
  page,
}) => {
  const instructor = await instructorAt(page);
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const cells = page.getByRole('gridcell').getByRole('button');
  await besideDesk(page, (desk) =>
    desk.request('roster', { names: ['Ann Wu', 'Bo Lee', 'Cy Oz', 'Di Ma', 'Ed Ng'], only: false }),
  );
  await instructor.tab('Marks');
  await press('Upload marks');
  const buffer = Buffer.from('Name;Lab /10\nAnn Wu;7,5\nBo Lee;4\nBo Lee;6\nCyrus;9\nDi Ma;11\nEd Ng;Missing');
  await page.getByLabel(/^Choose a file/).setInputFiles({ name: 'lab.csv', mimeType: 'text/csv', buffer });
  await expect(page.getByText('2 students get a mark. 3 rows are skipped.')).toBeVisible();
  await expect(page.getByText('7.5 of 10 → 75%')).toBeVisible();
  await page.getByText('Keep the bonus').click();
  await expect(page.getByRole('button', { name: 'Save 2 marks' })).toBeDisabled();
  await page
    .getByRole('group', { name: /^What does “Missing”/ })
    .getByText('Count as 0')
    .click();
  await look(page, 'upload-preview', 'phone');
  await picture('upload-marks', page.getByRole('dialog'));
  await press(/^Use this row.*4/);
  await press(/^Choose the student.*5/);
  await page.getByLabel(/^Choose the student/).selectOption({ label: 'Cy Oz' });
  await press('Save 5 marks');
  await expect(cells).toHaveText(['75', '60', '90', '110', '0']);

  await press(/^75/);
  await page.getByLabel(/^Override/).fill('16,5/20');
  await press(/^Save$/);
  await press('Upload again');
  await page.getByLabel(/^Paste or choose/).fill('Ann Wu\t5\nDi Ma\t100%');
  await press('Out of 10, as before');
  await expect(page.getByText('the override of 82.5 stays')).toBeVisible();
  await press('Save 2 marks');
  await expect(cells).toHaveText([/82.5\s+was 50/, '60', '90', '100', '0']);
  await press(/^82.5/);
  await expect(page.getByRole('listitem').filter({ hasText: 'set to' })).toHaveText(/Mark set to 82.5(?!.*set to)/);
  await page.keyboard.press('Escape');

  await press('Column settings');
  await page.getByLabel('Column name').fill('Paxos lab');
  await page.getByLabel(/^Weight/).fill('2,5');
  await page.getByLabel('Marks are out of').fill('12');
  await expect(page.getByText('9 of 12 → 75%')).toBeVisible();
  await press(/^Save$/);
  await expect(cells).toHaveText([/82.5/, '50', '75', '100', '0']);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Paxos lab' })).toBeFocused();
  await press('Back to the gradebook');
  await expect(page.getByRole('columnheader').last()).toContainText('counts × 2.5');
  await press('Paxos lab');
  await press('Column settings');
  await press('Remove column');
  await page.getByRole('button', { name: /^Yes, delete/ }).press('Enter');
  await expect(page.getByRole('grid')).toBeHidden();
});
