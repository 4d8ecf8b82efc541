/** Attributes a bot's moves to the bot, not to the seat's player. A seat's log doesn't say who played, so this uses the room. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import type { NamedCast } from '#client/ui/words/named-cast.ts';

/** What to call the author of a move that was heard of at this game time. Null if it was the seat's usual player. */
export type StandInNamer = (by: Seat, at: number) => string | null;

type Author = 'player' | 'bot' | 'unknown';

/** The room shows only who plays now, so each move's author is settled when it is first heard of. */
export function standInNamer(
  room: () => RoomView | null | undefined,
  own: Seat,
  openedAt: number,
  cast: NamedCast,
): StandInNamer {
  const authors = new Map<string, Author>();

  function authorOf(by: Seat, at: number): Author {
    const view = room();
    const chair = view?.seats.find(({ seat }) => seat === by);
    if (!chair?.member) return 'player';
    if (chair.bot) return at > openedAt ? 'bot' : 'unknown';
    const wasMissed = by === own ? at < (view?.you.coveredUntil ?? 0) : at <= openedAt;
    return wasMissed ? 'unknown' : 'player';
  }

  return (by, at) => {
    const key = `${by} ${at}`;
    const seat = cast.seat(by);
    const author = authors.get(key) ?? authorOf(by, at);
    authors.set(key, author);
    return { player: null, bot: m.dawn_bot({ seat }), unknown: seat }[author];
  };
}
