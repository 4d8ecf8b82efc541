/** The state of a game: a fold of its log. Its one owner updates it in place, because copying every letter would be slow. */
import { randomStreamOf, type RandomStream, type Sha256 } from './chance.ts';
import type { UnstampedEvent } from './events.ts';
import type { GameHeader } from './header.ts';
import type { Letter, MessageLog } from './message-log.ts';
import { matchesLetter, type Messenger, type ScriptLine, type ScriptProgress, type ReleaseTrigger } from './network.ts';
import type { Scene, SceneStep } from './scene/scene.ts';
import type { Seat } from './seats.ts';
import type { PlayerView } from './view.ts';

export interface Referee {
  readonly messages: MessageLog;
}

/** A protocol narrows `header`, `referee` and `scene`, and may add fields. */
export interface GameState {
  readonly header: GameHeader;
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
  /** The letter count per sender and addressee, keyed by `routeKey`. It determines the next letter's random numbers. */
  readonly written: Map<string, number>;
  readonly script: readonly ScriptProgress[];
  /** The game time at which each raided seat recovers by itself. */
  readonly recoveries: Map<Seat, number>;
  /** How much of its allowance the red army has used: its catches in a campaign, or its moves against friends. */
  catches: number;
  readonly scene: SceneState | null;
}

export interface SceneState {
  readonly scene: Scene;
  readonly views: ReadonlyMap<Seat, PlayerView>;
  readonly people: Set<Seat>;
  /** -1 before the first step. */
  index: number;
  step: SceneStep | null;
  /** The protocol's measure of the turn's progress when the step began. */
  baseline: number;
  /** How many letters, other than replies, have been sent in this step. */
  sent: number;
  /** How many messengers bots have sent to other bots in this scene, counted separately for free play and directed steps. */
  readonly offstage: { free: number; directed: number };
  /** Whether anyone has been cued in this step. */
  cued: boolean;
  answered: boolean;
}

export function viewAt<View>({ views }: { readonly views: ReadonlyMap<Seat, View> }, seat: Seat): View {
  const view = views.get(seat);
  if (view === undefined) throw new RangeError(`the scene names ${seat}, which is not a seat of this game`);
  return view;
}

export function messengerKey({ letter, copy }: Pick<Messenger, 'letter' | 'copy'>): string {
  return `${letter} ${copy}`;
}

export const routeKey = ({ from, to }: Pick<Letter, 'from' | 'to'>): string => `${from} ${to}`;

/**
 * The random numbers for the next letter from one seat to another. They depend only on the seed, the two seats and their
 * letter count, so letters to other seats do not change what this addressee sees.
 */
export function nextLetterChance(
  { header, digest, written }: GameState,
  way: Pick<Letter, 'from' | 'to'>,
): RandomStream {
  const name = routeKey(way);
  return randomStreamOf(header.seed, `${name} ${(written.get(name) ?? 0) + 1}`, digest);
}

export function hasEnded({ referee }: GameState): boolean {
  return referee.messages.ended;
}

export interface LetterMovement {
  readonly type: ReleaseTrigger['type'];
  readonly letter: Letter;
}

/** The letters that an event sends, delivers or answers. An answer with a reply affects two letters. */
export function lettersMoved(
  any: { readonly type: string },
  find: (id: string) => Letter | null,
): readonly LetterMovement[] {
  const event = any as UnstampedEvent;
  switch (event.type) {
    case 'sent':
      return [{ type: 'sent', letter: event.letter }];
    case 'delivered': {
      const letter = find(event.letter);
      return letter === null ? [] : [{ type: 'delivered', letter }];
    }
    case 'answered': {
      const letter = find(event.re);
      const answered: LetterMovement[] = letter === null ? [] : [{ type: 'answered', letter }];
      return event.reply === null ? answered : [...answered, { type: 'sent', letter: event.reply }];
    }
    default:
      return [];
  }
}

export function matchesUntil(until: ReleaseTrigger, { type, letter }: LetterMovement): boolean {
  return until.type === type && matchesLetter(until, letter);
}

export function endsHold(line: ScriptLine, happened: LetterMovement): boolean {
  return line.do === 'hold' && line.until !== null && matchesUntil(line.until, happened);
}
