/** Deliveries: messengers leave, are diverted or released, and arrive or are captured. */
import type { RedCommand } from './commands.ts';
import { letterSentBy, type UnstampedEvent } from './events.ts';
import { letterOf, type Letter } from './message-log.ts';
import { messengersFor } from './fates.ts';
import { matchesLetter, staysInCamp, type Messenger, type ScriptProgress } from './network.ts';
import type { LetterFate, Protocol } from './protocol.ts';
import type { Refusal } from './refusal.ts';
import type { SceneStep } from './scene/scene.ts';
import {
  nextLetterChance,
  endsHold,
  matchesUntil,
  lettersMoved,
  messengerKey,
  type GameState,
  type LetterMovement,
  type SceneState,
} from './state.ts';

/** The letters of one decision leave together. Letters within a camp arrive at once. */
export function departures(
  protocol: Protocol,
  state: GameState,
  acts: readonly UnstampedEvent[],
  at: number,
): readonly UnstampedEvent[] {
  const { valley } = state.header;
  const letters = lettersSealed(acts);
  const happened: UnstampedEvent[] = [];
  for (const letter of letters) {
    const type = state.referee.messages.down.has(letter.to) ? 'captured' : 'delivered';
    if (isAtOnce(protocol, state, letter)) happened.push({ type, letter: letter.id, copy: 0 });
  }
  const progress = scriptAfter(state, acts, happened);
  for (const letter of letters) {
    valley.script.forEach(({ match }, i) => {
      const line = progress[i];
      if (line && matchesLetter(match, letter)) line.met += 1;
    });
    if (isAtOnce(protocol, state, letter)) continue;
    const drawn = messengersFor(valley, nextLetterChance(state, letter), letter, at, progress);
    const messengers = protocol.dispatch(state, letter, drawn, acts, at);
    for (const { copy, due, fate, until } of directed(protocol, state, letter, messengers, at)) {
      happened.push({ type: 'departed', letter: letter.id, copy, due, fate, until });
    }
  }
  return happened;
}

/** A scene has to be able to hold back any letter, so there every letter has a messenger. */
function isAtOnce({ outline }: Protocol, { header, scene }: GameState, letter: Letter): boolean {
  if (outline.officerCampsAlone === true) return false;
  return (scene === null || scene.step?.do === 'play') && staysInCamp(header.valley, letter);
}

/** The messengers of a new letter, as the current step of the scene changes them. */
function directed(
  protocol: Protocol,
  { scene, header }: GameState,
  letter: Letter,
  messengers: readonly Messenger[],
  at: number,
): readonly Messenger[] {
  const step = scene?.step ?? null;
  const [first] = messengers;
  if (scene === null || step === null || first === undefined) return messengers;
  const fate = fateOf(protocol, scene, step, letter, false);
  const copy = { ...first, copy: messengers.length + 1, due: (first.due ?? at) + header.valley.walk[0] };
  return (fate === 'copy' ? [...messengers, copy] : messengers).map((one) =>
    inScene(scene, step, letter, fate, one, at),
  );
}

/** `waiting`: the letter was held back in an earlier step. */
function fateOf(
  { scenes }: Protocol,
  scene: SceneState,
  step: SceneStep,
  letter: Letter,
  waiting: boolean,
): LetterFate {
  const rule = step.letters?.find(({ match }) => matchesLetter(match, letter));
  return rule?.do ?? (step.do === 'play' ? 'pass' : scenes.fateOf(scene, step, letter, waiting));
}

/** Letters between two bots travel this many times as fast, so that nobody sits waiting for what they can't see. */
const OFFSTAGE_SPEED = 5;

function inScene(
  { people }: SceneState,
  step: SceneStep,
  { from, to }: Letter,
  fate: LetterFate,
  messenger: Messenger,
  at: number,
): Messenger {
  if (fate === 'hold' || messenger.due === null) return { ...messenger, due: null };
  const offstage = step.do !== 'play' && people.size > 0 && !people.has(from) && !people.has(to);
  const due = at + Math.ceil((messenger.due - at) / (offstage ? OFFSTAGE_SPEED : 1));
  return { ...messenger, due, fate: fate === 'capture' ? 'capture' : messenger.fate };
}

/** Sends on the held messengers whose turn comes with this step of the scene. */
export function releaseForStep(
  protocol: Protocol,
  state: GameState,
  step: SceneStep,
  at: number,
): readonly UnstampedEvent[] {
  const { scene, referee, header } = state;
  return [...state.messengers.values()].flatMap((messenger): readonly UnstampedEvent[] => {
    const letter = letterOf(referee.messages, messenger.letter);
    if (scene === null || letter === null || messenger.due !== null) return [];
    const fate = fateOf(protocol, scene, step, letter, true);
    const walking = { ...messenger, due: at + header.valley.walk[0], until: null };
    return fate === 'hold' ? [] : [{ type: 'diverted', ...inScene(scene, step, letter, fate, walking, at) }];
  });
}

