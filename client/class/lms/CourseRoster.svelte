<script lang="ts">
  import { m } from '#messages';
  import Fault from '../../ui/parts/Fault.svelte';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { LiveQuery } from '../base/fetched.svelte.ts';
  import RosterCard from '../people/roster/RosterCard.svelte';

  /** The connected course's students, in the preview of a roster. */
  let { model, view, onsent }: DashboardProps & { onsent: () => void } = $props();

  const fetched = new LiveQuery(
    () => model.request('courseRoster', {}),
    () => 'once',
  );
</script>

{#if fetched.refusal !== null}
  <Fault of={fetched.refusal} />
  <p><button class="button" onclick={() => void fetched.refresh()}>{m.keep_again()}</button></p>
{:else if fetched.answer === null}
  <p class="quiet" role="status">{m.lms_asking()}</p>
{:else}
  <RosterCard {model} {view} course={fetched.answer.students} {onsent} />
{/if}
