/** The letters beside a laptop's board. */
import { cleanup, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Night } from '../../../support/march.ts';
import { correspondence, settled, tap } from '../../support/desk.ts';
import { sit } from '../../support/march-seat.ts';
import { battle, chosen, GENERALS, prepare, promised, twoPhaseCommit } from '../../support/seated-game.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const column = () => screen.getByRole('complementary');

test('an officer sees one slip for a letter to several generals, and a copy on its original', async () => {
  await battle('P1').by('P1', prepare(1)).wait().reply('A2').copy().wait(60_000).sit();
  expect(correspondence()).toEqual([
    'prepare #1 you, to general 1, general 2 and general 3',
    'promise #1 reports nothing from general 2, arrived twice',
  ]);
  expect(column().textContent).toContain('×2');
});

test('a general sees each request before its reply', async () => {
  await chosen(battle('A2')).sit({ names: { P1: 'Ann' } });
  expect(correspondence()).toEqual([
    'prepare #1 from Ann',
    'promise #1 reports nothing you, to Ann',
    'accept #1 06:00 from Ann',
    'accepted #1 06:00 you, to Ann',
  ]);
});

describe('the fog', () => {
  const underWay = (game, type) => {
    for (const { letter, copy } of [...game.state.messengers.values()]) game.by('host', { type, letter, copy });
    return game;
  };
  /** What may become of a seat's letters without its hearing of it. */
  const FATES = {
    'still under way': (game) => game,
    delivered: (game) => game.wait(),
    captured: (game) => underWay(game, 'capture').wait(),
    copied: (game) => game.copy().wait(60_000),
    'answered in vain': (game) => underWay(game.wait().reply('A1', 'A3'), 'capture').wait(),
    'burnt on arrival': (game) => game.wait().by('host', { type: 'raid', seat: game.play.seat === 'P1' ? 'A1' : 'P1' }),
  };

  test.each([
    ['an officer', () => battle('P1').by('P1', prepare(1))],
    ['a general', () => battle('A2').by('P1', prepare(1)).wait().reply('A2')],
    ['a coordinator', () => twoPhaseCommit('P1').by('P1', { type: 'send', kind: 'prepare', to: GENERALS })],
  ])('leaves the letters of %s the same, whatever has become of them', async (_, sending) => {
    const drawings = new Set();
    for (const befall of Object.values(FATES)) {
      befall(await sending().sit());
      await settled();
      expect(correspondence().at(-1)).toContain('you, to');
      drawings.add(column().innerHTML);
      cleanup();
    }
    expect(drawings.size).toBe(1);
  });

  test('leaves a sent letter as it was when its reply comes', async () => {
    const game = await battle('P1').by('P1', prepare(1)).sit();
    const before = column().querySelector('li').outerHTML;
    game.answer('A1');
    await settled();
    expect([correspondence().length, column().querySelector('li').outerHTML]).toEqual([2, before]);
  });
});

test.each([
  ['A2', (game) => game.by('P2', prepare(2)).wait(), 'prepare #2 from officer 2'],
  ['P1', (game) => game.by('P1', prepare(4, ['A3'])), 'prepare #4 you, to general 3'],
])('a raid leaves seat %s none of its earlier letters', async (seat, next, slip) => {
  const game = await chosen(battle(seat)).sit();
  game.by('host', { type: 'raid', seat });
  await settled();
  expect(correspondence()).toEqual([]);
  next(game.by('host', { type: 'recover', seat }));
  await settled();
  expect(correspondence()).toEqual([slip]);
});

test('on the march, a long letter is one slip, and neither signals nor the vanguard’s work have any', async () => {
  const night = new Night('raids');
  const { wait } = sit(night, 'P1');
  night.act('P1', { type: 'long-prepare', forts: [1, 2, 3], n: 100, to: ['A1', 'A2'] });
  night.act('P1', { type: 'signal', fort: 1, say: 'mine' });
  night.act('P1', { type: 'prepare', fort: 4, n: 100, to: ['A3'] });
  await wait(0);
  expect(correspondence()).toEqual([
    '3 forts prepare #100 you, to general 1 and general 2',
    'Dale prepare #100 you, to general 3',
  ]);
});

test('a phone has the same letters in a drawer', async () => {
  const { innerWidth: width, happyDOM } = globalThis.window;
  happyDOM.setViewport({ width: 390 });
  await promised(battle('A2')).sit();
  const before = correspondence();
  await tap('Letters');
  happyDOM.setViewport({ width });
  expect([before, correspondence().length]).toEqual([[], 2]);
});
