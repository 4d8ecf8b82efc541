/** A finished game, prepared for replay: its account, and its events and turning points from each viewpoint. */
import type { PlayerHeader, Setting } from '#shared/engine/game/header.ts';
import { writeRecord, type SessionRecord } from '#shared/engine/game/record.ts';
import { isProposer } from '#shared/engine/game/seats.ts';
import type { Verdict, Violation } from '#shared/engine/game/verdict.ts';
import type { Account } from '#shared/engine/replay/account.ts';
import { inGameOrder, wrongMoveAt, type Mistake } from '#shared/engine/replay/diagnosis.ts';
import { perspectiveOf, type Perspective } from '#shared/engine/replay/perspective.ts';
import { recordOfLine, sideLineOf, type SideLine } from '#shared/engine/replay/side-line.ts';
import { m } from '#messages';
import { judgeInWorker } from '../judge/judge-in-worker.ts';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import { sentences } from '../../ui/words/text.ts';
import { vanguardCast } from '../../ui/words/vanguard.ts';
import { sessionFrom, type FullSession, type Session } from './open-session.ts';
import { Playhead } from './playhead.svelte.ts';
import { followsPlan, replayPartForGame } from './plan-game.ts';
import { mistakeStop, type TimelinePhase, type ReplayPart, type TourStop } from './replay-part.ts';
import type { GameSummary } from './summary.ts';
import { trackOfRecord, trackOfSeat, type ReplayTrack, type Viewpoint } from './track.ts';
import { moverNameAt } from './voice.ts';
import { lineIndexAt, moveLinesOf, moveLineWords, noteChanges, divergenceOf, type MoveLine } from './moves.ts';

const judge = judgeInWorker();
/** Up to this many events, judging takes less time than fetching and starting the worker. */
const JUDGED_IN_PAGE = 10_000;

export interface SideLineOfGame {
  readonly played: ReplayedGame;
  readonly line: SideLine;
}

export class ReplayedGame<S extends Session = Session> {
  readonly session: S;
  readonly setting: Setting;
  readonly part: ReplayPart;
  readonly head: Playhead;
  /** The game comes from a puzzle or the workshop, so the referee's rules don't apply. */
  readonly followsPlan: boolean;
  /** Null for the game as played. */
  readonly side: SideLineOfGame | null;
  /** True for a side line that can still go on, and for an empty board. No ending is shown for it. */
  readonly isOpen: boolean;
  /** Null until the record is judged. A player's own log is never judged here. */
  verdict = $state.raw<Verdict | null>(null);
  failed = $state(false);
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- A cache, whose entries never change.
  readonly #tracks = new Map<Viewpoint, ReplayTrack>();
  #account: Account | null = null;
  #lines: readonly MoveLine[] | null = null;

  /** `verdict`: the caller has it already. */
  constructor(session: S, verdict?: Verdict, side: SideLineOfGame | null = null) {
    this.side = side;
    this.session = session;
    const { header, events } = session.kind === 'own' ? session.log : session.record;
    this.head = new Playhead(
      session.kind === 'record' ? session.index.events : events.map(({ at }, i) => ({ seq: i + 1, at })),
    );
    this.isOpen = side === null ? events.length === 0 : !side.line.corrects && events.at(-1)?.type !== 'ended';
    this.followsPlan = followsPlan(session.protocol.outline, header);
    // A plan's record doesn't name its cast, so the officers are those who send or get a letter.
    const cast =
      this.followsPlan && session.kind === 'record'
        ? { officers: [...session.index.drawing.active].filter(isProposer) }
        : {};
    this.setting = { ...header, ...cast };
    this.part = replayPartForGame(session.protocol, header);
    if (verdict !== undefined) this.verdict = verdict;
    else if (session.kind === 'record') void this.#judge(session);
  }

  /** Null until the game is judged. */
  get account(): Account | null {
    const { session, verdict } = this;
    this.#account ??= verdict && this.part.account(verdict, session.kind === 'record' ? session.index : null);
    return this.#account;
  }

  get causes(): readonly Mistake[] {
    return this.account?.failure?.causes ?? [];
  }

  /** A player's own log has only one viewpoint, whichever is asked for. */
  track(as: Viewpoint): ReplayTrack {
    const track = this.#tracks.get(as) ?? trackOf(this.session, as);
    this.#tracks.set(as, track);
    return track;
  }

