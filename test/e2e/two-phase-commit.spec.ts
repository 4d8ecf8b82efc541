/** Two-phase commit by hand: in a room of four browsers, and alone. */
import { expect, test } from './fixtures.ts';
import { inSight } from './table/in-sight.ts';
import { change, LOOKS, lookAround } from './table/look.ts';
import { Person } from './table/person.ts';
import { goOffline, serveSite } from './table/site.ts';

const [ENGLISH] = LOOKS;

async function inspect({ page }, state) {
  await lookAround(page, `two-phase-commit-${state}`);
  await change(page, ENGLISH);
}

const heading = ({ page }, name) => page.getByRole('heading', { name });

async function answer(person, from, { write, reply }, state) {
  await person.button(`Open the letter from ${from}`).last().click();
  if (write) await person.page.getByRole('checkbox', { name: write }).check();
  if (reply) await person.page.getByRole('radio', { name: reply }).check();
  if (state) await inspect(person, state);
  await person.button(reply ? 'Seal and reply' : 'Write it down').click();
}

test('four browsers play a blocked game to its verdict', async ({ browser, page }) => {
  const host = new Person(page, 'Hana');
  const code = await host.open();
  await page.getByText('Settings', { exact: true }).click();
  for (const [group, option] of [
    ['Protocol', 'Two-phase commit'],
    ['Armies', '2 armies'],
    ['Messenger travel time', 'Instant'],
    ['Who is ready', 'Every army'],
    ['Help level', 'Coached'],
  ]) {
    await page.getByRole('group', { name: group }).getByText(option, { exact: true }).click();
  }
  const [officer, first, second] = await Promise.all(
    ['the officer', 'general 1', 'general 2'].map(async (seat, i) => {
      const person = await Person.arrive(browser, ['Olga', 'Ann', 'Bo'][i], {});
      await person.join(code);
      await person.button(`Sit here: ${seat}`).click();
      await expect(page.getByText(person.name, { exact: true })).toBeVisible();
      return person;
    }),
  );
  await inspect(host, 'lobby');
  await host.button('Start game').click();

  await officer.button('Seal and send “prepare”').click();
  await answer(first, 'the officer', { write: 'prepared', reply: 'yes' }, 'vote');
  await answer(second, 'the officer', { write: 'prepared', reply: 'yes' });
  await expect(heading(officer, 'Commit or abort?')).toBeVisible();
  await officer.page.getByRole('radio', { name: /^Commit/ }).check();
  await inspect(officer, 'decision');
  await officer.button('Write it down').click();
  await expect(heading(officer, 'What do you tell the generals?')).toBeVisible();

  // The decision is written down, but not sent. Asking around doesn't help, and the referee warns against leaving.
  await first.button('Ask the others').click();
  await first.button('Seal and send “ask”').click();
  await answer(second, 'general 1', { reply: 'unsure' });
  await expect(first.page.getByText('general 2: unsure')).toBeAttached();
  await first.button('Give up and abort').click();
  await first.button('Write it down').click();
  await expect(first.page.getByRole('alert')).toContainText('“After saying yes, wait for the decision”');
  await first.button('Keep waiting').click();
  await expect(heading(first, 'You’re in doubt')).toBeVisible();
  await inspect(first, 'in-doubt');

  // A raid ends by itself after a while, unless the game is paused.
  await page.locator('[data-seat=P1]').getByRole('button', { name: /^Raid/ }).click();
  await host.button('Pause').click();
  await expect(page.getByText(/^End raid · \d+ s$/)).toBeVisible();
  await expect(page.getByText('Outcome so far: Blocked')).toBeVisible();
  await expect(officer.page.getByRole('region', { name: 'Your notebook', exact: true })).toContainText('committed');
  await expect(heading(officer, 'Only your notebook survives')).toBeVisible();
  for (const { page: own } of [first, second])
    await expect(own.locator('main')).not.toContainText(/raid|committed|blocked/i);
  await inspect(officer, 'raided');
  await inspect(host, 'overview');

  await host.button('End now').click();
  await host.button('Yes, end it now').click();
  for (const person of [host, officer, first, second]) {
    await expect(heading(person, 'Blocked: the generals can only wait')).toBeVisible();
    await expect(person.page.getByRole('list', { name: 'Who decided what' }).first().getByRole('listitem')).toHaveText([
      /the officer\s*decided to commit/,
      /general 1\s*said yes, still in doubt/,
      /general 2\s*said yes, still in doubt/,
    ]);
  }
  await heading(first, 'Everyone').click();
  await inspect(first, 'verdict');
});

test('one person plays it with bots, from the home page and without a network', async ({ browser }, info) => {
  const officer = await Person.arrive(browser, 'Olga', { viewport: { width: 390, height: 844 } });
  const { page } = officer;
  const { server, home } = await serveSite(info.outputPath('site'));
  await page.goto(home);
  await goOffline(page, server);
  await page.getByRole('group', { name: 'Protocol' }).getByText('Two-phase commit').click();
  await officer.button('As an officer').click();
  await expect(heading(officer, 'Ask every general whether they’re ready')).toBeVisible();
  const { words, controls, text } = await inSight(page);
  expect(words, text).toBeLessThanOrEqual(45);
  expect(controls, text).toBeLessThanOrEqual(8);

  // Readiness is dealt at random, and aborting is correct whatever the votes are.
  await officer.button('Seal and send “prepare”').click();
  await expect(page.getByText(/^general \d: (yes|no)$/)).toHaveCount(3);
  await page.getByRole('radio', { name: /^Abort/ }).check();
  await officer.button('Write it down').click();
  const verdict = heading(officer, 'Aborted: every army went home');
  const tell = page.getByRole('radio', { name: /Go home/ });
  // Generals who have all said no need no decision.
  await expect(tell.or(verdict)).toBeVisible();
  if (await tell.isVisible()) {
    await tell.check();
    await officer.button('Seal and send “abort”').click();
  }
  await expect(verdict).toBeVisible();
});
