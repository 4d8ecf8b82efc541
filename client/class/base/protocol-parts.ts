/** What a protocol supplies to the pages of a class. Each function that returns text reads the current language. */
import type { Component } from 'svelte';
import type { WholeTable } from '#shared/class/evidence/teaching.ts';
import type { MoveSource } from '#shared/class/evidence/evidence.ts';
import {
  SLIDES,
  type BriefStep,
  type Slide,
  type MeetingStep,
  type StepKind,
} from '#shared/class/meetings/agenda/agenda.ts';
import type { OwnQuestion } from '#shared/class/base/questions.ts';
import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { MarchProgress } from '#shared/engine/game/verdict.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { MoveWarning } from '../../game/seat/desk-props.ts';
import type { TakenSide } from '#shared/class/meetings/open-mistake.ts';

type Text = () => string;

/** The `classWords` part: the little that a student's phone needs. */
export interface ClassWords {
  readonly task: Text;
  /** What a seat does. `role` follows its name while students wait; `job` is a sentence for when they sit down. */
  readonly role: (seat: Seat) => string;
  readonly job: (seat: Seat) => string;
  /** Describes a move from its evidence alone, because its game may have been deleted. */
  readonly move: (source: MoveSource) => string;
}

export interface TeachingNotes {
  readonly goal: Text;
  /** Words that can be read out as they are. */
  readonly say: Text;
  /** What to do, what to watch for, and the answer to the usual question. */
  readonly tip: Text;
}

export interface SlideText {
  readonly title: Text;
  readonly notes: TeachingNotes;
  /** Shown beside the slide's picture. */
  readonly points?: readonly Text[];
  /** The puzzle moves that the picture plays, one for each click, after those made `before` the slide opens. */
  readonly animation?: { readonly before: readonly string[]; readonly moves: readonly string[] };
  /** The night of the campaign whose picture it shows. */
  readonly night?: string;
  /** Shown as cards, instead of a picture. */
  readonly terms?: readonly (readonly [story: Text, textbook: Text, meaning: Text])[];
}

export interface Lecture {
  /** Tells the arriving students what today is about. */
  readonly opening: Text;
  readonly slides: Readonly<Record<Slide, SlideText>>;
  /** The slides of the campaign's briefing. They reuse the names of the first few `slides`. */
  readonly campaignSlides?: readonly SlideText[];
  /** These replace the general notes of a kind of step, if it has any. */
  readonly notes: Readonly<Partial<Record<StepKind, TeachingNotes>>>;
  /** Notes for a particular step, if its fields call for special ones. */
  readonly notesFor?: (step: MeetingStep) => TeachingNotes | undefined;
  /** A prepared meeting on a further topic. Its slides and questions are in the instructor's language. */
  readonly sequel?: {
    readonly title: Text;
    readonly steps: () => readonly MeetingStep[];
    readonly homework: () => readonly OwnQuestion[];
  };
  /** Another theme, if these steps move on to a new topic. `earlier` counts previous meetings on this protocol. */
  readonly themeOf?: (steps: readonly MeetingStep[], earlier: number) => MeetingTheme | undefined;
  /** On the projector while the rooms play. The first line is the heading. */
  readonly task?: (armies: number) => readonly string[];
  /** Advice while a room has yet to finish two nights, and once all have. */
  readonly nightsAdvice?: Readonly<Record<'wait' | 'may', Text>>;
  /** Maps the story's words to the textbook's. It states no rule, because students see it while they answer questions. */
  readonly terms: { readonly heading: Text; readonly rows: readonly (readonly [story: Text, textbook: Text])[] };
  readonly takeaways: readonly Text[];
}

export function slidesIn(
  lecture: Lecture | undefined,
  { campaign }: Pick<BriefStep, 'campaign'>,
): readonly SlideText[] {
  return (campaign && lecture?.campaignSlides) ?? SLIDES.flatMap((name) => lecture?.slides[name] ?? []);
}

export type MeetingTheme = Pick<Lecture, 'opening' | 'notes' | 'takeaways'>;

/** After this much game time without a move, a room may need help. */
export const ROOM_IDLE_MS = 60_000;

/** What a player should do now, by their own view. */
export interface SeatTask {
  readonly seat: Seat;
  /** `letter`: answer a letter. `first`: open the game. `question`: answer the lesson's. A protocol adds its own. */
  readonly todo: string;
  /** The game time at which the task arose. */
  readonly since: number;
  /** True if the task is to begin a round, which another officer may also do. */
  readonly begins: boolean;
  /** Waiting is just as right for now, because the reply may yet come. */
  readonly mayWait?: true;
}

