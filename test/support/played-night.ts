import { Night } from './march.ts';
import { nextMarchMove } from '#shared/protocols/paxos/march/bots.ts';

/**
 * Plays a night to its end, with a person in every seat who moves as a bot would. The `idle` seats do nothing, and
 * `forgetful` generals report no vote in their promises.
 */
export function playedNight(id, { idle = [], forgetful = false, ...options } = {}) {
  const night = new Night(id, options);
  while (!night.game.ended) {
    for (const seat of night.seats.filter((one) => !idle.includes(one))) {
      const move = forgetful && nextMarchMove(night.views[seat], night.game.now());
      if (move?.reply?.kind === 'promise') night.act(seat, { ...move, reply: { kind: 'promise', accepted: null } });
      else night.dutifully(seat);
    }
    night.wait(4000);
  }
  return night;
}
