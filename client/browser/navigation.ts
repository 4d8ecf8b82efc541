/** Where the browser is, and the ways to another address. Which page an address shows is decided in pages/. */
import { tick, type Component } from 'svelte';
import { createRouter, type RouterApi } from 'sv-router';
import type { PageAddress } from '../../shared/wire/page-addresses.ts';
import { nextTask } from './frame-queue.ts';
import { latePage } from './late-page.svelte.ts';

/** Each page is a file of its own. It is fetched when its address is opened. */
type LazyPage = () => Promise<{ readonly default: Component }>;

/** `*`: any other address. */
export type Pages = Record<PageAddress | '*', LazyPage>;

let router: RouterApi<Pages>;
/** The path of the page that is shown. */
let shown: string | null = null;

/** Called once, before anything else here. */
export function startRouter(pages: Pages, onshown: (pathname: string) => void = () => undefined): void {
  const beforeLoad = async (): Promise<void> => {
    latePage.want(true);
    // The first page is made in a task of its own, after the frame around it.
    if (shown === null) await nextTask();
  };
  const afterLoad = async (at: { readonly pathname: string }): Promise<void> => {
    latePage.want(false);
    onshown(at.pathname);
    await focusContent(at);
  };
  router = createRouter({ ...pages, hooks: { beforeLoad, afterLoad } });
}

/** Who uses a keyboard or a screen reader goes on at the new page, not where the link was. */
async function focusContent({ pathname }: { readonly pathname: string }): Promise<void> {
  // What the server sent of the first page, until its like is here.
  document.getElementById('first')?.remove();
  const before = shown;
  shown = pathname;
  if (before === null || before === pathname) return;
  await tick();
  // A part that the address names has it already.
  if (document.getElementById(location.hash.slice(1))?.matches(':focus') === true) return;
  document.getElementById('content')?.focus({ preventScroll: true });
}

export const route = {
  /** What the address has in the place of `:code`, `:id` and the like. */
  get params(): Readonly<Record<string, string | undefined>> {
    return router.route.params;
  },
};
export function goHome(): Promise<unknown> {
  return router.navigate('/');
}

/** Its code comes while the room is opened. What does not come is asked for again on the way there. */
export function readyRoom(): void {
  router.preload('/room/:code').catch(() => undefined);
}

export function goToRoom(code: string): Promise<unknown> {
  return router.navigate('/room/:code', { params: { code } });
}

export function goToDesk(code: string): Promise<unknown> {
  return router.navigate('/desk/:code', { params: { code } });
}

/** The same page, which shows something else; where it is scrolled to and what has the focus stay. */
export function showAtDesk(code: string, search: Readonly<Record<string, string>>, replace: boolean): Promise<unknown> {
  return router.navigate('/desk/:code', { params: { code }, search, replace, scrollToTop: false });
}

/** The same room, led through its last game or not. */
export function showInRoom(code: string, search: { readonly debrief?: string }, replace = false): Promise<unknown> {
  return router.navigate('/room/:code', { params: { code }, search, replace, scrollToTop: false });
}

export function goToOwnLesson(key: string): Promise<unknown> {
  return router.navigate('/lessons/edit/:id', { params: { id: key } });
}

export function goBack(): Promise<unknown> {
  return router.navigate(-1);
}

/** What stands in the address behind its ?, letter by letter: the router's own reading makes numbers of codes. */
export function searchOf(name: string): string | null {
  void router.route.search;
  return new URLSearchParams(location.search).get(name);
}

/** At an event, or at the beginning. */
export function goToReplay(id: string, seq = 0): Promise<unknown> {
  return router.navigate('/replay/:id', { params: { id }, ...(seq > 0 && { search: { at: seq } }) });
}

export function goToClass(code: string): Promise<unknown> {
  return router.navigate('/class/:code', { params: { code } });
}

/** The router takes every click on a link; one that asks for a new tab or window is the browser's. */
addEventListener(
  'click',
  (event) => {
    const asked = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (asked && event.target instanceof Element && event.target.closest('a')) event.stopPropagation();
  },
  { capture: true },
);
