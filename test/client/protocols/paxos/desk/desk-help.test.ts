/** What a Paxos desk says at each level of help, and what it reports about the help that a player needed. */
import { cleanup } from '@testing-library/svelte';
import { SvelteMap } from 'svelte/reactivity';
import { afterEach, describe, expect, test } from 'vitest';
import { newStuckReporter } from '#shared/wire/stumbles.ts';
import { m } from '#messages';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { canTap, prompt, settled, showMe, shown, tap, warning } from '../../../support/desk.ts';
import { accept, crossing, paxos, prepare, type SeatedGame } from '../../../support/seated-game.ts';

afterEach(() => {
  cleanup();
  progress.clear();
});

const write = (n: number) => `Write #${n} as promised`;
const asked = (level: string) => paxos('A2', { level }).by('P1', prepare(1)).wait();

describe('a warning', () => {
  test('can be dismissed, and goes by itself once a letter makes it untrue', async () => {
    const game = await paxos('P1', { level: 'coached' }).by('P1', prepare(1)).answer('A1').sit();
    await tap('Propose 06:00', m.letter_fix());
    expect(warning()).toBe('');
    await tap('Propose 06:00');
    expect(warning()).toContain('Only one general has promised #1');
    game.answer('A2');
    await settled();
    expect([warning(), game.moves]).toEqual(['', []]);
  });

  test('is replaced by the instructor’s hint when one arrives', async () => {
    const sent = new SvelteMap();
    const hint = {
      note: 'What have you promised?',
      noteOnly: true,
      markShown: () => undefined,
      get id() {
        return sent.get('id') ?? null;
      },
    };
    await asked('coached').sit({ hint });
    await tap('Refuse');
    sent.set('id', 1);
    await settled();
    expect([warning(), prompt()]).toEqual(['', expect.stringContaining(hint.note)]);
    expect(document.querySelector('h2 .hint').textContent).toMatch(/^A hint from your instructor\s*“What have you/);
  });

  test('appears in the instructor’s view of the student’s screen for as long as it is shown', async () => {
    const game = asked('coached');
    const shown = [];
    game.play.shows = ({ warning }) => shown.push(warning);
    await game.sit();
    await tap('Refuse', m.letter_fix());
    expect(shown.at(-1)).toBeUndefined();
    cleanup();
    await asked('coached').sit({ isMirror: true, reported: { warning: shown.find(Boolean) } });
    expect(warning()).toBe(m.remark_L1({ n: 1 }));
  });

  test('isn’t shown for reporting the true last acceptance, even if the notebook was overwritten with another', async () => {
    const game = crossing(paxos('A2', { level: 'coached' }));
    game.by('A2', { type: 'write', entry: { accepted: { n: 1, value: '06:00' } } });
    await game.by('P1', prepare(7)).wait().sit();
    await tap(write(7), 'Report #2 07:00', 'Promise');
    expect([warning(), game.moves[0]?.reply.accepted]).toEqual(['', { n: 2, value: '07:00' }]);
  });

  test('about the wrong time names the highest report, and both the stopped and the corrected move are recorded', async () => {
    const game = await crossing(paxos('P1', { level: 'coached' })).sit();
    await tap('Propose 06:00');
    expect(warning()).toBe(m.remark_O4({ highest_time: '07:00', highest_n: 2 }));
    await tap(m.letter_fix());
    expect(canTap(m.letter_anyway())).toBe(false);
    await tap('Propose 07:00');
    expect([game.tried, game.moves]).toEqual([[accept(4, '06:00'), accept(4, '07:00')], [accept(4, '07:00')]]);
    expect([game.objections, game.aids]).toEqual([['O4', null], [{ type: 'stopped', command: accept(4, '06:00') }]]);
  });

  test('disappears when the player opens another letter', async () => {
    await asked('coached').by('P2', prepare(2)).wait().sit();
    await tap('Refuse');
    expect(warning()).toBe(m.remark_L1({ n: 1 }));
    await tap('prepare #2, from officer 2');
    expect(warning()).toBe('');
  });

  test('shown three times in a row reports the student as stuck, and the next right move clears the report', async () => {
    const told = [];
    const game = await asked('guided').sit();
    game.play.objected = newStuckReporter(
      'g',
      () => 1000,
      (on) => told.push(on),
    );
    await tap('Refuse', 'Refuse');
    expect(told).toEqual([]);
    await tap('Refuse', write(1), 'Promise');
    expect(told).toEqual([{ session: 'g', rule: 'L1', since: 1000 }, null]);
  });

  test('with no move after it reports the student as stuck after a delay, and “Do it anyway” clears the report', async () => {
    const told = [];
    const timers = new Set<() => void>();
    const game = await asked('coached').sit();
    game.play.objected = newStuckReporter(
      'g',
      () => 1000,
      (on) => told.push(on),
      (_, task) => {
        timers.add(task);
        return () => timers.delete(task);
      },
    );
    await tap('Refuse');
    expect(told).toEqual([]);
    for (const task of timers) task();
    await tap('Do it anyway');
    expect(told).toEqual([{ session: 'g', rule: 'L1', since: 1000 }, null]);
    expect(timers.size).toBe(0);
  });
});

