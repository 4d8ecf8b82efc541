/** What a replay's reader may see and do at the playhead. It depends on their viewpoint, and on whether they follow a presenter. */
import { viewerProtocol } from '../../protocol.ts';
import { useCast } from '../../ui/parts/cast.ts';
import type { ShownGame } from '../library/on-screen.ts';
import type { GameAnalysis } from './analysis.svelte.ts';
import { sideLinesOf } from './own-lines.ts';
import { ReplayPosition } from './position.svelte.ts';
import type { Viewpoint } from './track.ts';

interface Reader {
  readonly as: () => Viewpoint;
  readonly followsPresenter: () => boolean;
}

export class ReplayReading {
  readonly analysis: GameAnalysis;
  readonly position: ReplayPosition;
  readonly #reader: Reader;
  readonly #cast = useCast();
  readonly #replay = viewerProtocol().replay;

  /** Create it during component initialisation, after the cast has been provided. */
  constructor(analysis: GameAnalysis, reader: Reader) {
    this.analysis = analysis;
    this.#reader = reader;
    this.position = new ReplayPosition(() => ({ game: this.game, as: reader.as(), cast: this.#cast }));
  }

  /** The game as played, or the side line on screen. */
  readonly game = $derived.by(() => this.analysis.game);
  readonly isLed = $derived.by(() => this.#reader.followsPresenter());
  /** Nothing after the playhead is shown. */
  readonly isVeiled = $derived.by(() => this.isLed || this.analysis.hidesFuture);
  readonly isResultWithheld = $derived.by(() => this.isVeiled && this.position.move < this.position.moves);

  /** The whole game. Null while the reader sees it as one seat did. */
  readonly whole = $derived.by(() => {
    const { session } = this.game;
    return session.kind === 'record' && this.position.track.log === null ? session : null;
  });
  readonly hasVerdict = $derived(this.whole !== null && !this.isResultWithheld && this.game.verdict !== null);

  /** Undefined unless the reader may open side lines. */
  readonly analyser = $derived.by(() => (this.isLed || this.whole === null ? undefined : this.analysis.analyser));
  /** The reader has asked for the other moves that could be made here. */
  readonly isAsking = $derived.by(() => this.analyser !== undefined && this.analysis.isAsking);

  /** Loads the panel of pseudocode, if this game has one. */
  readonly facts = $derived(
    this.whole === null || this.game.followsPlan || this.game.isPlain(this.#cast) ? undefined : this.#replay?.facts,
  );
  readonly hasTable = $derived(this.#replay?.Table !== undefined && !this.game.isPlain(this.#cast));

  /** What a download or a link would hold. Null for a reader who has only their own log. */
  get shownGame(): ShownGame | null {
    const { played, lines, head, hidesFuture } = this.analysis;
    const { session, side } = this.game;
    if (played.session.kind !== 'record' || session.kind !== 'record') return null;
    return {
      played: played.session.record,
      lines: sideLinesOf(lines),
      line: side?.line ?? null,
      record: session.record,
      seq: head.seq,
      as: this.#reader.as(),
      hidesFuture,
    };
  }
}
