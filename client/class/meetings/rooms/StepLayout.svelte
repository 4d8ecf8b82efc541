<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
  import { m } from '#messages';
  import { showConceptsGrid } from '../../base/concepts-grid.svelte.ts';
  import GoAndSee from './GoAndSee.svelte';
  import SeatingLink from './SeatingLink.svelte';
  import WhatCounts from './WhatCounts.svelte';
  import { agendaStepName } from '../step-name.ts';

  interface Props extends ComponentProps<typeof GoAndSee> {
    /** By default, the step's own title or the name of its kind. */
    heading?: string | undefined;
    status?: Snippet;
    actions?: Snippet;
    aside?: Snippet | undefined;
    children: Snippet;
  }
  let { heading, status, actions, aside, children, picked = $bindable(null), ...help }: Props = $props();

  const { model, view } = $derived(help);
  const step = $derived(view.agenda.steps[view.agenda.at]);
</script>

<div class="step stack-2 one-column">
  <header class="line-2">
    <h2 class="heading-5 breaks">{heading ?? (step?.title?.trim() || agendaStepName(step?.kind ?? 'play'))}</h2>
    {#if status}<div class="status line-1-2">{@render status()}</div>{/if}
    <div class="actions line-2">
      {#if view.rooms.length > 0 && view.played.some(({ meeting }) => meeting === view.meeting)}
        <button class="button" onclick={() => showConceptsGrid(view, true)}>{m.concepts_open()}</button>
      {/if}
      {@render actions?.()}
    </div>
  </header>
  <div class="main stack-3">
    {#if currentTraits(view.agenda).isWrapUp}<WhatCounts {model} {view} />{/if}
    {@render children()}
  </div>
  <div class={['side', { sticks: aside === undefined }]}>
    {#if aside}<div class="aside stack-3">{@render aside()}</div>{/if}
    <GoAndSee {...help} bind:picked>
      {#snippet link()}<SeatingLink {view} />{/snippet}
    </GoAndSee>
  </div>
</div>

<style>
  .step {
    column-gap: var(--s-4);
    align-items: start;
  }
  header {
    row-gap: var(--s-1);
    min-height: var(--touch);
  }
  .actions {
    margin-left: auto;
  }
  @media (max-width: 36rem) {
    .status {
      flex-basis: 100%;
      order: 1;
    }
  }
  .side {
    display: contents;
  }
  .main,
  .aside {
    order: 1;
  }
  @media (min-width: 62rem) {
    .step {
      grid-template: 'header side' auto 'main side' 1fr / minmax(0, 1fr) 20rem;
    }
    .main {
      grid-area: main;
    }
    .side {
      display: grid;
      grid-area: side;
      gap: var(--s-3);
    }
    .aside {
      order: 0;
    }
  }
  /* The list stays beside a long page of rooms. */
  @media (min-width: 62rem) {
    @media not all and (max-height: 500px) {
      .sticks {
        position: sticky;
        top: calc(var(--pinned, 0px) + var(--s-2));
        max-height: calc(100vh - 10rem);
        margin: -4px;
        padding: 4px;
        overflow-y: auto;
      }
    }
  }
</style>
