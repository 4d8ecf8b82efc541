/** A finished game as the player shows it: its account, and its events and turning points from each viewpoint. */
import type { PlayerHeader, Setting } from '../../../shared/engine/game/header.ts';
import { isProposer } from '../../../shared/engine/game/seats.ts';
import type { Verdict, Violation } from '../../../shared/engine/game/verdict.ts';
import type { Account } from '../../../shared/engine/replay/account.ts';
import { perspectiveOf, type Perspective } from '../../../shared/engine/replay/perspective.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { judgeInWorker } from '../judge/judge-in-worker.ts';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import { vanguardCast } from '../../ui/words/vanguard.ts';
import type { FullSession, Session } from './open-session.ts';
import { followsPlan, replayFor } from './plan-game.ts';
import { mistakeStop, type ReplayPart, type Stop } from './replay-part.ts';
import type { Story } from './story.ts';
import { trackOfAll, trackOfOne, type Track, type Viewpoint } from './track.ts';
import { moverOf } from './voice.ts';
import { linesOf, moveWords, withChanges, type MoveLine } from './moves.ts';

const judge = judgeInWorker();
/** Up to this many events, judging takes less time than fetching and starting the worker. */
const JUDGED_IN_PAGE = 10_000;

/** How a corrected game came from the game as played. */
interface Correction {
  readonly played: ReplayedGame;
  /** The mistake at which it was asked for. */
  readonly line: MoveLine;
  /** The number of corrected moves, and the first event that differs. */
  readonly count: number;
  readonly from: number;
}

export class ReplayedGame<S extends Session = Session> {
  readonly session: S;
  readonly setting: Setting;
  readonly part: ReplayPart;
  /** The game comes from a puzzle or the workshop, so the referee's rules don't apply. */
  readonly followsPlan: boolean;
  /** Null for the game as played. */
  readonly correction: Correction | null;
  /** Null until the record is judged. A player's own log is never judged here. */
  verdict = $state.raw<Verdict | null>(null);
  failed = $state(false);
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- A cache, whose entries never change.
  readonly #tracks = new Map<Viewpoint, Track>();
  #account: Account | null = null;

  /** `verdict`: the caller has it already. */
  constructor(session: S, verdict?: Verdict, correction: Correction | null = null) {
    this.correction = correction;
    this.session = session;
    const { header } = session.kind === 'own' ? session.log : session.record;
    this.followsPlan = followsPlan(session.protocol.outline, header);
    // A plan's record doesn't name its cast, so the officers are those who send or get a letter.
    const cast =
      this.followsPlan && session.kind === 'record'
        ? { officers: [...session.index.drawing.active].filter(isProposer) }
        : {};
    this.setting = { ...header, ...cast };
    this.part = replayFor(session.protocol, header);
    if (verdict !== undefined) this.verdict = verdict;
    else if (session.kind === 'record') void this.#judge(session);
  }

  /** Null until the game is judged. */
  get account(): Account | null {
    const { session, verdict } = this;
    this.#account ??= verdict && this.part.account(verdict, session.kind === 'record' ? session.index : null);
    return this.#account;
  }

  /** A player's own log has only one viewpoint, whichever is asked for. */
  track(as: Viewpoint): Track {
    const track = this.#tracks.get(as) ?? trackOf(this.session, as);
    this.#tracks.set(as, track);
    return track;
  }

  /** In order. One moment may have several. */
  stops(as: Viewpoint): readonly Stop[] {
    const [{ session, account }, track] = [this, this.track(as)];
    if (track.log !== null) return this.#ownStops(track, track.log);
    if (account === null || session.kind !== 'record') return [];
    const stops = this.part.stops(session.index, account).map((stop): Stop => ({
      ...stop,
      words: (cast) => stop.words(namedCastAt(account, cast, stop)),
    }));
    const ending: Stop = {
      seq: track.seqs.at(-1) ?? 0,
      words: (cast) => endingWords(this.story(cast)),
      reason: (cast) => (this.followsPlan ? this.story(cast)?.cause[0] : this.story(cast)?.charge) ?? null,
    };
    return [...stops, ending];
  }

  /** Null until the game is judged. */
  story(cast: NamedCast): Story | null {
    return this.account && this.part.story(this.account, { cast, plain: this.isPlain(cast) });
  }

  /** The game had only announcements, so the protocol's terms don't fit it. */
  isPlain(cast: NamedCast): boolean {
    return cast.isPlain?.(this.setting as PlayerHeader) === true;
  }

