/** The stubborn officer, played by a person in the saboteur's seat, with nothing but what the page offers. */
import { expect, test } from './fixtures.ts';
import { recordGame, rightOption, startLesson, verdictOn } from './support/lesson.ts';
import { announce, ask, propose } from './support/officer.ts';
import { Person } from './support/person.ts';

const NOT_TOLERATED = 'These rules are called Paxos.';

test.use({ locale: 'en-US' });

test('an officer secretly told to ignore reports breaks agreement, and the verdict names them and the rule', async ({
  page,
}) => {
  const saboteur = new Person(page, 'Player');
  await recordGame(page);
  await startLesson(page, 'stubborn-officer');
  await saboteur.atTable('P1');
  const secret = page.locator('.seat').getByText('For your eyes only');
  await expect(secret).toContainText('For your eyes only: send 06:00, whatever the generals report.');

  await ask(saboteur, 3);
  // By the rules it would be 07:00.
  await expect(secret).toContainText('send 06:00, even though general 2 reported 07:00');
  await expect(saboteur.cell(3, 'A1')).toContainText('reports #1 06:00');
  await expect(page.getByRole('dialog')).toBeVisible();
  await (await rightOption(page)).click();
  await saboteur.button('Continue').click();
  await propose(saboteur, 3, '06:00');
  await announce(saboteur, 3, '06:00');
  await saboteur.move(saboteur.stamp('Attack at 06:00'));

  await expect(verdictOn(page)).toBeVisible();
  await expect(page.getByRole('heading', { name: 'One broken rule, two different attack times' })).toBeVisible();
  const debrief = page.getByRole('region', { name: 'All goals reached' });
  for (const goal of ['You break the rule', 'Agreement is broken']) {
    await expect(debrief.getByRole('listitem').filter({ hasText: goal })).toContainText(/(?<!not )reached/);
  }
  await expect(
    debrief.getByText('had a secret order to break the rule “Use the reported time with the highest number”'),
  ).toContainText(/^officer \d had/i);
  await expect(
    debrief.getByText('had a secret order to break the rule “Use the reported time with the highest number”'),
  ).toContainText(NOT_TOLERATED);
  const heading = page.getByRole('heading', { name: /^Your mistakes/ });
  await heading.click();
  const own = page.getByRole('group').filter({ has: heading });
  const blame = own.getByRole('listitem').filter({ hasText: 'A cause of this ending' });
  await expect(blame).toHaveCount(1);
  await expect(blame).toContainText('You proposed 06:00, although the highest-numbered report was #2 07:00');
});
