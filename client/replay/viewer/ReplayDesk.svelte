<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import { pseudocode } from '../../platform/browser/pseudocode.svelte.ts';
  import { recall, remember } from '../../platform/browser/storage.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere, provideCast } from '../../ui/parts/cast.ts';
  import { nameMoments, offerGoTo } from '../../ui/parts/event-target.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Later from '../../ui/parts/Later.svelte';
  import Soon from '../../ui/parts/Soon.svelte';
  import { viewerProtocol } from '../../protocol.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { provideOnScreen } from '../library/on-screen.ts';
  import { Analysis } from './analysis.svelte.ts';
  import Commentary from './Commentary.svelte';
  import Controls from './Controls.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import KeyList from './KeyList.svelte';
  import { runShortcut, shortcutOf } from './keys.ts';
  import MoveList from './MoveList.svelte';
  import type { BlockedMove } from '../../../shared/class/marks/blocked-moves.ts';
  import { keepOwnLines, sideLinesOf } from './own-lines.ts';
  import Picture, { PICTURES, type Shown } from './Picture.svelte';
  import PicturePicker from './PicturePicker.svelte';
  import { Position } from './position.svelte.ts';
  import ReplayMenu from './ReplayMenu.svelte';
  import ResultLine from './ResultLine.svelte';
  import { keepAddress } from './sync-address.svelte.ts';
  import type { Viewpoint } from './track.ts';
  import VerdictPanel from './VerdictPanel.svelte';

  /** One screen for studying a game and its side lines: the result, one picture, its caption and the moves. */
  interface Props {
    /** The game as played. Another game makes another component. */
    game: ReplayedGame;
    as?: Viewpoint;
    /** The players' names, if the viewer may know them. */
    names?: Names;
    /** For the teaching team. */
    blocked?: readonly BlockedMove[] | undefined;
    /** The name of an exported picture. */
    name?: string;
    /** The library's id for the game, or for its night. */
    stored?: string | null;
    /** The address holds the side lines and the position. */
    addressed?: boolean;
    /** For a viewer who can follow a presenter. A follower sees the events up to this moment, and no later ones. */
    presenter?: { readonly follows: boolean; readonly onrejoin: () => void };
    /** Others follow this viewer's playhead, always in the game as played. */
    presents?: boolean;
    /** Buttons that leave the replay. A phone shows only their icons. */
    exits?: Snippet;
    /** Share, and the menu's things to do with the game. A debrief has neither, because its class may not have released it. */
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
  const analysis = untrack(() => new Analysis(played, replay?.analyser?.(played.setting)));
  const { game, head } = $derived(analysis);
  untrack(() => keepOwnLines(analysis, !addressed));
  // svelte-ignore state_referenced_locally
  const address = addressed
    ? keepAddress(
        analysis,
        () => as,
        (to) => (as = to),
      )
    : null;

  provideCast(
    () => played.setting,
    () => names,
  );
  provideOnScreen(() => {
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
  const cast = castHere();
  const wide = new MediaQuery('(min-width: 62rem)');
  const printed = new MediaQuery('print');

  const led = $derived(presenter?.follows === true);
  const veiled = $derived(led || analysis.hidesFuture);
  const position = new Position(() => ({ game, as, cast }));
  const withheld = $derived(veiled && position.move < position.moves);
  nameMoments((seq) => game.momentWords(seq));
  const whole = $derived(game.session.kind === 'record' && position.track.log === null ? game.session : null);
  const analyser = $derived(led || whole === null ? undefined : analysis.analyser);
  const asking = $derived(analyser !== undefined && analysis.isAsking);

  $effect.pre(() => {
    if (led) untrack(() => analysis.leave());
  });

  let wanted = $state<Shown>(PICTURES.find((one) => one === recall('replay-picture')) ?? 'board');
  const shown = $derived(wanted === 'both' && !wide.current && !printed.current ? 'board' : wanted);
  const facts = $derived(whole === null || game.followsPlan || game.isPlain(cast) ? undefined : replay?.facts);
  const isJudged = $derived(whole !== null && !withheld && game.verdict !== null);
  let dialog = $state<'keys' | 'verdict' | null>(null);
  let exports = $state(false);
  let panel = $state<HTMLElement>();

  offerGoTo((seq) => {
    dialog = null;
    head.go(seq);
  });

  function show(one: Shown): void {
    wanted = one;
    remember('replay-picture', one);
  }

  function openExport(): void {
    if (shown === 'board') wanted = 'diagram';
    head.pause();
    exports = true;
  }

  /** On a phone, the list lies below the board. */
  function ask(): void {
    analysis.isAsking = !asking;
    if (asking && !wide.current) void tick().then(() => panel?.scrollIntoView({ block: 'end' }));
  }

  function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event, wide.current);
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

{#if address?.isReading}
  <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
{:else}
  <div
    class={['desk', { one: whole === null, sideline: game.side !== null && !analysis.isEmptyBoard }]}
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
    <div class="picture">
      <Picture {position} {shown} {veiled} {name} bind:exports analysis={analyser && analysis} />
    </div>
    <div class="comment"><Commentary {position} {analysis} {led} onmoves={analyser && ask} /></div>
    <div class="side">
      {#if analyser !== undefined && asking}
        <section class="panel screen-only" aria-label={m.line_other()} bind:this={panel}>
          <Later part={async () => (await analyser.load()).moves()}>
            {#snippet children(WhatIf)}<WhatIf {analysis} {position} />{/snippet}
          </Later>
        </section>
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
    <div class="helm">
      <Controls {position} {veiled}>
        {#if whole !== null}<PicturePicker bind:shown={() => shown, show} roomy={wide.current} />{/if}
      </Controls>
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
  .comment,
  .helm {
    border-top: 1px solid var(--edge);
  }
  @media screen {
    .desk {
      --screen: calc(100svh - var(--top, 0px) - var(--foot, 0px));
      --board: clamp(20rem, var(--screen) - 18rem, 36rem);
      display: grid;
      grid-template:
        'result' minmax(3.25rem, auto) 'picture' var(--board) 'comment' auto 'side' auto
        'helm' auto / minmax(0, 1fr);
    }
    .panel {
      position: relative;
      border-block: 1px solid var(--edge);
      background: var(--paper);
      scroll-margin-bottom: 6rem;
    }
    .moves {
      height: max(12rem, 100svh - var(--board) - var(--foot, 0px) - 5.75rem);
    }
    .helm {
      position: sticky;
      z-index: 2;
      bottom: var(--foot, 0);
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
    /* The moves scroll under the board, so that each is seen as it is made. A lower window would leave them no room. */
    @media screen and (min-height: 620px) {
      .desk:not(.one) .picture {
        position: sticky;
        z-index: 2;
        top: var(--pinned, 0);
      }
      .desk :is(.comment, .panel) :global(:is(button, select, input)) {
        scroll-margin-block: calc(var(--pinned, 0px) + var(--board)) 6rem;
      }
    }
  }
  /* A phone held sideways keeps the board in place, and scrolls the rest beside it. */
  @media screen and (max-height: 500px) {
    @media not all and (max-width: 36rem) {
      .desk {
        grid-template:
          'picture result' auto 'picture comment' auto 'picture side' auto 'picture helm' auto / minmax(0, 1fr)
          20rem;
      }
      .picture {
        position: sticky;
        top: 0;
        height: max(19rem, var(--screen));
      }
    }
  }
  @media screen and (min-width: 62rem) {
    .desk {
      grid-template:
        'result result' minmax(3.75rem, auto) 'picture side' minmax(0, 1fr) 'comment side' minmax(7.5rem, auto)
        'helm helm' auto / minmax(0, 1fr) clamp(20rem, 30%, 32rem);
      /* Below the least height, the board no longer fits and the page scrolls. */
      height: max(38rem, var(--screen));
    }
    .picture {
      position: static;
      height: auto;
    }
    .side {
      display: flex;
      flex-direction: column-reverse;
      border-left: 1px solid var(--edge);
    }
    .picture,
    .side {
      /* A change inside one part doesn't lay out the whole grid again. */
      contain: strict;
    }
    .moves {
      flex: 2 1 0;
      min-height: 0;
    }
    .panel {
      flex: 3 1 0;
      overflow: auto;
      border-bottom: 0;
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
