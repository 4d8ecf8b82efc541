import { isAcceptor } from '#shared/engine/game/seats.ts';
import { countNewLetters } from '#shared/engine/game/view.ts';
import { pendingEnvelopes, type MarchView } from '#shared/protocols/paxos/march/view.ts';
import { protocol } from '#shared/protocols/paxos/march/protocol.ts';
import { defineLive } from '#client/protocol.ts';
import howToPlay from './HowToPlay.svelte';
import desk from './seat/Seat.svelte';
import words from './words.ts';

function lettersWaiting(night: MarchView): number {
  const { seat, pages } = night;
  if (isAcceptor(seat)) return pendingEnvelopes(night).length;
  const begun = pages.filter(({ ballot, order }) => ballot !== null && order === null);
  return begun.reduce((sum, { view }) => sum + countNewLetters(view), 0);
}

export default defineLive(protocol, { desk, howToPlay, lettersWaiting, words });
