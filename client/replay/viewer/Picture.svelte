<script lang="ts" module>
  /** The media query of a screen on which both pictures fit side by side. */
  export const SIDE_BY_SIDE_QUERY = '(min-width: 78rem)';
</script>

<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { PictureMode } from '#shared/wire/debrief.ts';
  import Later from '../../ui/parts/Later.svelte';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import PositionBoard from './PositionBoard.svelte';

  /** The board, the space-time diagram or both, at the playhead. One seat's view has only its board. It fills its container. */
  interface Props {
    position: ReplayPosition;
    shown: PictureMode;
    /** Nothing after the playhead is shown. */
    veiled: boolean;
    analysis?: GameAnalysis | undefined;
    only?: ComponentProps<typeof PositionBoard>['only'];
    /** The name of an exported diagram. Without it, there is no export. */
    name?: string;
    /** Set to true to open the export menu. */
    exports?: boolean;
  }
  let { position, shown, veiled, analysis, only, name, exports = $bindable(false) }: Props = $props();

  const { game, head, track } = $derived(position);
  const whole = $derived(game.session.kind === 'record' && track.log === null ? game.session : null);
</script>

<div class="pictures">
  {#if shown !== 'diagram' || whole === null}
    <div class="field">
      <PositionBoard {position} {analysis} {only} />
    </div>
  {/if}
  {#if shown !== 'board' && whole !== null}
    <div class={['chart', { veiled }]}>
      <Later part={() => import('./DiagramPanel.svelte')}>
        {#snippet children(Panel)}
          {#key whole}<Panel session={whole} {head} {veiled} {name} bind:exports />{/key}
        {/snippet}
      </Later>
    </div>
  {/if}
</div>

<style>
  .pictures {
    display: flex;
    height: 100%;
  }
  .pictures > * {
    position: relative;
    flex: 4;
    min-width: 0;
  }
  .field {
    flex: 5;
    overflow: auto;
  }
  .field + .chart {
    border-left: 1px solid var(--edge);
  }
  @media print {
    .pictures {
      display: block;
    }
    .field,
    .veiled {
      height: 28rem;
    }
  }
</style>