describe('hints', () => {
  test('say where to look, then the rule, and at the guided level point at the taps without making them', async () => {
    const game = await asked('guided').sit();
    await tap(m.help_button());
    expect(prompt()).toBe(m.help_answer_prepare_look());
    await tap(m.help_more());
    expect([prompt(), shown()]).toEqual([m.help_answer_prepare_rule(), []]);
    await tap(m.help_show());
    expect([shown().length, game.moves]).toEqual([2, []]);
    await tap(...shown());
    expect([game.aids, game.objections]).toEqual([[{ type: 'helped', re: game.moves[0].re }], [null]]);
  });

  test('give the rule but no “Show me” at the coached level, and aren’t offered at the exam level', async () => {
    await asked('coached').sit();
    await tap(m.help_button(), m.help_more());
    expect(canTap(m.help_show())).toBe(false);
    cleanup();
    await asked('exam').sit();
    expect([canTap(m.help_button()), canTap(m.help_show())]).toEqual([false, false]);
  });

  test('lead a guided officer from the first letter to the order', async () => {
    const game = await paxos('P1', { level: 'guided' }).sit();
    for (const words of ['#1', 'Propose 06:00', 'accepted #1, 06:00', 'attack at 06:00']) {
      expect(prompt()).toContain(words);
      await showMe();
      await tap(...shown());
      game.answer('A1', 'A3');
      await settled();
    }
    expect(game.moves.map(({ type }) => type)).toEqual(['prepare', 'accept', 'claim', 'announce', 'order']);
    expect([prompt(), game.broken()]).toEqual([m.officer_advice_done(), []]);
  });
});

describe('at the guided level, step-by-step help for a kind of move', () => {
  async function promises(game: SeatedGame, ...numbers: readonly number[]): Promise<void> {
    for (const n of numbers) {
      game.by('P1', prepare(n)).wait();
      await tap(write(n), 'Promise');
    }
  }
  const general = (level = 'guided') => paxos('A2', { level }).sit();

  test('turns off after two right answers in a row, and stays on for other kinds', async () => {
    const game = await general();
    await promises(game, 1);
    expect(progress.can('answer-prepare')).toBe(false);
    await promises(game, 4);
    expect([progress.can('answer-prepare'), progress.can('answer-accept')]).toEqual([true, false]);
  });

  test('doesn’t turn off for answers given with “Show me”, or given at another level', async () => {
    const game = await general();
    await promises(game, 1);
    game.by('P1', prepare(4)).wait();
    await showMe();
    await tap(...shown());
    expect(game.moves).toHaveLength(2);
    cleanup();
    await promises(await general('coached'), 1, 4);
    expect(progress.can('answer-prepare')).toBe(false);
  });

  test('comes back after a mistake', async () => {
    const game = await general();
    await promises(game, 1, 4);
    game.by('P1', prepare(7)).wait();
    await tap('Promise', write(7), 'Promise');
    expect([game.moves.length, progress.can('answer-prepare')]).toEqual([3, false]);
  });

  test('once off, no longer names an officer’s move in the prompt, but “Show me” still does', async () => {
    progress.practised('prepare', true);
    progress.practised('prepare', true);
    const game = await paxos('P1', { level: 'guided' }).sit();
    expect(prompt()).toBe(m.table_what_now());
    await showMe();
    await tap(...shown());
    expect(game.moves).toEqual([prepare(1)]);
  });
});
