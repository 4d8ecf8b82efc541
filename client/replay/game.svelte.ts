/** A finished game as the player shows it: its account, and its events and turning points from each viewpoint. */
import type { PlayerHeader, Setting } from '../../shared/game/header.ts';
import { isProposer } from '../../shared/game/seats.ts';
import type { Verdict } from '../../shared/game/verdict.ts';
import type { Account } from '../../shared/replay/account.ts';
import { perspectiveOf, type Perspective } from '../../shared/replay/perspective.ts';
import { m } from '../i18n/generated/messages.js';
import { judgeInWorker } from '../judge/judge-in-worker.ts';
import type { NamedCast } from '../words/named-cast.ts';
import type { FullSession, Session } from './open-session.ts';
import { followsPlan, replayFor } from './plan-game.ts';
import { mistakeStop, type ReplayPart, type Stop } from './replay-part.ts';
import type { Story } from './story.ts';
import { trackOfAll, trackOfOne, type Track, type Viewpoint } from './track.ts';
import { moverOf } from './voice.ts';

const judge = judgeInWorker();
/** Up to this many events, judging takes less time than fetching and starting the worker. */
const JUDGED_IN_PAGE = 10_000;

async function verdictOn({ protocol, record, text }: FullSession): Promise<Verdict | null> {
  if (record.events.length <= JUDGED_IN_PAGE) return protocol.judge(record);
  const judged = await judge(text);
  return judged.ok ? judged.verdict : null;
}

export class ReplayedGame<S extends Session = Session> {
  readonly session: S;
  readonly setting: Setting;
  readonly part: ReplayPart;
  /** The game comes from a puzzle or the workshop, so the referee's rules don't apply. */
  readonly followsPlan: boolean;
  /** Null until the record is judged. A player's own log is never judged here. */
  verdict = $state.raw<Verdict | null>(null);
  failed = $state(false);
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- A cache, whose entries never change.
  readonly #tracks = new Map<Viewpoint, Track>();
  #account: Account | null = null;

  /** `verdict`: the caller has it already. */
  constructor(session: S, verdict?: Verdict) {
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
      reason: (cast) => (this.followsPlan ? (this.story(cast)?.cause[0] ?? null) : null),
    };
    return [...stops, ending];
  }

  /** Null until the game is judged. */
  story(cast: NamedCast): Story | null {
    const plain = cast.isPlain?.(this.setting as PlayerHeader) === true;
    return this.account && this.part.story(this.account, { cast, plain });
  }

  /** A seat's turning points are its moves, its mistakes, and the moments at which it learns something. */
  #ownStops({ steps, words }: Track, log: Perspective): readonly Stop[] {
    const { seat, seqs } = log;
    const moves = steps.acts.map((seq): Stop => ({ seq, words: (cast) => words(seq, cast) }));
    const learned = [...(this.part.learned?.(log) ?? [])].map(([value, count]): Stop => ({
      seq: seqs[count - 1] ?? 0,
      icon: 'eye',
      words: (cast) => m.tour_knows({ who: cast.label(seat), value }),
    }));
    const mistakes = (this.account?.mistakes ?? []).filter(({ by }) => by === seat).map(mistakeStop);
    return [...mistakes, ...moves.filter(({ seq }) => !mistakes.some((one) => one.seq === seq)), ...learned].sort(
      (a, b) => a.seq - b.seq,
    );
  }

  async #judge(session: FullSession): Promise<void> {
    this.verdict = await verdictOn(session).catch(() => null);
    this.failed = this.verdict === null;
  }
}

/** Gives each seat the name of the player who had it at that moment. */
function namedCastAt(account: Account, cast: NamedCast, { seq, moves = [] }: Stop): NamedCast {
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
