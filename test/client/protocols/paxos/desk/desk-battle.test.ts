/** A battle's seat: one line, the table, and a tap for each decision, right or wrong. */
import { cleanup, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { m } from '#messages';
import { experienceIn } from '#client/protocols/paxos/experience.ts';
import { canTap, page, prompt, round, settled, stamps, tap, warning } from '../../../support/desk.ts';
import { builtIn } from '../../../support/lessons.ts';
import { roomView } from '../../../support/rooms.ts';
import {
  accept,
  battle,
  chosen,
  crossing,
  GENERALS,
  lateProposal,
  paxos,
  prepare,
  promised,
} from '../../../support/seated-game.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const ATTACK = 'Attack at 06:00 and tell the others';

const VERSUS = { level: 'exam', redLimits: { moves: 6, ends: 145_000 } };

const asking = (game) => game.by('P1', prepare(1));
const halfChosen = (game) => promised(game).by('P1', accept(1, '06:00')).answer('A1');
const tell = (game, from, to) => game.by(from, { type: 'announce', to: [to], value: '06:00' }).wait();
const pointed = () => document.querySelector('.pointed')?.dataset.round;

/** Lets game time pass, and the page's clock follow. */
async function pass(game, seconds) {
  await settled();
  game.wait(seconds * 1000);
  vi.advanceTimersByTime(250);
  await settled();
}

describe.each([
  ['G3', 'A2', lateProposal, 'Write it and accept', '2', 'two different attack times could be chosen'],
  ['G4', 'A2', (game) => chosen(game).by('P2', prepare(2)).wait(), /^Report nothing/, '1', 'only from you'],
  [
    'O3',
    'P3',
    (game) =>
      promised(game)
        .by('P1', accept(1, '06:00', ['A1']))
        .answer('A1')
        .by('P3', prepare(3))
        .answer('A1', 'A3'),
    'Propose 08:00',
    '1',
    '06:00 may already be chosen',
  ],
  ['O4', 'P1', crossing, 'Propose 06:00', '2', '07:00 may already be chosen'],
  [
    'O1',
    'P1',
    (game) => asking(game).wait().reply('A1').copy().wait(),
    'Propose 06:00',
    '1',
    'may have chosen a time already',
  ],
  [
    'O2',
    'P1',
    (game) => asking(game).answer('A1').by('P1', prepare(4)).answer('A2'),
    'Propose 06:00',
    '4',
    'since the older promises',
  ],
  ['O7', 'P1', halfChosen, ATTACK, '1', 'may be chosen, and the armies would split.'],
])('in a battle, one tap can break the rule %s', (rule, seat, begin, stamp, row, harm) => {
  test('a warning first replaces the prompt, says what can go wrong and highlights the round concerned', async () => {
    const game = await begin(battle(seat)).sit();
    await tap(stamp);
    expect([warning(), pointed(), document.querySelector('.desk h2.hidden') !== null]).toEqual([
      expect.stringContaining(harm),
      row,
      true,
    ]);
    await tap(m.letter_anyway());
    expect([game.broken(), experienceIn(game.play.header.id).slips]).toEqual([expect.arrayContaining([rule]), [rule]]);
  });

  test('at the exam level, the move goes through with no warning', async () => {
    const game = await begin(battle(seat, { level: 'exam' })).sit();
    expect(canTap('Hint')).toBe(false);
    await tap(stamp);
    expect([warning(), game.broken()]).toEqual(['', expect.arrayContaining([rule])]);
  });
});

describe('an officer', () => {
  test('asks, proposes and attacks in three taps, and the replies appear in the table of rounds', async () => {
    const game = await battle('P1').sit();
    await tap('Ask with #1');
    game.wait().reply('A1').copy().reply('A2').wait(20_000);
    await settled();
    expect(round(1)).toMatch(/promised ?×2.*promised reports nothing.*unknown/);
    await tap('Propose 06:00');
    game.answer('A1', 'A2');
    await tap(ATTACK);
    expect(game.moves.map(({ type }) => type)).toEqual(['prepare', 'accept', 'claim', 'announce', 'order']);
    expect([round(1), stamps(), game.broken()]).toEqual([expect.stringMatching(/accepted.*accepted.*Chosen/), [], []]);
  });

  test('gets a hint in place of the prompt, the three rules in one tap, and every other move under More', async () => {
    await asking(battle('P1')).answer('A1').sit();
    await tap('Hint');
    expect(prompt()).toBe(m.help_accept_look());
    await tap('Rules');
    expect(screen.getByRole('dialog').querySelectorAll('ol > li')).toHaveLength(3);
    await tap('Close', 'More');
    const moves = ['Ask again with #4', 'Resend to generals 2 and 3', 'Attack at 06:00', 'Stay in camp'];
    expect(moves.filter(canTap)).toEqual(moves);
  });

  test('waits without a press', async () => {
    const game = await asking(battle('P1')).answer('A1').sit();
    expect(stamps()).toEqual(['Propose 06:00']);
    await pass(game, 60);
    expect([stamps(), game.moves]).toEqual([['Propose 06:00', 'Ask again with #4'], []]);
  });

  test('isn’t told of a rival’s promise by a refusal that names none', async () => {
    const game = asking(battle('P1', { level: 'exam' })).wait();
    const { id } = game.record.events.find(({ letter }) => letter?.to === 'A2').letter;
    await game
      .by('A2', { type: 'answer', re: id, entry: {}, reply: { kind: 'reject', promised: 0 } })
      .wait()
      .sit();
    expect(prompt()).toBe('General 2 refused.');
  });

  test('against a friend can’t resend or ask again under More while the desk’s stamps are waiting', async () => {
    const game = await asking(battle('P1', VERSUS)).sit();
    await tap('More');
    const usable = () => ['Ask again with #4', /^Resend/].filter(canTap);
    expect(usable()).toEqual([]);
    await pass(game, 20);
    expect(usable()).toHaveLength(2);
  });

  test('against a friend can’t resend or ask again until the last letters could have been answered', async () => {
    const game = await asking(battle('P1', VERSUS)).sit();
    for (const retry of [/^Ask again/, /^Resend/, /^Ask again/]) {
      await pass(game, 8);
      expect(stamps()).toEqual([]);
      await pass(game, 1);
      await tap(retry);
    }
    expect(game.moves).toEqual([prepare(4), prepare(4), prepare(7)]);
  });

  test('against a friend can ask again as soon as a majority has refused', async () => {
    const game = battle('P1', VERSUS).by('P2', prepare(2)).answer('A1', 'A2');
    await asking(game).answer('A1', 'A2').sit();
    expect(canTap(/^Ask again/)).toBe(true);
  });

  test('against a friend can attack on matching reports, even after proposing again', async () => {
    const game = promised(battle('P1', VERSUS)).by('P1', accept(1, '06:00'));
    game.wait().by('host', { type: 'raid', seat: 'P1' }).answer('A1', 'A2');
    game.by('host', { type: 'recover', seat: 'P1' }).by('P1', prepare(4)).answer('A1', 'A2');
    await game.by('P1', accept(4, '06:00')).sit();
    await tap(ATTACK);
    expect([game.moves.at(-1), game.broken()]).toEqual([{ type: 'order', value: '06:00' }, []]);
  });

  test('against a friend can resend or ask again at either phase, and can resend the announcement', async () => {
    const game = await asking(battle('P1', VERSUS)).sit();
    await pass(game, 20);
    const again = 'Ask again and give up #1';
    expect(stamps()).toEqual(['Resend to generals 1, 2 and 3', again]);
    await pass(game.answer('A1'), 0);
    expect(stamps()).toEqual(['Propose 06:00', 'Resend to generals 2 and 3', again]);
    await tap(/^Resend/);
    expect(game.moves).toEqual([prepare(1, ['A2', 'A3'])]);
    await pass(game.answer('A2').by('P1', accept(1, '06:00')).answer('A1', 'A2'), 0);
    await tap(ATTACK, /^Resend/);
    expect(game.moves.at(-1)).toMatchObject({ type: 'announce', value: '06:00' });
    expect(game.moves.at(-1).to.toSorted()).toEqual(['A2', 'A3', 'P2', 'P3']);
  });

  test('keeps the offer to ask again when a late reply arrives', async () => {
    const game = await asking(battle('P1')).sit();
    await pass(game, 29);
    expect(stamps()).toEqual([]);
    await pass(game, 1);
    expect(stamps()).toContain('Ask again with #4');
    await pass(game.answer('A1'), 1);
    expect(stamps()).toContain('Ask again with #4');
  });

  test('is prompted, in their first battle only, to suppose that a silent general accepted, which sends nothing', async () => {
    const game = await crossing(battle('P1')).sit();
    expect(prompt()).toBe(m.desk_suppose_lead({ n: 2 }));
    await tap('Suppose that general 3 accepted #2');
    expect([round(2), prompt(), game.moves]).toEqual([
      expect.stringContaining(m.round_would_be({ value: '07:00' })),
      m.desk_suppose_safe(),
      [],
    ]);
    await tap('Propose 07:00');
    expect(screen.queryAllByRole('button', { name: /Suppose/, pressed: true })).toEqual([]);
    cleanup();
    await crossing(battle('P1')).sit();
    expect(prompt()).toBe('');
  });

  test('isn’t asked which time is safe before a majority has promised, and gets the “Suppose” prompt after', async () => {
    const game = promised(battle('P3')).by('P1', accept(1, '06:00', ['A1']));
    await game.answer('A1').by('P3', prepare(3)).answer('A1').sit();
    await tap('Suppose that general 2 accepted #1');
    expect(round(1)).toContain(m.round_would_be({ value: '06:00' }));
    expect(prompt()).toBe('');
    await pass(game.answer('A2'), 0);
    expect(prompt()).toBe(m.desk_suppose_lead({ n: 1 }));
  });

  test('after a wrong proposal can suppose only about that round', async () => {
    await crossing(battle('P1')).sit();
    await tap('Propose 06:00', m.letter_anyway());
    expect([2, 4].map((n) => canTap(new RegExp(`^Suppose that general 3 accepted #${n}`)))).toEqual([false, true]);
  });

  test('can attack on acceptances that arrive after a raid, even at the exam level', async () => {
    const game = promised(battle('P1', { level: 'exam' })).by('P1', accept(1, '06:00'));
    game.wait().by('host', { type: 'raid', seat: 'P1' }).by('host', { type: 'recover', seat: 'P1' });
    await game.answer('A1', 'A2').sit();
    expect(stamps()).toEqual([ATTACK, 'Ask again with #4']);
  });

  test('sees the notice of a raid only until the next letter', async () => {
    const game = await asking(battle('P1')).wait().sit();
    await pass(game.by('host', { type: 'raid', seat: 'P1' }).by('host', { type: 'recover', seat: 'P1' }), 1);
    expect(prompt()).toContain(m.table_recovered());
    await pass(game.answer('A1'), 1);
    expect([prompt(), stamps()]).toEqual([m.desk_raided_ask(), ['Ask again with #4']]);
  });
});

describe('a general', () => {
  test('who has had no letter for a while sees why that may be, and for how long', async () => {
    const game = await battle('A2', VERSUS).sit();
    await pass(game, 11);
    expect(prompt()).toBe(m.desk_job_versus());
    await pass(game, 9);
    expect([prompt(), screen.getByRole('timer').textContent]).toEqual([m.desk_quiet_versus(), 'No letter for 0:20']);
    await pass(asking(game).wait(), 0);
    expect(screen.queryByRole('timer')).toBeNull();
  });

  test('whom a friend has raided sees how long that will last', async () => {
    const game = await battle('A2', VERSUS).sit();
    await pass(game.by('host', { type: 'raid', seat: 'A2' }), 3);
    expect(screen.getByRole('timer').textContent).toBe('Back in 2 s');
  });

  test('answers in one tap in the story’s scenes too', async () => {
    await asking(battle('A2', { story: 'crossing' }))
      .wait()
      .sit();
    expect(stamps()).toEqual(['Write #1 and promise', 'Refuse']);
  });

  test('writes and replies in one tap, and after a promise sees lower numbers marked as outbid', async () => {
    const game = await promised(battle('A2')).by('P2', prepare(2)).wait().sit();
    await tap('Write #2 and promise');
    expect(round(1)).toMatch(/unknown \? promised outbid by #2.* unknown \?$/);
    game.by('P2', accept(2, '07:00')).wait();
    await tap('Write it and accept');
    game.by('P1', prepare(4)).wait();
    await tap('Report #2 07:00 Write and promise');
    expect([game.moves.length, game.play.view.notebook]).toEqual([
      3,
      { promised: 4, accepted: { n: 2, value: '07:00' } },
    ]);
  });

  test('who replaces an accepted time is told why that is safe, instead of being asked whether it is chosen', async () => {
    const game = promised(battle('A1')).by('P1', accept(1, '06:00', ['A1']));
    game.answer('A1').by('P2', prepare(2, ['A2', 'A3']));
    await game.answer('A2', 'A3').by('P2', accept(2, '07:00')).wait().sit();
    await tap('Write it and accept');
    expect([prompt(), stamps()]).toEqual([expect.stringContaining('You replaced 06:00. That’s safe'), []]);
    expect(prompt()).toContain('if everyone kept the rules');
  });

  test('is prompted about the open letter, and not about their previous reply', async () => {
    await lateProposal(battle('A2')).by('P2', accept(2, '07:00')).wait().sit();
    await tap('Refuse');
    expect(prompt()).toBe(m.desk_weigh_accept({ who: 'Officer 2' }));
  });

  test('who has broken a promise isn’t told that replacing the accepted time was safe', async () => {
    const game = await lateProposal(battle('A2')).sit();
    await tap('Write it and accept', m.letter_anyway());
    game.by('P2', accept(2, '07:00')).wait();
    await tap('Write it and accept');
    expect(prompt()).toBe(m.desk_kept_vote({ value: '07:00' }));
  });

  test('with a human officer is offered the attack order only 15 s after the first announcement', async () => {
    const game = await tell(battle('A2'), 'P1', 'A2').sit({ names: { P2: 'Bo' } });
    await pass(game, 14);
    await pass(tell(game, 'P3', 'A2'), 0);
    expect([prompt(), stamps()]).toEqual([m.desk_officer_orders(), []]);
    await pass(game, 1);
    expect(stamps()).toEqual(['Attack at 06:00']);
  });
});

test.each(['P2', 'A2'])('an announcement is shown to seat %s as a letter, with a button to attack', async (seat) => {
  await tell(battle(seat), 'P1', seat).sit();
  expect(screen.getByRole('article').textContent).toContain(m.letter_announce_means({ value: '06:00' }));
  expect([prompt(), stamps()]).toEqual([m.desk_told(), ['Attack at 06:00']]);
});

describe('which aids a player gets (chosen marks, inferred replies, “Suppose” buttons, a highlighted rule)', () => {
  const ALL = ['a verdict', 'an inferred cell', 'supposing', 'a lit rule'];
  const inClass = { room: { view: roomView({ seat: 'P1', rest: { class: 'ABCDEF' } }), play: null } };

  test.each([
    ['a coached game', {}, {}, ALL],
    ['a battle in class', { battle: true }, inClass, ALL],
    ['a battle with help off', { battle: true, level: 'exam' }, {}, ['an inferred cell', 'supposing']],
    ['a lesson', {}, { lesson: builtIn('crossing') }, []],
    ['other class work', {}, inClass, []],
    ['an open question', {}, { cue: { task: 'claim', open: true } }, []],
    ['a retry', { battle: true }, { retry: { letter: null, moves: [], hints: [], top: () => undefined } }, []],
  ])('in %s', async (_, settings, { cue = null, ...props }, given) => {
    const game = paxos('P1', { level: 'coached', ...settings });
    game
      .by('P2', prepare(2))
      .answer(...GENERALS)
      .by('P2', accept(2, '07:00', ['A1', 'A2']))
      .answer('A1', 'A2');
    game
      .by('P1', prepare(4))
      .answer(...GENERALS)
      .by('P1', accept(4, '07:00'))
      .answer('A1');
    game.play.view.cue = cue;
    await game.sit(props);
    expect(round(2)).toMatch(/accepted.*accepted/);
    const found = [round(2).includes(m.round_chosen()), page().includes(m.cell_passed()), canTap(/^Suppose/)];
    await tap('Rules');
    found.push(document.querySelector('li[aria-current]') !== null);
    expect(ALL.filter((_one, i) => found[i])).toEqual(given);
  });
});
