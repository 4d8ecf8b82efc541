/** A game that `check raft` has saved, on the board. */
import { readFileSync } from 'node:fs';
import { fireEvent } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import FailureReport from '#client/protocols/raft/lab/FailureReport.svelte';
import { shrinkFailure } from '#shared/learning/lab/check.ts';
import { recordedGame } from '#shared/protocols/raft/programs/saved-game.ts';
import { raft, variant } from '../../../support/programs/raft-variants.ts';
import { cleanup, render, screen } from '../../support/render.ts';

afterEach(cleanup);

test.each([
  [3, 'commitsAtOnce', /A treated index 1 as committed/],
  [4, 'textbook', /passes this game/],
  [5, 'ignoresLeaderCommit', /B never applies/],
])('a game of %i servers with the program %s is stepped through to its end', async (size, program, heading) => {
  const { setup, steps } = raft
    .scriptedGames()
    .find((game) => game.area === 'replication' && game.setup.servers.length === size);
  const played = await raft.play(setup, variant(program), steps);
  render(FailureReport, { trial: await recordedGame(raft.save(played)) });
  expect(document.querySelector('h1').textContent).toMatch(heading);
  expect(document.querySelectorAll('[data-server]')).toHaveLength(size);

  await fireEvent.keyDown(window, { key: 'ArrowRight' });
  expect(document.querySelector('.beat').textContent).toMatch(/B gets A’s request.*It votes for A/);
  expect(document.querySelector('[data-server="1"]').textContent).toContain('voted for A');

  await fireEvent.click(document.querySelector('.moves li:last-child button'));
  expect(document.querySelector('[data-server="0"]').textContent).toMatch(/index 1.*c1/s);
  expect(screen.getByText('Next').getAttribute('aria-disabled')).toBe('true');
  expect(screen.queryAllByText(/^Figure 2/)).toHaveLength(Number(played.hasFailed));
});

test('a move shows what the program read, answered and had stored at that point', async () => {
  const { setup, steps } = raft.scriptedGames().find((game) => game.area === 'replication');
  const played = await raft.play(setup, variant('textbook'), steps);
  render(FailureReport, { trial: await recordedGame(raft.save(played)) });
  await fireEvent.keyDown(window, { key: 'ArrowRight' });
  expect([...document.querySelectorAll('dd[translate=no]')].map((line) => JSON.parse(line.textContent))).toMatchObject([
    { type: 'requestVote', from: 'A' },
    { send: [{ to: 'A', voteGranted: true }] },
    // The program's store begins with its term, vote and log.
    [1, 'A', [], 0, 0],
  ]);
});

/** A whole check would go on to find and shrink a failure in every other area. */
async function firstFailure(program) {
  for (const { setup, steps } of raft.scriptedGames()) {
    const trial = await raft.play(setup, variant(program), steps);
    if (trial.hasFailed) return shrinkFailure(raft, trial, variant(program));
  }
}

async function showEndOf(program) {
  const failed = await firstFailure(program);
  render(FailureReport, { trial: await recordedGame(raft.save(failed)) });
  await fireEvent.click(document.querySelector('.moves li:last-child button'));
  return {
    failed,
    heading: document.querySelector('h1').textContent,
    beat: document.querySelector('.beat').textContent,
  };
}

test('a game that ends in an exception shows the move that caused it', async () => {
  const { failed, heading, beat } = await showEndOf('throwsOnCommands');
  expect(heading).toContain(failed.breakdown.reason);
  expect(beat).toMatch(/the command c1.*no valid answer/);
});

test('a lost entry is traced to the late append that deleted it', async () => {
  await showEndOf('alwaysTruncates');
  const [, move] = /deleted the entry in move (\d+)/.exec(document.body.textContent);
  expect(document.querySelector(`.moves li:nth-child(${move})`).textContent).toMatch(/empty append.*sent in move/);
});

async function showExamined(program) {
  const failed = await firstFailure(program);
  await raft.examine(failed, variant(program), []);
  render(FailureReport, { trial: await recordedGame(raft.save(failed)) });
  return () => document.querySelector(`[data-server="${failed.servers.indexOf(failed.fault.server)}"] .camp`);
}

test.each([
  ['alwaysTruncates', /empty append/, 'c1'],
  ['unstoredLog', /crashes/, 'c1'],
  ['unstoredVote', /crashes/, 'voted for'],
  ['appendClearsVote', /append/, 'voted for'],
])(
  'with the buggy program %s, the board shows the entry or vote vanishing in the move that loses it',
  async (program, event, lost) => {
    const camp = await showExamined(program);
    await fireEvent.click(screen.getByText('Goes wrong here'));
    expect(document.querySelector('.beat').textContent).toMatch(event);
    expect([camp().matches('.faulty'), camp().textContent.includes(lost)]).toEqual([true, false]);
    await fireEvent.keyDown(window, { key: 'ArrowLeft' });
    expect([camp().matches('.faulty'), camp().textContent.includes(lost)]).toEqual([false, true]);
  },
);

test('no earlier move is blamed for a vote that compares logs wrongly', async () => {
  await showExamined('votesForAnyLog');
  expect([...document.querySelectorAll('.moves .fault')].map((mark) => mark.textContent)).toEqual(['Breaks R5']);
});

test('a game that release 0.6.0 saved opens, with its illegal vote marked', async () => {
  render(FailureReport, {
    trial: await recordedGame(readFileSync('test/support/programs/raft-R1-0.6.0.jsonl', 'utf8')),
  });
  await fireEvent.click(screen.getByText('Breaks R1'));
  expect(document.querySelector('.letter.illegal').textContent).toContain('Breaks R1');
});

test.each(['1', '2', '3'])(
  'while leaders keep changing, the explanation of a stall lists only the named leader’s letters (seed %s)',
  async (seed) => {
    const correct = variant('textbook');
    const ask = async (input, node) =>
      input.type === 'appendEntries' ? { send: [], apply: [] } : correct.ask(input, node);
    const calm = { do: 'calm', goal: 'command', down: [], seed };
    const story = raft.explainFailure(await raft.play({ servers: ['A', 'B', 'C'] }, { ...correct, ask }, () => [calm]));
    const [, follower, leader] = /(.) doesn’t answer the appends of its leader, (.)/.exec(story);
    expect(new Set(story.match(/. gets .’s/g))).toEqual(new Set([`${follower} gets ${leader}’s`]));
  },
);
