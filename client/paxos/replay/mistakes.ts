/** The rules that a player broke, as far as the player could know. These mistakes can be retried. */
import { mistakesIn, type PlayerLog } from '../../../shared/paxos/replay/retry.ts';

export default (log: PlayerLog): readonly string[] =>
  mistakesIn(log).flatMap(({ remarks }) => remarks.map(({ rule }) => rule));
