import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import { playMoves } from '#client/protocols/raft/course/played.ts';
import { raftWorkshopKit, raftWorkshopTask } from '#client/protocols/raft/workshop/kit.ts';
import Workshop from '#client/protocols/raft/workshop/RaftWorkshop.svelte';
import { Workbench } from '#client/learning/workshop/bench.svelte.ts';
import { designFaultWords } from '#client/learning/workshop/kit.ts';
import { blankSavedWork } from '#client/learning/workshop/stored-work.ts';
import { trackWith } from '#shared/learning/course/course.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { designPasses, writeDesign } from '#shared/learning/puzzles/workshop.ts';
import { CHOICES, RAFT } from '#shared/protocols/raft/design.ts';
import { prngOf } from '../../../support/prng.ts';
import { isLong, seedsFrom } from '../../../support/seeds.ts';
import { tap } from '../../support/desk.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
  progress.clear();
  vi.restoreAllMocks();
});

const designOf = (choose) => Object.fromEntries(Object.entries(CHOICES).map(([line, all]) => [line, choose(all)]));
const ANSWERS = raftWorkshopTask.answers.map((changes) => writeDesign(raftWorkshopKit, { ...RAFT, ...changes }));

test('every design but the accepted answers is defeated with a stated reason, and the server rejects it too', () => {
  for (const seed of seedsFrom(1, 1000)) {
    const random = prngOf(seed);
    const design = { ...RAFT, ...designOf((all) => random.pickFrom([all[0], all[0], ...all])) };
    const text = writeDesign(raftWorkshopKit, design);
    const attack = raftWorkshopKit.attackOn(design);
    const outage = raftWorkshopKit.outageOf(attack, 1);
    expect(runSearch(searchForWin(raftWorkshopKit.model, outage)).kind, text).toBe(
      text.includes('=3') ? 'win' : 'none',
    );
    if (ANSWERS.includes(text)) continue;
    const win = raftWorkshopKit.storedAttack(attack);
    const line = raftWorkshopKit.lineAtFault(design, win ? attack : outage, win ?? []);
    expect(designFaultWords(raftWorkshopKit, design, { line, goal: win ? 'split' : 'outage' }), text).toMatch(/\.$/);
    expect(designPasses(raftWorkshopKit, 'raft-workshop', text), text).toBe(false);
  }
});

test.each(isLong ? ANSWERS : ['commit=or-all'])(
  'the accepted design “%s” passes the check within the page’s search limit',
  (text) => {
    expect(designPasses(raftWorkshopKit, 'raft-workshop', text)).toBe(true);
  },
);

test.each(raftWorkshopTask.answers)(
  'for the winning design %j, the page explains why each rule that differs from Raft is safe',
  async (changes) => {
    const draft = { ...designOf(([first]) => first), ...changes };
    progress.finish('raft-workshop');
    localStorage.setItem('workshop:raft-workshop', JSON.stringify({ ...blankSavedWork(), draft, isWon: true }));
    render(Workshop, { id: 'raft-workshop' });
    const { length } = Object.keys(changes);
    screen.getByText(length === 0 ? 'You have built Raft' : /a Raft of your own/);
    expect(screen.getByRole('link', { name: /in the lab/ }).getAttribute('href')).toBe('/lab/raft');
    await fireEvent.click(screen.getByRole('button', { name: 'Your plan' }));
    expect(screen.queryAllByText(/ is safe(, because| only with)/)).toHaveLength(length);
    screen.getByText(/^While all keep the rules.*needs a majority/);
  },
);

test('each blank is a rule that the core path teaches, and the other lines are given but can be changed', async () => {
  const puzzles = trackWith('raft').items.filter(({ core, kind }) => core && kind === 'puzzle');
  // The first election, in `quiet-term`, teaches how many votes a leader needs.
  const taught = new Set(['need', ...puzzles.map(({ id }) => raftWorkshopKit.model.puzzle(id).flaw.line)]);
  expect(new Set(new Workbench(raftWorkshopKit, 'raft-workshop', raftWorkshopTask, false).blanks)).toEqual(taught);
  render(Workshop, { id: 'raft-workshop' });
  await tap(screen.getByRole('button', { name: /^Save to disk your term, vote and log.*Given/ }));
  await tap(screen.getByRole('button', { name: /^only your term and log/ }));
  expect(screen.getAllByText('Given')).toHaveLength(1);
  expect(new Workbench(raftWorkshopKit, 'raft-workshop', raftWorkshopTask, false).design.store).toBe('lose-vote');
});

test('after a defeat, a hint corrects the faulty rule that the student wrote, not a pre-filled one', () => {
  const bench = new Workbench(raftWorkshopKit, 'raft-workshop', raftWorkshopTask, false);
  for (const line of bench.blanks) bench.write(line, { ...RAFT, write: 'cut' }[line]);
  bench.face();
  bench.lose({ line: 'write', goal: 'split' });
  expect([bench.hint(), writeDesign(raftWorkshopKit, bench.design)]).toEqual(['write', '']);
});

test('the variant designs have the benefits and costs that the last screen claims', () => {
  const after = (changes, moves) =>
    playMoves(moves.split(' '), raftWorkshopKit.attackOn({ ...RAFT, ...changes })).position;
  // A enters term 2 by refusing B, so its vote is unused when C asks.
  const election = 'tA vAB1 oA aAC1-1 tB tC vBA2 vCA2';
  expect(after({}, election).generals[2].role).toBe('leader');
  expect(after({ votes: 'newer' }, election).generals[2].role).toBe('candidate');
  const marched = (changes, copies) => after(changes, `tA vAB1 oA rA tA vAB2 ${copies}`).generals[0].route.length;
  expect(marched({}, 'aAB2-1 aAC2-1')).toBe(0);
  expect(marched({ commit: 'or-all' }, 'aAB2-1')).toBe(0);
  expect(marched({ commit: 'or-all' }, 'aAB2-1 aAC2-1')).toBe(1);
  expect(raftWorkshopKit.storedAttack(raftWorkshopKit.attackOn({ ...RAFT, store: 'lose-vote' }))).toBeDefined();
});

test.each([
  ['3', true],
  ['2', false],
])(
  'a capped search with a quorum of %s says “Undecided”, and offers the outage test only if the design fails it',
  async (need, leadsOn) => {
    vi.spyOn(PuzzleSearch.prototype, 'start').mockImplementation(function (challenge) {
      this.result = { found: runSearch(searchForWin(raftWorkshopKit.model, challenge, undefined, 50)), undo: null };
    });
    const draft = { ...designOf(([first]) => first), need };
    localStorage.setItem('workshop:raft-workshop', JSON.stringify({ ...blankSavedWork(), draft }));
    render(Workshop, { id: 'raft-workshop' });
    await tap(screen.getByRole('button', { name: 'Face the red army' }));
    screen.getByText(/^Undecided/);
    screen.getByText(/4 terms, 2 entries/);
    expect(screen.queryByRole('button', { name: 'Now cut off a general' }) !== null).toBe(leadsOn);
  },
);
