/** Choosing a track, and the pages with which Raft's opens and closes. */
import { readFileSync } from 'node:fs';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as navigation from '#client/platform/browser/navigation.ts';
import CourseStart from '#client/learning/course/CourseStart.svelte';
import { language } from '#client/platform/i18n/language.svelte.ts';
import Opening from '#client/learning/course/Opening.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import LessonsPage from '#client/pages/LessonsPage.svelte';
import QuietTerm from '#client/protocols/raft/course/QuietTerm.svelte';
import RaftAndPaxos from '#client/protocols/raft/course/RaftAndPaxos.svelte';
import { readMessages } from '../../../../tools/message-catalogue.ts';
import { FIRST_TRACK, trackProgressOf, trackWith } from '#shared/learning/course/course.ts';
import { CORE_PUZZLE_IDS } from '#shared/protocols/raft/puzzles.ts';

beforeEach(() => {
  history.replaceState(null, '', '/');
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

const hrefOf = (name) => screen.getByRole('link', { name }).getAttribute('href');
const press = (name) => fireEvent.click(screen.getByRole('button', { name }));

test('the opening page leads on into the chosen track, and the home page continues it', async () => {
  vi.spyOn(navigation, 'showTrack').mockResolvedValue(undefined);
  render(LessonsPage);
  await press(/^Raft/);
  history.replaceState(null, '', hrefOf('Start: Raft'));
  expect(location.pathname).toBe('/course/last-seat');
  cleanup();
  render(Opening, { id: 'last-seat' });
  await fireEvent.click(document.querySelector('button.primary'));
  await press(/Alice.* 1$/);
  await press(/Bob.* 2$/);
  expect(hrefOf(/^Next/)).toBe('/course/quiet-term');
  history.replaceState(null, '', '/');
  render(CourseStart);
  expect(hrefOf(/^Continue/)).toBe('/course/quiet-term');
});

test.each([
  ['raft', 'paxos', 'replicas'],
  ['paxos', 'raft', 'quiet-term'],
])('after all of %s, %s starts at the page that introduces its cast', (first, second, page) => {
  for (const { id } of trackWith(first).items) progress.finish(id);
  render(CourseStart, { track: trackWith(second) });
  expect(hrefOf(/^(Start|Continue)/)).toBe(`/course/${page}`);
});

test('an address that names an item opens its track', () => {
  location.hash = '#one-raid';
  render(LessonsPage);
  expect(screen.getByRole('button', { name: /^Two-phase commit/ }).getAttribute('aria-pressed')).toBe('true');
});

test('Raft’s quiet-term page has one candidate, and ends once all servers apply the entry, in any order', async () => {
  render(QuietTerm);
  expect(document.querySelectorAll('[data-move]')).toHaveLength(1);
  for (const move of ['tA', 'vAC1', 'oA', 'aAC1-1', 'aAB1-1', 'mAC1-1', 'mAB1-1']) {
    expect(progress.isDone('quiet-term')).toBe(false);
    await fireEvent.click(document.querySelector(`[data-move=${move}]`));
  }
  expect(screen.getByText(/must never part/)).toBeTruthy();
  expect(hrefOf(/^Next/)).toBe('/puzzles/two-leaders');
});

test('Raft’s quiet-term page explains each term as it appears, and never draws letters stacked in a pile', async () => {
  render(QuietTerm);
  for (const [move, shown, explained] of [
    ['tA', 'Vote?', /Tap a letter/],
    ['vAB1', 'leader', /It takes the bookings/],
    ['oA', 'step 1', /copy that entry/],
    ['aAB1-1', 'committed', /it’s final/],
  ]) {
    expect(screen.queryByText(shown)).toBeNull();
    await fireEvent.click(document.querySelector(`[data-move=${move}]`));
    screen.getAllByText(shown);
    screen.getByText(explained);
    expect(document.querySelector('.pile')).toBeNull();
  }
});

test('Raft’s track introduces the red army, and with Textbook terms drops the “Picture them …” analogy', () => {
  expect(readMessages('en').raft_puzzle_two_leaders_brief).toContain('the enemy, the red army');
  expect(readMessages('en', 'textbook').raft_quiet_start).not.toContain('Picture them');
  expect(readMessages('zh', 'textbook').raft_quiet_start).not.toContain('想成');
});

test('the page on the Raft paper covers Figure 8 and compares Paxos, and finishing it completes the old last item', async () => {
  render(RaftAndPaxos);
  await press('(d)');
  expect(screen.getAllByText('Cave')).toHaveLength(5);
  await press('Continue');
  await press('Continue');
  expect(screen.getByRole('columnheader', { name: 'Paxos' })).toBeTruthy();
  expect(progress.isDone('raft-paper')).toBe(true);
  expect(trackProgressOf(trackWith('raft'), (id) => progress.isDone(id)).count).toBe(14);
});

test('a Raft track finished before the workshop was added stays finished, and offers the new items', () => {
  const ids = ['replicas', 'quiet-term', ...CORE_PUZZLE_IDS, 'raft-and-paxos'];
  progress.add(JSON.stringify({ ...progress.kept, items: Object.fromEntries(ids.map((id) => [id, {}])) }));
  render(CourseStart, { track: trackWith('raft') });
  expect(screen.getByText('Raft track complete')).toBeTruthy();
  expect(hrefOf(/Nobody wins/)).toBe('/course/split-vote');
  expect(['raft-paper', 'raft-workshop'].map((id) => progress.isDone(id))).toEqual([true, false]);
});

test('Paxos’s core path ends with one whole round, the workshop, the last seat again and the summary', () => {
  const core = FIRST_TRACK.items.filter((item) => item.core).map(({ id }) => id);
  expect(core.slice(-4)).toEqual(['one-round', 'workshop', 'one-seat', 'summary']);
});

test('progress from 0.7.0 keeps its finished track, its finished replicated-log page and its exam score', () => {
  progress.add(readFileSync('test/compat/releases/060c0840/progress-file.json', 'utf8'));
  history.replaceState(null, '', '/lessons?track=paxos#exam');
  render(LessonsPage);
  screen.getByRole('heading', { name: 'Paxos track complete' });
  screen.getByText('Exam: 3 of 4 correct');
  for (const id of ['replicated-log', 'exam'])
    expect(document.querySelector(`#${id}.done a`).getAttribute('href')).toBe(`/course/${id}`);
});

test.each(['paxos', 'replicated-log', 'exam'])(
  'a student whose last finished item in 0.7.0 was %s continues at the workshop',
  (last) => {
    const before = FIRST_TRACK.items.filter(({ id, core }) => core && id !== 'workshop').map(({ id }) => id);
    for (const id of [...before, last]) progress.finish(id);
    render(CourseStart);
    expect(hrefOf(/^Continue/)).toBe('/course/workshop');
  },
);
