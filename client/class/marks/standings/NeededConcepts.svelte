<script lang="ts">
  import type { Scope } from '#shared/class/base/activities.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { GridRow } from '../../evidence/grids/row-order.ts';
  import StudentWork from './StudentWork.svelte';

  /** The concepts on which a student needs work. Each opens the moves and answers behind it. */
  interface Props extends DashboardProps {
    student: GridRow;
    concepts: readonly Concept[];
    scope?: Scope | undefined;
  }
  let { model, view, student, concepts, scope }: Props = $props();

  let opened = $state<Concept | null>(null);
</script>

<p class="line-2">
  <span class="muted">{m.concepts_needing_work()}</span>
  {#each concepts as concept (concept)}
    <button class="button" aria-haspopup="dialog" onclick={() => (opened = concept)}>{conceptWords(concept)}</button>
  {/each}
</p>
{#if opened !== null}
  <StudentWork {model} {view} {student} {scope} concept={opened} onclose={() => (opened = null)} />
{/if}
