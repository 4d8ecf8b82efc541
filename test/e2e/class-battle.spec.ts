/** The scene that the dashboard is for: a class plays a battle, and its instructor finds who has stalled. */
import { newToken } from '#server/system/random-ids.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { SimulatedStudent } from '#shared/simulation/student.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { attend, instructorAt, setSpeed } from './support/class.ts';
import { lookAround, PHONE } from './support/look.ts';
import { laptopPicture, picture } from './support/picture.ts';

/** Joins the class and makes every move correctly. Returns the function with which the student leaves. */
function diligentStudent(origin: string, code: string, name: string): () => void {
  const line = new LivePlayer(origin, name);
  const options = { code, name, token: newToken(), habit: 'correct', seed: name, pace: () => [200, 400] };
  const student = new SimulatedStudent(ALL_PROTOCOLS, line.socket, options);
  const timer = setInterval(() => void student.tick(performance.now()), 100);
  return () => {
    clearInterval(timer);
    line.close();
  };
}

test('one press starts a battle, a stalled student gets a hint, and the room reaches its verdict @picture @journey', async ({
  browser,
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  const { code } = instructor;
  // The second to join is a general.
  const leaving = [diligentStudent(baseURL, code, 'Ada')];
  await expect(page.getByText('Ada')).toBeVisible();
  const ben = await attend(browser, code, 'Ben', { viewport: PHONE });
  leaving.push(diligentStudent(baseURL, code, 'Cem'));
  await expect(page.getByText('Cem')).toBeVisible();

  await instructor.button('Start a battle').click();
  const card = instructor.card(1);
  await expect(card).toContainText('Battle 1');
  for (const name of ['Ada', 'Ben', 'Cem']) await expect(card.getByRole('button', { name })).toBeVisible();

  const entry = page.getByRole('region', { name: 'Go and see' }).getByRole('listitem', { name: 'Ben' });
  await instructor.moreControls();
  await page.getByLabel('Speed').selectOption('more');
  await page.getByLabel('Speed').selectOption('4');
  await expect(entry).toContainText('Has a letter to answer.');
  await page.getByLabel('Speed').selectOption('0.5');
  await page.keyboard.press('Escape');
  await instructor.button('Pause all').click();
  await expect(instructor.button('Resume all')).toBeVisible();
  await expect(card).toContainText('Idle');
  await entry.click();
  const visit = page.getByRole('dialog', { name: 'Ben' });
  await expect(visit.getByRole('group', { name: 'What Ben sees' })).toContainText(/Will you promise.*#\d/);
  await expect(visit.locator('.desk .stamp')).toHaveText(await ben.page.locator('.desk .stamp').allTextContents());
  await expect(visit.getByRole('textbox')).toHaveValue(/^What does this letter ask for/);
  await visit.getByRole('textbox').fill('Have you promised anything yet?');
  await laptopPicture('class-battle', page);
  await visit.getByRole('button', { name: 'Send a hint' }).click();
  await expect(visit.getByRole('button', { name: 'Hint sent' })).toBeVisible();
  await expect(visit).toContainText('No move since the hint.');
  await page.keyboard.press('Escape');
  await instructor.button('Resume all').click();
  await expect(ben.page.getByText(/your instructor\s*“Have you promised anything yet\?”$/).first()).toBeVisible();
  await picture('class-battle', ben.page);
  await lookAround(ben.page, 'sent-hint');
  await lookAround(page, 'class-battle');

  // Ben still doesn't move, so a bot covers for him.
  await setSpeed(page, 8);
  await expect(instructor.button(/^(Replay room|回放房间) 1$/)).toBeVisible();
  for (const leave of leaving) leave();
  await ben.page.context().close();
});
