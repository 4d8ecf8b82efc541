<script lang="ts">
  import { tick } from 'svelte';
  import { causesIn } from '../../../shared/engine/replay/account.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import EventLink from '../../ui/parts/EventLink.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { Analysis } from './analysis.svelte.ts';
  import Caption from './Caption.svelte';
  import { lineIndexAt, seqOfLine } from './moves.ts';
  import type { Position } from './position.svelte.ts';

  /** The caption, and the ways into and out of a side line. At a mistake, it adds what followed. */
  interface Props {
    position: Position;
    analysis: Analysis;
    led: boolean;
    /** The page's address names a game that this browser has stored. */
    isLocal: boolean;
  }
  let { position, analysis, led, isLocal }: Props = $props();

  const cast = castHere();
  const { game, head, as, lines, line, story } = $derived(position);
  const { side } = $derived(game);

  const wrong = $derived(!led && line?.fault ? line : null);
  const isSettled = $derived(!analysis.hidesFuture && (!game.isOpen || story?.upset === 'broken'));
  const fault = $derived(isSettled && position.track.log === null ? wrong?.fault : undefined);
  const isBlamed = $derived(game.account !== null && causesIn(game.account).some(({ seq }) => seq === fault?.seq));
  const followed = $derived.by(() => {
    const found = fault ? game.consequences(fault).flatMap((seq) => lines[lineIndexAt(lines, seq)] ?? []) : [];
    return [...new Set(found)].filter((one) => one !== wrong && one.events.length > 0);
  });

  /** At the end, where the next step is to look back. */
  const isOver = $derived(!led && position.move === position.moves);
  const firstWrong = $derived(lines.find((one) => one.fault));

  let root: HTMLElement;

  /** The button that was pressed goes away, so the caption takes the focus. */
  const pressing = (act: () => unknown) => async (): Promise<void> => {
    await act();
    await tick();
    if (!root.contains(document.activeElement)) root.focus({ preventScroll: true });
  };

  /** A phone may have scrolled past the result. */
  async function finish(): Promise<void> {
    await analysis.finish();
    scrollTo({ top: 0 });
  }
</script>

<div class={['commentary no-outline', { wrong, brief: analysis.isAsking }]} tabindex="-1" bind:this={root}>
  {#if analysis.error}<p class="small fault-text" role="alert">{analysis.error()}</p>{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long explanation scrolls) -->
  <div class="text" role="group" aria-label={m.why_comment()} tabindex="0">
    <Caption {position} {led} />
    {#if fault}
      <div class="aside">
        <b>{m.why_followed()}</b>
        <ol aria-label={m.why_followed()}>
          {#each followed as one (one)}
            <li><EventLink seq={seqOfLine(one)} words={game.words(one, as, cast)} /></li>
          {/each}
          <li>
            {isBlamed ? story?.headline.words : story?.upset === 'broken' ? m.why_not_blamed() : m.why_harmless()}
          </li>
        </ol>
      </div>
    {:else if side && line?.replaces}
      <dl class="aside">
        <dt class="bold">{m.why_as_played()}</dt>
        <dd><s>{side.played.words(line.replaces, as, cast)}</s></dd>
        {#if position.here.length > 0}
          <dt class="bold">{m.why_instead()}</dt>
          <dd>{game.words(line, as, cast)}</dd>
        {/if}
      </dl>
    {:else if side && isLocal && isOver && !game.isOpen}
      <p class="aside muted">{m.line_share_hint()}</p>
    {/if}
  </div>
  <div class="choices screen-only">
    {#if side !== null || analysis.isEmptyBoard}
      {#if side !== null && game.isOpen && analysis.analyser !== undefined}
        <button
          class="button primary"
          title={analysis.isEmptyBoard ? undefined : m.line_finish_means()}
          onclick={pressing(finish)}
        >
          <Icon name="last" />{m.line_finish()}
        </button>
      {/if}
      {#if !analysis.isEmptyBoard}
        <button class="button" onclick={pressing(() => analysis.leave())}>
          <Icon name="close" />{m.why_mended_hide()}
        </button>
      {/if}
      {#if analysis.canUndo}
        <button class="button short" onclick={pressing(() => analysis.undo())}>{m.line_undo()}</button>
      {/if}
    {:else if wrong && game.session.kind === 'record' && game.part.correct !== undefined}
      <button class="button primary" onclick={pressing(() => analysis.correct(wrong.first))}>
        <Icon name="check" />{m.why_mended_show()}
      </button>
    {:else if isOver}
      <button class="button" onclick={pressing(() => head.go(0))}><Icon name="first" />{m.replay_to_start()}</button>
      {#if firstWrong}
        <button class="button" onclick={pressing(() => head.go(seqOfLine(firstWrong)))}>
          <Icon name="warn" />{m.replay_to_mistake()}
        </button>
      {/if}
    {/if}
  </div>
</div>

<style>
  .commentary {
    display: flex;
    flex-direction: column;
    gap: var(--s-1);
    height: 100%;
    padding: 0.4rem var(--s-3) 0.4rem var(--s-2);
    border-left: 4px solid transparent;
  }
  .wrong {
    border-left-color: var(--violation);
  }
  .text {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-content: start;
    gap: var(--s-1) var(--s-5);
    min-height: 0;
    overflow-y: auto;
  }
  .text > :global(.caption) {
    flex: 4 1 21rem;
    min-width: 0;
  }
  .aside {
    flex: 1 1 14rem;
    font-size: var(--text-1);
    line-height: 1.3;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--s-1);
  }
  li::before {
    content: '→';
    color: var(--ink-3);
  }
  li :global(button) {
    min-height: 1.5rem;
  }
  dd {
    margin-bottom: var(--s-1);
  }
  .choices {
    display: flex;
    align-items: center;
    gap: var(--s-2);
  }
  @media screen and (max-width: 999.9px), screen and (max-height: 500.9px) {
    /* The buttons stay on the first screen, however long the explanation is. */
    .choices {
      order: -1;
    }
    .commentary {
      min-height: 6.25rem;
    }
    .brief {
      min-height: 0;
    }
    /* Most captions take two lines, so the moves below seldom shift. */
    .brief :global(.words) {
      min-height: 2.5em;
    }
    .brief:not(.wrong) :global(.reason),
    .brief :global(.where),
    .brief .aside,
    .choices :global(.icon) {
      display: none;
    }
    .choices {
      gap: var(--s-1);
    }
    .choices .button {
      flex: 1;
      padding: 0 var(--s-2);
      font-size: var(--text-1);
      line-height: 1.15;
    }
    .choices .button.short {
      flex: none;
    }
  }
</style>
