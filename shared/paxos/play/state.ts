/**
 * The state of a game: a fold of its log. `evolve` changes it in place, because copying ten thousand letters for each
 * act would be slow. The state has one owner.
 */
import type { Letter } from '../letters.ts';
import type { Seat } from '../../game/seats.ts';
import { advance, newReferee, type Referee } from '../referee.ts';
import { isDelivered, letterOf } from '../../game/message-log.ts';
import { chanceOf, sha256, type Chance, type Sha256 } from '../../game/chance.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import type { GameHeader } from './header.ts';
import { noteNumbers } from './known-numbers.ts';
import { matches, type Messenger, type ScriptLine, type ScriptProgress, type Until } from '../../game/network.ts';
import { followScene, newSceneState, type SceneState } from './scene/conditions.ts';

export interface GameState {
  readonly header: GameHeader;
  /** The hash function that random numbers come from. */
  readonly digest: Sha256;
  /** The sequence number of the last event. 0 before the first. */
  seq: number;
  /** Game time of the last event, milliseconds. */
  at: number;
  paused: boolean;
  /** Game time at which the game ends by itself; null until dawn is called. */
  ends: number | null;
  readonly referee: Referee;
  /** Messengers under way, by messengerKey. */
  messengers: Map<string, Messenger>;
  /** For each copied letter: the total number of messengers that left with it. */
  readonly copies: Map<string, number>;
  /** The letter count per sender and addressee, keyed by `wayOf`. It determines the next letter's random numbers. */
  readonly written: Map<string, number>;
  /** The highest number that each player has written or read. */
  readonly known: Map<Seat, number>;
  /** The progress of each line of the valley's script. */
  readonly script: readonly ScriptProgress[];
  /** The seats that have been raided and have not recovered. */
  readonly down: Set<Seat>;
  /** The ids of the letters that were lost in a raid on their recipient. */
  readonly burnt: Set<string>;
  /** In a mission: the ids of the requests that have been answered, with or without a reply. */
  readonly answered: Set<string>;
  /** Null in a game without a scene. */
  readonly scene: SceneState | null;
}

export function newGame(header: GameHeader, digest: Sha256 = sha256): GameState {
  return {
    header,
    digest,
    seq: 0,
    at: 0,
    paused: false,
    ends: null,
    referee: newReferee(header),
    messengers: new Map(),
    copies: new Map(),
    written: new Map(),
    known: new Map(),
    script: header.valley.script.map(() => ({ met: 0, over: false })),
    down: new Set(),
    burnt: new Set(),
    answered: new Set(),
    scene: header.scene === undefined ? null : newSceneState(header, header.scene),
  };
}

export function messengerKey({ letter, copy }: Pick<Messenger, 'letter' | 'copy'>): string {
  return `${letter} ${copy}`;
}

const wayOf = ({ from, to }: Pick<Letter, 'from' | 'to'>): string => `${from} ${to}`;

function countLetter({ written }: GameState, letter: Letter): void {
  const way = wayOf(letter);
  written.set(way, (written.get(way) ?? 0) + 1);
}

/**
 * The chance for the next letter from one seat to another. It is named by the two seats and their letter count. So
 * letters to other seats do not change what this addressee sees.
 */
export function chanceOfNext({ header, digest, written }: GameState, way: Pick<Letter, 'from' | 'to'>): Chance {
  const name = wayOf(way);
  return chanceOf(header.seed, `${name} ${(written.get(name) ?? 0) + 1}`, digest);
}

export function hasEnded({ referee }: GameState): boolean {
  return referee.messages.ended;
}

/** Applies an event from `decide` or from a log. */
export function evolve(state: GameState, event: GameEvent): GameState {
  state.seq = event.seq;
  state.at = event.at;
  if (state.scene !== null) followScene(state, state.scene, event);
  noteNumbers(state, event);
  const sent = letterSentBy(event);
  if (sent !== null) countLetter(state, sent);
  if (state.script.length > 0) {
    const moved = lettersMoved(event, (id) => letterOf(state.referee.messages, id));
    for (const happened of moved) followScript(state, happened);
  }
  switch (event.type) {
    case 'departed':
    case 'diverted': {
      const { letter, copy, due, fate, until } = event;
      state.messengers.set(messengerKey(event), { letter, copy, due, fate, until });
      if (copy > 1) state.copies.set(letter, Math.max(copy, state.copies.get(letter) ?? 0));
      return state;
    }
    case 'paused':
      state.paused = true;
      return state;
    case 'resumed':
      state.paused = false;
      return state;
    case 'dawn':
      state.ends = event.ends;
      return state;
    case 'crashed':
      state.down.add(event.seat);
      for (const { id, to } of state.referee.messages.letters.values()) {
        if (to === event.seat && isDelivered(state.referee.messages, id)) state.burnt.add(id);
      }
      return state;
    case 'recovered':
      state.down.delete(event.seat);
      return state;
    case 'seated':
    case 'stepped':
    case 'cued':
    case 'chose':
      return state;
    case 'delivered':
      // A copy replaces a burnt letter.
      state.burnt.delete(event.letter);
      removeMessenger(state, messengerKey(event));
      break;
    case 'captured':
      removeMessenger(state, messengerKey(event));
      break;
    case 'answered':
      if (state.header.mission !== undefined) state.answered.add(event.re);
      break;
    case 'sent':
    case 'wrote':
    case 'claimed':
    case 'ordered':
    case 'ended':
      break;
  }
  advance(state.referee, event);
  return state;
}

/** V8 copies a small map at each deletion. The copies of an old map are slow to collect, so an empty one is replaced. */
function removeMessenger(state: GameState, key: string): void {
  if (state.messengers.size === 1 && state.messengers.has(key)) state.messengers = new Map();
  else state.messengers.delete(key);
}

export function fold(header: GameHeader, events: Iterable<GameEvent>): GameState {
  const state = newGame(header);
  for (const event of events) evolve(state, event);
  return state;
}

/** The letter that an event sends. */
export function letterSentBy(event: UnstampedEvent): Letter | null {
  return event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
}

export interface LetterMoved {
  readonly type: Until['type'];
  readonly letter: Letter;
}

/** What an event does to letters: an answer both answers one and sends another. */
export function lettersMoved(event: UnstampedEvent, find: (id: string) => Letter | null): readonly LetterMoved[] {
  switch (event.type) {
    case 'sent':
      return [{ type: 'sent', letter: event.letter }];
    case 'delivered': {
      const letter = find(event.letter);
      return letter === null ? [] : [{ type: 'delivered', letter }];
    }
    case 'answered': {
      const letter = find(event.re);
      const answered: LetterMoved[] = letter === null ? [] : [{ type: 'answered', letter }];
      return event.reply === null ? answered : [...answered, { type: 'sent', letter: event.reply }];
    }
    default:
      return [];
  }
}

function followScript(state: GameState, { type, letter }: LetterMoved): void {
  state.header.valley.script.forEach((line, i) => {
    const progress = state.script[i];
    if (!progress) return;
    if (type === 'sent' && matches(line.match, letter)) progress.met += 1;
    if (endsHold(line, { type, letter })) progress.over = true;
  });
}

/** Whether this letter event is the one that a held messenger waits for. */
export function fulfils(until: Until, { type, letter }: LetterMoved): boolean {
  return until.type === type && matches(until, letter);
}

/** Whether this letter event ends the hold of this script line. */
export function endsHold(line: ScriptLine, happened: LetterMoved): boolean {
  return line.do === 'hold' && line.until !== null && fulfils(line.until, happened);
}
