/** Signing out applies to every tab, including one that is restored later: each has its own copy of its tokens. */
import { keysUnder, onStorageChange, recall, remember, tabStorage } from '../platform/browser/storage.ts';
import { roomCredentials } from '../platform/net/credentials.ts';
import { discardSavedKeyring } from './keyring-cookie.ts';
import { forgetOpenedDashboardLinks } from './link-secrets.ts';
import { classCredentials } from './student-credentials.ts';

/** The events that tabs tell each other. After `deleted`, any page may be showing data that is gone. */
const NEWS = ['signed-out', 'deleted'] as const;

/** Every sign-out ends with this. It also discards the cookie, from which a later tab could restore the tokens. */
export function tellOtherTabs(news: (typeof NEWS)[number]): void {
  discardSavedKeyring();
  const at = String(Date.now());
  if (remember(news, at)) tabStorage.remember(news, at);
}

/** Drops this tab's tokens that another tab has deleted. True if the page may still show what they opened. */
function catchUp(): boolean {
  const unheard = NEWS.filter((news) => recall(news) !== null && recall(news) !== tabStorage.recall(news));
  if (unheard.length === 0) return false;
  for (const news of unheard) tabStorage.remember(news, recall(news) ?? '');
  const hasLost = [classCredentials.dropDeleted(), roomCredentials.dropDeleted()].includes(true);
  if (!hasLost && !unheard.includes('deleted')) return false;
  for (const key of keysUnder('worksheet/')) tabStorage.forget(key);
  // A new tab hasn't heard the news either, but the link that it was opened with is still in its address.
  forgetOpenedDashboardLinks();
  return true;
}

/** Call it before the first page is shown. */
export function followOtherTabs(): void {
  const follow = (): void => void (catchUp() && location.reload());
  catchUp();
  for (const news of NEWS) onStorageChange(news, follow);
  // A page in the back-forward cache receives no events, so it catches up when it is shown again.
  addEventListener('pageshow', follow);
}
