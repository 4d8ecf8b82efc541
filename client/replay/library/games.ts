/** Arranges stored sessions as the reader thinks of them: one entry for each game, and nights together in campaigns. */
import { isMistakeIn, type Outline } from '../../../shared/engine/game/outline.ts';
import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
import { countStars } from '../../../shared/engine/game/verdict.ts';
import { sessionOf } from './session-summary.ts';
import type { Night, SessionSummary } from './stored-session.ts';

/** A game's whole record if there is one, and otherwise a player's own log. */
export interface Game extends SessionSummary {
  /** The own logs that the whole record stands for. They stay stored, because mistakes are retried from them. */
  readonly ownLogs?: readonly SessionSummary[];
}

export type NightGame = Game & { readonly night: Night };

export interface Campaign {
  readonly id: string;
  /** In the order of play. */
  readonly nights: readonly [NightGame, ...NightGame[]];
  readonly stars: number;
  /** When its last night was saved. */
  readonly savedAt: number;
}

/** Equal for the records and logs of one game in one room. An imported file can claim any id, so it has none. */
const gameKey = (card: SessionSummary): string | null =>
  card.about?.codes.includes(card.name) === true ? `${card.name}/${sessionOf(card)}` : null;

/** Keeps the order of the cards. */
export function gamesIn(cards: readonly SessionSummary[]): readonly Game[] {
  const whole = new Set(cards.filter(({ seat }) => seat === null).map(gameKey));
  whole.delete(null);
  const ownLogs = cards.filter((card) => card.seat !== null && whole.has(gameKey(card)));
  const logsOf = groupBy(ownLogs, gameKey);
  return cards.flatMap((card): readonly Game[] => {
    const logs = logsOf.get(gameKey(card));
    if (logs === undefined) return [card];
    return card.seat === null ? [{ ...logs[0], ...card, ownLogs: logs }] : [];
  });
}

/** The reader's own log of a game, if it is stored. */
const ownLogOf = (game: Game): SessionSummary | undefined => (game.seat === null ? game.ownLogs?.[0] : game);

/** Whether the reader's own log of a game has a mistake. Its card also lists the rules of safe moves. */
export function hasMistakes(protocols: readonly { readonly outline: Outline }[], game: Game): boolean {
  const { outline } = protocolIn(protocols, game);
  return ownLogOf(game)?.about?.rules.some((rule) => isMistakeIn(outline, rule)) === true;
}

/** Everything that must be deleted to delete these games. */
export const idsOf = (games: readonly Game[]): readonly string[] =>
  games.flatMap(({ id, ownLogs = [] }) => [id, ...ownLogs.map((log) => log.id)]);

export const isNight = (game: Game): game is NightGame => game.night !== undefined;

/** Newest first. */
export function campaignsIn(games: readonly Game[]): readonly Campaign[] {
  return [...groupBy(games.filter(isNight), ({ night }) => night.campaign)]
    .map(([id, all]): Campaign => {
      const nights = all.sort((a, b) => a.night.number - b.night.number || a.savedAt - b.savedAt);
      const counted = nights.filter(({ night }) => !night.replaced);
      // Two people who share this browser may each have their own log of one night.
      const stars = new Map(counted.map(({ night }) => [night.number, night.stars ? countStars(night.stars) : 0]));
      return {
        id,
        nights,
        stars: [...stars.values()].reduce((sum, count) => sum + count, 0),
        savedAt: Math.max(...nights.map(({ savedAt }) => savedAt)),
      };
    })
    .sort((a, b) => b.savedAt - a.savedAt);
}

/** The other people in these games, each once. Null if there were some but none is known by name. */
export function friendsIn(games: readonly SessionSummary[]): readonly string[] | null {
  if (games.every(({ players }) => players === undefined)) return null;
  const others = games.flatMap(({ players = [], place }) => players.filter((player) => player.place !== place));
  const names = new Set(others.flatMap(({ name }) => name ?? []));
  return names.size === 0 && others.length > 0 ? null : [...names];
}

function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): Map<Key, [Item, ...Item[]]> {
  const groups = new Map<Key, [Item, ...Item[]]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item] as [Item, ...Item[]]);
  }
  return groups;
}
