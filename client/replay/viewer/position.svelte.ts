/** The game's state at the playhead, from one viewpoint. The board, the caption, the list and the controls all read it. */
import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
import { m } from '#messages';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import type { ReplayedGame } from './game.svelte.ts';
import { lineIndexAt, seqOfLine } from './moves.ts';
import type { Viewpoint } from './track.ts';
import { sentences } from '../../ui/words/text.ts';

interface Source {
  readonly game: ReplayedGame;
  readonly as: Viewpoint;
  readonly cast: NamedCast;
}

export class ReplayPosition {
  readonly #read: () => Source;

  constructor(read: () => Source) {
    this.#read = read;
  }

  readonly #source = $derived.by(() => this.#read());
  readonly game = $derived(this.#source.game);
  readonly head = $derived(this.game.head);
  readonly as = $derived(this.#source.as);

  readonly summary = $derived(this.game.summary(this.#source.cast));
  readonly track = $derived(this.game.track(this.as));
  readonly stops = $derived(this.game.stops(this.as));
  readonly lines = $derived(this.game.lines(this.as));
  readonly halts = $derived(this.stops.map(({ seq }) => seq).filter((seq, i, all) => seq !== all[i - 1]));

  /** The latest event in this viewpoint's track. One player's track leaves out the events that they can't see. */
  readonly seq = $derived(this.track.seqs[countUpTo(this.track.seqs, this.head.seq) - 1] ?? 0);
  readonly last = $derived(this.track.seqs.at(-1) ?? 0);
  /** The number of the current move. `moves` is that of the game's last. */
  readonly move = $derived(lineIndexAt(this.lines, this.head.seq));
  readonly moves = $derived(this.lines.length - 1);
  /** Whether the playhead is in the vanguard's part of the game, before the players take the seats. */
  readonly isYesterday = $derived(this.track.vanguard > 0 && this.seq <= this.track.vanguard);

  /** The event that the caption describes. During playback, it stays on the last turning point until the next is reached. */
  readonly #told = $derived.by(() => {
    const { head, halts, seq } = this;
    return head.playing ? (halts[countUpTo(halts, seq) - 1] ?? seq) : seq;
  });

  /** The line of the move list that the caption describes. Null between two lines. */
  readonly line = $derived.by(() => {
    const line = this.lines[lineIndexAt(this.lines, this.#told)];
    return line !== undefined && this.#told <= line.last ? line : null;
  });

  /** The turning points that the caption describes. */
  readonly here = $derived(this.line?.stops.filter(({ seq }) => seq <= this.#told) ?? []);

  readonly caption = $derived.by(() => {
    const { game, as, cast } = this.#source;
    const { here, line } = this;
    // A seat's ordinary move is worded as in the move list, where letters that are sent together are one move.
    if (here.some(({ icon }) => icon !== undefined || this.track.log === null))
      return sentences(here.map((stop) => cast.sentence(stop.words(cast))));
    if (this.#told === 0) return m.replay_before();
    return line === null ? cast.sentence(this.track.words(this.#told, cast)) : game.words(line, as, cast);
  });

  /** Where the playhead goes to show a move, or the nearest one that there is. */
  seqOf(move: number): number {
    const line = this.lines[Math.min(Math.max(0, move), this.moves)];
    return line === undefined ? 0 : seqOfLine(line);
  }

  /** Where the playhead goes to show the move in which an event happened. */
  seqOfMoveAt(seq: number): number {
    return this.seqOf(lineIndexAt(this.lines, seq));
  }

  step(by: number): void {
    this.head.go(this.seqOf(this.move + by));
  }
}
