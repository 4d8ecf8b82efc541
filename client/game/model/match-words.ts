/** What a match's screens say. */
import type { Member } from '#shared/engine/room/events.ts';
import type { Turn } from '#shared/engine/room/match.ts';
import type { MatchView, RoomView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import { formatGameTime } from '../../ui/words/events.ts';
import type { Headline } from '../../ui/words/protocol-words.ts';
import { capitalised, listed } from '../../ui/words/text.ts';

export const timeWords = (seconds: number): string => formatGameTime(seconds * 1000);

export function nameIn({ seats, red, watchers, versus }: RoomView, member: Member | null): string {
  const people = [...seats, red, ...watchers, ...(versus?.match?.left ?? [])];
  const person = people.find((one) => member !== null && one?.member === member);
  return person === undefined ? m.match_gone() : (person?.name ?? m.room_nameless());
}

/** The verdict on a turn leads with the commander's time. Null for a turn that has none, whose usual verdict stands. */
export function turnHeadline(view: RoomView, turn: Turn): Headline | null {
  const { commander, counts, foul, seconds } = turn;
  if (commander === null) return { words: m.versus_left(), won: null };
  if (!counts)
    return foul === undefined
      ? null
      : { words: m.match_spoilt({ kind: foul.kind, name: nameIn(view, foul.by) }), won: null };
  const time = timeWords(seconds);
  if (commander !== view.you.member)
    return { words: m.match_held_you({ name: nameIn(view, commander), time }), won: null };
  // The picture beside it shows who won the battle, and a good time may still end in the red army's defeat.
  return { words: m.match_held_them({ time }), won: view.versus?.winner === 'red' ? true : null };
}

/** A match has a winner only if there was somebody to beat. */
export const hasWinner = ({ ladder, isOver }: MatchView): boolean => isOver && ladder.length > 1;

export function ladderHeadline(view: RoomView, match: MatchView): Headline {
  const { ladder, isOver } = match;
  if (isOver && !hasWinner(match)) return { words: m.match_no_winner(), won: null };
  const leaders = ladder.filter(({ place: rank }) => rank === 1);
  const [first] = leaders;
  if (first === undefined) return { words: m.match_no_time(), won: null };
  if (!isOver) return { words: m.match_to_beat({ time: timeWords(first.seconds) }), won: null };
  const isOwn = leaders.some(({ member }) => member === view.you.member);
  const names = listed(leaders.map(({ member }) => nameIn(view, member)));
  const words = isOwn && leaders.length === 1 ? m.match_won_you() : m.match_won({ names, count: leaders.length });
  // A person's own name keeps its case.
  return { words: words.startsWith(m.match_gone()) ? capitalised(words) : words, won: isOwn ? true : null };
}

/** Accounts for the whole difference between a turn's time and its clock, which had run for `played` milliseconds. */
function leftOutWords(name: string, { seconds, wasted }: Turn, played: number): string {
  const after = Math.floor(played / 1000) - seconds - wasted;
  const parts = [
    ...(after > 0 ? [m.match_after_attack({ seconds: after })] : []),
    ...(wasted > 0 ? [m.match_wasted({ seconds: wasted })] : []),
  ];
  return parts.length === 0 ? '' : m.match_left_out({ name, clock: formatGameTime(played), parts: listed(parts) });
}

/** Says why the last turn is played again, or why its time is shorter than the game was. Empty if neither needs saying. */
export function lastTurnWords(view: RoomView, { last, waiting }: MatchView): string {
  if (last === undefined || last.commander === null) return '';
  const name = nameIn(view, last.commander);
  if (last.counts) return leftOutWords(name, last, Math.min(view.game?.now ?? 0, last.ends));
  if (!waiting.includes(last.commander)) return '';
  if (last.foul === undefined) return m.match_stopped({ name });
  return m.match_again({ name, kind: last.foul.kind, culprit: nameIn(view, last.foul.by) });
}
