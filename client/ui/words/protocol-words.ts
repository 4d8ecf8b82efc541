/** What a protocol says in the reader's language. Each call reads the current language, so callers redraw. */
import type { Component } from 'svelte';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { Quadrant, Violation } from '#shared/engine/game/verdict.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import { m } from '#messages';
import { seatLabel, seatSign } from './seats.ts';
import type { PlayerHeader, Setting } from '#shared/engine/game/header.ts';

/** The headline of an ending. `won` is the reader's result; null if it isn't known. */
export interface Headline {
  readonly words: string;
  /** The language tag, if it differs from the page's language. */
  readonly lang?: string | undefined;
  readonly won: boolean | null;
  /** `flawed`: a success, but not all went well. `mistaken`: a failure with mistakes. `broken`: the armies disagreed. */
  readonly tone?: 'flawed' | 'mistaken' | 'broken';
  /** What a lesson set out to teach. */
  readonly idea?: Pick<Headline, 'words' | 'lang'>;
}

/** How a protocol and its seats are named. It is always loaded. */
export interface Cast {
  readonly outline: Outline;
  readonly title: () => string;
  /** "general 2", in lower case. */
  readonly label: (who: Violation['by']) => string;
  /** For spaces that fit only two characters. */
  readonly sign: (seat: Seat) => string;
  /** "general". */
  readonly role: (seat: Seat) => string;
  /** "General Ada". */
  readonly titled: (seat: Seat, name: string) => string;
  /** The textbook's word for the role. */
  readonly term: (seat: Seat) => string;
  /** Introduces the textbook's terms before a lesson. `textbook`: the page already uses them. */
  readonly key: (lesson: LessonForPlayers, textbook: boolean) => readonly string[];
  /** The army whose camp, colour and seal the seat has. It is 0 for an officer who camps alone. */
  readonly army: (seat: Seat) => number;
  /** A few words for how a game went. */
  readonly quadrant: (quadrant: Quadrant) => string;
  /** What a player has been dealt in secret, for the bar above the table. Empty for nothing. */
  readonly secret: (header: PlayerHeader) => string;
  /** Whether this game comes before the protocol is taught, so that the referee's findings would mean nothing. */
  readonly isPlain?: (header: PlayerHeader) => boolean;
  /** The seats that have no part in the scene of this lesson or header, and so no camp on its board. */
  readonly offstage: (setting: Setting) => readonly Seat[];
  readonly redGoal: () => string;
  /** What the lobby calls its campaign, and how it describes it. */
  readonly campaignName: () => string;
  readonly campaignHint: () => string;
  /** The nights of its campaign, by id. A briefing says what is at stake, and never who will be hit. Watchers read it too. */
  readonly nights: Readonly<Record<string, readonly [name: () => string, briefing: () => string]>>;
  /** The names that differed in the first edition of the rules, which stored nights keep. */
  readonly firstEditionNames?: Readonly<Record<string, () => string>>;
  /** Loads the drawing of each night's idea. */
  readonly nightPicture?: () => Promise<{ readonly default: Component<{ night: string }> }>;
  readonly starRules: () => string;
  /** How a seat plays, for a player who is about to take that role for the first time. */
  readonly job?: (seat: Seat) => string;
  /** How the red army should spend its few catches in a campaign. */
  readonly redTip: (armies: number) => string;
}

/** By default, the seats are the story's generals and officers, who try to agree on a time. */
export function defineCast(own: Pick<Cast, 'outline' | 'title'> & Partial<Cast>): Cast {
  return {
    label: seatLabel,
    sign: seatSign,
    role: (seat) => (isAcceptor(seat) ? m.lobby_general() : m.lobby_officer()),
    titled: (seat, name) => (isAcceptor(seat) ? m.valley_general({ name }) : m.valley_officer({ name })),
    term: (seat) => (isAcceptor(seat) ? m.terms_acceptor() : m.terms_proposer()),
    key: () => [],
    army: (seat) => (own.outline.officerCampsAlone === true && !isAcceptor(seat) ? 0 : armyOf(seat)),
    quadrant: (quadrant) =>
      ({ sound: m.quadrant_sound, stuck: m.quadrant_stuck, lucky: m.quadrant_lucky, fatal: m.quadrant_fatal })[
        quadrant
      ](),
    secret: () => '',
    offstage: () => [],
    redGoal: m.red_goal,
    campaignName: m.lobby_campaign,
    campaignHint: m.lobby_campaign_hint,
    nights: {},
    starRules: m.lobby_rules_campaign,
    redTip: () => m.red_night_job(),
    ...own,
  };
}

/** What a letter says, short enough for a card: "promise #4" over "reports #2 07:00". */
export interface LetterFace {
  readonly title: string;
  readonly detail?: string | undefined;
}

/** Short texts for lists, diagrams and labels. */
export interface Words {
  readonly cast: Cast;
  readonly letter: (letter: Letter) => string;
  readonly face: (letter: Letter) => LetterFace;
  readonly kind: (letter: Letter) => string;
  readonly notebook: (notebook: object) => string;
  /** Describes an event that the default wording would attribute to the wrong player. Null for any other. */
  readonly retell?: (
    event: { readonly type: string },
    cast: Cast,
    find: (id: string) => Letter | null,
  ) => string | null;
  /** The vanguard: those who played a fort of the march in the same seats, before the players sat down. */
  readonly vanguard?: {
    /** The seq of its last event, or 0. */
    end(events: readonly { readonly type: string }[]): number;
    wrote(letter: Letter): boolean;
    isAddressee(letter: Letter): boolean;
  };
  /** Describes an event of one of the protocol's own types. `eventWords` handles the engine's. */
  readonly move?: (event: { readonly type: string }, cast: Cast) => string | null;
}

export function defineWords(own: Pick<Words, 'cast' | 'letter'> & Partial<Words>): Words {
  return {
    face: (letter) => ({ title: own.letter(letter) }),
    kind: ({ kind }) => kind,
    notebook: (notebook) => JSON.stringify(notebook),
    ...own,
  };
}
