import { isAcceptor } from '#shared/engine/game/seats.ts';
import { countNewLetters } from '#shared/engine/game/view.ts';
import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
import { lessons } from '#shared/protocols/two-phase-commit/lessons/lessons.ts';
import { protocol } from '#shared/protocols/two-phase-commit/protocol.ts';
import { defineLive } from '../../protocol.ts';
import classWords from './class/class-words.ts';
import desk from './desk/Desk.svelte';
import { needsResponse } from './desk/turn.ts';
import howToPlay from './HowToPlay.svelte';
import words from './words.ts';

function lettersWaiting(view: PlayerView): number {
  if (!isAcceptor(view.seat) && view.duty.decision === null) return countNewLetters(view);
  return [...view.received.values()].filter(({ letter, answered }) => !answered && needsResponse(view, letter)).length;
}

export default defineLive(protocol, { lessons, classWords, desk, howToPlay, lettersWaiting, words });
