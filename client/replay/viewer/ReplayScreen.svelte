<script lang="ts" module>
  import { MediaQuery } from 'svelte/reactivity';
  import { PICTURE_MODES, type PictureMode } from '#shared/wire/debrief.ts';
  import { recall, remember } from '../../platform/browser/storage.ts';

  const WIDE_QUERY = '(min-width: 62rem)';

  /** The picture that the reader last chose. A screen with tabs opens on its first tab instead. */
  export function firstPicture(): PictureMode {
    const last = matchMedia(WIDE_QUERY).matches ? recall('replay-picture') : null;
    return PICTURE_MODES.find((one) => one === last) ?? 'board';
  }
</script>

<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import { pseudocode } from '../../platform/browser/pseudocode.svelte.ts';
  import { m } from '#messages';
  import { useCast, provideCast } from '../../ui/parts/cast.ts';
  import { provideEventNamer, provideGoToEvent } from '../../ui/parts/event-target.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Later from '../../ui/parts/Later.svelte';
  import Soon from '../../ui/parts/Soon.svelte';
  import { viewerProtocol } from '../../protocol.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { provideShownGame } from '../library/on-screen.ts';
  import { GameAnalysis } from './analysis.svelte.ts';
  import Commentary from './Commentary.svelte';
  import Controls from './Controls.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import KeyList from './KeyList.svelte';
  import { runShortcut, shortcutOf } from './keys.ts';
  import MoveList from './MoveList.svelte';
  import type { BlockedMove } from '#shared/class/marks/blocked-moves.ts';
  import { syncOwnLines, sideLinesOf } from './own-lines.ts';
  import Picture, { SIDE_BY_SIDE_QUERY } from './Picture.svelte';
  import PicturePicker from './PicturePicker.svelte';
  import { ReplayPosition } from './position.svelte.ts';
  import PositionBoard from './PositionBoard.svelte';
  import Questions from './Questions.svelte';
  import ReplayMenu from './ReplayMenu.svelte';
  import ResultLine from './ResultLine.svelte';
  import { swipe } from './swipe.ts';
  import { syncAddress } from './sync-address.svelte.ts';
  import type { Viewpoint } from './track.ts';
  import VerdictPanel from './VerdictPanel.svelte';
  import ViewTabs, { type View } from './ViewTabs.svelte';

  /**
   * One screen for studying a game and its side lines. A laptop shows the picture, the questions and the moves together. A
   * smaller screen has tabs for what appears beneath the picture, and one for the diagram.
   */
  interface Props {
    /** The game as played. It never changes: another game gets a new instance of this component. */
    game: ReplayedGame;
    /** The game's analysis, from a caller that moves or watches the screen. It never changes either. */
    analysis?: GameAnalysis;
    as?: Viewpoint;
    picture?: PictureMode;
    /** The players' names, if the viewer may know them. */
    names?: Names;
    /** The moves that the referee blocked. Only the teaching team sees them. */
    blocked?: readonly BlockedMove[] | undefined;
    /** The name of an exported picture. */
    name?: string;
    /** The library's id for the game, or for its night. */
    stored?: string | null;
    /** Keeps the side lines and the position in the URL. */
    addressed?: boolean;
    /** For a viewer who can follow a presenter. A follower sees the events up to this moment, and no later ones. */
    presenter?: { readonly follows: boolean; readonly onrejoin: () => void };
    /** Buttons that leave the replay. A phone shows only their icons. */
    exits?: Snippet;
    /** The share button and the menu's actions. A debrief has neither: its class may not have released the game. */
    share?: Snippet;
    actions?: Snippet;
  }
  let {
    game: played,
    analysis: given,
    as = $bindable('all'),
    picture = $bindable(firstPicture()),
    names = new Map(),
    blocked = [],
    name = '',
    stored = null,
    addressed = false,
    presenter,
    exits,
    share,
    actions,
  }: Props = $props();

  const { replay } = viewerProtocol();
  const analysis = untrack(() => given ?? new GameAnalysis(played, replay?.analyser?.(played.setting)));
  const { game, head } = $derived(analysis);
  untrack(() => syncOwnLines(analysis, !addressed));
  // svelte-ignore state_referenced_locally
  const address = addressed
    ? syncAddress(
        analysis,
        () => as,
        (to) => (as = to),
      )
    : null;

  provideCast(
    () => played.setting,
    () => names,
  );
  provideShownGame(() => {
    const original = played.session;
    const { session, side } = game;
    if (original.kind !== 'record' || session.kind !== 'record') return null;
    return {
      played: original.record,
      lines: sideLinesOf(analysis.lines),
      line: side?.line ?? null,
      record: session.record,
      seq: head.seq,
      as,
      hidesFuture: analysis.hidesFuture,
    };
  });
  const cast = useCast();
  const wide = new MediaQuery(WIDE_QUERY);
  const roomy = new MediaQuery(SIDE_BY_SIDE_QUERY);
  const narrow = new MediaQuery('(max-width: 36rem)');
  const low = new MediaQuery('(max-height: 500px)');
  /** Too short for the board above a tab. */
  const short = new MediaQuery('(max-height: 52rem)');
  const printed = new MediaQuery('print');
  const isTabbed = $derived(!wide.current && !printed.current);

  const led = $derived(presenter?.follows === true);
  const veiled = $derived(led || analysis.hidesFuture);
  const position = new ReplayPosition(() => ({ game, as, cast }));
  const withheld = $derived(veiled && position.move < position.moves);
  provideEventNamer((seq) => game.momentWords(seq));
  const whole = $derived(game.session.kind === 'record' && position.track.log === null ? game.session : null);
  const analyser = $derived(led || whole === null ? undefined : analysis.analyser);
  const asking = $derived(analyser !== undefined && analysis.isAsking);

  const shown = $derived(picture === 'both' && !roomy.current && !printed.current ? 'board' : picture);
  const facts = $derived(whole === null || game.followsPlan || game.isPlain(cast) ? undefined : replay?.facts);
  const isJudged = $derived(whole !== null && !withheld && game.verdict !== null);
  let dialog = $state<'keys' | 'verdict' | null>(null);
  let exports = $state(false);
  let commentary = $state<{ run: (act: () => unknown) => Promise<void> }>();

  /** A small screen has no room for the board above a tab, so it shows only the table of rounds, if the game has one. */
  const isSmall = $derived(isTabbed && (narrow.current || short.current));
  const isTable = $derived(isSmall && !!replay?.Table && !game.isPlain(cast));
  const isSideways = $derived(low.current && !narrow.current);
  const keepsPicture = $derived(!isSmall || isTable);
  const views = $derived.by((): readonly View[] => {
    // On a phone that is held sideways, a player's desk would leave their table no room.
    if (whole === null) return !isSmall || (isTable && isSideways) ? ['moves'] : ['board', 'moves'];
    const asks = analyser !== undefined || (!led && game.side === null && !!game.account?.mistakes.length);
    const all = [!keepsPicture && 'board', 'moves', asks && 'questions', isTable && 'letters', 'diagram'] as const;
    return all.filter((one) => one !== false);
  });
  /** The open tab, unless the picture is the diagram. Switching lines resets it to the first, where the change shows, unless the reader is making moves. */
  let tab = $derived.by((): View | undefined => {
    const makesMoves = game.side === null ? game.isOpen : untrack(() => keepsPicture && analysis.isAsking);
    return makesMoves ? 'questions' : undefined;
  });
  const view = $derived.by((): View => {
    if (analysis.letter ?? analysis.seat) return 'questions';
    const wanted = picture === 'diagram' ? picture : tab;
    return views.find((one) => one === wanted) ?? views[0] ?? 'board';
  });
  const hasPanel = $derived(isTabbed && view !== 'board' && view !== 'diagram');
  /** On the first tab, a mistake's correction is one press away. */
  const offersCorrection = $derived(
    view === views[0] && !led && whole !== null && game.side === null && position.line?.fault !== undefined,
  );

  provideGoToEvent((seq) => {
    dialog = null;
    head.go(seq);
  });

  const swiped = swipe((by) => position.step(by));

  function show(one: PictureMode): void {
    picture = one;
    remember('replay-picture', one);
  }

  function leaveDiagramFor(to: View): void {
    tab = to;
    if (isTabbed && picture === 'diagram') picture = 'board';
  }

  function openTab(to: View): void {
    if (to === 'diagram') picture = to;
    else leaveDiagramFor(to);
    analysis.letter = null;
    analysis.seat = null;
    // A side line has no questions of its own, so it goes straight to the moves that can be made.
    analysis.isAsking = to === 'questions' && (game.side !== null || game.isOpen);
  }

  function openExport(): void {
    if (isTabbed) openTab('diagram');
    else if (shown === 'board') picture = 'diagram';
    head.pause();
    exports = true;
  }

  function ask(): void {
    analysis.isAsking = !asking || analysis.letter !== null;
    leaveDiagramFor('questions');
    analysis.letter = null;
  }

  function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event, true);
    if (shortcut === null) return;
    event.preventDefault();
    if (shortcut.type === 'keys') dialog = 'keys';
    else if (shortcut.type === 'rejoin') presenter?.onrejoin();
    else if (shortcut.type === 'ask') ask();
    else if (shortcut.type !== 'undo') runShortcut(shortcut, position);
    else if (!led) analysis.undo();
  }
