/** The state of a room's card. The log may grow a hundred times a second, so the card reads it only at intervals. */
import { untrack } from 'svelte';
import type { WholeTable } from '#shared/class/evidence/teaching.ts';
import { isWaitingItsTurn, progressAt } from '#shared/engine/diagram/messenger-progress.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { gameTimesOf, isRoomGoalMet } from '#shared/learning/lessons/goals.ts';
import type { Goal } from '#shared/learning/lessons/lesson.ts';
import { seatingAt } from '#shared/engine/replay/account.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { hidden } from '../../base/hidden.svelte.ts';
import { roomWithNames, rosterNames, type RosterNames } from '../../people/roster-names.ts';
import type { ClassModel } from '../../base/class-model.svelte.ts';
import type { DashboardProtocols, DashboardProtocol } from '../../base/class-protocols.ts';
import type { SeatSummary } from '../../base/protocol-parts.ts';
import { m } from '#messages';
import { lastPlayedLesson } from '#client/game/model/room-view.ts';
import { redCommanderName, namesByPseudonym } from '#client/replay/library/players-of.ts';
import { instructorReviewOf, type InstructorReview } from './review.ts';
import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import {
  recordSoFar,
  roomSummaryOf,
  updateSummary,
  newSummaryFold,
  type RoomSummary,
  type SeatMistake,
  type SummaryFold,
} from './room-summary.ts';
import { protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';

const LOOK_MS = 500;

/** The first decision settles these goals, so a card needn't wait for the end. */
const EARLY_GOALS: ReadonlySet<Goal['kind']> = new Set(['consensus', 'chosen', 'undecided', 'delay']);

export type CardSize = 'large' | 'medium' | 'compact';

export interface AwayStudent {
  readonly student: string;
  readonly seconds: number;
}

export interface LetterUnderWay {
  readonly key: string;
  readonly letter: Letter;
  /** From 0 at its sender to 1 at its addressee. */
  readonly progress: number;
  readonly isHeld: boolean;
}

export class RoomCardModel {
  readonly code: string;
  readonly model: RoomModel;
  number = $state(0);
  summary = $state.raw<RoomSummary | null>(null);
  /** Null until the game is over and judged. */
  review = $state.raw<InstructorReview | null>(null);
  /** Null while the lesson's goal is open, and if the room has none. */
  isGoalMet = $state<boolean | null>(null);
  /** The room's students who are disconnected, in any role. */
  away = $state.raw<readonly AwayStudent[]>([]);
  /** Game time. */
  now = $state(0);
  /** Seconds until the next battle or night. Null without a countdown. */
  nextIn = $state<number | null>(null);
  /** Set when the room is shown in full, so that its card gets the focus back afterwards. */
  wasOpen = false;
  readonly #protocols: DashboardProtocols;
  #trace: SummaryFold = newSummaryFold();
  #watched: WatchedGame | null = null;
  /** What `review` and `isGoalMet` were last worked out from: the verdict, or a running game that has decided. */
  #judged: object | null = null;
  /** Changes whenever the card has read more of the log. */
  #read = $state.raw<string>();
  #names = $state.raw(rosterNames(null));
  /** These times come from performance.now(). */
  #gone: readonly (readonly [student: string, since: number])[] = [];

  constructor(protocols: DashboardProtocols, code: string, model: RoomModel) {
    this.#protocols = protocols;
    this.code = code;
    this.model = model;
    untrack(() => model.followLog());
  }

  get protocol(): DashboardProtocol {
    return protocolIn(this.#protocols, this.summary ?? this.#trace.settings);
  }

  /** Where agreement broke, in a game of several decisions. */
  get breachWords(): string | undefined {
    const { summary } = this;
    const isBroken = summary?.outcome?.kind === 'broken' && summary.phase !== 'lobby';
    return isBroken ? this.protocol.dashboard.rooms.breachWords?.(summary) : undefined;
  }

  /** A word or two for how the game stands, or the headline of its dawn. */
  get outcomeWords(): string {
    const { summary, review, breachWords } = this;
    if (breachWords !== undefined) return breachWords;
    const { view } = this;
    if (review && view)
      return review.summary({ people: namesByPseudonym(view), red: redCommanderName(view) }).headline.words;
    if (summary === null) return m.board_entering();
    if (summary.phase === 'lobby') return m.board_lobby();
    return summary.outcome === null ? m.board_playing() : this.protocol.dashboard.rooms.outcomeWords(summary);
  }

  /** The outcome in a word or two, whether or not the game is over. */
  get briefWords(): string {
    const { summary } = this;
    if (!summary?.outcome || summary.phase === 'lobby') return this.outcomeWords;
    const { outcomeWords, wonWords = outcomeWords } = this.protocol.dashboard.rooms;
    return (this.isWon ? wonWords : outcomeWords)(summary);
  }

  get isWon(): boolean {
    return this.review?.account.won === true;
  }

  get letters(): readonly LetterUnderWay[] {
    void this.#read;
    const { now } = this;
    return [...(this.#watched?.walkers ?? [])]
      .filter(([, walker]) => !isWaitingItsTurn(walker, this.#trace.settings))
      .map(([key, walker]) => {
        const { letter, messenger } = walker;
        return { key, letter, progress: progressAt(walker, now), isHeld: messenger.due === null };
      });
  }

  /** Null before the first game, and for a game that isn't played on a table of rounds. */
  get table(): WholeTable | null {
    void this.#read;
    const watched = this.#watched;
    // Working out the table replays the game, so it doesn't follow the summary, which changes more often than the log.
    return watched && untrack(() => this.protocol.dashboard.rooms.rounds?.of(watched) ?? null);
  }

  holding(seat: Seat): SeatSummary | undefined {
    void this.#read;
    return this.#trace.reader?.holding?.(seat);
  }

  /** The room's view with roster names, unless hidden. A `$derived` would end with the effect that made the card. */
  get view(): RoomView | null {
    return this.model.view && roomWithNames(this.model.view, hidden.names ? null : this.#names);
  }

  rename(names: RosterNames): void {
    if ([...names].join() !== [...this.#names].join()) this.#names = names;
  }

  look(dashboard: DashboardView): void {
    const at = performance.now();
    this.number = dashboard.rooms.indexOf(this.code) + 1;
    const { view } = this.model;
    if (view === null) return;
    const watched = this.model.watch?.game ?? null;
    // The game changed, or the same game is read again from its beginning.
    if (watched !== this.#watched)
      this.#trace = newSummaryFold({ ...view.settings, protocol: protocolIdOf(view.game?.header ?? view) });
    this.#watched = watched;
    if (watched !== null) updateSummary(protocolIn(this.#protocols, this.#trace.settings), this.#trace, watched);
    this.now = this.model.now();
    const { nextAt } = this.model;
    this.nextIn = nextAt === null ? null : Math.max(0, Math.ceil((nextAt - at) / 1000));
    this.#read = `${view.game?.session} ${this.#trace.read}`;
    const live = roomSummaryOf(view, watched, this.#trace, this.now);
    this.#judge(view, watched, live);
    const summary = kept(
      this.summary,
      this.review === null ? live : { ...live, slips: slipsIn(this.review, live.slips) },
    );
    this.summary = summary;
    const gone = dashboard.students.filter(({ place, is }) => {
      if (place?.room !== this.code) return false;
      // A player counts as present only with the room open, and not just the class.
      const own = place.role === 'player' ? view.seats.find(({ seat }) => seat === place.seat) : undefined;
      return own?.member ? !own.here : is !== 'here';
    });
    // `awayFor` is for a student whom this page did not see leave.
    this.#gone = gone.map(
      ({ student, awayFor }) => this.#gone.find(([one]) => one === student) ?? [student, at - awayFor * 1000],
    );
    const away = this.#gone.map(([student, since]) => ({ student, seconds: Math.floor((at - since) / 1000) }));
    this.away = kept(this.away, away);
  }

  #judge(view: RoomView, watched: WatchedGame | null, { phase, session, outcome }: RoomSummary): void {
    const { verdict: frame } = this.model;
    const isOver = phase === 'over' && watched?.seen.findLast(({ event }) => event.type === 'ended') !== undefined;
    const verdict = isOver && frame?.session === session ? frame.verdict : null;
    const source = verdict ?? (phase !== 'lobby' && outcome?.kind === 'chosen' ? watched : null);
    if (source === this.#judged) return;
    this.#judged = source;
    this.review = null;
    this.isGoalMet = null;
    if (source === null || watched === null) return;
    const protocol = protocolIn(this.#protocols, this.#trace.settings);
    const goals = lastPlayedLesson(protocol.lessons, view)?.goals ?? [];
    const record = recordSoFar(this.#trace, watched);
    if (verdict !== null) {
      this.review = instructorReviewOf(protocol, record, verdict, goals);
      this.isGoalMet = this.review.isGoalMet;
    } else if (goals.length > 0) {
      const soFar = protocol.judge(record);
      const clock = gameTimesOf(record.events);
      const early = goals.filter(({ kind }) => EARLY_GOALS.has(kind));
      if (isRoomGoalMet(protocol, early, soFar, clock) === false) this.isGoalMet = false;
      else if (isRoomGoalMet(protocol, goals, soFar, clock) === true) this.isGoalMet = true;
    }
  }
}

/** `live` has the moves' numbers, which the account lacks. */
function slipsIn({ account, isPlain }: InstructorReview, live: readonly SeatMistake[]): readonly SeatMistake[] {
  return (isPlain ? [] : account.mistakes).map(({ rule, by, seq }) => {
    const seat = by as Seat;
    const move = live.find((one) => one.seq === seq)?.move;
    return { rule, seq, seat: seatingAt(account, { seat, seq })?.player === null ? null : seat, move };
  });
}

/** Keeps the old object if the value is equal, so nothing is rendered again. */
function kept<Value>(before: Value | null, now: Value): Value {
  return before !== null && JSON.stringify(before) === JSON.stringify(now) ? before : now;
}

/** Card models are cached for the life of their room, so that switching tabs doesn't discard what they have read. */
const CARDS = new WeakMap<RoomModel, RoomCardModel>();

/** The cards of a class's rooms, in order. They are kept up to date while the calling component is mounted. */
export function watchRooms(
  protocols: DashboardProtocols,
  of: () => { readonly model: Pick<ClassModel, 'rooms' | 'view'>; readonly view: DashboardView },
) {
  let cards = $state.raw<readonly RoomCardModel[]>([]);
  $effect.pre(() => {
    const { model, view } = of();
    cards = view.rooms.flatMap((code) => {
      const room = model.rooms.get(code);
      if (room !== undefined && !CARDS.has(room)) CARDS.set(room, new RoomCardModel(protocols, code, room));
      return (room && CARDS.get(room)) ?? [];
    });
    function look(): void {
      for (const card of cards) card.look(view);
    }
    untrack(() => {
      const names = rosterNames(model.view);
      for (const card of cards) card.rename(names);
      look();
    });
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  });
  return () => cards;
}
