<script lang="ts">
  import { digestOf } from '#shared/class/base/digest.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { PastSitting } from '#shared/wire/meeting-view.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { dateWords } from '#client/ui/words/dates.ts';
  import AgendaOutline from './AgendaOutline.svelte';

  /** The agendas that a meeting's past sittings had, where the meeting's agenda has been edited since. */
  let { view, sittings }: { view: DashboardView; sittings: readonly PastSitting[] } = $props();

  const edited = $derived(sittings.filter(({ steps }) => digestOf(steps) !== digestOf(view.agenda.steps)));
</script>

{#each edited as { section, began, steps } (began)}
  <Fold beside={section ?? ''}>
    {#snippet heading()}{m.meetings_as_taught({ when: dateWords(began) })}{/snippet}
    <AgendaOutline view={{ ...view, agenda: { ...view.agenda, steps, at: 0 } }} />
  </Fold>
{/each}
