/**
 * A side line is a game that shares its beginning with one that was played, and then goes another way. It holds events
 * and not the commands that made them, so it opens without the engine, and no later release can change its outcome.
 */
import { randomStreamOf, sha256 } from '../game/chance.ts';
import type { Move } from '../game/commands.ts';
import type { RecordEvent, SessionRecord } from '../game/record.ts';
import type { Seat } from '../game/seats.ts';

export interface SideLine {
  /** How many events it shares with the game as played. */
  readonly from: number;
  /** The events after that point, with consecutive seqs. */
  readonly events: readonly RecordEvent[];
  /** For a corrected game: the seq, in the game as played, of each move that it corrects. */
  readonly corrects?: readonly number[];
  /** The reader changed more than its first move. */
  readonly more?: true;
}

export function sharedBy(one: readonly RecordEvent[], other: readonly RecordEvent[]): number {
  const differs = one.findIndex((event, i) => event !== other[i] && JSON.stringify(event) !== JSON.stringify(other[i]));
  return differs === -1 ? one.length : differs;
}

/** `events` are those of a whole game. Their seqs may have gaps. */
export function sideLineOf(played: SessionRecord, events: readonly RecordEvent[]): SideLine {
  const from = sharedBy(played.events, events);
  return { from, events: events.slice(from).map((event, i) => ({ ...event, seq: from + i + 1 })) };
}

/** Turns a side line into a record. It gets its own id, so that importing it never replaces the game as played. */
export function recordOfLine({ header, events }: SessionRecord, line: SideLine): SessionRecord {
  const id = `line-${randomStreamOf(header.id, JSON.stringify(line.events), sha256).id}`;
  const parent = events.length > 0 && { parent: { session: header.id, seq: line.from } };
  return { header: { ...header, id, ...parent }, events: [...events.slice(0, line.from), ...line.events] };
}

/** Checks only the top-level shape of an untrusted side line. The record reader validates its events. */
export function isSideLine(value: unknown): value is SideLine {
  const { from, events, corrects = [] } = Object(value) as Readonly<Record<string, unknown>>;
  const isCount = (n: unknown): boolean => Number.isSafeInteger(n) && Number(n) >= 0;
  return isCount(from) && Array.isArray(events) && Array.isArray(corrects) && corrects.every(isCount);
}

/** What a reader can do at a moment of a game. A letter is named by its id, and stands for one of its copies. */
export type Action =
  | { readonly type: 'deliver' | 'capture' | 'copy'; readonly letter: string }
  | { readonly type: 'raid' | 'recover' | 'rain'; readonly seat: Seat }
  | { readonly type: 'move'; readonly seat: Seat; readonly move: Move }
  | { readonly type: 'deliver-all' | 'answer-all' }
  /** Plays correctly to the end. The players follow the game `like`, from its event `from` on, as far as they can. */
  | { readonly type: 'finish'; readonly like?: { readonly events: readonly RecordEvent[]; readonly from: number } };
