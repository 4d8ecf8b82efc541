<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { EMPTY_FILTER, ballotNumbersIn, type Filter } from '#shared/engine/diagram/filter.ts';
  import { wholeViewport, type Viewport } from '#shared/engine/diagram/viewport.ts';
  import { m } from '#messages';
  import DiagramExport from '../../ui/diagram/DiagramExport.svelte';
  import DiagramFilter from '../../ui/diagram/DiagramFilter.svelte';
  import OverviewDiagram from '../../ui/diagram/OverviewDiagram.svelte';
  import RecordDiagram from '../../ui/diagram/RecordDiagram.svelte';
  import ScrollingDiagram from '../../ui/diagram/ScrollingDiagram.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { sessionSeats, type FullSession } from './open-session.ts';
  import type { Playhead } from './playhead.svelte.ts';

  /** A replay's space-time diagram, with its filter and export. It opens on the whole game, and fills its container. */
  interface Props {
    session: FullSession;
    head: Playhead;
    /** Nothing after the playhead is drawn. */
    veiled: boolean;
    /** The name of an exported picture. Without it, there is no filter or export. */
    name: string | undefined;
    /** Set to true to open the export menu. */
    exports: boolean;
  }
  let { session, head, veiled, name, exports = $bindable() }: Props = $props();

  const id = $props.id();
  const cast = useCast();
  const printed = new MediaQuery('print');
  const { index } = $derived(session);
  let diagram = $state<{ inView: () => Viewport }>();
  let filter = $state.raw<Filter>(EMPTY_FILTER);
  let opener = $state<HTMLElement>();
  let isZoomed = $state(false);

  const passed = $derived(veiled ? EMPTY_FILTER : filter);
  const onpick = (seq: number): void => head.go(seq);
  const inView = (): Viewport => diagram?.inView() ?? wholeViewport(index.drawing.time);

  $effect(() => {
    if (!exports) return;
    exports = false;
    // Open the menu in a later task, or the click that requested it would close it again.
    setTimeout(() => opener?.click());
  });
</script>

{#if printed.current && !veiled}
  <div class="pad-4">
    <RecordDiagram {index} names={cast.names} {filter} across />
  </div>
{/if}
<div class={['panel', { 'screen-only': !veiled }]}>
  {#if isZoomed}
    <ScrollingDiagram
      bind:this={diagram}
      {index}
      seq={head.seq}
      moment={head.moment}
      scrubbing={head.dragged}
      {veiled}
      filter={passed}
      {onpick}
    />
  {:else}
    <OverviewDiagram {index} seq={head.seq} moment={head.moment} {veiled} filter={passed} {onpick} />
  {/if}
  <div class="tools screen-only">
    <button class="button plain" onclick={() => (isZoomed = !isZoomed)}>
      <Icon name={isZoomed ? 'shrink' : 'enlarge'} />{isZoomed ? m.diagram_whole() : m.diagram_zoom()}
    </button>
    {#if !veiled && name !== undefined && index.drawing.posted.size > 0}
      <button
        class={['button plain', { filtered: filter.n !== null || filter.seat !== null }]}
        popovertarget={id}
        bind:this={opener}
      >
        <Icon name="filter" />{m.diagram_options()}
      </button>
      <div class="menu floating stack-2 pad-4" {id} popover>
        <DiagramFilter seats={sessionSeats(session)} numbers={ballotNumbersIn(index.drawing)} bind:filter />
        <DiagramExport {index} name={name === '' ? index.header.id : name} {filter} {inView} />
      </div>
    {/if}
  </div>
</div>

<style>
  .panel {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }
  .tools {
    display: flex;
    justify-content: space-between;
    padding-inline: var(--s-1);
  }
  .tools > button {
    min-height: 2.25rem;
    padding: 0 var(--s-2);
    font-size: var(--text-2);
  }
  .tools > .filtered {
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .menu {
    position: fixed;
    /* WebKit would stretch a grid that is pinned to both edges. */
    inset: 50% auto auto 50%;
    translate: -50% -50%;
    width: min(22rem, calc(100vw - 1rem));
    height: auto;
    max-height: calc(100dvh - 1rem);
    overflow: auto;
    margin: 0;
  }
</style>
