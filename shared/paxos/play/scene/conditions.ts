/** The progress of a scene as part of the game's state, and the condition on which each step ends. */
import type { Letter } from '../../letters.ts';
import { letterOf } from '../../../game/message-log.ts';
import { acceptorsOf, isProposer, seatsOf, type Acceptor, type Seat } from '../../../game/seats.ts';
import { unanswered } from '../bots/general-bot.ts';
import { hasClaimed, roundInHand, untold } from '../bots/officer-bot.ts';
import type { GameEvent } from '../events.ts';
import { playerHeader, type GameHeader } from '../header.ts';
import { redactForPlayer, redactionContext } from '../redact.ts';
import type { GameState } from '../state.ts';
import { newView, viewEvent, type PlayerView } from '../view.ts';
import { isTurn, stepAt, type Scene, type Step, type Turn } from './scene.ts';

/** Changed in place by the game's fold. */
export interface SceneState {
  readonly scene: Scene;
  readonly views: ReadonlyMap<Seat, PlayerView>;
  /** The seats in which a person plays. */
  readonly people: Set<Seat>;
  /** -1 before the first step. */
  index: number;
  step: Step | null;
  /** The step's `progress` when it began. */
  baseline: number;
  /** How many letters officers have sent in this step. */
  sent: number;
  /** How many messengers have left from one bot for another in the whole scene, in free play and in other steps. */
  readonly offstage: { free: number; directed: number };
  /** Whether anyone has been cued in this step. */
  cued: boolean;
  /** Whether this step's question has been answered. */
  answered: boolean;
}

export function newSceneState(header: GameHeader, scene: Scene): SceneState {
  const views = new Map(seatsOf(header.armies).map((seat) => [seat, newView(playerHeader(header, seat), seat)]));
  const counts = { baseline: 0, sent: 0, offstage: { free: 0, directed: 0 } };
  return { scene, views, people: new Set(), index: -1, step: null, ...counts, cued: false, answered: false };
}

/** Call this before the event is applied to the rest of the state. */
export function followScene(state: GameState, scene: SceneState, event: GameEvent): void {
  const around = redactionContext(state.referee);
  for (const [seat, view] of scene.views) {
    const seen = redactForPlayer(event, seat, around);
    if (seen !== null) viewEvent(view, seen);
  }
  switch (event.type) {
    case 'stepped': {
      const step = stepAt(scene.scene, event.step);
      const baseline = step !== null && isTurn(step) ? progress(state, scene, step) : 0;
      Object.assign(scene, { index: event.step, step, baseline, sent: 0, cued: false, answered: false });
      return;
    }
    case 'seated':
      if (event.player !== null && !event.bot) scene.people.add(event.seat);
      else scene.people.delete(event.seat);
      return;
    case 'sent':
      scene.sent += 1;
      return;
    case 'departed': {
      const letter = letterOf(state.referee.messages, event.letter);
      const betweenBots = letter !== null && !scene.people.has(letter.from) && !scene.people.has(letter.to);
      if (betweenBots) scene.offstage[scene.step?.do === 'play' ? 'free' : 'directed'] += 1;
      return;
    }
    case 'cued':
      scene.cued = true;
      return;
    case 'chose':
      scene.answered = true;
      return;
    default:
  }
}

export function viewAt({ views }: SceneState, seat: Seat): PlayerView {
  const view = views.get(seat);
  if (view === undefined) throw new RangeError(`the scene names ${seat}, which is not a seat of this game`);
  return view;
}

/**
 * Nothing more will happen until somebody moves: no messenger is walking, and every request has been answered.
 * Messengers that are due after the game time `horizon` don't count.
 */
export function isQuiet({ messengers }: GameState, { views }: SceneState, horizon = Infinity): boolean {
  for (const { due } of messengers.values()) if (due !== null && due <= horizon) return false;
  return [...views.values()].every((view) => unanswered(view).length === 0);
}

export function isAchieved(state: GameState, scene: SceneState, turn: Turn): boolean {
  const view = viewAt(scene, turn.by);
  if (view.down) return true;
  switch (turn.do) {
    case 'prepare':
    case 'confirm':
      return progress(state, scene, turn) > scene.baseline;
    case 'accept':
      return isAnswered(state, scene, turn);
    case 'claim':
      return hasClaimed(view);
    case 'order':
      return view.order !== undefined && (state.header.letters === 'announcements' || hasClaimed(view));
    case 'announce':
      return hasClaimed(view) && untold(view).length === 0;
  }
}

/**
 * A number that has to rise during the turn. For `prepare` it is the ballot number that enough generals are now bound
 * to. For `confirm` it is the number of announcements that have set out.
 */
function progress(state: GameState, scene: SceneState, turn: Turn): number {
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
  const round = roundInHand(viewAt(scene, turn.by));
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
