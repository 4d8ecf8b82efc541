/** A battle's desk: the way forward is on the open step, and every tempting mistake is a stamp away. */
import { cleanup } from '@testing-library/svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { m } from '../../../../../client/platform/i18n/generated/messages.js';
import { canTap, page, settled, stamps, tap, warning } from '../../../support/desk.ts';
import {
  accept,
  battle,
  chosen,
  crossing,
  lateProposal,
  prepare,
  promised,
  proposedTo,
} from '../../../support/seated-game.ts';

afterEach(cleanup);

const asking = (game) => game.by('P1', prepare(1));
const outbid = (game) => promised(game).by('P2', prepare(2)).answer('A1', 'A2').by('P1', accept(1, '06:00'));
const answer = (game) => game.answer('A1', 'A2');
const announce = (game) => game.by('P2', { type: 'announce', to: ['P1'], value: '07:00' }).wait();
const ordered = (game) => outbid(game).by('P1', { type: 'order', value: '06:00' });
const askingAfterChoice = (game) =>
  answer(answer(game.by('P2', prepare(2))).by('P2', accept(2, '07:00'))).by('P1', prepare(4));

describe.each(['Ask', 'Propose', 'Announce', 'Attack'])('with %s open, the stamps lead on', (open) => {
  test.each([
    ['a refusal', outbid, answer, 'Ask with #4'],
    ['a refusal that follows a wrong order', ordered, answer, 'Ask with #4'],
    ['silence', asking, (game) => game.wait(90_000).by('host', { type: 'pause' }), 'Ask with #4'],
    ['late promises', asking, answer, 'Propose 06:00'],
    ['reports that are proof', askingAfterChoice, answer, 'Announce 07:00'],
    ['an announcement', asking, announce, 'Attack at 07:00'],
  ])('after %s', async (_, begin, happen, move) => {
    const game = await begin(battle('P1')).sit();
    await tap(open);
    happen(game);
    await expect.poll(stamps).toContain(move);
  });
});

describe.each(['guided', 'coached', 'exam'])('at the %s level, the desk turns to the step that is due', (level) => {
  const places = () => [...document.querySelectorAll('.desk .fixed > *')].map((place) => place.dataset.move);

  test.each([
    ['Attack', askingAfterChoice, announce, 'Attack at 07:00', 'Propose'],
    ['Ask', outbid, answer, 'Ask with #4', 'Announce'],
  ])('%s has the only stamp, in a place of its own', async (step, begin, happen, move, left) => {
    const game = await begin(battle('P1', { level })).sit();
    expect(places()[0]).toContain('06:00');
    happen(game);
    await settled();
    const open = document.querySelector('.desk ol [aria-current]').textContent.trim();
    expect([open, stamps(), places()[0]]).toEqual([step, [move], undefined]);
    await tap(left);
    expect(document.querySelector('.ahead .stamp').textContent).toContain(`${left} 06:00`);
  });
});

test('silence leaves an officer without a coach both ways forward', async () => {
  const game = await promised(battle('P1', { level: 'exam' })).sit();
  game.wait(90_000).by('host', { type: 'pause' });
  await settled();
  expect([stamps(), document.querySelector('.ahead')]).toEqual([['Propose 06:00', 'Ask with #4'], null]);
});

describe.each([
  ['G3', 'A2', lateProposal, [/^Write down/, 'Accept'], m.desk_reason_promise],
  [
    'G4',
    'A2',
    (game) => chosen(game).by('P2', prepare(2)).wait(),
    [/^Write down/, 'Promise and report nothing'],
    m.desk_reason_report,
  ],
  ['O3', 'P1', (game) => answer(askingAfterChoice(game)), ['Propose 06:00'], m.desk_reason_adopt],
  [
    'O4',
    'P1',
    crossing,
    ['Propose 06:00'],
    () => m.desk_reason_highest({ lower: 1, taken: '06:00', n: 2, value: '07:00' }),
  ],
  ['O1', 'P1', (game) => asking(game).wait().reply('A1').copy().wait(), ['Propose 06:00'], m.desk_reason_majority],
  [
    'O2',
    'P1',
    (game) => asking(game).answer('A1').by('P1', prepare(4)).answer('A2'),
    ['Propose 06:00'],
    m.desk_reason_stale,
  ],
])('%s can be broken with stamps', (rule, seat, begin, taps, reason) => {
  test('after the coach has said why it exists', async () => {
    const game = await begin(battle(seat)).sit();
    await tap(...taps);
    expect(warning()).toContain(reason());
    await tap(m.letter_anyway());
    expect(game.broken()).toContain(rule);
  });

  test('unwarned, without a coach', async () => {
    const game = await begin(battle(seat, { level: 'exam' })).sit();
    expect([canTap('Hint'), document.querySelector('.ahead')]).toEqual([false, null]);
    await tap(...taps);
    expect([warning(), game.broken()]).toEqual(['', expect.arrayContaining([rule])]);
  });
});

test('a general answers in two taps, and a forgotten one breaks no rule', async () => {
  const game = await proposedTo(battle('A2', { level: 'exam' })).sit();
  await tap('Accept');
  expect([warning(), game.moves]).toEqual([m.desk_how_agree({ n: 1 }), []]);
  await tap(/^Write down/, 'Accept');
  game.by('P2', prepare(2)).wait();
  await tap(/^Write down/, 'Promise and report #1 06:00');
  expect([game.moves.length, game.broken()]).toEqual([2, []]);
});

test('an officer begins with one number and its reason, and the advanced drawers are folded', async () => {
  await battle('P1').sit();
  expect([stamps(), canTap('Order'), canTap('Write freely')]).toEqual([['Ask with #1'], false, false]);
  expect(page()).toContain(m.own_numbers({ numbers: '1, 4, 7' }));
  await tap('More');
  expect([canTap('Order'), canTap('Write freely')]).toEqual([true, true]);
  await tap('Rules');
  expect(page()).toContain(m.card_red_army());
});
