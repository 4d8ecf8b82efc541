/** A game as played, its side lines, and which of them is on screen. The game as played never changes. */
import type { Component } from 'svelte';
import type { RecordEvent, SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { sharedBy, sideLineOf, type Action, type SideLine } from '#shared/engine/replay/side-line.ts';
import { endOfMove } from '#shared/engine/replay/steps.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';
import { m } from '#messages';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import type { ReplayedGame } from './game.svelte.ts';
import type { RoadLetter } from './letters-on-roads.ts';
import { divergenceOf, seqOfLine, type MoveLine } from './moves.ts';
import type { Playhead } from './playhead.svelte.ts';
import type { ReplayPosition } from './position.svelte.ts';
import { sideLineQuestion } from './questions.ts';
import { playWhatIf, type WhatIfEngine } from './suggester.ts';

/** Plays a protocol's side lines. It includes the engine, so it loads only after the picture is shown. */
export interface SideLineAnalyser extends WhatIfEngine {
  /** Lists every move that can be made at the playhead. */
  readonly moves: () => Promise<{ readonly default: Component<{ analysis: GameAnalysis; position: ReplayPosition }> }>;
}

interface Snapshot {
  readonly lines: readonly ReplayedGame[];
  readonly game: ReplayedGame;
  readonly seq: number;
}

/** Another line, and the place where it diverges from the one on screen. */
interface Branch {
  readonly game: ReplayedGame;
  /** The last event that they share. */
  readonly after: number;
  /** Its first move from there. */
  readonly move: MoveLine;
}

const eventsOf = ({ session }: ReplayedGame): readonly RecordEvent[] =>
  session.kind === 'record' ? session.record.events : [];

const beginsWith = (game: ReplayedGame, start: ReplayedGame): boolean =>
  sharedBy(eventsOf(start), eventsOf(game)) === eventsOf(start).length;

export class GameAnalysis {
  readonly played: ReplayedGame;
  /** Undefined if no move can be made in this game. */
  readonly analyser: Lazy<SideLineAnalyser> | undefined;
  /** Nothing was played, so there are only side lines. */
  readonly isEmptyBoard: boolean;
  /** The game or line on screen. The playhead of the game as played stays where it was, since others may be following it. */
  game: ReplayedGame;
  lines = $state.raw<readonly ReplayedGame[]>([]);
  isAsking = $state(false);
  /** For a lecture: nothing after the playhead is shown. */
  hidesFuture = $state(false);
  /** The seat for which the reader is composing a move. */
  seat = $state<Seat | null>(null);
  /** The letter that the reader has selected. Moving the playhead clears it. */
  letter = $derived.by((): RoadLetter | null => (void this.head.seq, null));
  error = $state.raw<(() => string) | null>(null);
  /** Called with each change that the reader makes to the lines. */
  onchange?: (before: readonly ReplayedGame[], after: readonly ReplayedGame[]) => void;
  #history = $state.raw<readonly Snapshot[]>([]);

  constructor(played: ReplayedGame, analyser?: Lazy<SideLineAnalyser>) {
    this.played = played;
    this.game = $state.raw(played);
    this.analyser = played.session.kind === 'record' && !played.followsPlan ? analyser : undefined;
    this.isEmptyBoard = played.session.kind === 'record' && played.isOpen;
    this.isAsking = this.isEmptyBoard;
  }

  get head(): Playhead {
    return this.game.head;
  }

  /** The event after which a new move is inserted. It is never between the letters of one move. */
  get seq(): number {
    const { session } = this.game;
    return session.kind === 'record' ? endOfMove(session.index, this.head.seq) : this.head.seq;
  }

  /** False in the middle of a side line, where undoing would remove a move that isn't on screen. */
  get canUndo(): boolean {
    const { game, head } = this;
    if (game.side === null) return this.#history.length > 0;
    return !game.side.line.corrects && head.seq >= (game.lines('all').at(-1)?.first ?? 0);
  }

  readonly branches: readonly Branch[] = $derived.by(() =>
    [this.played, ...this.lines].flatMap((game) => {
      const parting = game === this.game ? null : divergenceOf(game.lines('all'), this.game.lines('all'));
      return parting === null ? [] : [{ game, ...parting }];
    }),
  );

  show(game: ReplayedGame, seq: number): void {
    if (game !== this.game) {
      this.head.pause();
      game.head.speed = this.head.speed;
      this.game = game;
    }
    this.head.go(seq);
    this.seat = null;
    this.letter = null;
    this.error = null;
  }

  nameOf(game: ReplayedGame, cast: NamedCast): string {
    if (game.side === null) return m.why_as_played();
    return this.isEmptyBoard
      ? m.line_board_name({ number: this.lines.indexOf(game) + 1 })
      : sideLineQuestion(game.side, cast);
  }

  /** Shows another line: at the same moment if both share it, at its end if the playhead is at the end, else where they diverge. */
  switchTo(game: ReplayedGame): void {
    const branch = this.branches.find((one) => one.game === game);
    const { seq, last } = this.head;
    if (branch === undefined || seq <= branch.after) this.show(game, seq);
    else this.show(game, seq === last && !this.hidesFuture ? Infinity : seqOfLine(branch.move));
  }

  /** Returns to where the reader left the game as played. On an empty board, it shows the first line instead. */
  leave(): void {
    const [first] = this.isEmptyBoard ? this.lines : [];
    this.show(first ?? this.played, first ? Infinity : this.played.head.seq);
  }

  /** Replaces the lines with ones that were made earlier, and clears the undo history. */
  adopt(lines: readonly ReplayedGame[]): void {
    this.lines = lines;
    this.#history = [];
  }

  /** Adopts the lines, and shows `game` if it is one of them. */
  restore(lines: readonly ReplayedGame[], game?: ReplayedGame): void {
    this.adopt(lines);
    if (!game?.side) return this.leave();
    this.show(game, Infinity);
    this.played.head.go(this.branches.find((one) => one.game === this.played)?.move.first ?? 0);
  }

  /** Makes one move, and leaves the line open. */
  play(action: Action, after = this.seq): Promise<void> {
    this.isAsking = action.type !== 'finish' || this.isEmptyBoard;
    return this.#playWith((engine, record) => engine.playOn(record, after, action), action.type !== 'finish', 'end');
  }

  /** Plays one different action, and then lets correct players finish the game. */
  ask(action: Action): Promise<void> {
    const { seq } = this;
    return this.#playWith((engine, record) => playWhatIf(engine, record, seq, action), true, 'change');
  }

  finish(): Promise<void> {
    const like = { events: eventsOf(this.played), from: this.game.side?.line.from ?? 0 };
    return this.play({ type: 'finish', like }, Infinity);
  }

  /**
   * Adds a line and shows it. If it continues the line on screen, it replaces that one. If an existing line already
   * begins with the same moves, that line is shown instead.
   */
  add(line: SideLine, at: 'change' | 'end' = 'change'): void {
    const made = this.played.along(line);
    if (made === null) {
      this.error = m.line_failed;
      return;
    }
    this.#remember();
    const { game, lines } = this;
    const known = [game, ...lines].find((one) => one.side !== null && beginsWith(one, made));
    const goesOn = game.side !== null && beginsWith(made, game);
    if (known === undefined) this.#change(goesOn ? lines.map((one) => (one === game ? made : one)) : [...lines, made]);
    const move =
      (at === 'change' && divergenceOf(made.lines('all'), game.lines('all'))?.move) || made.lines('all').at(-1);
    this.show(known ?? made, move ? seqOfLine(move) : 0);
  }

  remove(unwanted: readonly ReplayedGame[]): void {
    this.#remember();
    this.#change(this.lines.filter((one) => !unwanted.includes(one)));
    this.leave();
  }

  undo(): void {
    if (!this.canUndo) return;
    const before = this.#history.at(-1) ?? this.#withoutLastMove();
    if (before === null) return;
    this.#history = this.#history.slice(0, -1);
    this.#change(before.lines);
    this.show(before.game, before.seq);
  }

  /** Works out an undo when there is no history, as after a reload. The events of one action all have the same time. */
  #withoutLastMove(): Snapshot | null {
    const { game, played } = this;
    if (game.side === null) return null;
    const { from, events } = game.side.line;
    const earlier = events.filter(({ at }) => at !== events.at(-1)?.at);
    const shorter = earlier.length === 0 ? null : played.along({ from, events: earlier });
    const others = this.lines.filter((one) => one !== game);
    const known = shorter === null ? played : others.find((one) => beginsWith(one, shorter));
    const seq = from + earlier.length;
    if (known !== undefined || shorter === null) return { lines: others, game: known ?? played, seq };
    return { lines: this.lines.map((one) => (one === game ? shorter : one)), game: shorter, seq };
  }

  #remember(): void {
    this.#history = [...this.#history, { lines: this.lines, game: this.game, seq: this.head.seq }];
  }

  #change(lines: readonly ReplayedGame[]): void {
    this.onchange?.(this.lines, lines);
    this.lines = lines;
  }

  async #playWith(
    play: (engine: SideLineAnalyser, record: SessionRecord) => ReturnType<SideLineAnalyser['playOn']>,
    isChange: boolean,
    at: 'change' | 'end',
  ): Promise<void> {
    const { game, analyser } = this;
    const played = this.played.session;
    if (analyser === undefined || game.session.kind !== 'record' || played.kind !== 'record') return;
    const engine = analyser.value ?? (await analyser.load().catch(() => null));
    if (game !== this.game) return;
    const events = engine === null ? m.part_lost : play(engine, game.session.record);
    if (typeof events === 'function') {
      this.error = events;
      return;
    }
    const line = sideLineOf(played.record, events);
    const before = game.side?.line;
    const keepsChange = before !== undefined && sharedBy(eventsOf(game), events) >= (game.firstChange?.first ?? 0);
    const more = keepsChange && !this.isEmptyBoard && (isChange || before.more);
    this.add(more ? { ...line, more } : line, at);
  }
}
