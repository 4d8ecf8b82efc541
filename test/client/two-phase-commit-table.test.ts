/** The tables of two-phase commit, on the real engine. */
import { cleanup, fireEvent, render, screen, within } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { LivePlayerGame } from '../../client/play/live-player-game.svelte.ts';
import fold from '../../client/two-phase-commit/table/player-game.ts';
import PlayerTable from '../../client/two-phase-commit/table/PlayerTable.svelte';
import { headlineOf, storyOf } from '../../client/two-phase-commit/verdict/story.ts';
import { CALM_VALLEY } from '../../shared/game/network.ts';
import { adviceOn, unanswered } from '../../shared/two-phase-commit/help.ts';
import { judgeRecord } from '../../shared/two-phase-commit/judge.ts';
import { newTable } from '../two-phase-commit/table.ts';

afterEach(cleanup);

const GENERALS = ['A1', 'A2', 'A3'];
const send = (kind, to = GENERALS) => ({ type: 'send', kind, to });
const write = (state) => ({ type: 'write', entry: { state } });
let games = 0;

async function settled() {
  for (let i = 0; i < 6; i += 1) await tick();
}

/** Shows one seat's table. The test moves for the others. */
function sit(seat, settings = {}, props = {}) {
  games += 1;
  const valley = { ...CALM_VALLEY, walk: [100, 100] };
  const table = newTable({ id: `commit-${games}`, ready: [true, true, true], valley, ...settings }, (to, event) => {
    if (to === seat) play.take([event]);
  });
  const play = new LivePlayerGame(table.views[seat].header, seat, fold);
  const [moves, aids, objections] = [[], [], []];
  play.aided = (aid) => aids.push(aid);
  play.objected = (rule) => objections.push(rule);
  const act = (command) => {
    moves.push(command);
    return Promise.resolve(table.command(seat, command));
  };
  const show = () => render(PlayerTable, { play, act, now: () => table.now, connected: true, paused: false, ...props });
  show();
  async function by(who, command) {
    expect(table.command(who, command)).toBeNull();
    table.wait(200);
    await settled();
  }
  async function answers(...seats) {
    table.wait(200);
    for (const one of seats) {
      const [{ id }] = unanswered(table.views[one]);
      await by(one, { type: 'answer', re: id, ...adviceOn(table.views[one], id) });
    }
  }
  return { table, play, moves, aids, objections, show, by, answers };
}

async function press(...names) {
  for (const name of names) {
    const found = ['radio', 'checkbox', 'button'].flatMap((role) => screen.queryAllByRole(role, { name }));
    expect(found.length, String(name)).toBeGreaterThan(0);
    await fireEvent.click(found.at(-1));
    await settled();
  }
}

const prompt = () => document.getElementById('table-voice')?.textContent.trim();
const notebook = () => screen.getByRole('region', { name: 'Your notebook' }).querySelector('p').textContent;
const votes = () => screen.getByRole('list', { name: 'Votes' }).textContent.replaceAll(/\s+/g, ' ');

async function inDoubt(settings, props) {
  const game = sit('A1', settings, props);
  await game.by('P1', send('prepare'));
  await press(/^Open the letter/, 'prepared', /^yes/, 'Seal and reply');
  return game;
}

