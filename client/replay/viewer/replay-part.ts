/** What a protocol supplies to the replay. Each call that returns words reads the current language. */
import type { Protocol } from '#shared/engine/game/protocol.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { PlayerEvent } from '#shared/engine/game/redact.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Verdict, Violation } from '#shared/engine/game/verdict.ts';
import { defaultAccount, type Account, type MoveRef } from '#shared/engine/replay/account.ts';
import type { CorrectedGame, Mistake } from '#shared/engine/replay/diagnosis.ts';
import type { Perspective, PlayerLog } from '#shared/engine/replay/perspective.ts';
import { indexRecord, type SessionIndex } from '#shared/engine/replay/session-index.ts';
import type { Reader, GameSummary } from './summary.ts';
import { plainSummary } from './voice.ts';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import type { LetterFace } from '../../ui/words/protocol-words.ts';
import { diagramPartOf, type DiagramProtocol } from '../../ui/diagram/diagram-part.ts';
import { m } from '#messages';
import { ruleWords } from '../../ui/words/by-id.ts';
import { ruleExplanation } from '../../ui/words/explanations.ts';
import type { RoadPart } from './road-part.ts';
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { Setting } from '#shared/engine/game/header.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';

/** A turning point of a game. It reveals no later event. */
export interface TourStop {
  readonly seq: number;
  /** Marks the points that decided the game. */
  readonly icon?: 'diamond' | 'eye' | 'warn' | undefined;
  readonly words: (cast: NamedCast) => string;
  /** Earlier moves that the words mention. Their seats may have changed hands since. */
  readonly moves?: readonly MoveRef[];
  /** The turning point depends on how the game ended. */
  readonly tellsEnd?: boolean;
  /** Why this turning point matters. */
  readonly reason?: (cast: NamedCast) => string | null;
}

/** A stretch of the timeline, from the event `seq` to the next phase. */
export interface TimelinePhase {
  readonly seq: number;
  readonly look: 'open' | 'chosen' | 'known' | 'broken';
  readonly words: () => string;
}

/** What the board shows under a seat's name: its notebook, or how far its round has come. */
export interface SeatCard extends LetterFace {
  /** Says what the detail is, if the title doesn't. */
  readonly label?: string;
  /** `chosen`: a majority has accepted the detail under one number. `conflict`: so has another value. `blank`: nothing written. */
  readonly look?: 'chosen' | 'conflict' | 'blank' | undefined;
  /** `known`: the seat has proof. `fault`: the notebook contradicts the letters that the seat has sent. */
  readonly note?: { readonly words: string; readonly look?: 'known' | 'fault' } | undefined;
}

/** One officer's attempt under one number. */
export interface RoundId {
  readonly officer: Seat;
  readonly n: number;
}

/** What was proposed in a round, and what came of it. */
export interface RoundResult {
  readonly words: string;
  readonly look?: 'chosen' | 'conflict';
}

/** A game's events from one viewpoint. */
export interface SeenEvents {
  /** Null for the viewpoint that shows everything. */
  readonly log: Perspective | null;
  readonly events: readonly GameEvent[];
  /** Looks up a letter by its id. */
  readonly find: (id: string) => Letter | null;
}

/** The part of a game that the reader may see. */
export interface GameInSight {
  readonly track: SeenEvents;
  /** Null in one seat's view. */
  readonly whole: { readonly index: SessionIndex; readonly verdict: Verdict } | null;
  /** The seq of the last event that may be used. */
  readonly until: number;
  /** The game has no later event, so a round that is still open has failed. */
  readonly isOver: boolean;
}

/** What the move list needs to group a game's moves by round. */
export interface RoundsPart {
  /** Null for a letter that belongs to no round. */
  roundOf(letter: Letter, find: SeenEvents['find']): RoundId | null;
  /** What a letter's sender does, without the names and the number, which the list shows beside it. */
  brief(letter: Letter): string;
  /** Looks up a round's result. Null if there is nothing to say yet. */
  results(game: GameInSight): (round: RoundId) => RoundResult | null;
}

