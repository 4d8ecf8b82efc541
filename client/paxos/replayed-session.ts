/** The replay's general types, narrowed for a session that is known to be Paxos. */
import type { Seat } from '../../shared/game/seats.ts';
import type { PlayerLog } from '../../shared/paxos/replay/retry.ts';
import type { SessionIndex } from '../../shared/paxos/replay/session-index.ts';
import { perspectiveOf } from '../../shared/replay/perspective.ts';
import type { FullSession } from '../replay/open-session.ts';

export const indexOf = ({ index }: FullSession): SessionIndex => index as SessionIndex;

export const logOf = ({ index }: FullSession, seat: Seat): PlayerLog =>
  perspectiveOf(index, seat) as unknown as PlayerLog;
