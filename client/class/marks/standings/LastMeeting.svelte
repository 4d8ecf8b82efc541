<script lang="ts">
  import { allClassNeeds } from '#shared/class/marks/standings/class-needs.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import HiddenResults from '../HiddenResults.svelte';
  import NeedList from './NeedList.svelte';
  import OpenWithNeeds from './OpenWithNeeds.svelte';
  import { watchStandings } from './standings.svelte.ts';

  /** What the class still needs after `meeting`, for the page of a later one that hasn't begun. `view` is as at that one. */
  let { model, view, meeting, section }: DashboardProps & { meeting: number; section?: string | null } = $props();

  const protocols = offeredProtocols();
  const uid = $props.id();
  const fetched = watchStandings(() => ({ model, view, scope: { meeting }, section }));
  const needs = $derived(allClassNeeds(protocols, fetched.answer?.standings ?? {}));
</script>

{#if needs.length > 0}
  <section class="card pad-4 stack-2" aria-labelledby={uid}>
    <h2 class="heading-4" id={uid}>{m.term_still_needed({ meeting })}</h2>
    {#if hidden.outcomes}
      <HiddenResults />
    {:else}
      <NeedList {needs} />
      <p class="line-2"><OpenWithNeeds {model} {view} {needs} /></p>
    {/if}
  </section>
{/if}
