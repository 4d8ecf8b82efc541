<script lang="ts">
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { DashboardAddress } from '../../base/dashboard-address.ts';
  import Gradebook from '../../marks/gradebook/Gradebook.svelte';
  import StoredSheets from '../../marks/exports/StoredSheets.svelte';

  let { model, view, address }: DashboardProps & { address: DashboardAddress } = $props();
</script>

<Gradebook {model} {view} {address} />
{#if model.may('co-instructor')}<StoredSheets {model} {view} />{/if}