</script>

<svelte:window onkeydown={press} />

{#snippet items()}
  {@render actions?.()}
  {#if replay?.PlayLive && !played.followsPlan}<replay.PlayLive session={played.session} id={stored} />{/if}
{/snippet}

{#snippet picker()}<PicturePicker bind:shown={() => shown, show} roomy={roomy.current} />{/snippet}

{#snippet questions()}
  {#if !led}<Questions {position} {analysis} run={(act) => void commentary?.run(act)} />{/if}
  {#if analyser !== undefined && !analysis.isEmptyBoard}
    <button class="button plain other" aria-expanded={asking} onclick={ask}>{m.line_other()}</button>
  {/if}
{/snippet}

{#snippet correction()}
  <Questions {position} {analysis} run={(act) => void commentary?.run(act)} isFirstOnly />
{/snippet}

{#snippet otherMoves(engine: NonNullable<typeof analyser>)}
  <section class="panel screen-only" aria-label={m.line_other()}>
    <Later part={async () => (await engine.load()).moves()}>
      {#snippet children(WhatIf)}<WhatIf {analysis} {position} />{/snippet}
    </Later>
  </section>
{/snippet}

{#snippet moves()}
  {#if analyser !== undefined && asking}
    {@render otherMoves(analyser)}
  {:else if facts !== undefined && whole !== null && pseudocode.shown}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <section class="panel screen-only" aria-label={m.replay_pseudocode()} tabindex="0">
      <Later part={facts}>
        {#snippet children(Facts)}<Facts index={whole.index} seq={head.seq} />{/snippet}
      </Later>
    </section>
  {/if}
  <div class="moves">
    <Soon now={printed.current}><MoveList {position} {analysis} {blocked} led={veiled} /></Soon>
  </div>
{/snippet}

{#snippet panel()}
  {#if !isTabbed || view === 'moves'}
    {@render moves()}
  {:else if view === 'letters'}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <section class="panel" aria-label={m.replay_show_letters()} tabindex="0">
      <PositionBoard {position} only="letters" analysis={analyser && analysis} />
    </section>
  {:else if analyser !== undefined && asking && analysis.letter === null}
    {@render otherMoves(analyser)}
  {:else}
    <div class="asked" role="group" aria-label={m.line_ask()}>
      {@render questions()}
      {#if analyser === undefined && !position.line?.fault}<p class="muted">{m.line_no_question()}</p>{/if}
    </div>
  {/if}
{/snippet}

{#if address?.isReading}
  <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
{:else}
  <div
    class={[
      'desk',
      {
        sideline: game.side !== null && !analysis.isEmptyBoard,
        split: hasPanel && keepsPicture,
        replaced: hasPanel && !keepsPicture,
        dense: isSmall,
        questioned: view === 'questions',
        working: hasPanel && (asking || (view === 'moves' && facts !== undefined && pseudocode.shown)),
      },
    ]}
    role="group"
    aria-label={m.replay_stage()}
    {@attach measureTop}
  >
    <div class="result row-2">
      <ResultLine {position} {withheld} tellsAnswer={!analysis.hidesFuture} isEmptyBoard={analysis.isEmptyBoard} />
      {@render exits?.()}
      {@render share?.()}
      <ReplayMenu
        {analysis}
        bind:as
        actions={actions && items}
        wide={wide.current}
        {led}
        hasPseudocode={facts !== undefined}
        onverdict={isJudged ? () => (dialog = 'verdict') : undefined}
        onexport={isJudged && !veiled ? openExport : undefined}
        onkeys={() => (dialog = 'keys')}
      />
    </div>
    {#if !hasPanel || keepsPicture}
      <div class="picture" {@attach view !== 'diagram' && swiped}>
        <Picture
          {position}
          shown={!isTabbed ? shown : view === 'diagram' ? 'diagram' : 'board'}
          only={isTable && hasPanel ? 'table' : undefined}
          {veiled}
          {name}
          bind:exports
          analysis={analyser && analysis}
        />
      </div>
    {/if}
    <div class="comment" {@attach swiped}>
      <Commentary
        bind:this={commentary}
        {position}
        {analysis}
        {led}
        canMove={analyser !== undefined}
        children={!isTabbed ? questions : offersCorrection ? correction : undefined}
      />
    </div>
    {#if !isTabbed || hasPanel}<div class="side" {@attach swiped}>{@render panel()}</div>{/if}
    <div class="helm">
      <Controls {position} {veiled} children={whole === null || isTabbed ? undefined : picker} />
      {#if isTabbed && views.length > 1}<ViewTabs {views} bind:view={() => view, openTab} />{/if}
    </div>
    {#if printed.current && isJudged}
      <div class="pad-4 stack-3"><VerdictPanel {game} /></div>
    {/if}
  </div>
{/if}
{#if dialog !== null}
  <Dialog title={dialog === 'keys' ? m.replay_keys() : m.verdict_heading()} onclose={() => (dialog = null)}>
    {#if dialog === 'keys'}<KeyList hasPresenter={presenter !== undefined} />{:else}<VerdictPanel {game} />{/if}
  </Dialog>
{/if}

<style>
  .result {
    grid-area: result;
    padding: var(--s-1) var(--s-3);
    border-bottom: 1px solid var(--edge);
  }
  .result > :global(.button) {
    flex: none;
  }
  .sideline .result {
    background: var(--sunk);
    box-shadow: inset 4px 0 var(--action);
  }
  .picture {
    grid-area: picture;
    background: var(--raised);
  }
  .comment {
    grid-area: comment;
  }
  .side {
    grid-area: side;
    background: var(--raised);
  }
  .helm {
    grid-area: helm;
    background: var(--paper);
  }
  .comment {
    border-top: 1px solid var(--edge);
  }
  .other {
    flex: none;
    padding: 0 var(--s-2);
    font-size: var(--text-2);
  }
  .asked {
    display: grid;
    align-content: start;
    gap: var(--s-1);
    height: 100%;
    padding: var(--s-2) var(--s-3);
    overflow: auto;
  }
  .dense .asked {
    --touch: 2.25rem;
    gap: 2px;
    padding-block: var(--s-1) 0;
  }
  @media screen {
    /* Most captions fit the minimum height, so the picture seldom changes its size. */
    .desk {
      --screen: calc(100svh - var(--top, 0px) - var(--foot, 0px));
      display: grid;
      grid-template:
        'result' minmax(3rem, auto) 'picture' minmax(12rem, 1fr) 'comment' minmax(4.75rem, auto)
        'helm' auto / minmax(0, 1fr);
      min-height: var(--screen);
    }
    /* The picture keeps its height, so that the list doesn't shift under a finger. A short phone shrinks it for a long caption. */
    .split {
      --picture: calc(0.5 * var(--screen));
      grid-template:
        'result' max-content 'picture' minmax(8.5rem, var(--picture)) 'comment' max-content
        'side' minmax(clamp(1.5rem, 0.6 * var(--screen) - 14.5rem, 5.5rem), 1fr)
        'helm' auto / minmax(0, 1fr);
      height: max(27rem, var(--screen));
    }
    .split .result {
      min-height: 3rem;
    }
    .split .comment {
      display: grid;
      min-height: 4.5rem;
    }
    .split.dense {
      --picture: max(14.75rem, 0.39 * var(--screen));
    }
    /* On a short phone, the questions matter more than the table's older rows. */
    .split.dense.questioned {
      --picture: min(max(14.75rem, 0.39 * var(--screen)), var(--screen) - 23rem);
    }
    .split.dense.working {
      --picture: max(10rem, 0.28 * var(--screen));
    }
    .split .side {
      border-block: 1px solid var(--edge);
    }
    .replaced .side {
      grid-area: picture;
    }
    .picture,
    .side {
      /* A change inside one part doesn't lay out the whole grid again. */
      contain: strict;
    }
    .side {
      display: flex;
      flex-direction: column-reverse;
      height: 100%;
    }
    .moves {
      flex: 2 1 0;
      min-height: 0;
    }
    .panel {
      position: relative;
      flex: 3 1 0;
      height: 100%;
      overflow: auto;
      background: var(--paper);
    }
    .side .panel {
      height: auto;
      border-top: 1px solid var(--edge);
    }
  }
  @media not all and (min-width: 62rem) {
    .result {
      gap: var(--s-1);
      padding: 1px var(--s-1) 1px var(--s-3);
    }
    .result > :global(.button) {
      gap: 0;
      width: var(--touch);
      padding: 0;
      font-size: 0;
    }
  }
  @media screen and (max-height: 500px) {
    @media not all and (max-width: 36rem) {
      .desk {
        grid-template: 'picture result' auto 'picture comment' 1fr 'picture helm' auto / minmax(0, 1fr) 21.5rem;
      }
      .split {
        grid-template:
          'picture result' auto 'picture side' minmax(5.5rem, 1fr) 'comment helm' minmax(5.5rem, auto) / minmax(0, 1fr)
          21.5rem;
        height: auto;
      }
      .helm {
        align-self: end;
      }
    }
  }
  @media screen and (min-width: 62rem) {
    .desk {
      grid-template:
        'result result' minmax(3.75rem, auto) 'picture side' minmax(0, 1fr) 'comment side' minmax(7.5rem, auto)
        'helm helm' auto / minmax(0, 1fr) clamp(20rem, 30%, 32rem);
      /* Below the minimum height, the board doesn't fit and the page scrolls. */
      height: max(38rem, var(--screen));
    }
    .side {
      border-left: 1px solid var(--edge);
    }
    .helm {
      position: sticky;
      z-index: 2;
      bottom: var(--foot, 0);
      border-top: 1px solid var(--edge);
    }
    .other {
      margin-left: auto;
    }
  }
  @media (min-width: 62rem) and (pointer: fine) {
    .desk {
      --touch: 2.5rem;
    }
    .panel {
      --touch: 2.125rem;
    }
  }
</style>
