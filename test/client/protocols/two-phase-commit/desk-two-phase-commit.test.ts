/** A seat's desk in two-phase commit. */
import { cleanup, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { m } from '#messages';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { summaryOf } from '#client/protocols/two-phase-commit/verdict/summary.ts';
import { accountOf } from '#shared/protocols/two-phase-commit/account.ts';
import { judgeRecord } from '#shared/protocols/two-phase-commit/judge.ts';
import {
  canTap,
  correspondence,
  heard,
  letters,
  notebook,
  page,
  prompt,
  settled,
  showMe,
  shown,
  stamps,
  tap,
} from '../../support/desk.ts';
import { castOf } from '../../support/render.ts';
import { GENERALS, twoPhaseCommit } from '../../support/seated-game.ts';

afterEach(cleanup);

const send = (kind, to = GENERALS) => ({ type: 'send', kind, to });
const write = (state) => ({ type: 'write', entry: { state } });
const entry = (state) => `Write “${state}”`;

const polled = (seat, settings = {}) => twoPhaseCommit(seat, settings).by('P1', send('prepare')).wait();
const IN_SCENE = { lesson: { id: 'scene', goals: [], before: [] } };

describe('the officer', () => {
  test('asks for votes, writes the decision down and then sends it', async () => {
    const game = await twoPhaseCommit('P1', { level: 'coached' }).sit();
    await tap(/^prepare/);
    for (const [general, words] of [
      ['A1', m.tpc_waiting_votes()],
      ['A2', m.tpc_waiting_votes()],
      ['A3', m.tpc_prompt_decide()],
    ]) {
      game.answer(general);
      await settled();
      expect(prompt()).toBe(words);
    }
    await tap(entry('committed'));
    expect([prompt(), notebook()]).toEqual([m.tpc_prompt_tell(), expect.stringContaining('committed')]);
    await tap(/^commit/);
    expect(game.moves).toEqual([send('prepare'), write('committed'), send('commit')]);
    expect(game.objections).toEqual([null, null, null]);
  });

  test('is still prompted for the decision after the game’s final countdown begins', async () => {
    const game = await polled('P1')
      .answer(...GENERALS)
      .sit();
    game.play.take([{ at: game.play.view.at, type: 'dawn', ends: 60_000 }]);
    await settled();
    expect(prompt()).toBe(`${m.tpc_dawn()} ${m.tpc_prompt_decide()}`);
  });

  test('sees that a copy is the same vote, and asks again only those who haven’t voted', async () => {
    const game = await polled('P1')
      .answer('A1')
      .sit({ names: { A2: 'Bo' } });
    game.reply('A2').copy();
    const { letter, copy } = [...game.state.messengers.values()].at(-1);
    game.by('host', { type: 'delay', letter, copy, by: 1000 }).wait();
    await settled();
    game.wait(60_000);
    await tap(/^prepare/);
    expect(page()).toContain('yes, from Bo again');
    expect(heard()).toEqual(['Letter from Bo: yes.', 'A copy of an earlier letter from Bo: yes.']);
    expect(game.moves).toEqual([send('prepare', ['A3'])]);
  });

  test('loses the votes in a raid, but not the notebook', async () => {
    const game = await polled('P1')
      .answer(...GENERALS)
      .by('P1', write('committed'))
      .sit();
    game.by('red', { type: 'raid', seat: 'P1' });
    await settled();
    expect([prompt(), notebook(), stamps()]).toEqual([m.table_raided(), expect.stringContaining('committed'), []]);
    game.by('red', { type: 'recover', seat: 'P1' });
    await settled();
    expect(prompt()).toContain(m.tpc_prompt_tell());
    expect(page()).toContain(m.tpc_letters_burnt());
    expect([letters(), correspondence()]).toEqual([[], []]);
  });
});

describe('a general', () => {
  test('who isn’t ready is told so, and can be shown the answer at the guided level', async () => {
    const game = await polled('A2', { ready: [true, false, true], level: 'guided' }).sit();
    expect(prompt()).toBe(m.tpc_prompt_vote_unready());
    await showMe();
    await tap(...shown());
    expect(game.moves).toMatchObject([{ type: 'answer', entry: { state: 'aborted' }, reply: { kind: 'no' } }]);
    expect([game.aids, prompt()]).toEqual([[{ type: 'helped', re: game.moves[0].re }], m.tpc_waiting_home()]);
  });

  test('may leave before voting, and then has to say no', async () => {
    const game = await twoPhaseCommit('A1', { level: 'guided' }).sit();
    await tap(entry('aborted'));
    game.by('P1', send('prepare')).wait();
    await tap(/^no/);
    expect(judgeRecord(game.record)).toMatchObject({ decided: { A1: { value: 'abort' } }, violations: [] });
  });

  test('in doubt sees nothing of what the others do, and learns the decision by asking', async () => {
    const game = await polled('A1').sit();
    await tap(entry('prepared'), /^yes/);
    const before = document.body.innerHTML;
    game
      .answer('A2', 'A3')
      .by('P1', write('committed'))
      .by('P1', send('commit', ['A2']))
      .answer('A2');
    game.by('red', { type: 'raid', seat: 'P1' });
    await settled();
    expect([prompt(), document.body.innerHTML]).toEqual([m.tpc_waiting_doubt(), before]);

    await tap(/^ask/);
    game.answer('A3').answer('A2');
    await tap(entry('committed'));
    expect(page()).toContain('unsure, from general 3');
    expect([prompt(), notebook()]).toEqual([
      m.tpc_waiting_attacks(),
      expect.stringMatching(/crossed out: prepared.*committed/),
    ]);
  });

  test('who leaves after voting yes (rule T3) splits the armies, and the verdict says so', async () => {
    const game = polled('A1')
      .answer(...GENERALS)
      .by('P1', write('committed'));
    await game
      .by('P1', send('commit', ['A2', 'A3']))
      .answer('A2', 'A3')
      .sit();
    await tap(entry('aborted'));
    const verdict = judgeRecord(game.record);
    const { headline, cause } = summaryOf(accountOf(verdict, null), { cast: namedCast(castOf(verdict)) });
    expect(headline.won).toBe(false);
    expect(cause).toEqual([
      expect.stringMatching(/^general 2 and general 3 attacked, but general 1 went home/i),
      expect.stringMatching(/general 1 .*After saying yes, wait for the decision/i),
      expect.stringMatching(/^A “yes” is a promise/),
    ]);
  });

  test('may put a letter aside and take it up again, except in a scene, which waits for the answer', async () => {
    const game = await polled('A1').sit();
    await tap('No reply');
    expect([canTap(/^yes/), game.moves]).toEqual([false, []]);
    await tap('prepare, from the officer');
    expect(prompt()).toBe(m.tpc_prompt_vote_ready());
    cleanup();
    await polled('A1').sit(IN_SCENE);
    expect([canTap(/^yes/), canTap('No reply')]).toEqual([true, false]);
  });

  test('in a scripted scene can move only when prompted, and gets no help or warning at the lesson’s key decision', async () => {
    const game = await polled('A1', { level: 'coached' }).answer('A1').sit(IN_SCENE);
    expect(stamps()).toEqual([]);
    game.play.take([
      { at: 900, type: 'narrated', text: { en: 'The night wears on.' } },
      { at: 900, type: 'cued', cue: { step: 3, task: 'time-out', open: true } },
    ]);
    await settled();
    expect([prompt(), canTap(m.help_show())]).toEqual([`The night wears on. ${m.tpc_prompt_time_out()}`, false]);
    await tap(entry('aborted'));
    expect(game.moves).toEqual([write('aborted')]);
  });

  test('in a replay can be read, but can’t move', async () => {
    await polled('A1').sit({ past: { letter: null } });
    expect(page()).toContain('prepare, from the officer');
    expect(screen.queryAllByRole('button')).toEqual([]);
  });
});
