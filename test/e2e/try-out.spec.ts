/** Trying a seat in a lobby or a class's waiting room. */
import { BATTLE_AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { giveNameAndPin } from './support/class.ts';
import { change, look, lookAround, LOOKS } from './support/look.ts';
import { Person } from './support/person.ts';

const PHONE = { viewport: { width: 390, height: 664 } };
const stored = (page) => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));

test('a guest tries a general’s seat, which stores nothing and gives way to the game', async ({ browser }) => {
  const ann = await Person.arrive(browser, 'Ann', PHONE);
  const bo = await Person.arrive(browser, 'Bo', PHONE);
  await bo.join(await ann.createRoom());
  await look(bo.page, 'try-lobby', 'guest');
  await look(ann.page, 'try-lobby', 'host');
  const before = await stored(bo.page);
  await bo.button('Try your seat').click();
  await bo.stamp('Refuse').click();
  await expect(bo.desk).toContainText('No promise of yours forbids #2');
  await bo.stamp(/promise$/).click();
  await expect(bo.prompt).toContainText('a delayed letter');
  await expect(bo.stamp('Refuse')).toBeInViewport({ ratio: 1 });
  await look(bo.page, 'try-general', 'phone');
  await bo.stamp(/accept$/).click();
  await expect(bo.page.getByText('You promised to refuse anything below #2')).toBeVisible();
  await look(bo.page, 'try-general-split', 'phone');
  await bo.button('Rewind').click();
  await bo.stamp('Refuse').click();
  await expect(bo.prompt).toContainText('You kept your promise');
  await bo.button('Done').click();
  expect(await stored(bo.page)).toBe(before);

  await bo.button('Try your seat').click();
  await ann.button('Start the battle').click();
  await expect(bo.page.getByRole('heading', { name: /^Practice/ })).toBeHidden();
  await expect(bo.prompt).toContainText('You’re a general');
  await expect(bo.desk).not.toContainText('#2');
  for (const { page } of [ann, bo]) await page.context().close();
});

test('Back, or the host’s choice of another game, leads a guest from trying a seat to the lobby', async ({
  browser,
}) => {
  const ann = await Person.arrive(browser, 'Ann', PHONE);
  const bo = await Person.arrive(browser, 'Bo', PHONE);
  await bo.join(await ann.createRoom());
  const lobby = bo.page.locator('.lobby');
  async function trySeat() {
    await bo.button('Try your seat').click();
    await expect(bo.stamp('Refuse')).toBeVisible();
  }

  await trySeat();
  await bo.page.goBack();
  await expect.soft(lobby).toBeVisible();
  await expect(bo.page.locator('#content')).toBeFocused();

  await trySeat();
  await ann.page.locator('.games label', { hasText: /march/i }).click();
  await expect(lobby).toBeVisible();
  await ann.page.locator('.games label', { hasText: /battle/i }).click();
  await expect(bo.button('Try your seat')).toBeVisible();

  // Neither try has left an entry in the history.
  await bo.page.goBack();
  await expect(bo.page).not.toHaveURL(/room/);
});

test('a student tries both roles in the waiting room, unless a briefing follows', async ({ browser, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  await instructor.rule({
    type: 'set-steps',
    steps: ['arrive', 'brief', 'missions'].map((kind) => ({ id: kind, kind, minutes: 5 })),
  });
  const cy = await Person.arrive(browser, 'Cy', PHONE);
  await cy.page.goto(`/class/${code}`);
  await giveNameAndPin(cy.page, cy.name);
  await expect(cy.page.getByText('Some messengers will be captured')).toBeVisible();
  await expect(cy.button('Try both roles')).toBeHidden();

  await instructor.rule({ type: 'set-steps', steps: BATTLE_AGENDAS.free });
  await expect(cy.button('Try both roles')).toBeVisible();
  await look(cy.page, 'try-waiting-room', 'phone');
  await cy.button('Try both roles').click();
  await cy.stamp(/promise$/).click();
  await cy.stamp('Refuse').click();
  await cy.button('Next: officer').click();
  await lookAround(cy.page, 'try-officer');
  await change(cy.page, LOOKS[1]);
  await cy.stamp('Propose 06:00').click();
  await expect(cy.page.getByRole('heading', { name: '09:00 and 06:00 can both be chosen' })).toBeVisible();
  await cy.button('Rewind').click();
  await cy.stamp('Propose 09:00').click();
  await expect(cy.prompt).toContainText('the only safe time');

  await instructor.rule({ type: 'go', from: 0, to: 1 });
  await expect(cy.page.getByRole('heading', { name: /^Practice/ })).toBeHidden();
  await expect(cy.page.locator('.seat')).toBeVisible();
  instructor.close();
  await cy.page.context().close();
});
