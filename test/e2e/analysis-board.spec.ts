import { readFileSync } from 'node:fs';
import { letterSentBy } from '#shared/engine/game/events.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { expect, test } from './fixtures.ts';
import { LAPTOP, lookAround } from './support/look.ts';
import { picture } from './support/picture.ts';
import { fromMenu } from './support/replay.ts';

test.use({ viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' });

/** Every letter in order, with what became of it. */
const lettersIn = ({ events }) =>
  events
    .flatMap((event) => letterSentBy(event) ?? [])
    .map((letter) => ({
      ...letter,
      id: null,
      re: null,
      fate: events.findLast((one) => one.letter === letter.id).type,
    }));

test('the example game of two crossing proposals can be re-entered on an empty replay board, letter for letter', async ({
  page,
}) => {
  const moves = page.getByRole('region', { name: 'Another move…' });
  const press = (row, name) => moves.getByRole('group', { name: row }).getByRole('button', { name }).click();
  async function answer(letter, reply, ...generals) {
    for (const n of generals) {
      await press(new RegExp(`^${letter}.*to general ${n}`), 'Deliver');
      await press(new RegExp(`^${letter}.*general ${n} has it`), reply);
    }
  }
  async function bring(letter, ...generals) {
    for (const n of generals) await press(new RegExp(`^${letter}.*general ${n} to`), 'Deliver');
  }
  async function write(seat, change) {
    await page.locator(`.board [data-seat=${seat}]`).click();
    await change();
    await moves.getByRole('button', { name: 'Make this move' }).click();
  }
  const without = (general) => () => moves.getByLabel(general).uncheck();

  await page.goto('/replay');
  await page.getByRole('link', { name: 'Empty board' }).click();
  await press(/^Officer 1$/, 'Prepare #1');
  await answer('prepare #1', 'Promise', 1, 2);
  await press(/^prepare #1/, 'Lose');
  await press(/^Officer 2$/, 'Prepare #2');
  await answer('prepare #2', 'Promise', 2, 3);
  await press(/^prepare #2/, 'Lose');
  await bring('promise #1', 1, 2);
  await write('P1', without('general 3'));
  await answer('accept #1', 'Accept', 1);
  await answer('accept #1', 'Refuse', 2);
  await bring('promise #2', 2, 3);
  await write('P2', without('general 1'));
  await answer('accept #2', 'Accept', 2, 3);
  await page.reload();
  await moves.getByRole('button', { name: 'Deliver all' }).click();
  await press(/^Officer 2$/, 'Prove 07:00');
  await write('P1', () => moves.getByLabel('Number').fill('3'));
  await answer('prepare #3', 'Promise', 1, 2);
  await press(/^prepare #3/, 'Lose');
  await bring('promise #3', 1, 2);
  await write('P1', without('general 3'));
  await answer('accept #3', 'Accept', 1, 2);
  await bring('accepted #3', 1, 2);
  await press(/^Officer 1$/, 'Prove 07:00');
  await expect(page.locator('.result h2')).toContainText('07:00');

  const [file] = await Promise.all([page.waitForEvent('download'), fromMenu(page, 'Download')]);
  const [built, story] = [await file.path(), new URL('../../examples/story-crossing.jsonl', import.meta.url)].map(
    (path) => readRecord(readFileSync(path, 'utf8')).record,
  );
  expect(lettersIn(built)).toEqual(lettersIn(story));
  expect(judgeRecord(built)).toMatchObject({ outcome: 'consensus', violations: [] });
});

test('a letter that is lost on the board changes the chosen time @picture @ci', async ({ page }) => {
  await page.goto('/replay/story-crossing?at=24');
  await page.getByRole('button', { name: /^promise #2.*from general 3/ }).click();
  await page.getByRole('button', { name: /^What if general 3’s .* had been captured/ }).click();
  await expect(page.locator('.result')).toContainText(/had been captured\? Consensus reached: 06:00/);
  await page.keyboard.press('End');
  await expect(page.locator('.caption')).toContainText('In round #3, general 1 reported 06:00');
  await picture('side-line', page);
  await lookAround(page, 'side-line');
  await page.setViewportSize(LAPTOP);
  await page.locator('.board [data-seat=A2]').click();
  await lookAround(page, 'side-line-form');
});
