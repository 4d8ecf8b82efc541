/** The server's base path, such as "/paxos". Empty at the root. The server writes it into the page. */
export const BASE_PATH = document.documentElement.dataset['base'] ?? '';

/** The address of one of our own pages or files, given its path from the root, such as "/lessons". */
export const withBase = (path: string): string => BASE_PATH + path;

/** False on a static site, which has only single-player games. */
export const HAS_SERVER = document.documentElement.dataset['server'] !== 'none';

export const HAS_SIGN_IN = 'signIn' in document.documentElement.dataset;

/** True at /embed, and in any frame of a server's page. Such a page has no router and uses no storage. public/early.js decides it. */
export const IS_EMBEDDED = 'embedded' in document.documentElement.dataset;

/** True inside a frame. The outer page could trick the user into any click, so stored data can't be deleted there. */
export const isFramed = (): boolean => window.top !== window.self;
