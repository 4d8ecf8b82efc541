import { letterOf } from '#shared/engine/game/message-log.ts';
import { acceptorsOf, isProposer, type Acceptor } from '#shared/engine/game/seats.ts';
import { viewAt } from '#shared/engine/game/state.ts';
import type { Letter } from '../../letters.ts';
import { hasClaimed, highestPromisedRound, armiesNotYetTold } from '../bots/officer-bot.ts';
import type { GameState, SceneState } from '../state.ts';
import type { PlayerView } from '../view.ts';
import type { Turn } from './scene.ts';

export function isTurnAchieved(state: GameState, scene: SceneState, turn: Turn): boolean {
  const view = viewAt(scene, turn.by);
  if (view.down) return true;
  switch (turn.do) {
    case 'prepare':
    case 'confirm':
      return turnProgress(state, scene, turn) > scene.baseline;
    case 'accept':
      return isAnswered(state, scene, turn);
    case 'claim':
      return hasClaimed(view);
    case 'order':
      return view.order !== undefined && (state.header.letters === 'announcements' || hasClaimed(view));
    case 'announce':
      return hasClaimed(view) && armiesNotYetTold(view).length === 0;
  }
}

/**
 * A number that has to rise during the turn. For `prepare` it is the ballot number that enough generals are now bound
 * to. For `confirm` it is the number of announcements that have set out.
 */
export function turnProgress(state: GameState, scene: SceneState, turn: Turn): number {
  const { sent } = viewAt(scene, turn.by);
  if (turn.do === 'confirm') {
    const held = new Set([...state.messengers.values()].flatMap(({ letter, due }) => (due === null ? [letter] : [])));
    return sent.filter(({ id, to }) => isProposer(to) && to !== turn.by && !held.has(id)).length;
  }
  const { generals, enough } = audience(state, scene, turn);
  const promised = generals.flatMap(({ acceptor, sent: replies }) => {
    const stands = replies.some((one) => one.kind === 'promise' && one.to === turn.by && one.n === acceptor.promised);
    return stands ? [acceptor.promised] : [];
  });
  return promised.find((n) => promised.filter((other) => other === n).length >= enough) ?? 0;
}

/** Enough generals have accepted or rejected the proposal of the officer's latest round. */
function isAnswered(state: GameState, scene: SceneState, turn: Turn): boolean {
  const round = highestPromisedRound(viewAt(scene, turn.by));
  if (round === null) return false;
  const answersIt = (reply: Letter): boolean => {
    const request = 're' in reply ? letterOf(state.referee.messages, reply.re) : null;
    return request?.kind === 'accept' && request.from === turn.by && request.n >= round;
  };
  const { generals, enough } = audience(state, scene, turn);
  return generals.filter(({ sent }) => sent.some(answersIt)).length >= enough;
}

/** The generals that a turn can reach. A majority is enough, or all of them if they are fewer. */
function audience(
  { header, referee }: GameState,
  scene: SceneState,
  { reach = acceptorsOf(header.armies) }: Turn,
): { readonly generals: readonly PlayerView[]; readonly enough: number } {
  const generals = reach.map((seat: Acceptor) => viewAt(scene, seat)).filter(({ down }) => !down);
  return { generals, enough: Math.min(referee.quorum, generals.length) };
}
