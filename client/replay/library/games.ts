/** Arranges sessions as the reader thinks of them: one entry for each game, grouped by occasion. */
import { isMistakeIn, type Outline } from '#shared/engine/game/outline.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { PlayedGame } from '#shared/wire/class-view.ts';
import type { ClassGames, GameSearchFacts } from '#shared/wire/shares.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { sessionOf } from './session-summary.ts';
import type { SessionSummary } from './stored-session.ts';

interface Listing extends PlayedGame, Pick<ClassGames, 'name' | 'rehearsal'> {
  readonly code: string;
  /** Undefined until the class has described the game. */
  readonly students?: GameSearchFacts['players'] | undefined;
}

/** A game's whole record if there is one, and otherwise a player's own log. */
export interface PastGame extends SessionSummary {
  /** The players' own logs that the whole record replaces in the list. They stay stored, because mistakes are retried from them. */
  readonly ownLogs?: readonly SessionSummary[];
  /** The class's current listing for this game. */
  readonly listed?: Listing;
  /** True if the game is only on the class's server, and not stored in this browser. */
  readonly isRemote?: true;
}

/** A meeting, a piece of homework, a campaign, or a day's games with the same company. The newest game comes first. */
export type GameGroup = readonly [PastGame, ...PastGame[]];

/** A key that the records and logs of one game in one room share. Null for an imported file, which can claim any id. */
const gameKey = (card: SessionSummary): string | null =>
  card.about?.codes.includes(card.name) === true ? `${card.name}/${sessionOf(card)}` : null;

/** Keeps the order of the cards. */
export function gamesIn(cards: readonly SessionSummary[]): readonly PastGame[] {
  const whole = new Set(cards.filter(({ seat }) => seat === null).map(gameKey));
  whole.delete(null);
  const ownLogs = cards.filter((card) => card.seat !== null && whole.has(gameKey(card)));
  const logsOf = groupBy(ownLogs, gameKey);
  return cards.flatMap((card): readonly PastGame[] => {
    const logs = logsOf.get(gameKey(card));
    if (logs === undefined) return [card];
    return card.seat === null ? [{ ...logs[0], ...card, ownLogs: logs }] : [];
  });
}

const ownLogOf = (game: PastGame): SessionSummary | undefined => (game.seat === null ? game.ownLogs?.[0] : game);

/** Whether the reader's own log of a game has a mistake. The card's `rules` also include those that safe moves broke. */
export function hasMistakes(protocols: readonly { readonly outline: Outline }[], game: PastGame): boolean {
  const { outline } = protocolIn(protocols, game);
  return ownLogOf(game)?.about?.rules.some((rule) => isMistakeIn(outline, rule)) === true;
}

/** Everything that must be deleted to delete these games. */
export const idsOf = (games: readonly PastGame[]): readonly string[] =>
  games.flatMap(({ id, ownLogs = [] }) => [id, ...ownLogs.map((log) => log.id)]);

/** One entry for each game. A game that is both stored and listed by its class opens from this browser. */
export function mergeClassGames(stored: readonly PastGame[], ofClasses: readonly PastGame[]): readonly PastGame[] {
  const remote = new Map(ofClasses.map((game) => [game.id, game]));
  const idOf = (game: PastGame): string => (game.seat === null ? game.id : sessionOf(game));
  const merged = stored.map((game) => {
    const { listed, title } = remote.get(idOf(game)) ?? {};
    return listed && title ? { ...game, listed, title, savedAt: listed.at ?? game.savedAt } : game;
  });
  for (const game of stored) remote.delete(idOf(game));
  return [...merged, ...remote.values()];
}

/** Newest first. */
export function groupGames(games: readonly PastGame[]): ReadonlyMap<string, GameGroup> {
  return groupBy(
    [...games].sort((a, b) => b.savedAt - a.savedAt),
    (game) => occasionKey(game).join('/'),
  );
}

function occasionKey({ origin, name, savedAt, night, listed, about }: PastGame): readonly unknown[] {
  if (listed) return [listed.code, listed.meeting, listed.assignment, listed.section];
  if (night) return [night.campaign];
  const day = new Date(savedAt).toDateString();
  if (origin === 'class') return [day, about?.codes[1]];
  if (origin === 'puzzle' || isSoloCode(name)) return [day];
  return [day, origin === 'room' || origin === 'fork' ? name : origin];
}

function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): Map<Key, [Item, ...Item[]]> {
  const groups = new Map<Key, [Item, ...Item[]]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item] as [Item, ...Item[]]);
  }
  return groups;
}