  /** The turning points, in order. One moment may have several. */
  stops(as: Viewpoint): readonly TourStop[] {
    const { session, account } = this;
    const track = this.track(as);
    if (track.log !== null) return this.#ownStops(track, track.log);
    if (account === null || session.kind !== 'record') return [];
    const stops = this.#turningPoints();
    if (this.isOpen) return stops.filter(({ tellsEnd }) => tellsEnd !== true);
    const ending: TourStop = {
      seq: track.seqs.at(-1) ?? 0,
      words: (cast) => endingWords(this.summary(cast)),
      reason: (cast) => {
        const verdict = this.verdict;
        const played = this.side?.played.verdict;
        const contrast = verdict && played && this.part.contrast?.(session.index, verdict, played, cast);
        return sentences((contrast ?? this.summary(cast)?.cause.slice(0, 2) ?? []).map(cast.sentence));
      },
    };
    return [...stops, ending];
  }

  /** Up to its branch, a side line uses the turning points of the game as played, so that both number their moves alike. */
  #turningPoints(): readonly TourStop[] {
    const { session, account, side } = this;
    if (account === null || session.kind !== 'record') return [];
    const stops = this.part.stops(session.index, account).map((stop): TourStop => ({
      ...stop,
      words: (cast) => stop.words(namedCastAt(account, cast, stop)),
    }));
    if (side === null) return stops;
    const shared = side.played.#turningPoints().filter(({ seq, tellsEnd }) => seq <= side.line.from && !tellsEnd);
    return [...shared, ...stops.filter(({ seq }) => seq > side.line.from)];
  }

  /**
   * The result in a few words. Empty until the game is judged. An unfinished line has none, because its letters may still
   * break agreement. Only the empty board, which has no game to compare with, says how it stands so far.
   */
  result(cast: NamedCast): string {
    const summary = this.summary(cast);
    if (summary === null) return '';
    if (!this.isOpen) return summary.headline.words;
    if (this.side?.played.isOpen === false) return m.line_unfinished();
    if (this.verdict?.outcome === 'undecided') return m.line_undecided();
    return summary.upset === 'broken' ? summary.headline.words : m.line_so_far({ result: summary.outcome });
  }

  /** Null until the game is judged. */
  summary(cast: NamedCast): GameSummary | null {
    const moment = (seq: number): string => this.momentWords(seq);
    return this.account && this.part.summary(this.account, { cast, plain: this.isPlain(cast), moment });
  }

  /** A side line's first move that differs from the game as played. */
  get firstChange(): MoveLine | undefined {
    return this.side ? divergenceOf(this.lines('all'), this.side.played.lines('all'))?.move : undefined;
  }

  momentWords(seq: number): string {
    return m.move_number({ move: lineIndexAt(this.lines('all'), seq) });
  }

  /** Whether the game had only announcements, so that the protocol's terms don't apply to it. */
  isPlain(cast: NamedCast): boolean {
    return cast.isPlain?.(this.setting as PlayerHeader) === true;
  }

  /** Where a replay opens: at the first cause of the game's failure, or else at its end. */
  opening(as: Viewpoint): number {
    return (as === 'all' ? this.causes[0]?.seq : undefined) ?? this.track(as).seqs.at(-1) ?? 0;
  }

  lines(as: Viewpoint): readonly MoveLine[] {
    return as === 'all' && this.verdict !== null ? (this.#lines ??= this.#linesAs(as)) : this.#linesAs(as);
  }

  #linesAs(as: Viewpoint): readonly MoveLine[] {
    const track = this.track(as);
    const stops = this.stops(as);
    const rain = track.log === null ? this.causes.filter(({ world }) => world) : [];
    const lines = moveLinesOf(track, stops, [...this.#mistakes(track), ...rain]);
    if (this.side?.line.corrects) noteChanges(lines, this.side.played.lines(as));
    return lines;
  }

  /** Names the seats after those who had them at this move. */
  castAt(line: MoveLine, as: Viewpoint, cast: NamedCast): NamedCast {
    if (line.first <= this.track(as).vanguard) return vanguardCast(cast);
    return this.account === null ? cast : namedCastAt(this.account, cast, { seq: line.first });
  }

  /** A move as a sentence. */
  words(line: MoveLine, as: Viewpoint, cast: NamedCast): string {
    return cast.sentence(moveLineWords(line, this.session, this.track(as), this.castAt(line, as, cast)));
  }

  /** The timeline's phases, in order. Once safety is broken, only `broken` phases follow. A seat's show only what it learned. */
  phases(as: Viewpoint): readonly TimelinePhase[] {
    const { session, account } = this;
    const { log } = this.track(as);
    if (log !== null)
      return [...(this.part.learned?.(log) ?? [])].map(([value, count]) => ({
        seq: log.seqs[count - 1] ?? 0,
        look: 'known',
        words: () => m.watch_knows({ value }),
      }));
    if (account === null || session.kind !== 'record') return [];
    const phases = [...this.part.phases(session.index, account)].sort((a, b) => a.seq - b.seq);
    const broken = phases.find(({ look }) => look === 'broken')?.seq ?? Infinity;
    return phases.filter(({ seq, look }) => seq < broken || look === 'broken');
  }

  /** The corrected game, in which the move at `seq` is right too. Null if there is none, or if that move broke no rule. */
  correctionOf(seq: number): SideLine | null {
    const session: Session = this.session;
    const { part, account } = this;
    const asked = account && wrongMoveAt(account, seq);
    if (session.kind !== 'record' || !asked) return null;
    const game = part.correct?.(session.record, account, asked);
    return game ? lineWithout(session.record, game.record, [...game.corrected, ...game.others]) : null;
  }

  /** Answers “What if?” about a wrong move. One that caused nothing is corrected alone, to show that it made no difference. */
  repairOf(seq: number): SideLine | null {
    const session: Session = this.session;
    const { part, account } = this;
    const move = account && wrongMoveAt(account, seq);
    if (session.kind !== 'record' || !move || part.repair === undefined) return null;
    if (this.causes.includes(move)) return this.correctionOf(seq);
    return lineWithout(session.record, part.repair(session.record, [move]), [move]);
  }

  /** Builds the game for a side line by writing its record and reading it back. Null if that record is invalid. */
  along(line: SideLine): ReplayedGame | null {
    const session: Session = this.session;
    if (session.kind !== 'record') return null;
    const opened = sessionFrom([session.protocol], writeRecord(recordOfLine(session.record, line)));
    return opened.ok ? new ReplayedGame(opened.session, undefined, { played: this, line }) : null;
  }

  #mistakes({ log }: ReplayTrack): readonly Violation[] {
    if (this.session.kind === 'own') return this.part.ownMistakes?.(this.session.log) ?? [];
    return (this.account?.mistakes ?? []).filter(({ by }) => log === null || by === log.seat);
  }

  /** A seat's turning points are its moves, its mistakes, and the moments at which it learns something. */
  #ownStops(track: ReplayTrack, log: Perspective): readonly TourStop[] {
    const { steps, words } = track;
    const { seat, seqs } = log;
    const moves = steps.acts.map((seq): TourStop => ({ seq, words: (cast) => words(seq, cast) }));
    const learned = [...(this.part.learned?.(log) ?? [])].map(([value, count]): TourStop => ({
      seq: seqs[count - 1] ?? 0,
      icon: 'eye',
      words: (cast) => m.tour_knows({ who: cast.label(seat), value }),
    }));
    const mistakes = this.#mistakes(track).map(mistakeStop);
    return [...mistakes, ...moves.filter(({ seq }) => !mistakes.some((one) => one.seq === seq)), ...learned].sort(
      (a, b) => a.seq - b.seq,
    );
  }

  /** Judges the record. For a short game, the verdict is set synchronously. */
  async #judge({ protocol, record, text }: FullSession): Promise<void> {
    try {
      if (record.events.length <= JUDGED_IN_PAGE) this.verdict = protocol.judge(record);
      else this.verdict = await judge(text).then((judged) => (judged.ok ? judged.verdict : null));
    } catch {
      this.verdict = null;
    }
    this.failed = this.verdict === null;
  }
}

function lineWithout(played: SessionRecord, { events }: SessionRecord, moves: readonly Mistake[]): SideLine {
  return { ...sideLineOf(played, events), corrects: inGameOrder(moves).map(({ seq }) => seq) };
}

/** Gives each seat the name of the player who had it at that moment. */
function namedCastAt(
  account: Account,
  cast: NamedCast,
  { seq, moves = [] }: Pick<TourStop, 'seq' | 'moves'>,
): NamedCast {
  const label: NamedCast['label'] = (by) =>
    moverNameAt(account, { cast }, by, moves.find(({ seat }) => seat === by)?.seq ?? seq).name;
  return Object.create(cast, { label: { value: label } }) as NamedCast;
}

const endingWords = (summary: GameSummary | null): string =>
  summary ? m.dawn_sentence({ words: summary.headline.words }) : '';

function trackOf(session: Session, as: Viewpoint): ReplayTrack {
  if (session.kind === 'own')
    return trackOfSeat(session.protocol, { ...session.log, seqs: session.log.events.map((_, i) => i + 1) });
  return as === 'all'
    ? trackOfRecord(session.protocol, session.index)
    : trackOfSeat(session.protocol, perspectiveOf(session.index, as));
}
