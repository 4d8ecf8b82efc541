/** Deliveries: messengers leave, are diverted or released, and arrive or are captured. */
import type { Letter } from '../paxos/letters.ts';
import { letterOf } from '../paxos/message-log.ts';
import type { RedCommand } from './commands.ts';
import type { UnstampedEvent } from './events.ts';
import type { Refusal } from './refusal.ts';
import {
  chanceOfNext,
  endsHold,
  fulfils,
  letterSentBy,
  lettersMoved,
  messengerKey,
  type GameState,
  type LetterMoved,
} from './state.ts';
import { matches, messengersFor, staysInCamp, type Messenger, type ScriptProgress } from './network.ts';

/** The letters of one decision leave together. Letters within a camp arrive at once. */
export function departures(state: GameState, acts: readonly UnstampedEvent[], at: number): readonly UnstampedEvent[] {
  const { valley } = state.header;
  const letters = lettersSealed(acts);
  const happened: UnstampedEvent[] = [];
  for (const letter of letters) {
    if (staysInCamp(valley, letter)) happened.push({ type: 'delivered', letter: letter.id, copy: 0 });
  }
  const progress = scriptAfter(state, acts, happened);
  for (const letter of letters) {
    valley.script.forEach(({ match }, i) => {
      const line = progress[i];
      if (line && matches(match, letter)) line.met += 1;
    });
    if (staysInCamp(valley, letter)) continue;
    for (const { copy, due, fate, until } of messengersFor(valley, chanceOfNext(state, letter), letter, at, progress)) {
      happened.push({ type: 'departed', letter: letter.id, copy, due, fate, until });
    }
  }
  return happened;
}

/** The event that a script line waits for may be part of the same decision. Then the letter is not held. */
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
function movedBy({ referee }: GameState, happened: readonly UnstampedEvent[]): readonly LetterMoved[] {
  const leaving = new Map(lettersSealed(happened).map((letter) => [letter.id, letter]));
  return happened.flatMap((event) => lettersMoved(event, (id) => leaving.get(id) ?? letterOf(referee.messages, id)));
}

/** The events for all messengers that are due by now, in order of due time. */
export function arrivals({ messengers }: GameState, at: number): readonly UnstampedEvent[] {
  const there: Messenger[] = [];
  for (const messenger of messengers.values()) if (messenger.due !== null && messenger.due <= at) there.push(messenger);
  there.sort((a, b) => (a.due ?? 0) - (b.due ?? 0) || (messengerKey(a) < messengerKey(b) ? -1 : 1));
  return there.map(({ letter, copy, fate }) => ({ type: fate === 'arrive' ? 'delivered' : 'captured', letter, copy }));
}

/** The game time of the next arrival, dawn or end, for the clock's timer. Null if there is none. */
export function nextRing({ messengers, ends, header }: GameState): number | null {
  let next = ends ?? header.night?.at ?? null;
  for (const { due } of messengers.values()) if (due !== null && (next === null || due < next)) next = due;
  return next;
}

/** Releases the held messengers whose awaited event has just happened. They arrive at once. */
export function releases(state: GameState, happened: readonly UnstampedEvent[], at: number): readonly UnstampedEvent[] {
  if (state.messengers.size === 0) return [];
  const waiting: Messenger[] = [];
  for (const messenger of state.messengers.values()) if (messenger.until !== null) waiting.push(messenger);
  if (waiting.length === 0) return [];
  const moved = movedBy(state, happened);
  return waiting
    .filter(({ until }) => moved.some((event) => until !== null && fulfils(until, event)))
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

/** Turns the red army's manual command for one messenger under way into events. */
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

/** A copy arrives one shortest walk after its original, unless it is captured itself. */
function secondOf({ copies, header }: GameState, messenger: Messenger, at: number): Messenger {
  const copy = (copies.get(messenger.letter) ?? 1) + 1;
  return { ...messenger, copy, due: (messenger.due ?? at) + header.valley.walk[0], fate: 'arrive', until: null };
}
