/** The built `three-armies play` seats a program beside people. */
import { spawn } from 'node:child_process';
import path from 'node:path';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { LivePlayer } from '../support/live-player.ts';
import { settingsWith } from '../support/live-table.ts';
import { expect, test } from './fixtures.ts';
import { lookAround } from './support/look.ts';
import { Person } from './support/person.ts';

const ROOT = path.join(import.meta.dirname, '../..');

test.use({ locale: 'en-US' });

test('a program and five people finish a game @ci', async ({ page, baseURL: origin }) => {
  const baseURL = origin ?? '';
  const host = await new LivePlayer(baseURL, 'Host').open(settingsWith());
  await host.sit('A1');
  const people = [host];
  for (const seat of ['A2', 'A3', 'P2'] as const) {
    const person = await new LivePlayer(baseURL, `Player ${seat}`).join(host.code);
    await person.sit(seat);
    people.push(person);
  }
  const ada = new Person(page, 'Ada');
  await ada.join(host.code);
  await ada.sit('P3');

  const play = ['dist/server/three-armies.js', 'play', baseURL, host.code, 'P1', '--name', 'Grace'];
  const command = spawn(process.execPath, [...play, '--', process.execPath, 'test/support/programs/paxos.mjs'], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    let printed = '';
    command.stdout.on('data', (text) => (printed += text));
    await expect(page.getByRole('listitem').filter({ hasText: 'Grace' }).last()).toContainText('program');

    await host.arrange({ type: 'start' });
    await ada.atTable('P3');
    await Promise.all(
      people.map(async (person) => {
        await person.until(() => person.room?.phase === 'playing', 'the game');
        await person.enter(true);
        while (person.view.order === undefined) {
          await person.until(() => generalBot(person.view) !== null || person.view.order !== undefined, 'a letter');
          const move = generalBot(person.view);
          if (move !== null) await person.do(move);
        }
      }),
    );
    await expect(page.getByRole('log')).toContainText('Letter from program: announce 06:00.');
    await host.do({ type: 'end' });

    await expect.poll(() => printed).toContain('Verdict: consensus on 06:00. The battle was a victory.');
    expect(printed).toContain('P1 broke no rule.');
    await expect(page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
    await lookAround(page, 'program-verdict');
  } finally {
    command.kill();
    for (const person of people) person.close();
  }
});
