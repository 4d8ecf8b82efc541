<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import type { RecapView } from '#shared/wire/recap-view.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '../../protocol.ts';
  import { provideCast } from '../../ui/parts/cast.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { hidden } from '../base/hidden.svelte.ts';
  import { Debrief } from './model/debrief.svelte.ts';
  import MarkFilter from './MarkFilter.svelte';
  import MarkList from './MarkList.svelte';
  import { syncAddress } from './model/sync-address.svelte.ts';
  import { withoutDeletedGames, type RecapTarget } from './model/target.ts';
  import { RecapState } from './model/recap-state.svelte.ts';
  import RecapGame from './RecapGame.svelte';
  import RecapTimeline from './timeline/RecapTimeline.svelte';
  import WorthShowing from './WorthShowing.svelte';
  import { watchWrongMoves } from './model/wrong-moves.svelte.ts';

  /** The replay of a whole sitting. Another sitting creates a new component. */
  interface Props extends DashboardProps {
    meeting: number;
    recap: RecapView;
    onlead: (session: string, from?: DebriefPosition) => void;
    onteach: () => void;
    /** What stands in place of the game, if the sitting has none. */
    children: Snippet;
  }
  let { model, view, meeting, recap, onlead, onteach, children }: Props = $props();

  const protocols = offeredProtocols();
  /** While games are on, the recap is fetched only now and then, but a deleted game goes at once. */
  const current = $derived(withoutDeletedGames(recap, view.played));
  const shown = new RecapState(protocols, () => current);
  const saveAddress = syncAddress(shown);
  const debrief = untrack(() => new Debrief(model, () => view, { meeting, section: recap.sitting.section }));
  provideCast(() => view.meetings[meeting - 1] ?? {});

  const wordsOf = untrack(() =>
    watchWrongMoves(model, meeting, () => shown.student ?? shown.target?.stopped?.student ?? null),
  );

  const { target, game } = $derived(shown);
  let stage = $state<HTMLElement>();

  function go(to: RecapTarget): void {
    shown.target = to;
    stage?.scrollIntoView({ block: 'nearest' });
  }
</script>

{#if shown.isGameGone}<p class="small muted" role="status">{m.recap_game_gone()}</p>{/if}
{#if target === null || game === undefined}
  <RecapTimeline {model} {view} {meeting} {shown} ongo={go} />
  {@render children()}
{:else}
  <div class="recap">
    <div class="stage" bind:this={stage}>
      <RecapGame {model} {view} {shown} {debrief} {target} {game} {wordsOf} {onlead} onleave={saveAddress} />
    </div>
    <div class="side">
      {#if !hidden.outcomes}<MarkFilter {shown} ongo={(to: RecapTarget) => (shown.target = to)} />{/if}
      {#if shown.isFiltered && !hidden.outcomes}
        <MarkList {shown} {wordsOf} ongo={go} />
      {:else}
        <WorthShowing {model} {view} {shown} {debrief} ongo={go} {onteach} />
      {/if}
    </div>
    <div class="time"><RecapTimeline {model} {view} {meeting} {shown} ongo={go} /></div>
  </div>
{/if}
{#if recap.missing > 0}<p class="small muted">{m.recap_missing({ count: recap.missing })}</p>{/if}

<style>
  .recap {
    display: grid;
    grid-template: 'time' auto 'stage' auto 'side' auto / minmax(0, 1fr);
    gap: var(--s-2) var(--s-3);
  }
  .stage {
    grid-area: stage;
    height: 46rem;
    scroll-margin-top: var(--pinned, 0);
  }
  .side {
    display: flex;
    flex-direction: column;
    grid-area: side;
    gap: var(--s-2);
  }
  .time {
    grid-area: time;
  }
  @media (min-width: 62rem) {
    .recap {
      flex: 1;
      grid-template: 'stage side' minmax(38rem, 1fr) 'time time' auto / minmax(0, 1fr) 23rem;
    }
    .stage {
      height: auto;
    }
    .stage,
    .side {
      contain: size;
    }
  }
</style>
