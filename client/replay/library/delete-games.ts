/** Deletes games from this browser, with everything else that it has stored about them. */
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { sessionStream } from '#shared/host/base/stream-names.ts';
import { browserStorage, forget, keysUnder, recall, remember, tabStorage } from '../../platform/browser/storage.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { browserStore } from '../../platform/net/solo/indexeddb-store.ts';
import { library } from './library.ts';
import { forgetLines } from './saved-lines.ts';
import { nameFor, sessionOf } from './session-summary.ts';

/** Whether this id, from a header, names a deleted game or one of its forts. */
type IsDeleted = (id: string) => boolean;

/** Resolves to false if a game couldn't be deleted. */
export async function deleteGames(ids: readonly string[]): Promise<boolean> {
  const doomed = (await library.list()).filter(({ id }) => ids.includes(id));
  const removed = await Promise.all(ids.map((id) => library.remove(id)));
  const remaining = await library.list();
  // Games with the same id share their side lines and notes, which go with the last of them.
  const sessions = new Set(doomed.map(sessionOf));
  for (const card of remaining) sessions.delete(sessionOf(card));
  const isDeleted: IsDeleted = (id) => [id, splitInstanceId(id).game].some((one) => sessions.has(nameFor(one)));
  forgetLines(isDeleted);
  forgetNotes(isDeleted);
  // A solo room would store its last game again. If this fails, the log still expires in a month.
  const solo = doomed.filter((card) => isSoloCode(card.name) && sessions.has(sessionOf(card)));
  await Promise.allSettled(solo.map(async (card) => browserStore(Date.now).remove(sessionStream(sessionOf(card)))));
  return removed.every(Boolean);
}

/** The higher layers write these keys. Each pattern finds the game's id. */
const KEYS_OF_ONE_GAME = [
  { prefix: 'drafts/', id: /^drafts\/(.*)\// },
  { prefix: 'retry/', id: /^retry\/([^.~]*)/ },
  { prefix: 'awaited/', id: /^awaited\/(.*)/ },
];
const VALUES_OF_ONE_GAME = [
  { storage: browserStorage, prefix: 'raid:', id: /"id":"([^"]*)"/ },
  { storage: tabStorage, prefix: 'stopped-moves', id: /"game":"([^"]*)"/ },
  { storage: tabStorage, prefix: 'battles/', id: /^(\S*)/ },
];
/** JSON arrays, in which an entry's JSON begins with its game's id. */
const LISTS_OF_GAMES = ['unsent', 'questions', 'choices', 'asked'];
const ID_OF_ENTRY = /^(?:\[|\{"seat":)"([^" ]*)/;

function forgetNotes(isDeleted: IsDeleted): void {
  const namesDeleted = (text: string | null, pattern: RegExp): boolean => {
    const id = pattern.exec(text ?? '')?.[1];
    return id !== undefined && isDeleted(id);
  };
  for (const { prefix, id } of KEYS_OF_ONE_GAME)
    for (const key of keysUnder(prefix)) if (namesDeleted(key, id)) forget(key);
  for (const { storage, prefix, id } of VALUES_OF_ONE_GAME)
    for (const key of keysUnder(prefix)) if (namesDeleted(storage.recall(key), id)) storage.forget(key);
  for (const key of LISTS_OF_GAMES) {
    const entries = listAt(key);
    const others = entries.filter((entry) => !namesDeleted(JSON.stringify(entry), ID_OF_ENTRY));
    if (others.length < entries.length) remember(key, JSON.stringify(others));
  }
  // The index of the players' own notes.
  const notes = recall('drafts')?.split(' ');
  if (notes !== undefined) remember('drafts', notes.filter((key) => recall(key) !== null).join(' '));
}

function listAt(key: string): readonly unknown[] {
  try {
    const stored: unknown = JSON.parse(recall(key) ?? '');
    return Array.isArray(stored) ? stored : [];
  } catch {
    return [];
  }
}
