import { sha256, type Sha256 } from './chance.ts';
import { RED_MOVES, redMoveIn } from './commands.ts';
import { letterSentBy, type GameEvent } from './events.ts';
import type { GameHeader } from './header.ts';
import { letterOf, type Letter } from './message-log.ts';
import { matchesLetter } from './network.ts';
import type { Protocol } from './protocol.ts';
import { redact, type PlayerEvent, type Viewer, type ViewEvent } from './redact.ts';
import { isTurn, stepAt, type Scene } from './scene/scene.ts';
import {
  endsHold,
  lettersMoved,
  messengerKey,
  routeKey,
  type GameState,
  type LetterMovement,
  type Referee,
  type SceneState,
} from './state.ts';
import type { PlayerView } from './view.ts';

export function newGame(protocol: Protocol, header: GameHeader, digest: Sha256 = sha256): GameState {
  const state: GameState = {
    header,
    digest,
    seq: 0,
    at: 0,
    paused: false,
    ends: null,
    referee: protocol.newReferee(header),
    messengers: new Map(),
    copies: new Map(),
    written: new Map(),
    script: header.valley.script.map(() => ({ met: 0, over: false })),
    recoveries: new Map(),
    catches: 0,
    scene: header.scene === undefined ? null : newSceneState(protocol, header, header.scene),
  };
  return protocol.extendState(state);
}

function newSceneState({ outline, newView, playerHeader }: Protocol, header: GameHeader, scene: Scene): SceneState {
  const views = new Map(outline.seats(header.armies).map((seat) => [seat, newView(playerHeader(header, seat), seat)]));
  const counts = { baseline: 0, sent: 0, offstage: { free: 0, directed: 0 } };
  return { scene, views, people: new Set(), index: -1, step: null, ...counts, cued: false, answered: false };
}

/** Returns a function for what a viewer sees of an event. Call it before the event is applied to this referee. */
export function newRedactor(
  protocol: Protocol,
  referee: Referee,
): (event: GameEvent, viewer: Viewer) => ViewEvent | null {
  // Caches the last letter. Each viewer's redaction asks for the same one, and letters never change.
  let last: Letter | null = null;
  const find = (id: string): Letter | null => (last?.id === id ? last : (last = letterOf(referee.messages, id)));
  const reveal = protocol.revealer(referee);
  return (event, viewer) =>
    redact(event, viewer, find) ?? (viewer.role === 'player' ? reveal(event, viewer.seat) : null);
}

/** Adds to each view what its seat sees of an event. Call it before the event is applied to the referee. */
export function applyToViews(
  protocol: Protocol,
  referee: Referee,
  views: Iterable<PlayerView>,
  event: GameEvent,
): void {
  const seenBy = newRedactor(protocol, referee);
  for (const view of views) {
    const seen = seenBy(event, { role: 'player', seat: view.seat });
    if (seen !== null) protocol.viewEvent(view, seen as PlayerEvent);
  }
}

export function evolve(protocol: Protocol, state: GameState, event: GameEvent): GameState {
  state.seq = event.seq;
  state.at = event.at;
  if (state.scene !== null) followScene(protocol, state, state.scene, event);
  const sent = letterSentBy(event);
  if (sent !== null) countLetter(state, sent);
  if (state.script.length > 0) {
    const moved = lettersMoved(event, (id) => letterOf(state.referee.messages, id));
    for (const happened of moved) followScript(state, happened);
  }
  if ('byRed' in event) state.catches += RED_MOVES[redMoveIn(event) ?? 'capture'];
  switch (event.type) {
    case 'departed':
    case 'diverted': {
      const { letter, copy, due, fate, until } = event;
      state.messengers.set(messengerKey(event), { letter, copy, due, fate, until });
      if (copy > 1) state.copies.set(letter, Math.max(copy, state.copies.get(letter) ?? 0));
      break;
    }
    case 'paused':
      state.paused = true;
      break;
    case 'resumed':
      state.paused = false;
      break;
    case 'dawn':
      state.ends = event.ends;
      break;
    case 'crashed':
      if (event.due !== undefined) state.recoveries.set(event.seat, event.due);
      break;
    case 'recovered':
      state.recoveries.delete(event.seat);
      break;
    case 'delivered':
    case 'captured':
      removeMessenger(state, messengerKey(event));
      break;
    default:
  }
  protocol.evolve(state, event);
  return state;
}

function countLetter({ written }: GameState, letter: Letter): void {
  const way = routeKey(letter);
  written.set(way, (written.get(way) ?? 0) + 1);
}

/** An emptied map is replaced, as V8 copies a small map at each deletion, and an old map's copies are slow to garbage-collect. */
function removeMessenger(state: GameState, key: string): void {
  if (state.messengers.size === 1 && state.messengers.has(key)) state.messengers = new Map();
  else state.messengers.delete(key);
}

function followScript(state: GameState, { type, letter }: LetterMovement): void {
  state.header.valley.script.forEach((line, i) => {
    const progress = state.script[i];
    if (!progress) return;
    if (type === 'sent' && matchesLetter(line.match, letter)) progress.met += 1;
    if (endsHold(line, { type, letter })) progress.over = true;
  });
}

/** Call this before the event is applied to the rest of the state. */
function followScene(protocol: Protocol, state: GameState, scene: SceneState, event: GameEvent): void {
  applyToViews(protocol, state.referee, scene.views.values(), event);
  switch (event.type) {
    case 'stepped': {
      const step = stepAt(scene.scene, event.step);
      const baseline = step !== null && isTurn(step) ? (protocol.scenes.progress?.(state, scene, step) ?? 0) : 0;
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
