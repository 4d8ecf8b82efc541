import { BASE_PATH, IS_EMBEDDED } from './base.ts';
import { failedSaves, type Rescue } from './unsaved.svelte.ts';

export interface KeyValueStorage {
  readonly recall: (key: string) => string | null;
  /** Returns false if the value could not be stored. `rescue` is then offered to the user. */
  readonly remember: (key: string, value: string, rescue?: Rescue) => boolean;
  readonly forget: (key: string) => void;
}

/** Prefixes keys with the base path, because other apps may share this origin. */
const own = (key: string): string => BASE_PATH + key;

const writeListeners = new Set<(key: string) => void>();

/**
 * Web storage that never throws. If it is full or blocked, the failure is reported, and this page holds the value until
 * it is closed or another tab stores a newer one. `area` is a function because blocked storage throws on access.
 */
function webStorage(area: () => Storage, prefix = ''): KeyValueStorage {
  const held = new Map<string, { readonly value: string; readonly replaces: string | null }>();
  const stored = (key: string): string | null => {
    try {
      return area().getItem(own(key));
    } catch {
      return null;
    }
  };
  return {
    recall: (key) => {
      const value = stored(key);
      const newer = held.get(key);
      return newer?.replaces === value ? newer.value : value;
    },
    remember: (key, value, rescue) => {
      try {
        area().setItem(own(key), value);
        held.delete(key);
      } catch {
        held.set(key, { value, replaces: stored(key) });
      }
      const isSaved = !held.has(key) || stored(key) === value;
      failedSaves.report(prefix + key, isSaved, rescue);
      for (const listener of writeListeners) listener(prefix + key);
      return isSaved;
    },
    forget: (key) => {
      held.delete(key);
      try {
        area().removeItem(own(key));
      } catch {
        // Blocked storage has nothing to delete. Otherwise the value is still there, which the next line reports.
      }
      failedSaves.report(prefix + key, stored(key) === null);
      for (const listener of writeListeners) listener(prefix + key);
    },
  };
}

/** An embedded page behaves as if storage were blocked. */
function storage(name: 'localStorage' | 'sessionStorage'): Storage {
  if (IS_EMBEDDED) throw new Error('An embedded page has no storage.');
  return globalThis[name];
}

export const browserStorage = webStorage(() => storage('localStorage'));
export const { recall, remember, forget } = browserStorage;

/** Reads a setting such as the language. The URL's query supplies it if none is stored, as in any embedded page. */
export const recallSetting = (key: string): string | null =>
  recall(key) ?? new URLSearchParams(location.search).get(key);

/** Storage for this tab only. It survives a reload. */
export const tabStorage = webStorage(() => storage('sessionStorage'), 'tab/');

/** The stored keys that start with this prefix, in the browser's storage and in the tab's. */
export function keysUnder(prefix: string): readonly string[] {
  try {
    const keys = [storage('localStorage'), storage('sessionStorage')].flatMap((area) => Object.keys(area));
    return keys.filter((key) => key.startsWith(own(prefix))).map((key) => key.slice(BASE_PATH.length));
  } catch {
    return [];
  }
}

/** Calls back when this page stores or deletes a key. A key of the tab's storage begins with `tab/`. */
export function onWrite(listener: (key: string) => void): void {
  writeListeners.add(listener);
}

/** Calls back when another tab changes this key. Returns a function that stops listening. */
export function onStorageChange(key: string, listener: () => void): () => void {
  const heard = (event: StorageEvent): void => {
    if (event.key === null || event.key === own(key)) listener();
  };
  addEventListener('storage', heard);
  return () => removeEventListener('storage', heard);
}

let hasAsked = false;

/**
 * Asks the browser not to evict this site's data when the disk runs low. Firefox prompts the user, so call this only
 * once they have made something worth keeping. Plain HTTP has no such API.
 */
export function askToPersist(): void {
  if (hasAsked) return;
  hasAsked = true;
  const { storage } = navigator as { readonly storage?: Partial<StorageManager> };
  storage?.persist?.().catch(() => undefined);
}