/** A protocol adds the details. `chosen` stands for any decision, and `stuck` for a game that can't go on by itself. */
export interface CardOutcome {
  readonly kind: 'undecided' | 'chosen' | 'broken' | 'stuck';
}

/** Two officers take turns with higher ballot numbers, and nobody accepts a time. */
export interface ProposerDuel {
  /** `seat` used the latest ballot number, and `over` used the one before. */
  readonly seat: Seat;
  readonly over: Seat;
  /** Game time of the first ballot number since the last vote. */
  readonly since: number;
}

/** A protocol's part of a room's summary. It is plain JSON, and the protocol may add fields for its own words. */
export interface GameStatus {
  /** Null before the first game. */
  readonly outcome: CardOutcome | null;
  readonly outbidding?: ProposerDuel | null;
}

/** What the dashboard knows of any game at one moment. */
export interface GameSnapshot {
  readonly view: RoomView;
  /** True while the game is playing or paused. */
  readonly on: boolean;
  /** True if some messenger is walking and is not held indefinitely. */
  readonly moving: boolean;
  /** The number of letters that are held. Those that only wait for their turn in a scene don't count. */
  readonly held: number;
  /** Game time: now, and of the last move. */
  readonly now: number;
  readonly lastAct: number;
}

export interface SeatSummary {
  /** At most two short lines. */
  readonly lines: readonly string[];
  /** `chosen`: it is part of the decision. `known`: the seat has proof. */
  readonly look?: 'chosen' | 'known' | undefined;
}

/** Follows one game. Mutated in place by its single owner. */
export interface GameReader {
  /** Gets each event in turn. The game's referee may be further ahead. */
  readonly follow: (seen: WatchedGame['seen'][number]) => void;
  /** What the referee would have told this seat about the move behind an event. Call it before `follow` gets that event. */
  readonly warningsOn: (seen: WatchedGame['seen'][number], seat: Seat) => readonly MoveWarning[];
  /** The decision behind that move. Null if the event begins no move. */
  readonly decisionOn: (seen: WatchedGame['seen'][number], seat: Seat) => TakenSide | null;
  /** Null for a seat that should wait. `lastAct`: game time of this seat's last move. */
  readonly taskOf: (seat: Seat, lastAct: number, now: number) => SeatTask | null;
  readonly read: (moment: GameSnapshot) => GameStatus;
  readonly holding?: (seat: Seat) => SeatSummary;
}

export interface CardTableProps {
  table: WholeTable;
  armies: number;
  /** The height that the table may take, in pixels. */
  room: number;
}

export interface RoomCardsPart<Own = GameStatus> {
  readonly newReader: (game: WatchedGame, settings: Partial<RoomSettings>) => GameReader;
  /** A word or two for the state of a running game, and the most important detail beside it. `now` is game time. */
  readonly outcomeWords: (reading: Own) => string;
  readonly lineWords: (reading: Own, armies: number, now: number) => string;
  /** Replaces `outcomeWords` once the game is won. */
  readonly wonWords?: (reading: Own) => string;
  /** Says where agreement broke, if `outcomeWords` is only a score. */
  readonly breachWords?: (reading: Own) => string;
  /** A label and a sentence for each kind of task that has been left undone. */
  readonly undone: Readonly<Record<string, readonly [label: Text, sentence: Text]>>;
  /** What to ask a student, by the rule that they broke or by their task. It doesn't give the answer away. */
  readonly questions: Readonly<Record<string, Text>>;
  /** Set if the player's desk has hints that the instructor can send. */
  readonly hasHints?: true;
  /** Takes the place of the valley on a room's card. */
  readonly picture?: Component<{ reading: Own }>;
  /** Takes the place of the valley on a card that has room for it. `of` is null for a kind of game without rounds. */
  readonly rounds?: {
    readonly of: (game: WatchedGame) => WholeTable | null;
    readonly Table: Component<CardTableProps>;
  };
  /** Draws the score of a finished night, for the projector. */
  readonly score?: Component<{ night: number; progress: MarchProgress }>;
  /** Sums up the running games for the projector, without naming a room. */
  readonly tally?: (readings: readonly Own[]) => string;
}

/** The `dashboard` part, which the projector uses too. */
export interface DashboardPart<Own = GameStatus> {
  readonly rooms: RoomCardsPart<Own>;
  /** Names each of a verdict's outcomes, in a table of attempts. */
  readonly outcomes: Readonly<Record<string, Text>>;
}
