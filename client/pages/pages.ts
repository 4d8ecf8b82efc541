import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { BASE_PATH, HAS_SIGN_IN } from '../platform/browser/base.ts';
import { loadWithRetry } from '../platform/browser/late-page.svelte.ts';
import type { Lazy } from '../platform/browser/lazy.svelte.ts';
import type { Pages } from '../platform/browser/navigation.ts';
import { isPlayableProtocol } from '../protocol.ts';
import { OFFERED_PROTOCOLS } from '../protocols/registry.ts';
import { lazyClassPage, lazyRoomPage, prefetchAfterJoining } from './after-joining.ts';

type Code = Pages['*'];

const PLAYABLE = OFFERED_PROTOCOLS.filter(isPlayableProtocol);

/** Loads a page, and the protocols that it can't be shown without. */
function page(code: Code, ...needed: readonly Lazy<unknown>[]): ReturnType<Code> {
  return loadWithRetry(async () => (await Promise.all([code(), ...needed.map((one) => one.load())]))[0]);
}

/** For a page that learns its protocol from the address or the server. The default one downloads meanwhile. */
function pageExpecting(bundle: 'live' | 'viewer' | 'puzzleParts' | 'full', code: Code): ReturnType<Code> {
  protocolIn(PLAYABLE, {})[bundle]?.prefetch();
  return page(code);
}

/** Loads the `joined` screen too if the user comes from another page. A direct link opens the join form. */
function pageToJoin(of: 'room' | 'class', joined: Lazy<unknown>, code: Code): ReturnType<Code> {
  if (location.pathname.startsWith(`${BASE_PATH}/${of}/`)) return page(code);
  prefetchAfterJoining(of, PLAYABLE);
  return page(code, joined);
}

/** A class can hold games of every playable protocol. */
const ALL = PLAYABLE.map(({ full }) => full);

const NOT_FOUND = () => page(() => import('./NotFoundPage.svelte'));

/** The router recognises a lazy page by the `import()` in its function's text, so that can't move into a helper. */
export const PAGES: Pages = {
  '/': () => page(() => import('./HomePage.svelte')),
  '/judge': () => page(() => import('./LibraryPage.svelte')),
  '/course/:id': () => page(() => import('./CoursePage.svelte')),
  '/lessons': () => page(() => import('./LessonsPage.svelte')),
  '/lessons/:id': () => pageExpecting('live', () => import('./LessonPage.svelte')),
  '/lessons/edit': () => page(() => import('../protocols/paxos/lessons/edit/OwnLessonsPage.svelte')),
  '/lessons/edit/:id': () => page(() => import('../protocols/paxos/lessons/edit/EditLessonPage.svelte')),
  '/puzzles/:id': () => pageExpecting('puzzleParts', () => import('./PuzzlePage.svelte')),
  '/sandbox': () => page(() => import('../protocols/paxos/workshop/SandboxPage.svelte')),
  '/glossary': () => page(() => import('./GlossaryPage.svelte')),
  '/practice': () => pageExpecting('full', () => import('./PracticePage.svelte')),
  '/lab': () => page(() => import('./LabPage.svelte')),
  '/lab/raft': () => page(() => import('./RaftLabPage.svelte')),
  '/lab/replay': () => page(() => import('./LabReplayPage.svelte')),
  '/board': () => pageExpecting('viewer', () => import('./BoardPage.svelte')),
  '/embed': () => pageExpecting('viewer', () => import('./EmbedPage.svelte')),
  '/replay': () => page(() => import('./LibraryPage.svelte')),
  '/replay/shared': () => page(() => import('./SharedReplayPage.svelte')),
  '/replay/:id': () => pageExpecting('viewer', () => import('./ReplayPage.svelte')),
  '/replay/:id/retry': () => page(() => import('../protocols/paxos/replay/retry/RetryPage.svelte')),
  '/retry': () => page(() => import('../protocols/paxos/replay/retry/RetryPage.svelte')),
  '/room/:code': () => pageToJoin('room', lazyRoomPage, () => import('./RoomPage.svelte')),
  '/desk': () => page(() => import('./OwnClassesPage.svelte')),
  '/desk/:code': () => page(() => import('./DashboardPage.svelte'), ...ALL),
  '/desk/:code/wall': () => page(() => import('./WallPage.svelte'), ...ALL),
  '/class/:code': () => pageToJoin('class', lazyClassPage, () => import('./ClassPage.svelte')),
  '/class/:code/assignment/:number': () => page(() => import('./AssignmentPage.svelte')),
  '/sign-in': HAS_SIGN_IN ? () => page(() => import('./SignInPage.svelte')) : NOT_FOUND,
  '/lti/launch': () => page(() => import('./LaunchPage.svelte')),
  '*': NOT_FOUND,
};

const NEEDS_SERVER = () => page(() => import('./NeedsServerPage.svelte'));

export const PAGES_WITHOUT_SERVER: Pages = {
  ...PAGES,
  '/replay/shared': NEEDS_SERVER,
  '/lti/launch': NEEDS_SERVER,
  '/desk': NEEDS_SERVER,
  '/desk/:code': NEEDS_SERVER,
  '/desk/:code/wall': NEEDS_SERVER,
  '/class/:code': NEEDS_SERVER,
  '/class/:code/assignment/:number': NEEDS_SERVER,
};
