/**
 * Stores custom lessons, written or imported, as text. This includes drafts with faults. Every change is saved in this
 * browser only. If saving fails, the lesson stays in memory while the page is open.
 */
import { SvelteSet } from 'svelte/reactivity';
import { newId } from '../../platform/net/new-id.ts';
import { saveText } from '../../platform/browser/save-file.ts';
import { askToPersist, browserStorage, type KeyValueStorage } from '../../platform/browser/storage.ts';
import { failedSaves } from '../../platform/browser/unsaved.svelte.ts';
import { valueAtPath } from './json-text.ts';

export interface OwnLesson {
  /** The storage key. It is not the id, because two drafts may share an id for a while. */
  readonly key: string;
  readonly text: string;
  /** When it was changed last, in milliseconds since 1970. */
  readonly at: number;
}

const LIST = 'own-lessons';

export class OwnLessons {
  /** Most recently changed first. */
  all = $state.raw<readonly OwnLesson[]>([]);
  /** Keys of the lessons whose latest text could not be stored. */
  readonly #unkept = new SvelteSet<string>();
  readonly #memory: KeyValueStorage;
  readonly #now: () => number;

  constructor(memory: KeyValueStorage, now: () => number = Date.now) {
    this.#memory = memory;
    this.#now = now;
    this.look();
  }

  get lasting(): boolean {
    return this.#unkept.size === 0;
  }

  /** Reloads from storage, which another tab may have changed. Unsaved lessons stay. */
  look(): void {
    const held = this.all.filter(({ key }) => this.#unkept.has(key));
    const stored = keysIn(this.#memory.recall(LIST))
      .filter((key) => !this.#unkept.has(key))
      .flatMap((key) => lessonIn(key, this.#memory.recall(bodyKey(key))) ?? []);
    this.all = [...held, ...stored].sort((a, b) => b.at - a.at);
  }

  find(key: string): OwnLesson | null {
    return this.all.find((one) => one.key === key) ?? null;
  }

  withId(id: string): OwnLesson | null {
    return this.all.find(({ text }) => lessonIdIn(text) === id) ?? null;
  }

  add(text: string): string {
    askToPersist();
    const key = newId();
    this.#put({ key, text, at: this.#now() });
    return key;
  }

  change(key: string, text: string): void {
    if (this.find(key)?.text !== text) this.#put({ key, text, at: this.#now() });
  }

  remove(key: string): void {
    this.all = this.all.filter((one) => one.key !== key);
    this.#memory.forget(bodyKey(key));
    this.#unkept.delete(key);
    this.#memory.remember(LIST, JSON.stringify(keysIn(this.#memory.recall(LIST)).filter((one) => one !== key)));
  }

  #put(lesson: OwnLesson): void {
    const { key, text, at } = lesson;
    this.all = [lesson, ...this.all.filter((one) => one.key !== key)];
    const { recall, remember } = this.#memory;
    const rescue = { kind: 'lesson', download: () => exportLesson(text) } as const;
    const hasBody = remember(bodyKey(key), JSON.stringify({ text, at }), rescue);
    const keys = keysIn(recall(LIST));
    const isKept = hasBody && remember(LIST, JSON.stringify(keys.includes(key) ? keys : [...keys, key]));
    // A stored lesson is lost too if the list that names it couldn't be stored.
    failedSaves.report(bodyKey(key), isKept, rescue);
    if (isKept) this.#unkept.delete(key);
    else this.#unkept.add(key);
  }
}

export const ownLessons = new OwnLessons(browserStorage);

function bodyKey(key: string): string {
  return `own-lesson/${key}`;
}

/** Parses JSON; null if the text is invalid. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

export function lessonIdIn(text: string): string | null {
  const id = valueAtPath(jsonIn(text), 'id');
  return typeof id === 'string' ? id : null;
}

/** Downloads a lesson as a file that others can import. It holds the text as written, without trailing whitespace. */
export function exportLesson(text: string): void {
  saveText(`${lessonIdIn(text) ?? 'lesson'}.lesson.json`, text.trimEnd());
}

function keysIn(text: string | null): readonly string[] {
  const list = jsonIn(text ?? '[]');
  return Array.isArray(list) ? list.filter((one) => typeof one === 'string') : [];
}

function lessonIn(key: string, stored: string | null): OwnLesson | null {
  const body = jsonIn(stored ?? 'null');
  const text = valueAtPath(body, 'text');
  const at = valueAtPath(body, 'at');
  return typeof text === 'string' ? { key, text, at: typeof at === 'number' ? at : 0 } : null;
}
