<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { measureTop } from '../../platform/browser/page-top.ts';
  import MomentDiagram from '../../ui/diagram/MomentDiagram.svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere, provideCast } from '../../ui/parts/cast.ts';
  import { nameMoments, offerGoTo } from '../../ui/parts/event-target.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import Later from '../../ui/parts/Later.svelte';
  import Soon from '../../ui/parts/Soon.svelte';
  import { viewerProtocol } from '../../protocol.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { provideOnScreen } from '../library/on-screen.ts';
  import { Analysis } from './analysis.svelte.ts';
  import Commentary from './Commentary.svelte';
  import Controls from './Controls.svelte';
  import DiagramPanel from './DiagramPanel.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import KeyList from './KeyList.svelte';
  import { runShortcut, shortcutOf } from './keys.ts';
  import MoveList from './MoveList.svelte';
  import type { BlockedMove } from '../../../shared/class/marks/blocked-moves.ts';
  import { keepOwnLines, sideLinesOf } from './own-lines.ts';
  import PaneTabs, { type Pane } from './PaneTabs.svelte';
  import type { Playhead } from './playhead.svelte.ts';
  import { Position } from './position.svelte.ts';
  import PositionBoard from './PositionBoard.svelte';
  import ReplayMenu from './ReplayMenu.svelte';
  import ResultLine from './ResultLine.svelte';
  import { keepAddress } from './sync-address.svelte.ts';
  import type { Viewpoint } from './track.ts';
  import VerdictPanel from './VerdictPanel.svelte';

  /** One screen for studying a game and its side lines: the result, the board, the diagram and the moves. */
  interface Props {
    /** The game as played, and its playhead. Another game makes another component. */
    game: ReplayedGame;
    head: Playhead;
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
    /** Things to do with the game on screen. A debrief has none, because its class may not have released the game. */
    actions?: Snippet;
  }
  let {
    game: played,
    head: playedHead,
    as = $bindable('all'),
    names = new Map(),
    blocked = [],
    name = '',
    stored = null,
    addressed = false,
    presenter,
    presents = false,
    exits,
    actions,
  }: Props = $props();

  const { replay } = viewerProtocol();
  const analysis = untrack(() => new Analysis(played, playedHead, replay?.analyser?.(played.setting)));
  const { game, head } = $derived(analysis);
  untrack(() => keepOwnLines(analysis, !addressed));
  // svelte-ignore state_referenced_locally
  const address = addressed
    ? keepAddress(analysis, {
        get as() {
          return as;
        },
        set as(to) {
          as = to;
        },
      })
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
  const id = $props.id();
  const Facts = replay?.Facts;
  const cast = castHere();
  const wide = new MediaQuery('print, (min-width: 1000px) and (min-height: 501px)');
  const printed = new MediaQuery('print');

  const led = $derived(presenter?.follows === true);
  const veiled = $derived(led || analysis.hidesFuture);
  const position = new Position(() => ({ game, head, as, cast }));
  const withheld = $derived(veiled && position.move < position.moves);
  offerGoTo((seq) => head.go(seq));
  nameMoments((seq) => game.momentWords(seq));
  const whole = $derived(game.session.kind === 'record' && position.track.log === null ? game.session : null);
  const analyser = $derived(led || whole === null ? undefined : analysis.analyser);
  const asking = $derived(analyser !== undefined && analysis.isAsking);

  $effect.pre(() => {
    if (led) untrack(() => analysis.leave());
  });

  const panes = $derived.by(() => {
    const offered: Record<Pane, boolean> = {
      moves: true,
      diagram: !wide.current && whole !== null,
      verdict: whole !== null && !withheld,
      facts: whole !== null && Facts !== undefined && !game.followsPlan && !game.isPlain(cast),
    };
    return (Object.keys(offered) as Pane[]).filter((one) => offered[one]);
  });
  let asked = $state<Pane>('moves');
  const pane = $derived(panes.includes(asked) && !printed.current ? asked : 'moves');
  let listing = $state(false);
  let comment = $state<HTMLElement>();
  let paneBox = $state<HTMLElement>();

  /** On a phone, the pane lies below the board. */
  function pick(one: Pane): void {
    asked = one;
    if (!wide.current) void tick().then(() => paneBox?.scrollIntoView({ block: 'end' }));
  }

  function ask(): void {
    analysis.isAsking = !asking;
    if (asking && !wide.current) comment?.scrollIntoView({ block: 'start' });
  }

  function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event, wide.current && pane === 'moves');
    if (shortcut === null) return;
    event.preventDefault();
    if (shortcut.type === 'keys') listing = true;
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

