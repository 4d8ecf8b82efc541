/** Which page each address shows. */
import { loadPart } from '../../shared/protocols.ts';
import { comes } from '../browser/late-page.svelte.ts';
import type { Pages } from '../browser/navigation.ts';
import { prefetchParts, pagePart } from '../protocols.ts';
import { OFFERED } from '../registry.ts';

/** On its way while a room is asked, or a class waits. Where it is shown, the page says what has not come. */
function table(): void {
  void Promise.allSettled([import('./RoomPages.svelte')]);
  prefetchParts({}, 'player', 'desk');
}

/** Loads a page and, at the same time, the data that it can't be shown without. */
const along = <Page>(page: () => Promise<Page>, data: () => Promise<unknown>): Promise<Page> =>
  comes(async () => (await Promise.all([page(), data()]))[0]);

/** The editor rehearses a lesson with bots. */
const forEditor = (): Promise<unknown> => Promise.all([loadPart({}, 'lessons'), loadPart({}, 'protocol')]);

/** A class can hold meetings and homework of every protocol. */
const forInstructor = (): Promise<unknown> =>
  Promise.all([
    loadPart({}, 'lessonFiles'),
    ...OFFERED.flatMap(({ outline, full }) => [full.load(), loadPart({ protocol: outline.id }, 'lessons')]),
  ]);

export const PAGES: Pages = {
  '/': () => comes(() => import('./HomePage.svelte')),
  '/judge': () => comes(() => import('./JudgePage.svelte')),
  '/course/:id': () => comes(() => import('./CoursePage.svelte')),
  '/lessons': () => comes(() => import('./LessonsPage.svelte')),
  '/lessons/:id': () => comes(() => import('./LessonPage.svelte')),
  '/lessons/edit': () => along(() => import('../paxos/lessons/edit/OwnLessonsPage.svelte'), forEditor),
  '/lessons/edit/:id': () => along(() => import('../paxos/lessons/edit/EditLessonPage.svelte'), forEditor),
  '/puzzles/:id': () => {
    prefetchParts({}, 'puzzles');
    return comes(() => import('./PuzzlePage.svelte'));
  },
  '/sandbox': () => comes(() => import('../paxos/workshop/SandboxPage.svelte')),
  '/glossary': () => comes(() => import('./GlossaryPage.svelte')),
  '/practice': () => {
    prefetchParts({}, 'questions');
    void Promise.allSettled([loadPart({}, 'questions')]);
    return comes(() => import('./PracticePage.svelte'));
  },
  '/lab': () => comes(() => import('./LabPage.svelte')),
  '/lab/replay': () => comes(() => import('./LabReplayPage.svelte')),
  '/replay': () => comes(() => import('./LibraryPage.svelte')),
  '/replay/shared': () => comes(() => import('./SharedReplayPage.svelte')),
  '/replay/:id': () => comes(() => import('./ReplayPage.svelte')),
  '/replay/:id/retry': () => comes(() => import('./RetryPage.svelte')),
  '/retry': () => comes(() => import('./RetryPage.svelte')),
  '/room/:code': () => {
    table();
    return comes(() => import('./RoomPage.svelte'));
  },
  '/desk': () => comes(() => import('./OwnClassesPage.svelte')),
  '/desk/:code': () => along(() => import('./DashboardPage.svelte'), forInstructor),
  '/desk/:code/wall': () => along(() => import('./WallPage.svelte'), forInstructor),
  '/class/:code': () => {
    table();
    return along(
      () => import('./ClassPage.svelte'),
      () => pagePart({}, 'classWords'),
    );
  },
  '/class/:code/assignment/:number': () => comes(() => import('./AssignmentPage.svelte')),
  '*': () => comes(() => import('./NotFoundPage.svelte')),
};

const NEEDS_SERVER = () => comes(() => import('./NeedsServerPage.svelte'));

/** Those of a site of plain files. */
export const PAGES_WITHOUT_SERVER: Pages = {
  ...PAGES,
  '/replay/shared': NEEDS_SERVER,
  '/desk': NEEDS_SERVER,
  '/desk/:code': NEEDS_SERVER,
  '/desk/:code/wall': NEEDS_SERVER,
  '/class/:code': NEEDS_SERVER,
  '/class/:code/assignment/:number': NEEDS_SERVER,
};
