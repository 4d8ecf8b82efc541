/**
 * Which parts of a replay are on screen. A laptop shows the picture, the questions and the moves together. A smaller screen
 * has tabs for what appears beneath the picture, and one for the diagram.
 */
import { untrack } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import type { PictureMode } from '#shared/wire/debrief.ts';
import { SIDE_BY_SIDE_QUERY } from './Picture.svelte';
import type { ReplayReading } from './reading.svelte.ts';
import type { View } from './ViewTabs.svelte';

export const WIDE_QUERY = '(min-width: 62rem)';

/** The picture that the reader has chosen. The screen's caller keeps it, because a presenter shares theirs. */
interface ChosenPicture {
  readonly get: () => PictureMode;
  readonly set: (picture: PictureMode) => void;
}

export class ReplayLayout {
  readonly wide = new MediaQuery(WIDE_QUERY);
  readonly roomy = new MediaQuery(SIDE_BY_SIDE_QUERY);
  readonly printed = new MediaQuery('print');
  readonly #narrow = new MediaQuery('(max-width: 36rem)');
  readonly #low = new MediaQuery('(max-height: 500px)');
  /** Too short for the board above a tab. */
  readonly #short = new MediaQuery('(max-height: 52rem)');

  readonly #reading: ReplayReading;
  readonly #chosen: ChosenPicture;

  constructor(reading: ReplayReading, chosen: ChosenPicture) {
    this.#reading = reading;
    this.#chosen = chosen;
  }

  readonly isTabbed = $derived(!this.wide.current && !this.printed.current);
  /** A small screen has no room for the board above a tab, so it shows only the table of rounds, if the game has one. */
  readonly isSmall = $derived(this.isTabbed && (this.#narrow.current || this.#short.current));
  readonly isTable = $derived.by(() => this.isSmall && this.#reading.hasTable);
  readonly keepsPicture = $derived(!this.isSmall || this.isTable);
  readonly #isSideways = $derived(this.#low.current && !this.#narrow.current);

  readonly views = $derived.by((): readonly View[] => {
    const { game, whole, analyser, isLed } = this.#reading;
    const { isSmall, isTable, keepsPicture } = this;
    // On a phone that is held sideways, a player's desk would leave their table no room.
    if (whole === null) return !isSmall || (isTable && this.#isSideways) ? ['moves'] : ['board', 'moves'];
    const asks = analyser !== undefined || (!isLed && game.side === null && !!game.account?.mistakes.length);
    const all = [!keepsPicture && 'board', 'moves', asks && 'questions', isTable && 'letters', 'diagram'] as const;
    return all.filter((one) => one !== false);
  });

  /** The open tab, unless the picture is the diagram. Switching lines resets it to the first, where the change shows, unless the reader is making moves. */
  #tab = $derived.by((): View | undefined => {
    const { game, analysis } = this.#reading;
    const makesMoves = game.side === null ? game.isOpen : untrack(() => this.keepsPicture && analysis.isAsking);
    return makesMoves ? 'questions' : undefined;
  });

  readonly view = $derived.by((): View => {
    const { analysis } = this.#reading;
    if (analysis.letter ?? analysis.seat) return 'questions';
    const wanted = this.#chosen.get() === 'diagram' ? 'diagram' : this.#tab;
    return this.views.find((one) => one === wanted) ?? this.views[0] ?? 'board';
  });

  /** The open tab shows a panel, and not only a picture. */
  readonly hasPanel = $derived(this.isTabbed && this.view !== 'board' && this.view !== 'diagram');

  /** The chosen picture, as far as the screen has room for it. With tabs, the open one decides. */
  readonly picture = $derived.by((): PictureMode => {
    if (this.isTabbed) return this.view === 'diagram' ? 'diagram' : 'board';
    const chosen = this.#chosen.get();
    return chosen === 'both' && !this.roomy.current && !this.printed.current ? 'board' : chosen;
  });

  /** On the first tab, a mistake's correction is one press away. */
  readonly offersCorrection = $derived.by(() => {
    const { game, position, whole, isLed } = this.#reading;
    const isOnFirstTab = this.view === this.views[0];
    return isOnFirstTab && !isLed && whole !== null && game.side === null && position.line?.fault !== undefined;
  });

  openTab(to: View): void {
    const { game, analysis } = this.#reading;
    if (to === 'diagram') this.#chosen.set(to);
    else this.#leaveDiagramFor(to);
    analysis.letter = null;
    analysis.seat = null;
    // A side line has no questions of its own, so it goes straight to the moves that can be made.
    analysis.isAsking = to === 'questions' && (game.side !== null || game.isOpen);
  }

  showDiagram(): void {
    if (this.isTabbed) this.openTab('diagram');
    else if (this.picture === 'board') this.#chosen.set('diagram');
  }

  toggleOtherMoves(): void {
    const { analysis, isAsking } = this.#reading;
    analysis.isAsking = !isAsking || analysis.letter !== null;
    this.#leaveDiagramFor('questions');
    analysis.letter = null;
  }

  #leaveDiagramFor(to: View): void {
    this.#tab = to;
    if (this.isTabbed && this.#chosen.get() === 'diagram') this.#chosen.set('board');
  }
}
