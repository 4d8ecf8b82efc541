/** The protocols that a class can play. */
import type { FullProtocol } from '../full-protocol.ts';
import { type Named, protocolIn } from '../game/protocol-id.ts';
import type { ClassState } from './model/state.ts';

/** A class marks games, opens with a puzzle and closes with generated questions, so it needs all three parts. */
export type ClassProtocol = FullProtocol & Required<Pick<FullProtocol, 'teaching' | 'questions' | 'puzzles'>>;

/** A class meets several: each meeting is about one, and homework may be about any. */
export type ClassProtocols = readonly ClassProtocol[];

export function isTeachable<P extends FullProtocol>(protocol: P): protocol is P & ClassProtocol {
  return protocol.teaching !== undefined && protocol.questions !== undefined && protocol.puzzles !== undefined;
}

export function meetingProtocol(protocols: ClassProtocols, { settings }: ClassState): ClassProtocol {
  return protocolIn(protocols, settings.room);
}

/** The protocol by which a game's moves are marked and discussed. For a game of many instances, that of each instance. */
export function markedAs(protocols: ClassProtocols, game: Named): ClassProtocol {
  const protocol = protocolIn(protocols, game);
  const { campaignOf } = protocol.outline;
  return campaignOf === undefined
    ? protocol
    : { ...protocolIn(protocols, { protocol: campaignOf }), teaching: protocol.teaching };
}
