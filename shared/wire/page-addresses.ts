/** Every address that shows a page. The server answers each with the same file, and the page decides what to show. */
export const PAGE_ADDRESSES = [
  '/',
  '/judge',
  '/course/:id',
  '/lessons',
  '/lessons/edit',
  '/lessons/:id',
  '/lessons/edit/:id',
  '/puzzles/:id',
  '/sandbox',
  '/glossary',
  '/practice',
  '/lab',
  '/lab/raft',
  '/lab/replay',
  '/board',
  '/embed',
  '/replay',
  '/replay/shared',
  '/replay/:id',
  '/replay/:id/retry',
  '/retry',
  '/room/:code',
  '/class/:code',
  '/class/:code/assignment/:number',
  '/desk',
  '/desk/:code',
  '/desk/:code/wall',
] as const;

export type PageAddress = (typeof PAGE_ADDRESSES)[number];

/** Where the provider of campus sign-in sends people back to. Only a server that has one shows this page. */
export const SIGN_IN_PAGE = '/sign-in';

/** Where a launch from an LMS begins and ends. Only a server at which one is registered shows this page. */
export const LAUNCH_PAGE = '/lti/launch';

/** The package that the lab's page offers, at the root of a server or a static site. */
export const PACKAGE_FILE = 'three-armies.tgz';
