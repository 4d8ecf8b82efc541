/** A seat's desk in Paxos: what it shows, and what its taps send. */
import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { m } from '#messages';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { refused } from '#shared/wire/refusal.ts';
import {
  canTap,
  control,
  heard,
  notebook,
  page,
  prompt,
  round,
  settled,
  stamps,
  tap,
  warning,
  writeFreely,
} from '../../../support/desk.ts';
import {
  accept,
  chosen,
  crossing,
  GENERALS,
  paxos,
  prepare,
  promised,
  proposedTo,
} from '../../../support/seated-game.ts';

afterEach(() => {
  cleanup();
  language.choose('en');
  localStorage.clear();
});

const write = (n: number) => `Write #${n} as promised`;
const promise = (n: number) => [write(n), 'Promise'];
const pressed = () => screen.queryAllByRole('button', { pressed: true });

const asked = (settings = {}) => paxos('A2', settings).by('P1', prepare(1)).wait();
const askedTwice = () => asked().by('P2', prepare(2)).wait();

describe('a general', () => {
  test('writes the number down, attaches the report of their accepted time, and promises', async () => {
    const game = await chosen(paxos('A2')).by('P2', prepare(2)).wait().sit();
    expect(pressed()).toEqual([]);
    await tap(write(2), 'Report #1 06:00', 'Promise');
    const reply = { kind: 'promise', accepted: { n: 1, value: '06:00' } };
    expect(game.moves).toEqual([{ type: 'answer', re: expect.any(String), entry: { promised: 2 }, reply }]);
    expect(notebook()).toMatch(/crossed out: #1.*#2/);
    expect(prompt()).toBe(m.lesson_free());
  });

  test('can’t promise until they choose what to report', async () => {
    const game = await chosen(paxos('A2')).by('P2', prepare(2)).wait().sit();
    await tap(write(2), 'Promise');
    expect([warning(), game.moves]).toEqual([m.desk_enclose_first(), []]);
    await tap('Report nothing');
    expect(warning()).toBe('');
  });

  test('deselects a notebook entry with a second tap', async () => {
    const game = await proposedTo(paxos('A2')).sit();
    await tap(write(1), 'Write #1 06:00 as accepted', write(1));
    expect(notebook()).toContain('#1 06:00');
    await tap('Accept');
    expect(game.moves[0].entry).toEqual({ accepted: { n: 1, value: '06:00' } });
  });

  test('gets one letter at a time, oldest first, and each opens with nothing selected', async () => {
    await askedTwice().sit({ names: { P1: 'Ann', P2: 'Bo' } });
    expect([prompt(), canTap(/, from Ann/)]).toEqual([m.desk_asks({ who: 'Ann' }), false]);
    await tap(write(1), 'prepare #2, from Bo');
    expect([prompt(), pressed()]).toEqual([m.desk_asks({ who: 'Bo' }), []]);
    await tap(...promise(2));
    expect([prompt(), pressed()]).toEqual([m.desk_asks({ who: 'Ann' }), []]);
  });

  test('keeps what is written while another letter arrives', async () => {
    const game = await asked().sit();
    await tap(write(1));
    game.by('P2', prepare(2)).wait();
    await tap('Promise');
    expect(game.moves).toMatchObject([{ entry: { promised: 1 }, reply: { kind: 'promise' } }]);
  });

  test('can leave a letter without a reply, and take it up again', async () => {
    const game = await asked().sit();
    await tap('More', 'No reply');
    expect([canTap('Promise'), game.moves]).toEqual([false, []]);
    await tap('prepare #1, from officer 1', ...promise(1));
    expect(game.moves).toHaveLength(1);
  });

  test('can answer again from the letters beside the board, which mark a copy', async () => {
    const game = await paxos('A2').by('P1', prepare(1)).copy().wait(60_000).sit();
    await tap(...promise(1));
    expect(page()).toContain('from officer 1, arrived twice');
    await tap(/^prepare #1 from officer 1.*Reply$/, 'Promise');
    expect(game.moves.map(({ entry }) => entry)).toEqual([{ promised: 1 }, {}]);
    expect(canTap('Promise')).toBe(false);
  });

  test('doesn’t answer an announcement, but orders the attack', async () => {
    const game = await paxos('A2')
      .by('P3', { type: 'announce', to: ['A2'], value: '08:00' })
      .wait()
      .sit();
    expect(stamps()).toEqual(['Attack at 08:00', 'Stay in camp']);
    await tap('Attack at 08:00');
    expect(page()).toContain(m.order_standing_attack({ value: '08:00' }));
    await tap('More', 'Stay in camp');
    expect([page(), screen.queryByRole('dialog')]).toEqual([expect.stringContaining(m.order_standing_hold()), null]);
    expect(game.moves.map(({ value }) => value)).toEqual(['08:00', null]);
  });

  test('has the focus moved to the prompt after a move', async () => {
    await asked().sit();
    control('Refuse').focus();
    await tap('Refuse');
    expect(document.activeElement).toBe(screen.getByRole('heading', { name: prompt() }));
  });

  test('touching a move button leaves the focus at the prompt, but a mouse click moves it to the button', async () => {
    await asked().sit();
    const takesFocus = (pointerType) => fireEvent.pointerDown(control('Refuse'), { pointerType });
    expect([await takesFocus('mouse'), await takesFocus('touch')]).toEqual([true, false]);
    expect(document.activeElement).toBe(screen.getByRole('heading', { name: prompt() }));
    control('Refuse').parentElement.appendChild(document.createElement('input')).focus();
    expect(await takesFocus('touch')).toBe(true);
  });
});

describe('an officer', () => {
  test('asks, proposes, announces and orders in one tap each', async () => {
    const game = await paxos('P1').sit();
    expect(stamps()).toEqual(['Ask with #1', 'Ask with #4', 'Ask with #7']);
    await tap('Ask with #1');
    game.answer('A1', 'A2');
    await tap('Propose 06:00');
    game.answer('A1', 'A2');
    await tap('Announce 06:00', 'Attack at 06:00');
    const evidence = game.views.A1.sent.concat(game.views.A2.sent).filter(({ kind }) => kind === 'accepted');
    expect(game.moves).toEqual([
      prepare(1),
      accept(1, '06:00'),
      { type: 'claim', n: 1, value: '06:00', evidence: evidence.map(({ id }) => id) },
      { type: 'announce', to: expect.toSatisfy((to) => to.length === 5), value: '06:00' },
      { type: 'order', value: '06:00' },
    ]);
    expect(game.broken()).toEqual([]);
  });

  test('resends to the generals who haven’t answered', async () => {
    const game = await paxos('P1').by('P1', prepare(1)).answer('A1').sit();
    await tap('More', 'Resend to generals 2 and 3');
    game.answer('A2').by('P1', accept(1, '06:00')).answer('A2');
    await tap('More', /^Resend/);
    expect(game.moves).toEqual([prepare(1, ['A2', 'A3']), accept(1, '06:00', ['A1', 'A3'])]);
  });

  test('is offered several ballot numbers and times, not only the correct ones', async () => {
    await crossing(paxos('P1', { level: 'guided' })).sit();
    expect(stamps()).toEqual(['Propose 06:00', 'Propose 07:00']);
    await tap('More');
    expect([4, 7, 10].map((n) => canTap(`Ask with #${n}`))).toEqual([true, true, true]);
  });

  test('can prove a time with the reports in promises', async () => {
    const game = await chosen(paxos('P2')).by('P2', prepare(2)).answer('A1', 'A2').sit();
    await tap('More', 'Announce 06:00');
    expect(game.moves).toMatchObject([{ type: 'claim', n: 1, value: '06:00' }, { type: 'announce' }]);
    expect(game.broken()).toEqual([]);
  });

  test('can still prove a time chosen from early acceptances, however many replies arrive after them', async () => {
    const game = chosen(paxos('P1'));
    game.by('P2', prepare(20)).answer(...GENERALS);
    for (const n of [4, 7, 10]) game.by('P1', prepare(n)).answer('A1', 'A2');
    await game.sit();
    await tap('More', 'Announce 06:00');
    expect(game.play.view.claims).toEqual([{ n: 1, value: '06:00' }]);
  });

  test('with five armies needs three promises', async () => {
    const all = [...GENERALS, 'A4', 'A5'];
    const game = await paxos('P1', { armies: 5, level: 'guided' }).sit();
    await tap('Ask with #6');
    game.answer('A1', 'A5');
    await tap('Propose 06:00');
    expect(warning()).toContain('Only 2 generals have promised #6, and you need three.');
    game.answer('A4');
    await tap('Propose 06:00');
    expect(game.moves).toEqual([prepare(6, all), accept(6, '06:00', all)]);
  });

  test('in a game of announcements only, sends the time, confirms it, and is then prompted to give the order', async () => {
    const game = await paxos('P1', { armies: 2, letters: 'announcements', level: 'coached' }).sit();
    for (const words of [m.lesson_name_time(), m.lesson_confirm()]) {
      expect([prompt(), stamps()]).toEqual([words, ['we attack at 06:00']]);
      await tap('we attack at 06:00');
      expect(prompt()).toBe(m.lesson_no_word());
      game
        .wait()
        .by('P2', { type: 'announce', to: ['P1'], value: '06:00' })
        .wait();
      await settled();
    }
    expect(prompt()).toBe(m.lesson_order_enough());
    await tap('Attack at 06:00');
    expect([prompt(), game.moves[0].to]).toEqual([m.officer_advice_done(), ['P2']]);
  });
});

describe('a move', () => {
  test('waits while the page is offline, and is sent once', async () => {
    const game = askedTwice();
    let reconnect;
    game.answerWith = new Promise((resolve) => (reconnect = resolve));
    await game.sit({ connected: false });
    await tap(...promise(1), 'Promise', write(1), 'Refuse');
    expect([page(), pressed().length]).toEqual([expect.stringContaining(m.letter_kept()), 1]);
    reconnect(null);
    await settled();
    expect([game.moves.length, game.play.view.sent.length]).toEqual([1, 1]);
    expect(page()).not.toContain(m.letter_kept());
    expect([canTap(write(2)), pressed()]).toEqual([true, []]);
  });

  test('that is confirmed after the desk has closed reads none of its destroyed state', async () => {
    const warn = vi.spyOn(console, 'warn');
    onTestFinished(() => warn.mockRestore());
    const game = await asked().sit();
    let confirm;
    game.answerWith = new Promise((resolve) => (confirm = resolve));
    await tap(...promise(1));
    cleanup();
    confirm(null);
    await settled();
    expect(game.play.view.sent).toHaveLength(1);
    expect(warn).not.toHaveBeenCalled();
  });

  test('that the server refuses is explained, and what was written stays', async () => {
    const game = await asked().sit();
    game.answerWith = refused('bot-plays');
    await tap(...promise(1));
    expect(warning()).toBe('A bot is playing for you. Take your seat back first.');
    game.answerWith = null;
    await tap('Promise');
    expect([warning(), game.play.view.notebook.promised]).toEqual(['', 1]);
  });

  test('can’t be made while the game is paused, but the open letter stays readable', async () => {
    await asked({ level: 'guided' }).sit({ paused: true });
    expect([stamps(), canTap(m.help_button())]).toEqual([[], false]);
    expect(page()).toContain(m.letter_prepare_means({ n: 1 }));
    await writeFreely();
    expect(['Stay in camp', 'No reply'].filter(canTap)).toEqual([]);
    expect([await screen.findByRole('form'), canTap(m.free_send())]).toEqual([expect.anything(), false]);
  });

  test('can’t be made after the end', async () => {
    const game = await crossing(paxos('P1')).sit();
    game.by('host', { type: 'end' });
    await settled();
    expect([prompt(), screen.queryAllByRole('button').filter((one) => !one.closest('[disabled]'))]).toEqual([
      m.general_over(),
      [],
    ]);
  });
});

describe('dawn, which ends the game', () => {
  test('once dawn is called, the prompt for a final order comes before any new letter, with a countdown', async () => {
    const game = await proposedTo(paxos('A2')).sit();
    game.by('host', { type: 'dawn', within: 60_000 });
    await settled();
    expect(screen.getByRole('timer').textContent).toBe('60 s');
    game.by('P2', prepare(2)).wait();
    await tap('More', 'No reply');
    expect([prompt(), stamps()]).toEqual([m.order_dawn(), ['Attack at 06:00', 'Stay in camp']]);
    await tap('Stay in camp');
    expect([game.moves, canTap('Promise')]).toEqual([[{ type: 'order', value: null }], true]);
  });

  test('a solo player is offered the button to call dawn after their order, and not while waiting for replies', async () => {
    const calls = [];
    await paxos('P1').sit({ ondawn: (done) => calls.push(done) });
    await tap('Ask with #1');
    expect(stamps()).toEqual([]);
    await tap('More', 'Stay in camp', m.lesson_dawn());
    expect(calls).toEqual([true]);
  });
});

describe('a raid', () => {
  test('destroys an officer’s letters, and no move can be made until the camp recovers', async () => {
    const game = await promised(paxos('P1')).sit();
    game.by('host', { type: 'raid', seat: 'P1' });
    await settled();
    expect([round(1), stamps(), prompt()]).toEqual([expect.not.stringContaining('promised'), [], m.table_raided()]);
    game.by('host', { type: 'recover', seat: 'P1' });
    await settled();
    expect(prompt()).toBe(`${m.table_recovered()} ${m.desk_ask_first()}`);
    await tap('Ask with #4');
    expect(page()).not.toContain(m.table_recovered());
  });

  test('keeps a general’s notebook, and a late copy of a destroyed letter can be answered as a new one', async () => {
    const game = paxos('A2')
      .by('P1', prepare(1, ['A2']))
      .copy();
    const { letter, copy } = [...game.state.messengers.values()].at(-1);
    await game.by('host', { type: 'delay', letter, copy, by: 30_000 }).wait().sit();
    await tap(...promise(1));
    game.by('host', { type: 'raid', seat: 'A2' }).by('host', { type: 'recover', seat: 'A2' }).wait(90_000);
    await settled();
    expect([canTap('Promise'), notebook()]).toEqual([true, expect.stringContaining('#1')]);
  });
});

describe('the fog of war', () => {
  test('makes a captured, a delayed and an unanswered letter look the same', async () => {
    const pages = [];
    for (const fate of ['capture', 'hold', null]) {
      const game = await paxos('P1', { id: 'fog' }).sit();
      await tap('Ask with #1');
      for (const { letter, copy } of fate === null ? [] : [...game.state.messengers.values()])
        game.by('host', { type: fate, letter, copy });
      game.wait();
      await settled();
      pages.push(document.body.innerHTML.replaceAll(/\bc\d+\b/g, ''));
      cleanup();
    }
    expect(pages[0]).toContain(m.cell_unknown());
    expect(pages).toEqual([pages[0], pages[0], pages[0]]);
  });

  test('keeps other players’ letters and preferred times out of the page', async () => {
    const game = await paxos('A3', { level: 'guided' }).sit();
    const before = document.body.innerHTML;
    game
      .by('P2', prepare(2, ['A1', 'A2']))
      .answer('A1', 'A2')
      .by('P2', accept(2, '07:00', ['A1', 'A2']))
      .answer('A1', 'A2');
    game.by('P2', accept(2, '07:00', ['A3']));
    await settled();
    expect(document.body.innerHTML).toBe(before);
    expect(before).not.toMatch(/0[678]:00/);
  });
});

test('a screen reader announces each new letter or duplicate with its sender, but none from before the page opened', async () => {
  const game = await asked().sit({ names: { P2: '<b>Bo</b>' } });
  expect(heard()).toEqual([]);
  game.by('P2', prepare(2, ['A2'])).copy();
  const { letter, copy } = [...game.state.messengers.values()].at(-1);
  game.by('host', { type: 'delay', letter, copy, by: 30_000 }).wait().by('P3', prepare(3)).wait();
  await settled();
  game.wait(90_000);
  await settled();
  expect(heard()).toEqual([
    'Letter from <b>Bo</b>: prepare #2.',
    'Letter from officer 3: prepare #3.',
    'A copy of an earlier letter from <b>Bo</b>: prepare #2.',
  ]);
});

test('every word changes with the language, at once', async () => {
  await chosen(paxos('A2')).by('P2', prepare(2)).wait().sit();
  await tap('Promise');
  language.choose('zh');
  await settled();
  expect(page()).toContain(m.desk_enclose_first());
  expect(page().replaceAll(/prepare|commit/g, '')).not.toMatch(/[a-z]{3}/);
});

describe('a player’s notes', () => {
  const notes = () => screen.getByLabelText<HTMLTextAreaElement>(m.table_notes(), { selector: 'textarea' });
  async function notesOf(id: string, seat = 'P1', text?: string): Promise<string> {
    await paxos(seat, { id }).sit();
    await tap('Notes');
    if (text !== undefined) await fireEvent.input(notes(), { target: { value: text } });
    const { value } = notes();
    cleanup();
    return value;
  }

  test('are kept for one seat of one game', async () => {
    await notesOf('g', 'P1', '2 says: 2!');
    expect([await notesOf('g'), await notesOf('g', 'P2'), await notesOf('h')]).toEqual(['2 says: 2!', '', '']);
  });

  test.each([
    ['{"compose":{"n":"3"},"notes":{"text":"from the last release"}}', 'from the last release'],
    ...['no json', 'null', '{"notes":7}', '{"notes":{"text":7}}'].map((stored) => [stored, '']),
  ])('are read from the stored value %s as %j', async (stored, text) => {
    localStorage.setItem('drafts/g/P1', stored);
    expect(await notesOf('g')).toBe(text);
  });

  test('stay for the last dozen games', async () => {
    const keys = Array.from({ length: 12 }, (_, i) => `drafts/${i}/P1`);
    for (const key of keys) localStorage.setItem(key, '{}');
    localStorage.setItem('drafts', keys.join(' '));
    await notesOf('g', 'P1', 'new');
    expect(keys.filter((key) => localStorage.getItem(key) === null)).toEqual(['drafts/11/P1']);
  });
});
