/** `npm run screens -- manual film` records the README's moving picture. */
import { expect, test } from './fixtures.ts';
import { dawnOn } from './support/dawn.ts';
import { film } from './support/film.ts';
import { accept, preparePromise, promise, refuse } from './support/general.ts';
import { announce, ask, propose, read } from './support/officer.ts';
import { Person } from './support/person.ts';
import { IPHONE } from './support/table.ts';

const PHONE = { ...IPHONE, colorScheme: 'light', deviceScaleFactor: 1, reducedMotion: 'no-preference' } as const;

const consensus = ({ page }: Person) => page.getByRole('heading', { name: 'Consensus reached: 06:00' });

test('a battle with its animations on ends at dawn, with the same verdict on both phones @picture', async ({
  browser,
}) => {
  const ann = await Person.arrive(browser, 'Ann', PHONE);
  const bo = await Person.arrive(browser, 'Bo', PHONE);
  await bo.join(await ann.createRoom());
  await expect(bo.button('Leave seat: general 2')).toBeVisible();
  await ann.button('Start the battle').click();
  await ann.atTable('P1');
  await bo.atTable('A2');

  await film(
    'film',
    [ann.page, bo.page],
    [
      {
        caption: 'Three armies must agree when to attack. Ann (left) asks for promises.',
        speed: 3,
        play: async () => {
          await ask(ann, 1);
          await preparePromise(bo, 1);
        },
      },
      {
        caption: 'Bo (right) promises. But a rival outbids Ann, and Bo accepts its 06:00.',
        speed: 6,
        play: async () => {
          await promise(bo, 1);
          await promise(bo, 2);
          await accept(bo, 2, '06:00');
        },
      },
      {
        caption: 'Ann’s 07:00 arrives too late, so he refuses it.',
        speed: 6,
        play: async () => {
          await propose(ann, 1, '07:00');
          await refuse(bo);
          await expect(ann.cell(1, 'A2')).toContainText('refused');
        },
      },
      {
        caption: 'She asks again, and learns that 06:00 may already be chosen.',
        speed: 6,
        play: async () => {
          await ask(ann, 4);
          await promise(bo, 4, [2, '06:00']);
          await read(ann, 4, 'promised');
        },
      },
      {
        caption: 'So she proposes 06:00, and a majority accepts.',
        speed: 6,
        play: async () => {
          await propose(ann, 4, '06:00');
          await accept(bo, 4, '06:00');
          await read(ann, 4, 'accepted');
        },
      },
      {
        caption: 'At dawn, all three armies attack together.',
        speed: 3,
        prepare: async () => {
          await announce(ann, 4, '06:00');
          await bo.press(bo.stamp('Attack at 06:00'));
          for (const { page } of [ann, bo]) await expect(dawnOn(page).getByRole('table')).toBeVisible();
        },
        play: () => dawnOn(bo.page).getByText('Charge!').or(consensus(bo)).first().waitFor(),
      },
      {
        caption: 'The referee explains why they agreed.',
        speed: 3,
        prepare: async () => {
          for (const { page } of [ann, bo]) await dawnOn(page).getByRole('button', { name: 'Why?' }).waitFor();
        },
        play: async () => {
          for (const person of [ann, bo]) await expect(consensus(person)).toBeVisible();
        },
      },
    ],
  );
});