describe('the officer', () => {
  test('asks for votes, writes the decision down and then sends it', async () => {
    const { moves, answers, objections } = sit('P1', { level: 'coached' });
    await press('Seal and send “prepare”');
    await answers('A1', 'A2');
    expect(prompt()).toBe('You’re waiting for votes');
    await answers('A3');
    expect(prompt()).toBe('Commit or abort?');
    await press(/^Commit/, 'Write it down');
    expect([prompt(), notebook().trim()]).toEqual(['What do you tell the generals?', 'committed']);
    await press(/Attack/, 'Seal and send “commit”');
    expect(moves).toEqual([send('prepare'), write('committed'), send('commit')]);
    expect(objections).toEqual([null, null, null]);
  });

  test('sees that a copy is the same vote, and asks again only those who haven’t voted', async () => {
    const { table, moves, by, answers } = sit('P1');
    await press('Seal and send “prepare”');
    await answers('A1');
    const [{ id }] = unanswered(table.views.A2);
    table.command('A2', { type: 'answer', re: id, ...adviceOn(table.views.A2, id) });
    await by('red', { type: 'copy', letter: table.views.A2.sent[0].id, copy: 1 });
    expect(votes()).toMatch(/general 1: yes.*general 2: yes.*arrived twice.*general 3 ?no reply/);
    await press('Ask again', 'Seal and send “prepare”');
    expect(moves.at(-1)).toEqual(send('prepare', ['A3']));
  });

  test.each([
    ['guided', 'Blocked by the referee: “Commit only when every general has said yes”', 'undecided'],
    ['coached', 'Warning from the referee: “Commit only when every general has said yes”', 'commit'],
    ['exam', null, 'commit'],
  ])('T1: commits on a majority at the %s level', async (level, says, decided) => {
    const { table, aids, objections, answers } = sit('P1', { level });
    await press('Seal and send “prepare”');
    await answers('A1', 'A2');
    await press('Give up and abort', /^Commit/, 'Write it down');
    if (says === null) expect([screen.queryByRole('alert'), aids]).toEqual([null, []]);
    else {
      expect(screen.getByRole('alert').textContent).toContain(says);
      expect([aids, objections.at(-1)]).toEqual([[{ type: 'stopped', command: write('committed') }], 'T1']);
      const anyway = screen.queryByRole('button', { name: /anyway/ });
      if (anyway !== null) await press(/anyway/);
    }
    expect(table.views.P1.duty.decision ?? 'undecided').toBe(decided);
  });

  test('T7: can send a decision without writing it down', async () => {
    const { answers } = sit('P1', { level: 'coached' });
    await press('Seal and send “prepare”');
    await answers(...GENERALS);
    await press('Another move', /Attack/, 'Seal and send “commit”');
    expect(screen.getByRole('alert').textContent).toContain('“Write a decision down before you send it”');
  });

  test('loses the votes in a raid, but not the notebook', async () => {
    const { by, answers } = sit('P1');
    await press('Seal and send “prepare”');
    await answers(...GENERALS);
    await press(/^Commit/, 'Write it down');
    await by('red', { type: 'raid', seat: 'P1' });
    expect([prompt(), notebook().trim(), screen.queryByRole('form')]).toEqual([
      'Only your notebook survives',
      'committed',
      null,
    ]);
    await by('red', { type: 'recover', seat: 'P1' });
    expect(screen.getByText(/letters that you had received were burnt/)).toBeTruthy();
    expect(prompt()).toBe('What do you tell the generals?');
    await press(/Attack/, 'Seal and send “commit”');
    expect(votes()).toContain('burnt');
    expect(votes()).not.toContain('yes');
  });

  test('sends nothing to nobody', async () => {
    const { moves } = sit('P1');
    await press('general 1', 'general 2', 'general 3', 'Seal and send “prepare”');
    expect([screen.getByText('Choose at least one recipient.').tagName, moves]).toEqual(['P', []]);
  });
});

