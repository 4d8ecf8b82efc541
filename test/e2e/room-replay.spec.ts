/** Replays that are opened from a room or a class keep their reader's place there. */
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { instructorAt, studentsAt } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend } from './support/class.ts';
import { skipDawn } from './support/dawn.ts';
import { Person } from './support/person.ts';

test('a guest’s replay survives a reload, and the next battle recalls them from it or from a game forked from it @ci', async ({
  browser,
  page,
}) => {
  const host = await Person.arrive(browser, 'Ann', { reducedMotion: 'reduce' });
  const guest = new Person(page, 'Bo');
  const code = await host.createRoom();
  await host.stand();
  await guest.join(code);
  await expect(guest.button(/^Leave seat/)).toBeVisible();
  const room = page.url();

  async function playAndReplay(start: RegExp): Promise<void> {
    await host.button(start).click();
    await expect(page).toHaveURL(room);
    await expect(page).toHaveTitle(/(General|Officer) \d · Room/);
    await host.button('End now').click();
    await host.button(/^Yes/).click();
    for (const person of [host, guest]) await skipDawn(person.page);
    await guest.button('Replay the game').click();
    await expect(page).toHaveURL(/\?replay=/);
  }

  await playAndReplay(/^Start the battle/);
  await guest.button(/^More$/).click();
  await page.getByLabel('View as').selectOption('A1');
  await expect(page).toHaveURL(/as=A1/);
  await page.reload();
  await expect(page.getByLabel('View as')).toHaveValue('A1');
  await page.goBack();
  await expect(guest.button('Replay the game')).toBeVisible();
  await page.goForward();
  await expect(page.getByLabel('View as')).toHaveValue('A1');

  await playAndReplay(/^Next: /);
  await guest.button(/^More$/).click();
  await guest.button('Play live from here').click();
  await page.getByRole('dialog').locator('.primary').click();
  await page.waitForURL((url) => !url.pathname.includes(code));
  await expect(page.getByRole('link', { name: /original/ })).toBeVisible();
  await page.reload();
  await playAndReplay(/^Next: /);
  await host.page.context().close();
});

test('a class’s replay names its students for the instructor, and a student in it joins the next game @ci', async ({
  browser,
  page,
  baseURL,
}) => {
  const server = { origin: baseURL };
  const instructor = instructorAt(server);
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const [first] = await studentsAt(server, code, 1);
  const ben = await attend(browser, code, 'Benedikta', { reducedMotion: 'reduce' });
  await instructor.rule({ type: 'seat', all: false });
  await first.enterRoom();
  await instructor.begin(first.code);
  await expect(ben.page.locator('.desk')).toBeVisible();
  await first.arrange({ type: 'stopped', command: { type: 'order', value: '06:00' } });
  await instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room: first.code });

  await ben.page.goto(`/class/${code}#~abc`);
  await ben.page.getByRole('link', { name: 'Replay my game' }).click();
  await ben.page.waitForURL(/\/replay\//);

  await page.addInitScript(([key, token]) => localStorage.setItem(key, token), [`desk/${code}`, instructor.token]);
  await page.goto(`/desk/${code}?tab=meetings`);
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await expect(page.getByRole('link', { name: 'Empty board' })).toHaveAttribute('target', '_blank');
  await page.keyboard.press('Escape');
  await page.getByRole('heading', { name: 'Games played' }).click();
  await page.getByRole('button', { name: /^Replay: .*Room \d/ }).click();
  await page.waitForURL(/\/replay\//);
  await page.reload();
  await expect(page).toHaveTitle(/Room 1\b/);
  await expect(page.getByLabel('View as')).toContainText('Benedikta');
  await expect(page.getByText(/Blocked: Student 1 tried/)).toBeVisible();
  expect(JSON.stringify(await page.context().storageState({ indexedDB: true }))).not.toContain('Benedikta');
  await page.getByRole('link', { name: /^Back to class/ }).click();
  await expect(page).toHaveURL(/tab=meetings/);

  expect(first.room.seats.find(({ name }) => name === 'Benedikta')).toMatchObject({ here: true, bot: false });
  await instructor.begin(first.code);
  await expect(ben.page).toHaveURL(`/class/${code}`);
  await expect(ben.page.locator('.desk')).toBeVisible();
  for (const one of [first, instructor, ben.page.context()]) await one.close();
});
