/** The current address, and navigation to others. pages/ decides which page an address shows. */
import { tick, type Component } from 'svelte';
import { createRouter, serializeSearch, type HooksContext, type RouterApi } from 'sv-router';
import { repairAddress } from '#shared/wire/altered-links.ts';
import type { LAUNCH_PAGE, PageAddress, SIGN_IN_PAGE } from '#shared/wire/page-addresses.ts';
import { BASE_PATH } from './base.ts';
import { focusContent } from './keep-focus.ts';
import { pendingPage } from './late-page.svelte.ts';
import { replacePrerendered } from './prerendered.ts';

/** Each page is a file of its own. It is fetched when its address is opened. */
type LazyPage = () => Promise<{ readonly default: Component }>;

/** `*`: any other address. */
export type Pages = Record<PageAddress | typeof SIGN_IN_PAGE | typeof LAUNCH_PAGE | '*', LazyPage>;

let router: RouterApi<Pages>;
let shown: string | null = null;
let arrivingFrom: ReplayOrigin | null = null;

/** Called once, before anything else here. */
export function startRouter(pages: Pages, onshown: (pathname: string) => void = () => undefined): void {
  const beforeLoad = (to: HooksContext): void => {
    arrivingFrom = originFor(to);
    pendingPage.want(() => loadWhole(to));
  };
  const afterLoad = async (at: { readonly pathname: string }): Promise<void> => {
    if (arrivingFrom !== null) history.replaceState({ ...history.state, origin: arrivingFrom }, '');
    pendingPage.want(null);
    onshown(at.pathname);
    await Promise.all([replacePrerendered(), focusNewPage(at)]);
  };
  router = createRouter({ ...pages, hooks: { beforeLoad, afterLoad } });
}

/** The page from which the reader opened a replay. It is kept in the history entry, so that it survives a reload. */
export interface ReplayOrigin {
  /** Without the base path. */
  readonly address: string;
  /** How many history entries back it is. */
  readonly steps: number;
}

export const replayOrigin = (): ReplayOrigin | null =>
  (history.state as { readonly origin?: ReplayOrigin | null } | null)?.origin ?? null;

const isOfReplay = (pathname: string): boolean => /^\/replay\/./.test(pathname);

function originOfNextEntry(): ReplayOrigin | null {
  const origin = replayOrigin();
  return origin && { ...origin, steps: origin.steps + 1 };
}

/** Null after a reload or Back, when the browser is at the address already and its entry has the origin. */
function originFor({ pathname, replace }: HooksContext): ReplayOrigin | null {
  if (shown === null || replace === true || !isOfReplay(pathname)) return null;
  if (location.pathname === BASE_PATH + pathname) return null;
  return isOfReplay(shown) ? originOfNextEntry() : { address: shown + location.search, steps: 1 };
}

/** Adds a history entry for another part of the replay on screen. */
export function pushReplayAddress(url: URL): void {
  history.pushState({ ...history.state, origin: originOfNextEntry() }, '', url);
}

/** Repairs a mangled URL. A server redirects most of these, but it never sees a fragment, and a static site has no server. */
export function repairLocation(): void {
  const address = location.pathname + location.search + location.hash;
  const repaired = repairAddress(address, BASE_PATH);
  if (repaired !== null && BASE_PATH + repaired !== address)
    history.replaceState(history.state, '', BASE_PATH + repaired);
}

/** Opens the address as a new document. On the first load and after Back, the browser is at that address already. */
function loadWhole({ pathname, search, hash = '' }: HooksContext): void {
  if (location.pathname === BASE_PATH + pathname) location.reload();
  else location.assign(`${BASE_PATH}${pathname}${serializeSearch(search) ?? ''}${hash}`);
}

/** Moves the focus to the new page, for users of a keyboard or a screen reader. */
async function focusNewPage({ pathname }: { readonly pathname: string }): Promise<void> {
  const before = shown;
  shown = pathname;
  if (before === null || before === pathname) return;
  await tick();
  // The element that the fragment names may have the focus already.
  if (document.getElementById(location.hash.slice(1))?.matches(':focus') === true) return;
  focusContent();
}

/** Scrolls to the URL fragment. A page renders after navigation, so the browser cannot do this itself. */
export function showFragment(): void {
  const part = document.getElementById(location.hash.slice(1));
  part?.scrollIntoView({ block: 'start' });
  part?.focus({ preventScroll: true });
}