describe('a general', () => {
  test('who isn’t ready is told so, and can have the answer written at the guided level', async () => {
    const { moves, aids, by } = sit('A2', { ready: [true, false, true], level: 'guided' });
    await by('P1', send('prepare'));
    await press(/^Open the letter from the officer/);
    expect(prompt()).toBe('Your army isn’t ready. How do you vote?');
    await press('Write it for me', 'Seal and reply');
    expect(moves).toMatchObject([{ type: 'answer', entry: { state: 'aborted' }, reply: { kind: 'no' } }]);
    expect([aids, prompt()]).toEqual([[{ type: 'helped', re: moves[0].re }], 'Your army goes home']);
  });

  test('T6: is warned before a yes that the notebook doesn’t show', async () => {
    const { moves, by } = sit('A1', { level: 'coached' });
    await by('P1', send('prepare'));
    await press(/^Open the letter/, /^yes/, 'Seal and reply');
    expect([screen.getByRole('alert').textContent.includes('“Write “prepared” before you say yes”'), moves]).toEqual([
      true,
      [],
    ]);
  });

  test('finds a half-written answer again after a reload, and after setting the letter aside', async () => {
    const { show, by } = sit('A1');
    await by('P1', send('prepare'));
    await press(/^Open the letter/, 'prepared');
    cleanup();
    show();
    await press('Set aside', 'Reply to the officer: prepare');
    expect(screen.getByRole('checkbox', { name: 'prepared' }).checked).toBe(true);
  });

  test('may leave before voting, and then has to say no', async () => {
    const { table, by } = sit('A1', { level: 'guided' });
    await press('Give up and abort', 'Write it down');
    await by('P1', send('prepare'));
    await press(/^Open the letter/, /^no/, 'Seal and reply');
    expect(judgeRecord(table.record)).toMatchObject({ decided: { A1: { value: 'abort' } }, violations: [] });
  });

  test('in doubt sees nothing of what the others do, and learns the decision by asking', async () => {
    const { by, answers } = await inDoubt();
    const before = document.body.textContent;
    await answers('A2', 'A3');
    await by('P1', write('committed'));
    await by('P1', send('commit', ['A2']));
    await answers('A2');
    await by('red', { type: 'raid', seat: 'P1' });
    expect([prompt(), document.body.textContent]).toEqual(['You’re in doubt', before]);

    await press('Ask the others', 'Seal and send “ask”');
    await answers('A3');
    expect(
      within(screen.getByRole('list', { name: 'Replies to your question' })).getByText('general 3: unsure'),
    ).toBeTruthy();
    await answers('A2');
    await press(/^Open the letter from general 2/, 'committed', 'Write it down');
    expect([prompt(), notebook()]).toEqual([
      'Your army attacks',
      expect.stringMatching(/Struck out: prepared.*committed/is),
    ]);
  });

  test('T3: who leaves after saying yes splits the armies, and the verdict says so', async () => {
    const { table, by, answers } = await inDoubt();
    await answers('A2', 'A3');
    await by('P1', write('committed'));
    await by('P1', send('commit', ['A2', 'A3']));
    await answers('A2', 'A3');
    await press('Give up and abort', 'Write it down');
    const verdict = judgeRecord(table.record);
    expect([headlineOf(verdict, false).won, headlineOf(verdict, true).won]).toEqual([false, true]);
    expect(storyOf(verdict)).toEqual([
      'General 2 and general 3 attacked, but general 1 went home.',
      expect.stringMatching(/^General 1 .*After saying yes, wait for the decision/),
    ]);
  });

  test('in a scene moves only on a cue, and gets no warning in the lesson’s own decision', async () => {
    const { play, moves } = await inDoubt({ level: 'coached' }, { lesson: { id: 'scene', goals: [], before: [] } });
    expect(screen.queryByRole('button', { name: 'Ask the others' })).toBeNull();
    play.take([
      { at: 900, type: 'narrated', text: { en: 'The night wears on.' } },
      { at: 900, type: 'cued', cue: { step: 3, task: 'time-out', open: true } },
    ]);
    await settled();
    expect([screen.getByText('The night wears on.').textContent, prompt()]).toEqual([
      'The night wears on.',
      'No decision has come. What do you do?',
    ]);
    expect(screen.queryByRole('button', { name: 'Write it for me' })).toBeNull();
    await press(/^Go home/, 'Write it down');
    expect(moves.at(-1)).toEqual(write('aborted'));
  });

  test('in a replay can be read, but can’t move', async () => {
    const { by } = sit('A1', {}, { past: { letter: null } });
    await by('P1', send('prepare'));
    expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('general 1');
    expect(screen.getAllByRole('button').map(({ textContent }) => textContent.trim())).toEqual(['Letters']);
  });
});
