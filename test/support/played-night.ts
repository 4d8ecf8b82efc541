import { Night } from './march.ts';

/** Plays a night to its end, with a person in every seat who moves as a bot would. The `idle` seats do nothing. */
export function playedNight(id, { idle = [], ...options } = {}) {
  const night = new Night(id, options);
  while (!night.game.ended) {
    night.dutifully(...night.seats.filter((seat) => !idle.includes(seat)));
    night.wait(4000);
  }
  return night;
}
