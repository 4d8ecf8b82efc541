import { BASE } from './base.ts';

/** A key-value store. */
export interface Memory {
  readonly recall: (key: string) => string | null;
  readonly remember: (key: string, value: string) => void;
  readonly forget: (key: string) => void;
}

/** Prefixes keys with the base path, because other apps may share this origin. */
const own = (key: string): string => BASE + key;

/** Reads from localStorage. If storage is full or blocked, nothing is stored, and everything else still works. */
export function recall(key: string): string | null {
  try {
    return localStorage.getItem(own(key));
  } catch {
    return null;
  }
}

export function remember(key: string, value: string): void {
  try {
    localStorage.setItem(own(key), value);
  } catch {
    // The value will be missing at the next visit.
  }
}

export function forget(key: string): void {
  try {
    localStorage.removeItem(own(key));
  } catch {
    // The value was never stored.
  }
}

export const browserMemory: Memory = { recall, remember, forget };

/** Storage for this tab only. It survives a reload, unless the browser blocks storage. */
export const tabMemory: Memory = {
  recall: (key) => {
    try {
      return sessionStorage.getItem(own(key));
    } catch {
      return null;
    }
  },
  remember: (key, value) => {
    try {
      sessionStorage.setItem(own(key), value);
    } catch {
      // The value will be missing after a reload.
    }
  },
  forget: (key) => {
    try {
      sessionStorage.removeItem(own(key));
    } catch {
      // The value was never stored.
    }
  },
};

/** An in-memory store. It lasts as long as its owner. */
export function newMemory(): Memory {
  const kept = new Map<string, string>();
  return {
    recall: (key) => kept.get(key) ?? null,
    remember: (key, value) => void kept.set(key, value),
    forget: (key) => void kept.delete(key),
  };
}
