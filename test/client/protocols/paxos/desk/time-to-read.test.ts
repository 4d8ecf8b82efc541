/** A letter neither takes a general's question or explanation away, nor waits for it. */
import { cleanup, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { m } from '#messages';
import { Night } from '../../../../support/march.ts';
import { canTap, control, page, prompt, settled, stamps, tap } from '../../../support/desk.ts';
import { sit } from '../../../support/march-seat.ts';
import { roomView } from '../../../support/rooms.ts';
import { accept, battle, chosen, paxos, prepare, promised } from '../../../support/seated-game.ts';
import { soloLesson } from '../../../support/solo-lesson.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const QUIZ = 'Is 06:00 chosen?';
const MATCH = { redLimits: { moves: 6, ends: 145_000 } };

const announce = (game) => game.by('P1', { type: 'announce', to: ['A2'], value: '06:00' });
const amongFriends = () => ({
  view: roomView({ seat: 'A2', rest: { predictions: [] } }),
  play: null,
  arrange: vi.fn(),
});

/** Lets game time pass, and the page's clock follow. */
async function pass(game, seconds) {
  await settled();
  game.wait(seconds * 1000);
  vi.advanceTimersByTime(250);
  await settled();
}
const question = () => document.querySelector('.question p')?.textContent.trim();

describe('the quiz on whether the accepted time is chosen', () => {
  test('waits for its answer while a letter comes and is answered, and is asked only once', async () => {
    const game = await chosen(battle('A2')).sit();
    const answer = control('I can’t know');
    await pass(game.by('P3', prepare(3)), 1);
    expect([page(), stamps().length]).toEqual([expect.stringContaining(QUIZ), 3]);
    await tap(/^Report #1/);
    await pass(game, 60);
    expect([game.moves.length, control('I can’t know')]).toEqual([1, answer]);
    await tap(answer);
    expect([question(), canTap('Yes'), game.moves.length]).toEqual([m.desk_quiz_right(), false, 1]);
    cleanup();
    await chosen(battle('A2')).sit();
    expect(page()).not.toContain(QUIZ);
  });

  test('can be answered with a letter open, and its comment stays until it has been read', async () => {
    const game = await chosen(battle('A2')).sit();
    await pass(game.by('P3', prepare(3)), 1);
    await tap('Yes', /^Report #1/);
    await pass(game.by('P1', prepare(4)), 1);
    await pass(game, 30);
    await tap(/^Report #1/);
    expect(question()).toBe(m.desk_quiz_not_yes());
    await tap('Got it');
    expect(question()).toBeUndefined();
  });

  test.each([
    ['an announcement', announce, 'Attack at 06:00', () => m.desk_quiz_told({ value: '06:00' })],
    ['a later proposal', (game) => game.by('P2', accept(2, '07:00')), 'Refuse', m.desk_quiz_overtaken],
  ])('outlasts %s, after which it no longer says that the general can’t know', async (_, send, stamp, comment) => {
    const game = await chosen(battle('A2')).sit();
    await pass(send(game), 1);
    expect(canTap(stamp)).toBe(true);
    await tap('Yes');
    expect(question()).toBe(comment());
  });

  test('goes once the general has accepted another time', async () => {
    const game = await chosen(battle('A2')).sit();
    await pass(game.by('P2', accept(2, '07:00')), 1);
    await tap('Write it and accept');
    expect([canTap('Yes'), prompt()]).toEqual([false, m.desk_replaced({ value: '06:00' })]);
  });
});

describe('the secret guess', () => {
  test('follows the quiz, can be made with a letter open, and then lies in the tray', async () => {
    const room = amongFriends();
    const game = await chosen(battle('A2')).sit({ room });
    expect(canTap('It will')).toBe(false);
    await tap('I can’t know');
    expect(canTap('It will')).toBe(false);
    await tap('Got it');
    await pass(game.by('P3', prepare(3)), 1);
    await tap('It won’t', /^Report #1/);
    expect(room.arrange).toHaveBeenCalledExactlyOnceWith({ type: 'predict', value: '06:00', stands: false });
    expect([canTap('It will'), page()]).toEqual([false, expect.stringContaining('06:00 loses')]);
  });

  test('can’t be made once the general has been told', async () => {
    const game = await chosen(battle('A2', { level: 'exam' })).sit({ room: amongFriends() });
    expect(canTap('It will')).toBe(true);
    await pass(announce(game), 1);
    expect(canTap('It will')).toBe(false);
  });

  test('isn’t offered in a room without predictions', async () => {
    await chosen(battle('A2')).sit({ room: { view: roomView({ seat: 'A2' }), play: null } });
    await tap('I can’t know', 'Got it');
    expect(canTap('It will')).toBe(false);
  });
});

describe('what a reply did', () => {
  const KEPT = m.desk_kept_promise({ who: 'Officer 1', n: 1 });

  test.each([
    ['a battle', () => battle('A2'), m.right_last_reply({ why: KEPT })],
    ['a match', () => battle('A2', MATCH), m.right_last_reply({ why: KEPT })],
    [
      'a scene of the story',
      () => paxos('A2', { battle: true, story: 'crossing' }),
      m.told_promise({ who: 'officer 1', n: 1 }),
    ],
  ])('stays in %s until the next reply, which can be made at once', async (_, newGame, words) => {
    const game = await newGame().by('P1', prepare(1)).wait().sit();
    await tap('Write #1 and promise');
    await pass(game.by('P2', prepare(2)), 1);
    expect([prompt(), canTap('Write #2 and promise')]).toEqual([words, true]);
    await pass(game, 60);
    expect(prompt()).toBe(words);
    await tap('Write #2 and promise');
    expect(prompt()).toContain('#2');
  });

  test('gives way to a letter that comes once it has been read', async () => {
    const game = await promised(battle('A2')).sit();
    await pass(game, 9);
    await pass(game.by('P2', prepare(2)), 1);
    expect(prompt()).toBe(m.desk_weigh_first({ who: 'Officer 2' }));
  });

  test('isn’t cut short by an announcement', async () => {
    const game = await promised(battle('A2')).sit();
    await pass(announce(game), 1);
    expect([prompt(), stamps()]).toEqual([KEPT, ['Attack at 06:00']]);
    await pass(game, 8);
    expect(prompt()).toBe(m.desk_told());
  });
});

test('the news of a raid stays beside the first letter after it', async () => {
  const game = await promised(battle('A2')).sit();
  game.by('host', { type: 'raid', seat: 'A2' }).by('host', { type: 'recover', seat: 'A2' });
  await pass(game.by('P2', prepare(2)), 1);
  expect([prompt(), canTap('Refuse')]).toEqual([m.table_recovered(), true]);
});

test('a lesson’s praise stays when the next letter comes, and when the story goes on', async () => {
  const { wait } = await soloLesson('one-general', 'A2');
  for (const n of [1, 2]) {
    await tap(`Write #${n} as promised`, 'Promise');
    await wait();
  }
  await tap('Refuse');
  await wait();
  expect(prompt()).toContain(m.right_reject({ n: 1, promised: 2 }));
  await tap(/as accepted$/, 'Accept');
  await wait();
  expect(prompt()).toContain(`${m.right_promise({ n: 2 })} Two generals accepted`);
});

test('a night’s opening tip outlasts the first letter of the march', async () => {
  const night = new Night('road');
  const { wait } = sit(night, 'A2');
  night.act('P1', { type: 'prepare', fort: 1, n: 7, to: ['A1', 'A2'] });
  await wait(3000);
  expect([prompt(), screen.getByRole('article').textContent]).toEqual([
    expect.stringContaining(m.march_guide_inherited()),
    expect.stringContaining('#7'),
  ]);
});
