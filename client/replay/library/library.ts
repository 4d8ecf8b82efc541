/** Stores this browser's games in IndexedDB. If storage is full or forbidden, they stay in memory until the page closes. */
import { createStore, del, entries, get, set } from 'idb-keyval';
import { saveFile } from '../../platform/browser/save-file.ts';
import { failedSaves } from '../../platform/browser/unsaved.svelte.ts';
import { localized } from '../../ui/words/lesson-texts.ts';
import type { StoredBody, SessionSummary, StoredSession } from './stored-session.ts';

/** The reason why a session is held only in memory. */
export type StorageTrouble = 'full' | 'closed';

export interface Library {
  /** Newest first. */
  list(): Promise<readonly SessionSummary[]>;
  find(id: string): Promise<StoredSession | null>;
  /** Replaces a session with the same id. */
  keep(kept: StoredSession): Promise<void>;
  /** Resolves to false if the session is still stored. */
  remove(id: string): Promise<boolean>;
  /** Null while all sessions are stored durably. */
  trouble(): StorageTrouble | null;
}

export function browserLibrary(): Library {
  // Separate stores, so that listing hundreds of sessions reads no record.
  const shelves = {
    cards: createStore('three-armies-cards', 'cards'),
    bodies: createStore('three-armies-bodies', 'bodies'),
  };
  const spare = new Map<string, StoredSession>();
  let closed = false;
  /** Returns `otherwise` if storage is unavailable. Then only the sessions in memory are used. */
  const orElse = async <T>(ask: () => Promise<T>, otherwise: T): Promise<T> => {
    try {
      return await ask();
    } catch {
      closed = true;
      return otherwise;
    }
  };
  return {
    list: async () => {
      const stored = await orElse(() => entries<string, SessionSummary>(shelves.cards), []);
      const cards = new Map(stored);
      for (const [id, { card }] of spare) cards.set(id, card);
      return [...cards.values()].sort((a, b) => b.savedAt - a.savedAt);
    },
    find: async (id) => {
      const held = spare.get(id);
      if (held !== undefined) return held;
      return orElse(async () => {
        const card = await get<SessionSummary>(id, shelves.cards);
        const body = await get<StoredBody>(id, shelves.bodies);
        return card === undefined || body === undefined ? null : { card, body };
      }, null);
    },
    keep: async ({ card, body }) => {
      try {
        await set(card.id, body, shelves.bodies);
        await set(card.id, card, shelves.cards);
        spare.delete(card.id);
      } catch (error) {
        closed = !(error instanceof DOMException && error.name === 'QuotaExceededError');
        spare.set(card.id, { card, body });
      }
      const download = (): void => downloadSession({ card, body });
      failedSaves.report(idOf(card.id), !spare.has(card.id), { kind: 'game', download });
    },
    remove: async (id) => {
      const wasSpare = spare.delete(id);
      failedSaves.report(idOf(id), true);
      return orElse(async () => {
        await del(id, shelves.cards);
        await del(id, shelves.bodies);
        return true;
      }, wasSpare);
    },
    trouble: () => (closed ? 'closed' : spare.size > 0 ? 'full' : null),
  };
}

const idOf = (session: string): string => `library/${session}`;

export function downloadSession(
  { card: { name, lesson, seat, night }, body }: StoredSession,
  fort: number | null = null,
): void {
  const title = lesson ? `${localized(lesson)}-` : '';
  const game = night ? `${name}-${night.round}-${night.id}` : title + name.replace(/\.(jsonl|json|txt)$/i, '');
  const stem = fort === null ? game : `${game}-fort-${fort}`;
  if (body.kind === 'record') saveFile(`${stem}.jsonl`, body.text, 'application/jsonl');
  else saveFile(`${stem}.${seat ?? ''}.json`, `${JSON.stringify(body)}\n`, 'application/json');
}

export const library = browserLibrary();
