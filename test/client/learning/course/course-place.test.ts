/** The header says where the student is in the course, and Next says where it leads. */
import { cleanup, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as navigation from '#client/platform/browser/navigation.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import CoursePage from '#client/pages/CoursePage.svelte';
import LessonPage from '#client/pages/LessonPage.svelte';
import PuzzlePage from '#client/pages/PuzzlePage.svelte';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import SeatBar from '#client/game/seat/SeatBar.svelte';
import { CHAPTERS } from '#shared/learning/course/course.ts';
import { roomView } from '../../support/rooms.ts';

beforeEach(() => language.choose('en'));
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const place = () => document.querySelector('.course-place')?.textContent.replaceAll(/\s+/g, ' ') ?? null;

async function open(Page, id: string) {
  vi.spyOn(navigation.route, 'params', 'get').mockReturnValue({ id });
  vi.spyOn(navigation, 'queryParam').mockReturnValue(null);
  vi.spyOn(PuzzleSearch.prototype, 'start').mockReturnValue(() => undefined);
  render(Page);
  await vi.dynamicImportSettled();
  await screen.findAllByRole('heading', { level: 1 });
}

test.each([
  ['replicas', CoursePage, '1 of 14 · Paxos'],
  ['exam', CoursePage, '2 of 10 · Extras · The finished Paxos'],
  ['workshop', CoursePage, '12 of 14 · Paxos'],
  ['one-seat', CoursePage, '13 of 14 · Paxos'],
  ['no-promise', PuzzlePage, '6 of 14 · Paxos'],
  ['crossing', LessonPage, '2 of 2 · The story'],
  ['one-officer', LessonPage, '2 of 4 · Extras · Promises and reports'],
  ['quiet-term', CoursePage, '2 of 14 · Raft'],
  ['leave-after-yes', PuzzlePage, '3 of 8 · Two-phase commit'],
])('the header of %s shows its position within its own part of the course', async (id, Page, words) => {
  await open(Page, id);
  expect(place()).toBe(words);
  expect(document.querySelector('header .course-place')).not.toBeNull();
});

test('the older URL of the Raft track’s first page still opens that page', async () => {
  history.replaceState(null, '', '/course/replicas?track=raft');
  await open(CoursePage, 'replicas');
  expect(place()).toBe('1 of 14 · Raft');
  history.replaceState(null, '', '/');
});

test.each([
  ['accept-everything', 'paxos', PuzzlePage],
  ['old-leader', 'raft', PuzzlePage],
  ['workshop', 'paxos', CoursePage],
])('Back leads from %s to its own track', async (id, track, Page) => {
  await open(Page, id);
  expect(screen.getByRole('link', { name: 'Back to the course' }).getAttribute('href')).toBe(`/lessons?track=${track}`);
});

test('a lesson outside the course shows no course position, even under a puzzle’s id', async () => {
  for (const id of ['saboteur', 'no-promise']) {
    await open(LessonPage, id);
    expect(place(), id).toBeNull();
    cleanup();
  }
});

const LESSON = { id: 'one-general', own: null, played: 'one-general', saboteurs: [] };

test.each([
  ['a lesson of the course', {}, '1 of 4 · Extras · Promises and reports'],
  ['a friend’s room', { code: 'K7Q4MX' }, null],
  ['a class’s room', { code: 'K7Q4MX', class: 'C7Q4MX' }, null],
  ['homework', { code: 'K7Q4MX', class: 'C7Q4MX', attempt: 1 }, null],
  ['an author’s own lesson with the same id', { lesson: { ...LESSON, own: { id: 'one-general' } } }, null],
  ['a game with bots', { lesson: null }, null],
])('the seat’s bar shows a course position only in a lesson of the course: %s', (_, rest, words) => {
  const view = roomView({ rest: { code: '0K7Q4MX', lesson: LESSON, ...rest } });
  render(SeatBar, { model: { view, play: null, now: () => 0, ends: null } });
  expect(place()).toBe(words);
});

test('a track’s last page says “complete” and offers Paxos next, or else names the item that was skipped', () => {
  const commit = CHAPTERS.find(({ id }) => id === 'commit').items.map(({ id }) => id);
  const shown = (done: readonly string[]) => {
    cleanup();
    vi.spyOn(progress, 'isDone').mockImplementation((id) => done.includes(id));
    const { container } = render(NextInCourse, { after: 'side-by-side' });
    return [...container.querySelectorAll('p, a')].map(({ textContent }) => textContent.trim());
  };
  expect(shown(commit)).toEqual(['Two-phase commit track complete', 'Next track: Paxos']);
  expect(shown(commit.slice(1))).toEqual(['Still to do: Two out of three']);
});