export const route = {
  get params(): Readonly<Record<string, string | undefined>> {
    return router.route.params;
  },
  /** Without the base path. */
  get pathname(): string {
    return router.route.pathname;
  },
};
export function goHome(): Promise<unknown> {
  return router.navigate('/');
}

/** Preloads the room's page while the room is opened. After a failure, the navigation fetches it again. */
export function preloadRoomPage(): void {
  router.preload('/room/:code').catch(() => undefined);
}

export function preloadPuzzlePage(): void {
  router.preload('/puzzles/:id').catch(() => undefined);
}

export function goToRoom(code: string): Promise<unknown> {
  return router.navigate('/room/:code', { params: { code } });
}

export function goToDashboard(
  code: string,
  options: { readonly search?: Readonly<Record<string, string>>; readonly replace?: boolean } = {},
): Promise<unknown> {
  return router.navigate('/desk/:code', { params: { code }, ...options });
}

/** Changes only the query of the dashboard's URL. The scroll position and the focus stay. */
export function setTabQuery(
  code: string,
  search: Readonly<Record<string, string>>,
  replace: boolean,
): Promise<unknown> {
  return router.navigate('/desk/:code', { params: { code }, search, replace, scrollToTop: false });
}

/** Turns the debrief of a room's last game on or off. */
export function setRoomQuery(code: string, search: { readonly debrief?: string }, replace = false): Promise<unknown> {
  return router.navigate('/room/:code', { params: { code }, search, replace, scrollToTop: false });
}

/** Keeps the sandbox's position in the address, so that a reload doesn't lose it. */
export function setSandboxQuery(search: Readonly<Record<string, string>>): Promise<unknown> {
  return router.navigate('/sandbox', { search, replace: true, scrollToTop: false });
}

export function showTrack(track: string): Promise<unknown> {
  return router.navigate('/lessons', { search: { track }, replace: true, scrollToTop: false });
}

export function goToOwnLesson(key: string): Promise<unknown> {
  return router.navigate('/lessons/edit/:id', { params: { id: key } });
}

export function goBack(steps = 1): Promise<unknown> {
  return router.navigate(-steps);
}

/** A query parameter as text. The router would turn some codes into numbers. */
export function queryParam(name: string): string | null {
  void router.route.search;
  return new URLSearchParams(location.search).get(name);
}

/** Opens a replay at event `seq`, or at the beginning. With `fort`, `seq` counts that fort's events. */
export function goToReplay(id: string, seq = 0, fort?: number): Promise<unknown> {
  const search = { ...(fort !== undefined && { fort }), ...(seq > 0 && { at: seq }) };
  return router.navigate('/replay/:id', { params: { id }, ...(Object.keys(search).length > 0 && { search }) });
}

export function goToTour(id: string): Promise<unknown> {
  return router.navigate('/replay/:id', { params: { id }, search: { tour: 1 } });
}

/** `secret` comes from a student's personal link. */
export function goToClass(code: string, secret?: string): Promise<unknown> {
  return router.navigate('/class/:code', { params: { code }, ...(secret !== undefined && { hash: secret }) });
}

/** Takes the place of the current page in the history. */
export function replaceWithClass(code: string): Promise<unknown> {
  return router.navigate('/class/:code', { params: { code }, replace: true });
}

export function goToAssignment(code: string, number: string): Promise<unknown> {
  return router.navigate('/class/:code/assignment/:number', { params: { code, number } });
}

/** The entry that something has added to the history, which covers the page without changing its address. */
let cover: { readonly address: string; readonly close: () => void } | null = null;

/** Lets the Back button call `close` instead of leaving the page. Returns a function that removes that entry again. */
export function closeOnBack(close: () => void): () => void {
  const own = { address: location.href, close };
  history.pushState(history.state, '');
  cover = own;
  return () => {
    if (cover !== own) return;
    cover = location.href === own.address ? { ...own, close: () => undefined } : null;
    if (cover !== null) history.back();
  };
}

/** Runs before the router's listener, which would scroll the uncovered page to its top. */
addEventListener('popstate', (event) => {
  const left = cover;
  cover = null;
  if (left?.address === location.href) event.stopImmediatePropagation();
  left?.close();
});

/** The router intercepts every click on a link. Leave clicks that ask for a new tab or window to the browser. */
addEventListener(
  'click',
  (event) => {
    const asked = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (asked && event.target instanceof Element && event.target.closest('a')) event.stopPropagation();
  },
  { capture: true },
);
