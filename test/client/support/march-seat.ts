/** One seat's screen, over a night that runs in the engine. It needs fake intervals. */
import { march, render } from './render.ts';
import { vi } from 'vitest';
import Seat from '#client/protocols/paxos/march/seat/Seat.svelte';
import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
import { settled } from './desk.ts';

/** `wait` lets game time pass, and `moves` has what the page sent. */
export function sit(night, seat, room) {
  const play = new LivePlayerGame(night.views[seat].header, seat, march);
  const follow = () => play.take(night.logs[seat].slice(play.view.count));
  const moves = [];
  function act(move) {
    moves.push(move);
    const refusal = night.act(seat, move);
    follow();
    return Promise.resolve(refusal);
  }
  async function wait(milliseconds) {
    night.wait(milliseconds);
    follow();
    vi.advanceTimersByTime(250);
    await settled();
  }
  follow();
  render(Seat, { play, act, room, now: () => night.game.now(), connected: true, paused: false }, march);
  return { moves, wait };
}
