/** Choosing a track, and the pages with which Raft's opens and closes. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as navigation from '../../../../client/platform/browser/navigation.ts';
import CourseStart from '../../../../client/learning/course/CourseStart.svelte';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import NextInCourse from '../../../../client/learning/lessons/NextInCourse.svelte';
import { progress } from '../../../../client/learning/lessons/progress.svelte.ts';
import LessonsPage from '../../../../client/pages/LessonsPage.svelte';
import QuietTerm from '../../../../client/protocols/raft/course/QuietTerm.svelte';
import RaftAndPaxos from '../../../../client/protocols/raft/course/RaftAndPaxos.svelte';
import { trackWith } from '../../../../shared/learning/course/course.ts';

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
  expect(location.pathname).toBe('/course/replicas');
  cleanup();
  progress.finish('replicas');
  render(NextInCourse, { after: 'replicas' });
  expect(hrefOf(/^Next/)).toBe('/course/quiet-term');
  history.replaceState(null, '', '/');
  render(CourseStart);
  expect(hrefOf(/^Continue/)).toBe('/course/quiet-term');
});

test('an address that names an item opens its track', () => {
  location.hash = '#one-raid';
  render(LessonsPage);
  expect(screen.getByRole('button', { name: /^Two-phase commit/ }).getAttribute('aria-pressed')).toBe('true');
});

test('the quiet term offers no rival, and ends when all have marched, in whatever order the letters come', async () => {
  render(QuietTerm);
  expect(document.querySelectorAll('[data-move]')).toHaveLength(1);
  for (const move of ['tA', 'vAC1', 'oA', 'aAC1-1', 'mAB1-1', 'aAB1-1', 'mAB1-1', 'mAC1-1']) {
    expect(progress.isDone('quiet-term')).toBe(false);
    await fireEvent.click(document.querySelector(`[data-move=${move}]`));
  }
  expect(hrefOf(/^Next/)).toBe('/puzzles/two-leaders');
});

test('Raft’s last page goes through Figure 8, compares Paxos and ends the track', async () => {
  for (const { id, core } of trackWith('raft').items) if (core && id !== 'raft-and-paxos') progress.finish(id);
  render(RaftAndPaxos);
  await press('(d)');
  for (const name of [/^A/, /^S1/]) expect(screen.getByRole('row', { name }).textContent).toContain('Ford');
  await press('Continue');
  await press('Continue');
  expect(screen.getByRole('columnheader', { name: 'Paxos' })).toBeTruthy();
  expect(screen.getByText('Raft track complete')).toBeTruthy();
});
