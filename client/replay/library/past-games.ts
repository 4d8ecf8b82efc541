/** Lists, names and searches the games of Past games. None of it judges a game. */
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { countStars } from '#shared/engine/game/verdict.ts';
import { plainKey } from '#shared/engine/room/names.ts';
import { plainText } from '#shared/engine/room/typed-text.ts';
import { language } from '../../platform/i18n/language.svelte.ts';
import { m } from '#messages';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { formatCode } from '../../platform/net/credentials.ts';
import type { Offered, Playable } from '../../protocol.ts';
import { listed } from '../../ui/words/text.ts';
import { gamesIn, type PastGame, type GameGroup } from './games.ts';
import { withLessonTitle } from './lesson-title.ts';
import { library } from './library.ts';
import { previewOfBody } from './session-summary.ts';
import type { SessionSummary } from './stored-session.ts';
import { sessionDisplayName, gameSubjectWords } from './words.ts';
import { formatGameTime } from '../../ui/words/events.ts';

/** Every stored game, including those without a move. */
export async function storedGames(protocols: readonly Playable[]): Promise<readonly PastGame[]> {
  const cards = (await library.list()).map(async (card) => withGlance(await withLessonTitle(protocols, library, card)));
  return gamesIn(await Promise.all(cards));
}

async function withGlance(card: SessionSummary): Promise<SessionSummary> {
  const body = card.hasMove === undefined ? (await library.find(card.id))?.body : undefined;
  try {
    return { ...card, ...(body && previewOfBody(body)) };
  } catch {
    // A damaged record stays in the list. Its replay reports where the damage is.
    return card;
  }
}

/** Who commanded the red army in a game against a friend, and how it ended. Exports use the plain title, which has no name. */
function versusTitle({ players = [], place, versus, night }: PastGame): string | null {
  const commander = players.find((player) => player.place === 'red');
  if (night !== undefined || (commander === undefined && versus === undefined)) return null;
  const name = place === 'red' ? m.library_red_you() : (commander?.name ?? m.library_red_friend());
  if (versus?.seconds !== undefined) return m.library_red_held({ name, time: formatGameTime(versus.seconds * 1000) });
  return m.library_red_ended({ name, winner: versus === undefined ? 'unknown' : (versus.winner ?? 'stopped') });
}

export function gameTitle(protocols: readonly Offered[], game: PastGame): string {
  return (game.title === undefined ? versusTitle(game) : null) ?? sessionDisplayName(protocols, game);
}

/** "Today, with Bo and Eve", or "Jan 4, Distributed Systems, Meeting 1". */
export function gameGroupTitle(games: GameGroup): string {
  const [{ savedAt }] = games;
  const title = [savedAt > 0 && dayWords(savedAt), ...companyWords(games)].filter(Boolean).join(m.library_comma());
  return title.charAt(0).toUpperCase() + title.slice(1);
}

function dayWords(at: number): string {
  const day = new Date(at);
  const today = new Date();
  if (day.toDateString() === today.toDateString()) return m.library_today();
  const year = day.getFullYear() === today.getFullYear() ? undefined : 'numeric';
  return day.toLocaleDateString(language.regional, { weekday: 'short', month: 'short', day: 'numeric', year });
}

function companyWords(games: GameGroup): readonly (string | undefined)[] {
  const [{ origin, name, about, listed: inClass }] = games;
  const code = inClass?.code ?? about?.codes[1];
  const ofClass = inClass?.name ?? (code && m.dashboard_title({ code: formatCode(code) }));
  if (inClass) {
    const { meeting = 1, assignment, section, rehearsal } = inClass;
    const part = assignment === undefined ? m.term_meeting({ meeting }) : m.term_homework({ number: assignment });
    return [ofClass, rehearsal ? m.rehearsal_label() : undefined, part, section];
  }
  if (origin === 'class') return [ofClass];
  if (origin === 'example') return [m.library_examples()];
  if (origin === 'file' || origin === 'link') return [m.library_imported()];
  if (origin === 'puzzle' || isSoloCode(name)) return [m.library_alone()];
  const others = games.flatMap(({ players = [], place }) => players.filter((player) => player.place !== place));
  const names = [...new Set(others.flatMap((player) => player.name ?? []))];
  return [names.length > 0 ? m.library_with({ names: listed(names) }) : m.room_title({ code: formatCode(name) })];
}

const STARS_A_NIGHT = 3;

/** The stars earned in a campaign, and the most possible. Null unless these games are one campaign. */
export function campaignStars(games: GameGroup): { readonly stars: number; readonly most: number } | null {
  const [{ night: last }] = games;
  if (last === undefined || games.some(({ night }) => night?.campaign !== last.campaign)) return null;
  const counted = games.flatMap(({ night }) => (night?.stars && !night.replaced ? [{ ...night, ...night.stars }] : []));
  // Two people who share this browser may each have their own log of one night.
  const byNight = new Map(counted.reverse().map((night) => [night.number, countStars(night)]));
  const stars = [...byNight.values()].reduce((sum, count) => sum + count, 0);
  return { stars, most: STARS_A_NIGHT * (last.length - (last.first ?? 1) + 1) };
}

/** Chinese is typed without the spaces that the interface puts around a number. */
const SPACE_BEFORE_NUMBER = /(\p{sc=Han}) (?=\d+(?![\w:]))/gu;
const SPACE_AFTER_ORDINAL = /(第\d+) /g;

const searchable = (text: string): string =>
  plainKey(plainText(text))
    .replaceAll(/[\s,]+/g, ' ')
    .replaceAll(SPACE_BEFORE_NUMBER, '$1')
    .replaceAll(SPACE_AFTER_ORDINAL, '$1');

/** A word, with any number that follows it. */
const TERM = /\S+(?: \d+(?![\w:]))?/g;

/** A number belongs to the word before it, or "room 2, battle 3" would find every game that has a 2 and a 3. */
function hasTerm(text: string, term: string): boolean {
  const [, word, number] = /^(.*\p{sc=Han}|.*(?= )) ?(\d+)$/u.exec(term) ?? [];
  if (word === undefined) return text.includes(term);
  return text
    .split(word)
    .slice(1)
    .some((after) => /^ ?(\d+)/.exec(after)?.[1] === number);
}

/** The games that match every word by title, protocol, result, code, time, player or rule, ignoring case and accents. */
export function searchGames(protocols: readonly Offered[], games: GameGroup, text: string): readonly PastGame[] {
  const words = searchable(text).match(TERM) ?? [];
  if (words.length === 0) return games;
  const occasion = gameGroupTitle(games);
  return games.filter((game) => {
    const { id, name, quadrant, players = [], about } = game;
    const { cast } = protocolIn(protocols, game);
    const told = [
      occasion,
      gameTitle(protocols, game),
      gameSubjectWords(protocols, game),
      cast.title(),
      quadrant && cast.quadrant(quadrant),
    ];
    const headline = quadrant && game.protocol === undefined ? m.library_headline({ quadrant }) : '';
    const students = game.listed?.students?.flatMap((one) => [one.name, one.typed]);
    const kept = [id, name, about?.codes, about?.times, players.map((player) => player.name), students];
    const all = searchable([...told, headline, ...kept.flat()].join(' '));
    return words.every((word) => hasTerm(all, word) || about?.rules.some((rule) => searchable(rule) === word));
  });
}
