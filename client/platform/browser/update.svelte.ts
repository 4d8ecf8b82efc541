/** Notices that a newer version has replaced this page's, on a server or on the static site. */
import { BASE_PATH } from './base.ts';
import { readPublicUrl } from './public-url.svelte.ts';
import { tabStorage } from './storage.ts';
import { failedSaves } from './unsaved.svelte.ts';

/** `isAvailable`: the user is asked to reload. On the static site, client/platform/site/no-server.js finds this out. */
export const appUpdate = $state({ isAvailable: 'outdated' in document.documentElement.dataset });
addEventListener('outdated', () => (appUpdate.isAvailable = true));

/** The name of a page's entry script identifies its build, because it includes a hash of all the code. */
const buildIn = (html: string): string | undefined => /assets\/(index-[\w-]+)\.js/.exec(html)?.[1];

/** True while a longer text, such as a roster, is being written. Only the forms of a game store their drafts. */
const isWriting = (): boolean =>
  document.activeElement instanceof HTMLTextAreaElement && document.activeElement.value !== '';

/**
 * Reloads the page if the server now has another build. Queued commands are in storage, and are sent afterwards. If the
 * reload would lose something, or has been tried already, the user is asked instead. A new public address needs no reload.
 *
 * `home` is the load balancer's key, so the answer comes from the server that has this page's socket.
 */
export async function reloadIfUpgraded(home = ''): Promise<void> {
  const own = buildIn(document.querySelector('script[type=module]')?.outerHTML ?? '');
  if (own === undefined) return;
  const html = await fetch(`${BASE_PATH}/page.html?home=${home}`, { cache: 'no-store' })
    .then((response) => response.text())
    .catch(() => '');
  const served = buildIn(html);
  if (served === undefined) return;
  readPublicUrl(html);
  if (served === own) return;
  appUpdate.isAvailable = true;
  // A cache, or another server of a cluster, may send the old build again. This key prevents a reload loop.
  const tried = `reloaded/${own}/${served}`;
  if (failedSaves.any || isWriting() || tabStorage.recall(tried) !== null) return;
  if (tabStorage.remember(tried, 'yes')) location.reload();
}
