import { isPlayable, type FullProtocol, type BaseProtocol } from '../../full-protocol.ts';
import { type Named, protocolIn } from '../../engine/game/protocol-id.ts';

/** A protocol that a class can teach. It needs puzzles to open a meeting, and generated questions to close it. */
export type ClassProtocol = BaseProtocol &
  Required<Pick<BaseProtocol, 'questions' | 'puzzles'>> &
  Pick<FullProtocol, 'lessons' | 'lessonFiles' | 'teaching'>;

export type PlayedProtocol = ClassProtocol & FullProtocol & Required<Pick<FullProtocol, 'teaching'>>;

/** A class can use several protocols: each meeting is about one, and homework may be about any. */
export type ClassProtocols = readonly ClassProtocol[];

/** A class must be able to mark the games of a protocol that has any. */
export function isTeachable<P extends BaseProtocol>(protocol: P): protocol is P & ClassProtocol {
  if (isPlayable(protocol) && protocol.teaching === undefined) return false;
  return protocol.questions !== undefined && protocol.puzzles !== undefined;
}

export function isPlayed<P extends BaseProtocol>(protocol: P): protocol is P & PlayedProtocol {
  return isPlayable(protocol) && isTeachable(protocol);
}

export function playedIn(protocols: ClassProtocols, game: Named): PlayedProtocol {
  return protocolIn(protocols.filter(isPlayed), game);
}

/** The protocol by which a game's moves are marked and discussed. For a game of many instances, that of each instance. */
export function markingProtocolOf(protocols: ClassProtocols, game: Named): PlayedProtocol {
  const protocol = playedIn(protocols, game);
  const { campaignOf } = protocol.outline;
  return campaignOf === undefined
    ? protocol
    : { ...playedIn(protocols, { protocol: campaignOf }), teaching: protocol.teaching };
}
