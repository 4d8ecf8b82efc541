/** The replay's general types, narrowed for a session that is known to be Paxos. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { PlayerLog } from '#shared/protocols/paxos/replay/retry.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import type { FullSession } from '../../replay/viewer/open-session.ts';

export const paxosIndexOf = ({ index }: FullSession): SessionIndex => index as SessionIndex;

export const paxosLogOf = ({ index }: FullSession, seat: Seat): PlayerLog =>
  perspectiveOf(index, seat) as unknown as PlayerLog;
