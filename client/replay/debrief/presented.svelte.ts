/** A replay that a debrief's cursor moves: the presenter's, a follower's or the projector's. */
import { isSideLine } from '#shared/engine/replay/side-line.ts';
import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
import {
  LONGEST_PACKED_LINE,
  type DebriefCursor,
  type DebriefPosition,
  type PictureMode,
} from '#shared/wire/debrief.ts';
import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
import { viewerProtocol } from '../../protocol.ts';
import { packFragment, unpackFragment } from '../library/packing.ts';
import { GameAnalysis } from '../viewer/analysis.svelte.ts';
import { ReplayedGame } from '../viewer/game.svelte.ts';
import { sessionSeats, type FullSession } from '../viewer/open-session.ts';
import { isSameLine } from '../viewer/own-lines.ts';
import type { Viewpoint } from '../viewer/track.ts';

const positionIn = ({ head }: ReplayedGame): DebriefPosition => ({ seq: head.seq, at: Math.round(head.moment) });

/** Must be constructed during component initialisation. */
export class PresentedReplay {
  readonly analysis: GameAnalysis;
  as = $state<Viewpoint>('all');
  picture: PictureMode;
  readonly #session: FullSession;
  /** The last side line that a cursor brought. `game` is null if it doesn't fit the game. */
  #received: { readonly packed: string; readonly game: ReplayedGame | null } | null = null;
  /** The presenter's side line, if it isn't one of the reader's own. It is listed with those until another replaces it. */
  #borrowed: ReplayedGame | null = null;

  /** `picture` is shown until a cursor names one. */
  constructor(session: FullSession, picture: PictureMode) {
    const played = new ReplayedGame(session);
    this.#session = session;
    this.analysis = new GameAnalysis(played, viewerProtocol().replay?.analyser?.(played.setting));
    this.picture = $state(picture);
  }

  /** The side line on screen. Undefined for the game as played, and for a line that is too long to send. */
  readonly #packed = $derived.by(() => {
    const { game } = this.analysis;
    if (game.side === null) return undefined;
    if (game === this.#received?.game) return this.#received.packed;
    const packed = packFragment(game.side.line);
    return packed !== null && packed.length <= LONGEST_PACKED_LINE ? packed : undefined;
  });

  get isLineTooLong(): boolean {
    return this.analysis.game.side !== null && this.#packed === undefined;
  }

  /** The cursor that makes other screens show what this one does. */
  get cursor(): DebriefCursor {
    const { played, game, hidesFuture } = this.analysis;
    const packed = this.#packed;
    const cursor = {
      session: this.#session.record.header.id,
      ...positionIn(played),
      eyes: this.as,
      picture: this.picture,
    };
    if (packed === undefined) return cursor;
    return { ...cursor, line: { packed, ...positionIn(game), ...(hidesFuture && { hidesFuture }) } };
  }

  /** A side line that can't be read leaves the game as played on screen. */
  show(cursor: DebriefCursor | null): void {
    if (cursor === null) return;
    const { analysis } = this;
    const { line } = cursor;
    const side = line && this.#gameAlong(line.packed);
    analysis.show(side ?? analysis.played, 0);
    analysis.played.head.seek(cursor.seq, cursor.at);
    if (side) {
      side.head.seek(line.seq, line.at);
      analysis.hidesFuture = line.hidesFuture === true;
    }
    this.as = sessionSeats(this.#session).find((seat) => seat === cursor.eyes) ?? 'all';
    this.picture = cursor.picture ?? this.picture;
  }

  /** Keeps giving the debrief the positions at which a clicker pauses, once the game or line on screen is judged. */
  reportHalts(debrief: DebriefFollower): void {
    $effect(() => {
      const { game } = this.analysis;
      if (game.session.kind !== 'record' || (game.verdict === null && !game.failed)) return;
      const { index } = game.session;
      const seqs = game.stops('all').flatMap(({ seq }, i, all) => (seq === all[i - 1]?.seq ? [] : [seq]));
      const positions = seqs.map((seq) => ({ seq, at: index.events[countUpTo(index.seqs, seq) - 1]?.at ?? 0 }));
      debrief.halts = { session: this.#session.record.header.id, line: this.#packed, positions };
    });
  }

  /** Reads and judges a side line only once, however often the cursor moves within it. */
  #gameAlong(packed: string): ReplayedGame | null {
    const { analysis } = this;
    if (this.#received?.packed === packed) return this.#received.game;
    const unpacked = unpackFragment(packed);
    const line = unpacked.ok && isSideLine(unpacked.value) ? unpacked.value : null;
    const own = analysis.lines.filter((one) => one !== this.#borrowed);
    const known = own.find(({ side }) => line && side && isSameLine(side.line, line));
    this.#borrowed = known || line === null ? null : analysis.played.along(line);
    analysis.adopt(this.#borrowed === null ? own : [...own, this.#borrowed]);
    this.#received = { packed, game: known ?? this.#borrowed };
    return this.#received.game;
  }
}
