/** A student who commands the red army: sees who walks and lays hands on them, and never learns what they carry. */
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend, instructorAt, keepMessengersWalking } from './support/class.ts';

const NAMES = ['Ann', 'Bo', 'Chen', 'Dina', 'Eli', 'Fay'];
const NUMBER = 97;
const VALUE = '04:37';
/** As they stand on a page or on the wire. */
const SECRETS = [`prepare #${NUMBER}`, `accept #${NUMBER}`, `"n":${NUMBER}`, VALUE];

test('a red commander holds, delays, copies, captures and releases, and never gets a letter’s content @ci', async ({
  browser,
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  await keepMessengersWalking(page);
  const players = await Promise.all(
    NAMES.map(async (name) => {
      const player = new LiveStudent(baseURL ?? '', name);
      expect(await player.attend(instructor.code, name)).toMatchObject({ ok: true });
      return player;
    }),
  );
  await instructor.seatWaiting(6);
  await Promise.all(players.map(async (player) => player.enterRoom()));

  const red = await attend(browser, instructor.code, 'Rosa');
  await page.getByRole('button', { name: /^Rosa\b/ }).click();
  await page.getByLabel('Move to').selectOption('red army');
  await page.getByRole('button', { name: 'Move', exact: true }).click();
  await expect(
    red.page.getByRole('status').filter({ hasText: /^You’re commanding the red army in room/ }),
  ).toBeAttached();

  // From here on, with its own connection, all that this page is told of the game.
  const told: string[] = [];
  red.page.on('websocket', (socket) => {
    socket.on('framereceived', ({ payload }) => told.push(payload.toString()));
  });
  red.page.on('response', async (response) => {
    if (response.url().includes('/socket.io/')) told.push(await response.text().catch(() => ''));
  });
  await red.page.reload();

  await instructor.startGames();
  await instructor.moreControls();
  await page.getByLabel('Speed').selectOption('0.5');
  await expect(red.page.getByRole('heading', { name: 'You command the red army' })).toBeAttached();
  await instructor.opener(1).click();
  const valley = page.getByRole('region', { name: 'In the valley' });

  const nameAt = (seat: string) => NAMES[players.findIndex(({ desk }) => desk.place?.seat === seat)];
  const second = `${nameAt('P1')} to ${nameAt('A2')}`;
  const third = `${nameAt('P1')} to ${nameAt('A3')}`;
  const officer = players.find(({ desk }) => desk.place?.seat === 'P1');
  await officer?.do({ type: 'prepare', n: NUMBER, to: ['A2'] });
  /** Chooses a stamp, and then taps a messenger. */
  const stamp = async (way: string, name: string | RegExp): Promise<void> => {
    await red.page.locator('.stamp').filter({ hasText: name }).click();
    await red.button(way).click();
  };
  await stamp(second, 'Hold');
  await valley.getByRole('button', { name: `prepare #${NUMBER}` }).click();
  await expect(valley.getByText('being held')).toBeVisible();
  await officer?.do({ type: 'accept', n: NUMBER, value: VALUE, to: ['A3'] });
  await stamp(third, /^Delay/);
  await expect(red.page.getByRole('status').getByText(`Delayed: ${third}.`)).toBeAttached();
  await stamp(third, 'Copy');
  await expect(valley.getByText('×2')).toBeVisible();
  await stamp(`${third}, copy 2`, 'Capture');
  await expect(
    page
      .getByRole('region', { name: 'What happened' })
      .getByText(`accept #${NUMBER}, ${VALUE} from officer 1 to general 3 is captured`),
  ).toBeVisible();
  await stamp(second, 'Hold');
  await expect(red.page.getByText('1 captured, 1 arrived')).toBeVisible();
  await stamp(third, 'Capture');
  await expect(red.page.getByText('2 captured, 1 arrived')).toBeVisible();

  const shown = await red.page.content();
  for (const text of [shown, ...told]) for (const secret of SECRETS) expect(text).not.toContain(secret);
  // It was listening: every walker came over this very line.
  expect(told.join()).toContain('"departed"');
  for (const player of players) player.close();
});