  /** Where a replay opens: at the move that broke the game, or else at its end. */
  opening(as: Viewpoint): number {
    return (as === 'all' ? this.account?.blame[0]?.seq : undefined) ?? this.track(as).seqs.at(-1) ?? 0;
  }

  /** The list of moves. */
  lines(as: Viewpoint, stops = this.stops(as)): readonly MoveLine[] {
    const track = this.track(as);
    const rain = track.log === null ? (this.account?.blame.filter(({ world }) => world) ?? []) : [];
    const lines = linesOf(track, stops, [...this.#mistakes(track), ...rain]);
    return this.correction === null ? lines : withChanges(lines, this.correction.played.lines(as));
  }

  /** A move as a sentence, with the names of those who had the seats then. */
  words(line: MoveLine, as: Viewpoint, cast: NamedCast): string {
    const game = (line.change === 'dropped' ? this.correction?.played : null) ?? this;
    const named = game.account === null ? cast : namedCastAt(game.account, cast, { seq: line.first });
    const track = game.track(as);
    return cast.sentence(
      moveWords(line, game.session, track, line.first <= track.vanguard ? vanguardCast(cast) : named),
    );
  }

  /** The seqs of the moves that followed from a fault. */
  consequences({ seq }: Violation): readonly number[] {
    const { session, verdict, account } = this;
    const chain = verdict && session.kind === 'record' ? this.part.consequences?.(session.index, verdict, seq) : null;
    if (chain?.length) return chain;
    return account?.mistakes.find((one) => one.seq === seq)?.sequels.map((one) => one.seq) ?? [];
  }

  /** The game with a mistake corrected. Moves that share the blame are corrected together, since no fewer would do. */
  corrected(line: MoveLine): ReplayedGame {
    const session: Session = this.session;
    const { part, account } = this;
    if (session.kind !== 'record' || part.correct === undefined || account === null) return this;
    const blamed = account.blame.map(({ seq }) => seq);
    const own = line.events.map(({ seq }) => seq);
    const isBlamed = own.some((seq) => blamed.includes(seq));
    const seqs = isBlamed ? [...blamed, ...own] : own;
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- An argument, which never changes.
    const record = part.correct(session.record, new Set(seqs), account);
    const correction = { played: this, line, count: isBlamed ? blamed.length : 1, from: Math.min(...seqs) };
    return new ReplayedGame(
      { ...session, record, index: part.index(record) },
      session.protocol.judge(record),
      correction,
    );
  }

  #mistakes({ log }: Track): readonly Violation[] {
    if (this.session.kind === 'own') return this.part.ownMistakes?.(this.session.log) ?? [];
    return (this.account?.mistakes ?? []).filter(({ by }) => log === null || by === log.seat);
  }

  /** A seat's turning points are its moves, its mistakes, and the moments at which it learns something. */
  #ownStops(track: Track, log: Perspective): readonly Stop[] {
    const { steps, words } = track;
    const { seat, seqs } = log;
    const moves = steps.acts.map((seq): Stop => ({ seq, words: (cast) => words(seq, cast) }));
    const learned = [...(this.part.learned?.(log) ?? [])].map(([value, count]): Stop => ({
      seq: seqs[count - 1] ?? 0,
      icon: 'eye',
      words: (cast) => m.tour_knows({ who: cast.label(seat), value }),
    }));
    const mistakes = this.#mistakes(track).map(mistakeStop);
    return [...mistakes, ...moves.filter(({ seq }) => !mistakes.some((one) => one.seq === seq)), ...learned].sort(
      (a, b) => a.seq - b.seq,
    );
  }

  /** A short game has its verdict before this returns. */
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

/** Gives each seat the name of the player who had it at that moment. */
function namedCastAt(account: Account, cast: NamedCast, { seq, moves = [] }: Pick<Stop, 'seq' | 'moves'>): NamedCast {
  const label: NamedCast['label'] = (by) =>
    moverOf(account, { cast }, by, moves.find(({ seat }) => seat === by)?.seq ?? seq).name;
  return Object.create(cast, { label: { value: label } }) as NamedCast;
}

const endingWords = (story: Story | null): string => (story ? m.dawn_sentence({ words: story.headline.words }) : '');

function trackOf(session: Session, as: Viewpoint): Track {
  if (session.kind === 'own')
    return trackOfOne(session.protocol, { ...session.log, seqs: session.log.events.map((_, i) => i + 1) });
  return as === 'all'
    ? trackOfAll(session.protocol, session.index)
    : trackOfOne(session.protocol, perspectiveOf(session.index, as));
}
