/** What stays in this browser after somebody has signed out. It may be the only copy, so they choose what is deleted. */
import { clear, createStore } from 'idb-keyval';
import { forget, keysUnder, tabStorage } from '../../platform/browser/storage.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { ownClasses } from '../../accounts/instructor-credentials.ts';
import { tellOtherTabs } from '../../accounts/other-tabs.ts';
import { library } from './library.ts';

/** A name that ends in / or : stands for all keys under it. Other apps may share the storage, so it is never cleared whole. */
const keysOf = (...names: readonly string[]): readonly string[] =>
  names.flatMap((name) => keysUnder(name).filter((key) => key === name || /[/:]$/.test(name)));

const codesUnder = (prefix: string): readonly string[] => keysUnder(prefix).map((key) => key.slice(prefix.length));
const rooms = (solo: boolean): readonly string[] =>
  keysOf(...codesUnder('room/').flatMap((code) => (isSoloCode(code) === solo ? `room/${code}` : [])));

export const taughtClassCodes = (): readonly string[] => [...new Set([...ownClasses(), ...codesUnder('desk/')])];

/** For each kind, the keys that are worth asking about, and those that only accompany them. */
const KINDS = {
  games: () => [
    [...keysOf('side-lines', 'awaited/', 'drafts/'), ...rooms(true)],
    keysOf('drafts', 'unsent', 'retry/', 'questions', 'choices', 'asked', 'stopped-moves'),
  ],
  work: () => [
    keysOf('progress', 'exam', 'solution:', 'workshop:', 'own-lesson/', 'plan-draft/', 'homework-draft/'),
    keysOf('track', 'puzzle:', 'puzzle/', 'place:', 'raid:', 'battles/met', 'own-lessons', 'rehearsed-plan/'),
  ],
  places: () => [
    [...keysOf('class/', 'claim/', 'outbox/'), ...rooms(false)],
    keysOf(
      'link/',
      'class-launch/',
      'attempt/',
      'person/',
      'worksheet/',
      'joining/',
      'opened-link/',
      'reason/',
      'revoked/',
    ),
  ],
  classes: () => [
    keysOf('desk/', 'account'),
    keysOf('desks', 'desk-saved/', 'desk-next/', 'desk-note/', 'desk-launch/'),
  ],
} satisfies Record<string, () => readonly [readonly string[], readonly string[]]>;
export type Kind = keyof typeof KINDS;

export async function findLeftoverData(): Promise<readonly Kind[]> {
  const hasGames = (await library.list()).length > 0;
  return (Object.keys(KINDS) as Kind[]).filter((kind) => KINDS[kind]()[0].length > 0 || (kind === 'games' && hasGames));
}

/** Resolves to false if a game couldn't be deleted. */
export async function deleteLeftoverData(kinds: readonly Kind[]): Promise<boolean> {
  for (const key of [...kinds.flatMap((kind) => KINDS[kind]().flat()), 'name']) {
    forget(key);
    tabStorage.forget(key);
  }
  if (kinds.includes('places') || kinds.includes('classes')) forget('recent');
  const games = kinds.includes('games') ? await library.list() : [];
  const gone = await Promise.all(games.map(({ id }) => library.remove(id)));
  // Solo games' logs. Without their tokens, nothing opens them even if this fails.
  if (kinds.includes('games'))
    await (async () => clear(createStore('three-armies-games', 'streams')))().catch(() => undefined);
  tellOtherTabs('deleted');
  return gone.every(Boolean);
}
