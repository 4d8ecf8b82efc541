<script lang="ts">
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { ROSTER_QUERY, type DashboardAddress } from '../../base/dashboard-address.ts';
  import SendGrades from '../../lms/SendGrades.svelte';
  import Gradebook from '../../marks/gradebook/Gradebook.svelte';
  import StoredSheets from '../../marks/exports/StoredSheets.svelte';

  let { model, view, address }: DashboardProps & { address: DashboardAddress } = $props();

  let isSending = $state(false);
</script>

<Gradebook {model} {view} {address}>
  {#snippet actions()}
    {#if view.course && model.may('marker')}
      <button class="button" aria-haspopup="dialog" onclick={() => (isSending = true)}>{m.lms_send()}</button>
    {/if}
  {/snippet}
</Gradebook>
{#if isSending && view.course}
  <SendGrades
    {model}
    {view}
    onroster={() => address.showStudents({ filter: ROSTER_QUERY.show })}
    onclose={() => (isSending = false)}
  />
{/if}
{#if model.may('co-instructor')}<StoredSheets {model} {view} />{/if}