export interface ReplayPart {
  /** Builds the index of a record, which is passed to the other members. */
  index(record: SessionRecord): SessionIndex;

  /** The account from which every page describes a game. `index` is null for a viewer who may not have the record. */
  account(verdict: Verdict, index: SessionIndex | null): Account;
  summary(account: Account, reader: Reader): GameSummary;
  /** The captions that lead through the replay, in order. The story's own ending follows them. */
  stops(index: SessionIndex, account: Account): readonly TourStop[];
  /** Replaces `stops` in a game that follows a plan, if their words assume the protocol's full rules. */
  planStops?(index: SessionIndex, account: Account): readonly TourStop[];
  /** What is wrong with a puzzle's plan, in the puzzle's own words. */
  puzzleFault?(id: string): readonly string[];
  /** How the game stood, for the timeline. */
  phases(index: SessionIndex, account: Account): readonly TimelinePhase[];
  /** Looks up a seat's standing after an event. Null if the game has no notebooks. */
  standings(index: SessionIndex): (seat: Seat, seq: number) => SeatCard | null;

  /** Left out by a protocol that has no rounds. */
  readonly rounds?: RoundsPart;
  /** What a player does by sending a letter, in plain words. `earlier` lists the letters that they sent before it. */
  moveWords?(
    letter: Letter,
    parties: { readonly who: string; readonly to: string },
    earlier: () => readonly Letter[],
  ): string;
  /** Asks what would have happened if a player had sent this letter. */
  moveQuestion?(letter: Letter, who: string): string;
  /** The game played to its end with only these moves corrected, whatever then comes of it. */
  repair?(record: SessionRecord, moves: readonly Mistake[]): SessionRecord;
  /** The game's one corrected version, in which the move that is `asked` about is corrected too. */
  correct?(record: SessionRecord, account: Account, asked?: Mistake): CorrectedGame | null;
  /** Explains how a side line's result compares with the game as played. If it returns null, the line's story is used. */
  contrast?(index: SessionIndex, verdict: Verdict, played: Verdict, cast: NamedCast): readonly string[] | null;

  /** Names for the seats that somebody other than their players holds after the event `seq`, as far as the reader can tell. */
  standIns?(header: Setting, track: SeenEvents, seq: number): ReadonlyMap<Seat, string>;
  /** The name of the fort at which the game was played, if it was. */
  fortName?(header: Setting): string | null;
  /** Each value that a player has learned, with the number of events in their log at that point. */
  learned?(log: PlayerLog): Iterable<readonly [value: string, count: number]>;
  /** The mistakes that a player's own log shows, numbered by their places in it. */
  ownMistakes?(log: PlayerLog): readonly Violation[];
  /** Describes an event that occurs only in a player's log. Null for any other event. */
  ownWords?(event: PlayerEvent): string | null;
}

/** What the replay needs of a protocol. It may leave out any member of its part. */
export interface ReplayProtocol extends Protocol, DiagramProtocol {
  readonly replay?: Partial<ReplayPart>;
  readonly road?: RoadPart;
}

/** A protocol's part, with plain defaults for whatever it leaves out. */
export function replayPartOf(protocol: ReplayProtocol): ReplayPart {
  return {
    index: (record) => indexRecord(protocol, record, diagramPartOf(protocol).notation),
    account: (verdict, index) => defaultAccount(verdict, protocol.stars(verdict), index),
    summary: (account, reader) => plainSummary(account, reader, protocol.words),
    stops: (_, { mistakes }) => mistakes.map(mistakeStop),
    phases: () => [],
    standings: () => () => null,
    ...protocol.replay,
  };
}

export function mistakeStop({ seq, by, rule }: Violation): TourStop {
  return {
    seq,
    icon: 'warn',
    words: (cast) => m.tour_violation({ who: cast.label(by), name: ruleWords(rule) }),
    reason: () => ruleExplanation(rule, 'why'),
  };
}