/** The script's progress, including this decision's events. If one of them is what a line waits for, the letter is not held. */
function scriptAfter(
  state: GameState,
  acts: readonly UnstampedEvent[],
  atOnce: readonly UnstampedEvent[],
): readonly ScriptProgress[] {
  if (state.script.length === 0) return state.script;
  const moved = movedBy(state, [...acts, ...atOnce]);
  return state.header.valley.script.map((line, i) => ({
    met: state.script[i]?.met ?? 0,
    over: (state.script[i]?.over ?? false) || moved.some((happened) => endsHold(line, happened)),
  }));
}

/** The letter events of one decision, including those of the letters that it sends. */
function movedBy({ referee }: GameState, happened: readonly UnstampedEvent[]): readonly LetterMovement[] {
  const leaving = new Map(lettersSealed(happened).map((letter) => [letter.id, letter]));
  return happened.flatMap((event) => lettersMoved(event, (id) => leaving.get(id) ?? letterOf(referee.messages, id)));
}

/** The events for all messengers that are due by now, in order of due time. */
export function arrivals({ messengers, referee }: GameState, at: number): readonly UnstampedEvent[] {
  const { down } = referee.messages;
  const there: Messenger[] = [];
  for (const messenger of messengers.values()) if (messenger.due !== null && messenger.due <= at) there.push(messenger);
  there.sort((a, b) => (a.due ?? 0) - (b.due ?? 0) || (messengerKey(a) < messengerKey(b) ? -1 : 1));
  // A messenger who walks into a raided camp is captured there.
  const isRaided = (id: string): boolean => down.size > 0 && down.has(letterOf(referee.messages, id)?.to ?? 'A0');
  return there.map(({ letter, copy, fate }) => {
    return { type: fate === 'arrive' && !isRaided(letter) ? 'delivered' : 'captured', letter, copy };
  });
}

/** The game time at which the next messenger is due. Null if none is walking. */
export function nextArrival({ messengers }: GameState): number | null {
  let next: number | null = null;
  for (const { due } of messengers.values()) if (due !== null && (next === null || due < next)) next = due;
  return next;
}

/** The game time of the next arrival, recovery, dawn or end, for the clock's timer. Null if there is none. */
export function nextDeadline(state: GameState): number | null {
  let next = Math.min(state.ends ?? state.header.night?.at ?? Infinity, nextArrival(state) ?? Infinity);
  for (const due of state.recoveries.values()) next = Math.min(next, due);
  return next === Infinity ? null : next;
}

/** Releases the held messengers whose awaited event has just happened. They arrive at once. */
export function releases(state: GameState, happened: readonly UnstampedEvent[], at: number): readonly UnstampedEvent[] {
  if (state.messengers.size === 0) return [];
  const waiting: Messenger[] = [];
  for (const messenger of state.messengers.values()) if (messenger.until !== null) waiting.push(messenger);
  if (waiting.length === 0) return [];
  const moved = movedBy(state, happened);
  return waiting
    .filter(({ until }) => moved.some((event) => until !== null && matchesUntil(until, event)))
    .map((messenger) => ({ type: 'diverted', ...messenger, due: at, until: null }));
}

function lettersSealed(happened: readonly UnstampedEvent[]): readonly Letter[] {
  const letters: Letter[] = [];
  for (const event of happened) {
    const letter = letterSentBy(event);
    if (letter !== null) letters.push(letter);
  }
  return letters;
}

export function divert(state: GameState, command: RedCommand, at: number): readonly UnstampedEvent[] | Refusal {
  const { letter, copy } = command;
  const messenger = state.messengers.get(messengerKey(command));
  if (!messenger) return { code: 'no-messenger', params: { id: letter, copy } };
  switch (command.type) {
    case 'capture':
      return [{ type: 'captured', letter, copy }];
    case 'hold':
      return [{ type: 'diverted', ...messenger, due: null, until: null }];
    case 'release':
      return [{ type: 'diverted', ...messenger, due: at, until: null }];
    case 'delay':
      if (!Number.isSafeInteger(command.by) || command.by < 0) {
        return { code: 'bad-field', params: { field: 'by', want: 'milliseconds' } };
      }
      return [{ type: 'diverted', ...messenger, due: (messenger.due ?? at) + command.by, until: null }];
    case 'copy':
      return [{ type: 'departed', ...secondOf(state, messenger, at) }];
  }
}

/** The copy arrives after its original by the shortest walking time, unless it is captured itself. */
function secondOf({ copies, header }: GameState, messenger: Messenger, at: number): Messenger {
  const copy = (copies.get(messenger.letter) ?? 1) + 1;
  return { ...messenger, copy, due: (messenger.due ?? at) + header.valley.walk[0], fate: 'arrive', until: null };
}
