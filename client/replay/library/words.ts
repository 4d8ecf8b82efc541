import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { examples } from '../judge/examples.ts';
import { localized } from '../../ui/words/lesson-texts.ts';
import { m } from '#messages';
import { formatCode } from '../../platform/net/credentials.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import type { Offered } from '../../protocol.ts';
import { isOldMarchNight, nightTitle } from '../../ui/words/nights.ts';
import { battleTitle, sceneTitle } from '../../ui/words/story.ts';
import { classGameTitle } from './class-game-title.ts';
import type { SessionSummary } from './stored-session.ts';

/** The night, lesson, scene or battle that was played. Null for a free game. */
export function gameSubjectWords(protocols: readonly Offered[], card: SessionSummary): string | null {
  const { lesson, night, scene, trick } = card;
  if (night !== undefined) return nightTitle(protocolIn(protocols, card).cast, night.number, isOldMarchNight(night));
  if (lesson) return localized(lesson);
  if (scene !== undefined) return sceneTitle(scene);
  return trick === undefined ? null : battleTitle(trick);
}

/** A game's display name. An imported game has no room, so it is named after what was played. */
export function sessionDisplayName(protocols: readonly Offered[], card: SessionSummary): string {
  const { origin, name, about, title } = card;
  if (title !== undefined) return classGameTitle(title);
  if (origin === 'example') return examples.find((one) => one.name === name)?.title() ?? name;
  if (origin === 'file') {
    const protocol = protocolIn(protocols, card).cast.title();
    return gameSubjectWords(protocols, card) ?? protocol + m.library_comma() + m.armies_count({ armies: card.armies });
  }
  const room = isSoloCode(name) ? m.library_solo() : m.room_title({ code: formatCode(name) });
  return gameSubjectWords(protocols, card) ?? (about?.codes.includes(name) === true ? room : name);
}

/** The game's display name, with the seat's name if this is only one seat's view. */
export function sessionTitle(protocols: readonly Offered[], card: SessionSummary): string {
  const room = sessionDisplayName(protocols, card);
  if (card.seat === null || card.night !== undefined) return room;
  return m.library_own_title({ room, who: protocolIn(protocols, card).cast.label(card.seat) });
}