{#snippet diagram()}
  {#if whole !== null && veiled}
    <div class="moment"><MomentDiagram index={whole.index} seq={head.seq} moment={head.moment} /></div>
  {:else if whole !== null}
    {#key whole}<DiagramPanel session={whole} {head} {name} />{/key}
  {/if}
{/snippet}

{#if address?.isReading}
  <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
{:else}
  <div
    class={[
      'desk',
      {
        asking,
        moving: pane === 'moves' && whole !== null,
        one: whole === null,
        sideline: game.side !== null && !analysis.isEmptyBoard,
      },
    ]}
    role="group"
    aria-label={m.replay_stage()}
    {@attach measureTop}
  >
    <div class="result row-2">
      <ResultLine {position} {withheld} isEmptyBoard={analysis.isEmptyBoard} invitation={m.line_empty_words()} />
      {#if presents && game.side !== null}<p class="private">{m.why_only_you()}</p>{/if}
      {@render exits?.()}
      <ReplayMenu
        {analysis}
        bind:as
        actions={actions && items}
        wide={wide.current}
        {led}
        onkeys={() => (listing = true)}
      />
    </div>
    {#if wide.current && whole !== null}<div class="side">{@render diagram()}</div>{/if}
    <div class="picture"><PositionBoard {position} analysis={analyser && analysis} /></div>
    <div class="helm">
      <Controls {position} led={veiled}>
        {#if analyser !== undefined}
          <button class="button ask" aria-expanded={asking} onclick={ask}>
            <Icon name="fork" />{m.line_ask()}
          </button>
        {/if}
      </Controls>
    </div>
    <div class="comment" bind:this={comment}><Commentary {position} {analysis} {led} isLocal={stored !== null} /></div>
    {#if analyser !== undefined && asking}
      <section class="what-if screen-only" aria-label={m.line_ask()}>
        <Later part={async () => ({ default: (await analyser.load()).WhatIf })}>
          {#snippet children(WhatIf)}<WhatIf {analysis} {position} />{/snippet}
        </Later>
      </section>
    {/if}
    <PaneTabs {id} {panes} {pane} onpick={pick} />
    {#key pane}
      <div
        class="pane"
        {id}
        role="tabpanel"
        aria-labelledby="{id}-{pane}"
        tabindex={pane === 'moves' ? -1 : 0}
        bind:this={paneBox}
      >
        {#if pane === 'diagram'}{@render diagram()}
        {:else if pane === 'moves'}<Soon now={printed.current}>
            <MoveList {position} {analysis} {blocked} led={veiled} />
          </Soon>
        {:else if whole !== null}
          <div class="prose stack-3">
            {#if pane === 'verdict'}<VerdictPanel {position} session={whole} />
            {:else if Facts}<Facts index={whole.index} seq={head.seq} led={veiled} />{/if}
          </div>
        {/if}
      </div>
    {/key}
    {#if printed.current && whole !== null && !withheld}
      <div class="prose stack-3"><VerdictPanel {position} session={whole} /></div>
    {/if}
  </div>
{/if}
{#if listing}<KeyList bind:open={listing} hasPresenter={presenter !== undefined} />{/if}

<style>
  .result {
    grid-area: result;
    padding: var(--s-1) var(--s-3);
    background: var(--paper);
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
    grid-area: board;
  }
  .side {
    grid-area: diagram;
  }
  .pane {
    grid-area: pane;
    outline-offset: -2px;
  }
  .comment {
    grid-area: comment;
  }
  .helm {
    grid-area: helm;
  }
  .what-if {
    grid-area: what-if;
  }
  .picture,
  .side,
  .comment,
  .what-if,
  .helm {
    border-top: 1px solid var(--edge);
  }
  .what-if,
  .helm {
    background: var(--paper);
  }
  .ask {
    flex: none;
    gap: var(--s-1);
    padding: 0 var(--s-2);
    font-size: var(--text-2);
  }
  .ask[aria-expanded='true'] {
    border-color: var(--action);
    background: var(--sunk);
  }
  .moment {
    display: flex;
    height: 100%;
  }
  .prose {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s-3);
    font-size: var(--text-2);
  }
  .pane .prose :global(dl) {
    grid-template-columns: minmax(0, 1fr);
  }
  @media screen {
    .desk {
      --screen: calc(100svh - var(--top, 0px) - var(--foot, 0px));
      --board: clamp(17rem, var(--screen) - 19rem, 30rem);
      /* How much of the board stays at the top of a phone's screen. */
      --stuck: 0px;
      display: grid;
      grid-template:
        'result' minmax(3.25rem, auto) 'board' var(--board) 'helm' auto 'comment' auto 'what-if' auto 'tabs' auto
        'pane' max(12rem, 100svh - var(--stuck) - var(--foot, 0px) - 6.25rem) / minmax(0, 1fr);
      background: var(--raised);
    }
    .picture,
    .what-if,
    .pane {
      position: relative;
      overflow: auto;
    }
  }
  @media screen and (max-width: 999.9px) and (min-height: 501px) {
    /* The valley needs the room more than it needs a steady height. */
    .picture :global(.note:empty) {
      display: none;
    }
    .one {
      --board: max(21rem, var(--screen) - 14.5rem);
    }
    .helm {
      position: sticky;
      z-index: 2;
      top: calc(var(--pinned, 0px) + var(--stuck));
      bottom: var(--foot, 0);
      border-bottom: 1px solid var(--edge);
    }
    .comment,
    :is(.comment, .what-if) :global(:is(button, select, input, form)) {
      scroll-margin-top: calc(var(--pinned, 0px) + var(--board) + 3.5rem);
    }
  }
  /* The moves scroll under the board, so that each is seen as it is made. */
  @media screen and (max-width: 999.9px) and (min-height: 620px) {
    .desk.moving {
      --stuck: var(--board);
    }
    .moving .picture {
      position: sticky;
      z-index: 2;
      top: var(--pinned, 0);
    }
  }
  @media (max-width: 999.9px), (max-height: 500.9px) {
    .result {
      gap: var(--s-1);
      padding-right: var(--s-1);
    }
    .result > :global(.menu > .button) {
      width: 5.25rem;
      padding: 0 var(--s-1);
      font-size: var(--text-1);
      line-height: 1.1;
    }
    .result > :global(.menu > .button .icon) {
      display: none;
    }
    .result > :global(.button) {
      gap: 0;
      width: var(--touch);
      padding: 0;
      font-size: 0;
    }
  }
  /* A phone held sideways keeps the board in place, and scrolls the rest beside it. */
  @media screen and (max-height: 500px) and (min-width: 35rem) {
    .desk {
      grid-template:
        'board result' auto 'board helm' auto 'board comment' auto 'board what-if' auto 'board tabs' auto
        'board pane' 15rem / minmax(0, 1fr) 20rem;
    }
    .picture {
      position: sticky;
      top: 0;
      height: max(16.5rem, var(--screen));
    }
  }
  @media screen and (min-width: 1000px) and (min-height: 501px) {
    .desk {
      grid-template:
        'result result result' 4.25rem 'diagram board tabs' auto 'diagram board pane' minmax(0, 2fr)
        'diagram board pane' minmax(0, 2.6fr) 'comment comment pane' 6.25rem
        'comment comment helm' auto / minmax(0, 1fr) minmax(0, 1fr) clamp(22rem, 30%, 34rem);
      /* Below the least height, the board no longer fits and the page scrolls. */
      height: max(33rem, var(--screen));
    }
    .desk.asking {
      grid-template-areas:
        'result result result' 'diagram board tabs' 'diagram board pane' 'diagram board what-if'
        'comment comment what-if' 'comment comment helm';
    }
    .one .picture {
      grid-column: 1 / 3;
    }
    .side,
    .picture,
    .comment {
      border-right: 1px solid var(--edge);
      /* A change inside one part doesn't lay out the whole grid again. */
      contain: strict;
    }
  }
  @media (min-width: 1000px) and (pointer: fine) {
    .desk {
      --touch: 2.125rem;
    }
    .desk :global(.select) {
      font-weight: 400;
    }
    .desk :global(.button:not(.square, .sign)) {
      padding: 0 0.6rem;
      font-size: var(--text-1);
    }
  }
  @media print {
    .picture {
      position: relative;
      height: 24rem;
    }
  }
</style>
