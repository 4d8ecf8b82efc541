/** What a protocol supplies to the replay. Each call that returns words reads the current language. */
import type { Protocol } from '../../shared/game/protocol.ts';
import type { SessionRecord } from '../../shared/game/record.ts';
import type { PlayerEvent } from '../../shared/game/redact.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Verdict, Violation } from '../../shared/game/verdict.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import { indexRecord, type SessionIndex } from '../../shared/replay/session-index.ts';
import { plainStory, type Reader, type Story } from './story.ts';
import type { Cast, Face } from '../words/protocol-words.ts';
import type { Battle } from '../board/battle.ts';
import { diagramOf, type DiagramProtocol } from '../diagram/diagram-part.ts';
import { m } from '../i18n/generated/messages.js';
import { ruleWords } from '../words/by-id.ts';

/** A turning point of a game. It reveals no later event. */
export interface Stop {
  readonly seq: number;
  /** Marks the points that decided the game. */
  readonly icon?: 'diamond' | 'eye' | 'warn' | undefined;
  readonly words: (cast: Cast) => string;
  /** Why it matters. */
  readonly reason?: (cast: Cast) => string | null;
}

/** What the board shows under a seat's name: its notebook, or how far its round has come. */
export interface Standing extends Face {
  /** `chosen`: the detail is one number's majority. `conflict`: so is another value. `blank`: nothing is written. */
  readonly look?: 'chosen' | 'conflict' | 'blank' | undefined;
  /** `known`: the seat has proof. `fault`: the notebook isn't what the seat's letters bind it to. */
  readonly note?: { readonly words: string; readonly look?: 'known' | 'fault' } | undefined;
}

export interface ReplayPart {
  /** The protocol's other members get the index that this returns. */
  index(record: SessionRecord): SessionIndex;

  /** The game's few turning points, in order. */
  stops(index: SessionIndex, verdict: Verdict): readonly Stop[];
  takeaways(index: SessionIndex, verdict: Verdict): readonly string[];
  /** Looks up a seat's standing after an event. Null if the game has no notebooks. */
  standings(index: SessionIndex): (seat: Seat, seq: number) => Standing | null;
  /** Null if the game stopped before a battle. `index` is null for a viewer who may not have the record. */
  battle(verdict: Verdict, index: SessionIndex | null): Battle | null;
  /** What dawn shows and says. Without `index`, it is told from the verdict alone. */
  story(verdict: Verdict, index: SessionIndex | null, reader: Reader): Story;

  /** What a player has learned, each with the number of events in its log by then. */
  learned?(log: PlayerLog): Iterable<readonly [value: string, count: number]>;
  /** Describes an event that occurs only in a player's log. Null for any other event. */
  ownWords?(event: PlayerEvent): string | null;
}

/** What the replay needs of a protocol. It may leave out any member of its part. */
export interface ReplayProtocol extends Protocol, DiagramProtocol {
  readonly replay?: Partial<ReplayPart>;
}

/** A protocol's part, with plain defaults for whatever it leaves out. */
export function replayOf(protocol: ReplayProtocol): ReplayPart {
  return {
    index: (record) => indexRecord(protocol, record, diagramOf(protocol).notation),
    stops: (_, { violations }) => mistakeStops(violations),
    takeaways: () => [],
    standings: () => () => null,
    battle: () => null,
    story: (verdict, index, reader) => plainStory(protocol.words, verdict, protocol.stars(verdict), index, reader),
    ...protocol.replay,
  };
}

/** A stop at each rule that a player broke. */
export function mistakeStops(violations: readonly Violation[]): readonly Stop[] {
  return violations
    .filter(({ world }) => world !== true)
    .map(({ seq, by, rule }) => ({
      seq,
      icon: 'warn',
      words: (cast) => m.tour_violation({ who: cast.label(by), name: ruleWords(rule) }),
    }));
}
