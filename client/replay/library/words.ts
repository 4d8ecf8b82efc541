import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
import { examples } from '../judge/examples.ts';
import { localized } from '../../ui/words/lesson-texts.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { formatCode } from '../../platform/net/credentials.ts';
import { isAlone } from '../../platform/net/alone-room-code.ts';
import type { Offered } from '../../protocol.ts';
import { isFirstEdition, nightTitle } from '../../ui/words/nights.ts';
import { listed } from '../../ui/words/text.ts';
import { friendsIn, type Campaign } from './games.ts';
import type { SessionSummary, Origin } from './stored-session.ts';

export const ORIGIN_WORDS: Readonly<Record<Origin, () => string>> = {
  room: m.library_origin_room,
  class: m.library_origin_class,
  file: m.library_origin_file,
  example: m.library_origin_example,
  link: m.library_origin_link,
  fork: m.library_origin_fork,
  puzzle: m.library_origin_puzzle,
};

export function titleOf(protocols: readonly Offered[], card: SessionSummary): string {
  const { origin, name, lesson, seat, about, night } = card;
  const { cast } = protocolIn(protocols, card);
  if (night !== undefined) return nightTitle(cast, night.number, isFirstEdition(night));
  if (origin === 'example') return examples.find((one) => one.name === name)?.title() ?? name;
  const place = about?.codes.includes(name) === true ? m.room_title({ code: formatCode(name) }) : name;
  const played = lesson ? localized(lesson) : place !== name && isAlone(name) ? m.library_solo() : place;
  return seat === null ? played : m.library_own_title({ room: played, who: cast.label(seat) });
}

/** "With Ann and Bo". Null if the games don't say who played. */
export function friendsWords(games: readonly SessionSummary[]): string | null {
  const friends = friendsIn(games);
  if (friends === null) return null;
  return friends.length === 0 ? m.library_with_bots() : m.library_with({ names: listed(friends) });
}

export function campaignTitle({ nights }: Campaign): string {
  return friendsWords(nights) ?? m.room_title({ code: formatCode(nights[0].name) });
}

/** "as general 2". Empty if the reader didn't play. */
export function placeWords(protocols: readonly Offered[], card: SessionSummary): string {
  const { place, seat } = card;
  if (place === undefined) return '';
  if (place === 'red') return m.library_as_red();
  return (seat === null ? m.library_as : m.library_as_only)({ who: protocolIn(protocols, card).cast.label(place) });
}

/** Characters, as kilobytes or megabytes. */
export function sizeWords(size: number): string {
  const kilobytes = Math.max(1, Math.round(size / 1024));
  return kilobytes < 1024
    ? m.library_kb({ size: kilobytes })
    : m.library_mb({ size: Math.round(kilobytes / 102.4) / 10 });
}
