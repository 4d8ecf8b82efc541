/** Keeps a copy of this browser's keyring in a cookie, and brings it back after the browser has purged its storage. */
import { cookieIn, cookieNamesAt, KEYRING_PATHS, type Keyring } from '#shared/wire/keyring.ts';
import { BASE_PATH } from '../platform/browser/base.ts';
import { onStorageChange, onWrite, recall, remember } from '../platform/browser/storage.ts';
import { post } from '../platform/net/http.ts';
import { affectsKeyring, currentKeyring, storeKeyring } from './keyring.ts';
import { newId } from '../platform/net/new-id.ts';

/**
 * A stored id that changes at every sign-out, which outdates the requests under way in any tab. If there is a cookie but
 * no epoch, the storage has been purged. client/public/early.js reads this key too.
 */
const EPOCH = 'keyring';

/** How long the first page waits for a restore. */
const RESTORED_WITHIN_MS = 5000;
const RETRY_MS = { first: 1000, longest: 60_000 };

/** The keyring that this page has last sent, as JSON. Null if the cookie may hold anything. */
let sent: string | null = null;
let retryMs = RETRY_MS.first;
let retry: ReturnType<typeof setTimeout> | undefined;
/** What the page's start does once the keyring is back. */
let onRestored: (() => void) | null = null;

const keyCookieName = (): string => cookieNamesAt(location.origin + BASE_PATH).key;

function hasKeyCookie(): boolean {
  try {
    return cookieIn(document.cookie, keyCookieName()) !== null;
  } catch {
    // A sandboxed page has no cookies.
    return false;
  }
}

/** Without its key, nobody can read the keyring's cookie. */
function deleteKeyCookie(): void {
  if (hasKeyCookie()) document.cookie = `${keyCookieName()}=; Path=${BASE_PATH || '/'}; Max-Age=0`;
}

const isPurged = (): boolean => recall(EPOCH) === null && hasKeyCookie();

/** Call it once. The promise resolves when pages may read the storage, which is at once unless it has been purged. */
export async function followKeyring(): Promise<void> {
  onWrite((key) => {
    // The delay gathers the writes that belong together.
    if (key === EPOCH || affectsKeyring(key)) queueMicrotask(sync);
  });
  // The tab that has signed out may close before it has saved what is left.
  onStorageChange(EPOCH, () => {
    sent = null;
    sync();
  });
  addEventListener('online', sync);
  // Every visit renews the cookies.
  sync();
  if (!isPurged()) return;
  const isInTime = await new Promise<boolean>((resolve) => {
    onRestored = () => resolve(true);
    setTimeout(resolve, RESTORED_WITHIN_MS, false);
  });
  onRestored = isInTime ? null : reloadClassPage;
}

/** A class's page that has started without its token is showing a form. */
function reloadClassPage(): void {
  onRestored = null;
  if (/^\/(class|desk)\b/.test(location.pathname.slice(BASE_PATH.length))) location.reload();
}

/** Makes the saved keyring unreadable at once, even offline. What is left in storage is then saved anew. */
export function discardSavedKeyring(): void {
  deleteKeyCookie();
  sent = null;
  remember(EPOCH, newId());
}

/** The storage may be purged under an open page too. Saving then would replace a full keyring with an empty one. */
function sync(): void {
  void (isPurged() ? restore() : save());
}

async function restore(): Promise<void> {
  const reply = await post<{ readonly keyring: Keyring }>(KEYRING_PATHS.restore, {});
  if (!reply.ok) return syncLater();
  // Meanwhile, somebody may have signed out, or another tab may have restored the keyring.
  if (isPurged()) {
    storeKeyring(reply.keyring);
    remember(EPOCH, newId());
  }
  onRestored?.();
}

async function save(): Promise<void> {
  const keyring = currentKeyring();
  const text = JSON.stringify(keyring);
  // A visitor who has never had a class sends nothing.
  if (text === (recall(EPOCH) === null ? '{}' : sent)) return;
  const epoch = recall(EPOCH) ?? newId();
  if (recall(EPOCH) === null) remember(EPOCH, epoch);
  sent = text;
  const reply = await post(KEYRING_PATHS.save, { keyring });
  // Responses may arrive in any order, and this one has just overwritten the cookies.
  const isOutdated = (recall(EPOCH) ?? epoch) !== epoch;
  if (isOutdated) deleteKeyCookie();
  sent = reply.ok && !isOutdated ? text : null;
  if (!reply.ok) return syncLater();
  retryMs = RETRY_MS.first;
  sync();
}

function syncLater(): void {
  clearTimeout(retry);
  retry = setTimeout(sync, retryMs);
  retryMs = Math.min(2 * retryMs, RETRY_MS.longest);
}
