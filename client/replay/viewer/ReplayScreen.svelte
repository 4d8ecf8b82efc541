<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import { pseudocode } from '../../platform/browser/pseudocode.svelte.ts';
  import { recall, remember } from '../../platform/browser/storage.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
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
  import type { BlockedMove } from '../../../shared/class/marks/blocked-moves.ts';
  import { syncOwnLines, sideLinesOf } from './own-lines.ts';
  import Picture, { PICTURE_MODES, SIDE_BY_SIDE_QUERY, type PictureMode } from './Picture.svelte';
  import PicturePicker from './PicturePicker.svelte';
  import { ReplayPosition } from './position.svelte.ts';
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
   * smaller screen shows one of them at a time, between the result and the caption.
   */
  interface Props {
    /** The game as played. It never changes: another game gets a new instance of this component. */
    game: ReplayedGame;
    as?: Viewpoint;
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
    /** Others follow this viewer's playhead, always in the game as played. */
    presents?: boolean;
    /** Buttons that leave the replay. A phone shows only their icons. */
    exits?: Snippet;
    /** The share button and the menu's actions. A debrief has neither: its class may not have released the game. */
    share?: Snippet;
    actions?: Snippet;
  }
  let {
    game: played,
    as = $bindable('all'),
    names = new Map(),
    blocked = [],
    name = '',
    stored = null,
    addressed = false,
    presenter,
    presents = false,
    exits,
    share,
    actions,
  }: Props = $props();

  const { replay } = viewerProtocol();
  const analysis = untrack(() => new GameAnalysis(played, replay?.analyser?.(played.setting)));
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
    const [original, { session, side }] = [played.session, game];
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
  const wide = new MediaQuery('(min-width: 62rem)');
  const roomy = new MediaQuery(SIDE_BY_SIDE_QUERY);
  const phone = new MediaQuery('(max-width: 36rem), (max-height: 500px)');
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

  $effect.pre(() => {
    if (led) untrack(() => analysis.leave());
  });

  let wanted = $state<PictureMode>(PICTURE_MODES.find((one) => one === recall('replay-picture')) ?? 'board');
  const shown = $derived(wanted === 'both' && !roomy.current && !printed.current ? 'board' : wanted);
  const facts = $derived(whole === null || game.followsPlan || game.isPlain(cast) ? undefined : replay?.facts);
  const isJudged = $derived(whole !== null && !withheld && game.verdict !== null);
  let dialog = $state<'keys' | 'verdict' | null>(null);
  let exports = $state(false);
  let commentary = $state<{ run: (act: () => unknown) => Promise<void> }>();

  /** On a phone, the table takes the whole board, and the notebooks have a view of their own. */
  const isTable = $derived(isTabbed && phone.current && whole !== null && !!replay?.Table && !game.isPlain(cast));
  const views = $derived.by((): readonly View[] => {
    if (whole === null) return ['board', 'moves'];
    const asks = analyser !== undefined || (!led && game.side === null && !!game.account?.mistakes.length);
    const all = ['board', isTable && 'notebooks', 'letters', asks && 'questions', 'moves', 'diagram'] as const;
    return all.filter((one) => one !== false);
  });
  /** The open tab. Switching lines resets it to the board, where the change shows. An empty board opens on the questions. */
  let tab = $derived.by((): View => (game.isOpen && game.side === null ? 'questions' : 'board'));
  const view = $derived((analysis.letter ?? analysis.seat) ? 'questions' : views.includes(tab) ? tab : 'board');

  provideGoToEvent((seq) => {
    dialog = null;
    head.go(seq);
  });

  function show(one: PictureMode): void {
    wanted = one;
    remember('replay-picture', one);
  }

  function openTab(to: View): void {
    [tab, analysis.letter, analysis.seat] = [to, null, null];
    // A side line has no questions of its own, so it goes straight to the moves that can be made.
    analysis.isAsking = to === 'questions' && (game.side !== null || game.isOpen);
  }

  function openExport(): void {
    if (isTabbed) openTab('diagram');
    else if (shown === 'board') wanted = 'diagram';
    head.pause();
    exports = true;
  }

  function ask(): void {
    analysis.isAsking = !asking || analysis.letter !== null;
    [tab, analysis.letter] = ['questions', null];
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

{#snippet otherMoves(engine: NonNullable<typeof analyser>)}
  <section class="panel screen-only" aria-label={m.line_other()}>
    <Later part={async () => (await engine.load()).moves()}>
      {#snippet children(WhatIf)}<WhatIf {analysis} {position} />{/snippet}
    </Later>
  </section>
{/snippet}

{#snippet side()}
  <div class="side">
    {#if analyser !== undefined && asking}{@render otherMoves(analyser)}
    {:else if facts !== undefined && whole !== null && pseudocode.shown}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
      <section class="panel screen-only" aria-label={m.replay_pseudocode()} tabindex="0">
        <Later part={facts}>{#snippet children(Facts)}<Facts index={whole.index} seq={head.seq} />{/snippet}</Later>
      </section>
    {/if}
    <div class="moves">
      <Soon now={printed.current}><MoveList {position} {analysis} {blocked} led={veiled} /></Soon>
    </div>
  </div>
{/snippet}

{#if address?.isReading}
  <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
{:else}
  <div
    class={['desk', { sideline: game.side !== null && !analysis.isEmptyBoard }]}
    role="group"
    aria-label={m.replay_stage()}
    {@attach measureTop}
  >
    <div class="result row-2">
      <ResultLine {position} {withheld} isEmptyBoard={analysis.isEmptyBoard} />
      {#if presents && game.side !== null}<p class="private">{m.why_only_you()}</p>{/if}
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
    <div class="picture" {@attach view !== 'diagram' && swipe((by) => position.step(by))}>
      {#if isTabbed && view === 'moves'}{@render side()}
      {:else if isTabbed && view === 'questions'}
        {#if analyser !== undefined && asking && analysis.letter === null}{@render otherMoves(analyser)}
        {:else}
          <div class="asked" role="group" aria-label={m.line_ask()}>
            {@render questions()}
            {#if analyser === undefined && !position.line?.fault}<p class="muted">{m.line_no_question()}</p>{/if}
          </div>
        {/if}
      {:else}
        {@const part = isTabbed && (view === 'notebooks' || view === 'letters') ? view : undefined}
        <Picture
          {position}
          shown={!isTabbed ? shown : view === 'diagram' ? 'diagram' : 'board'}
          only={part ?? (isTable ? 'table' : undefined)}
          {veiled}
          {name}
          bind:exports
          analysis={analyser && analysis}
        />
      {/if}
    </div>
    <div class="comment" {@attach swipe((by) => position.step(by))}>
      <Commentary
        bind:this={commentary}
        {position}
        {analysis}
        {led}
        canMove={analyser !== undefined}
        children={isTabbed ? undefined : questions}
      />
    </div>
    {#if !isTabbed}{@render side()}{/if}
    <div class="helm">
      <Controls {position} {veiled} children={whole === null || isTabbed ? undefined : picker} />
      {#if isTabbed}<ViewTabs {views} bind:view={() => view, openTab} {isTable} />{/if}
    </div>
    {#if printed.current && isJudged}<div class="pad-4 stack-3"><VerdictPanel {game} /></div>{/if}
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
  .private {
    max-width: 30%;
    font-size: var(--text-1);
    line-height: 1.2;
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
  .comment,
  .picture,
  .picture :global(:is(.field, .board, .rounds, .road, .box, .panel, .asked)) {
    touch-action: pan-y pinch-zoom;
  }
  .other {
    flex: none;
    padding: 0 var(--s-2);
    font-size: var(--text-2);
  }
  .asked {
    display: grid;
    align-content: start;
    gap: var(--s-2);
    height: 100%;
    padding: var(--s-3);
    overflow: auto;
  }
  @media screen {
    /* Most captions fit the minimum height, so the picture seldom changes its size. */
    .desk {
      --screen: calc(100svh - var(--top, 0px) - var(--foot, 0px));
      display: grid;
      grid-template:
        'result' minmax(3.25rem, auto) 'picture' minmax(14rem, 1fr) 'comment' minmax(4.75rem, auto)
        'helm' auto / minmax(0, 1fr);
      min-height: var(--screen);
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
      padding-right: var(--s-1);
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
