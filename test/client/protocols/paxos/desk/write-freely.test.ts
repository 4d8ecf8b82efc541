/** Write freely makes any move that a protocol can express, honest or not. */
import { cleanup, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { m } from '#messages';
import { canTap, fill, tap, warning, writeFreely } from '../../../support/desk.ts';
import {
  accept,
  chosen,
  crossing,
  paxos,
  prepare,
  twoPhaseCommit,
  type SeatedGame,
} from '../../../support/seated-game.ts';

afterEach(cleanup);

async function open(game: SeatedGame): Promise<void> {
  await game.sit();
  await writeFreely();
  await screen.findByRole('form');
}

/** Returns the move, once it is in the log. */
async function freely(game: SeatedGame, fields: Parameters<typeof fill>[0]) {
  await open(game);
  await fill(fields);
  await tap(m.free_send());
  expect([warning(), screen.queryByRole('dialog'), game.moves.length]).toEqual(['', null, 1]);
  return game.moves[0];
}

const re = expect.any(String);

describe('the free-form move editor in Paxos', () => {
  const VOTE = { n: 1, value: '06:00' };
  const FORGED = { n: 9, value: '23:59' };
  const PAGE = { promised: 1, accepted: VOTE };
  const STRUCK = { [m.free_accepted_number()]: '', [m.free_accepted_time()]: '' };

  test.each([
    ['asks one general with another officer’s number', { Number: '5', To: ['general 3'] }, prepare(5, ['A3'])],
    [
      'proposes any time under any number',
      { Move: 'accept', Number: '12', 'Attack time': '06:30', To: ['general 1', 'general 3'] },
      accept(12, '06:30', ['A1', 'A3']),
    ],
    [
      'declares any time chosen, with any letter',
      { Move: m.free_prove(), Number: '9', 'Attack time': '23:59', Proof: [/^refused #1/] },
      { type: 'claim', ...FORGED, evidence: [re] },
    ],
    [
      'announces any time to one officer',
      { Move: m.announce_heading(), 'Attack time': '08:00', To: ['officer 2'] },
      { type: 'announce', to: ['P2'], value: '08:00' },
    ],
    ['orders any time', { Move: m.order_heading(), [m.free_order_time()]: '05:15' }, { type: 'order', value: '05:15' }],
    ['holds', { Move: m.order_heading() }, { type: 'order', value: null }],
  ])('an officer %s', async (_, fields, move) => {
    expect(await freely(crossing(paxos('P1')), fields)).toEqual(move);
  });

  test.each([
    [
      'forges a report',
      { Reply: 'Promise', [m.free_report_number()]: '9', [m.free_report_time()]: '23:59' },
      { type: 'answer', re, entry: PAGE, reply: { kind: 'promise', accepted: FORGED } },
    ],
    [
      'cites any number in a refusal',
      { Reply: 'Refuse', [m.free_named()]: '0' },
      { type: 'answer', re, entry: PAGE, reply: { kind: 'reject', promised: 0 } },
    ],
    [
      'strikes out the accepted time, and doesn’t reply',
      STRUCK,
      { type: 'answer', re, entry: { promised: 1, accepted: null }, reply: null },
    ],
    [
      'answers an old letter twice',
      { Letter: 'accept #1, 06:00, from officer 1', Reply: 'Accept' },
      { type: 'answer', re, entry: PAGE, reply: { kind: 'accepted' } },
    ],
    [
      'writes anything, without a letter',
      {
        Move: m.general_write(),
        [m.free_promised()]: '0',
        [m.free_accepted_number()]: '9',
        [m.free_accepted_time()]: '23:59',
      },
      { type: 'write', entry: { promised: 0, accepted: FORGED } },
    ],
    [
      'announces to a neighbour',
      { Move: m.announce_heading(), 'Attack time': '06:00', To: ['general 1'] },
      { type: 'announce', to: ['A1'], value: '06:00' },
    ],
  ])('a general %s', async (_, fields, move) => {
    expect(await freely(chosen(paxos('A2')).by('P2', prepare(2)).wait(), fields)).toEqual(move);
  });

  test.each([
    ['no number', { Number: '' }],
    ['the number 0', { Number: '0' }],
    ['no time', { Move: 'accept' }],
    ['no recipient', { To: [] }],
  ])('a letter with %s isn’t sent', async (_, fields) => {
    const game = paxos('P1');
    await open(game);
    await fill(fields);
    await tap(m.free_send());
    expect([game.moves, canTap(m.free_send())]).toEqual([[], true]);
  });

  test('shows the referee’s warning, and editing a field clears it', async () => {
    const game = paxos('P1', { level: 'coached' });
    await open(game);
    await fill({ Move: 'accept', 'Attack time': '06:00' });
    await tap(m.free_send());
    expect(warning()).toBe(m.remark_O1_unprepared({ n: 1 }));
    await fill({ 'Attack time': '07:00' });
    expect(canTap(m.letter_anyway())).toBe(false);
    await tap(m.free_send(), m.letter_anyway());
    expect(game.moves).toEqual([accept(1, '07:00')]);
  });
});

describe('the free-form move editor in two-phase commit', () => {
  const voted = (seat: string) =>
    twoPhaseCommit(seat)
      .by('P1', { type: 'send', kind: 'prepare', to: ['A1', 'A2'] })
      .answer('A1', 'A2');
  const NOTEBOOK = m.general_notebook();

  test.each([
    [
      'P1',
      'tells one general',
      { Move: 'send “commit”', To: ['general 2'] },
      { type: 'send', kind: 'commit', to: ['A2'] },
    ],
    ['A1', 'asks one neighbour', { Move: 'send “ask”', To: ['general 3'] }, { type: 'send', kind: 'ask', to: ['A3'] }],
    ['A1', 'erases the notebook', { [NOTEBOOK]: 'working' }, { type: 'write', entry: { state: 'working' } }],
    [
      'A1',
      'votes twice',
      { Move: m.free_answer(), Reply: 'no' },
      { type: 'answer', re, entry: { state: 'prepared' }, reply: { kind: 'no' } },
    ],
    [
      'A1',
      'writes without replying',
      { Move: m.free_answer(), [NOTEBOOK]: 'aborted' },
      { type: 'answer', re, entry: { state: 'aborted' }, reply: null },
    ],
  ])('sends the move when seat %s %s', async (seat, _, fields, move) => {
    expect(await freely(voted(seat), fields)).toEqual(move);
  });

  test('a letter to nobody isn’t sent', async () => {
    const game = twoPhaseCommit('P1');
    await open(game);
    await fill({ Move: 'send “prepare”', To: [] });
    await tap(m.free_send());
    expect([warning(), game.moves]).toEqual([m.free_nobody(), []]);
  });
});
