/** Distinguishes a page that the user opened from one that was restored, reloaded by an update or loaded in the background. */
import { tabStorage } from './storage.ts';
import { appUpdate } from './update.svelte.ts';

/** A reload by the user leaves the page and loads it again at once. A browser that discards a tab reloads it later. */
const RELOAD_MS = 30_000;

let isByUser = true;

/** Also true once the user has pressed anything. */
export const wasOpenedByUser = (): boolean => isByUser;

/** Called once, when the page starts. */
export function noteHowOpened(): void {
  const [{ type = 'navigate' } = {}] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const wasJustLeft = Date.now() - Number(tabStorage.recall('left-at')) < RELOAD_MS;
  tabStorage.forget('left-at');
  isByUser = !document.hidden && (type === 'navigate' || (type === 'reload' && wasJustLeft));
  for (const press of ['click', 'submit']) addEventListener(press, () => (isByUser = true), { capture: true });
  addEventListener('pagehide', () => {
    if (!appUpdate.isAvailable) tabStorage.remember('left-at', String(Date.now()));
  });
}
