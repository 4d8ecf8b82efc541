<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { isOnServerMachine } from '#client/platform/net/invite-address.svelte.ts';

  /** Warns an instructor who runs the server on their own computer, before the class's first homework, that it depends on that computer. */
  let { view }: { view: Pick<DashboardView, 'assignments' | 'rehearsal'> } = $props();
</script>

{#if isOnServerMachine() && view.assignments.length === 0 && view.rehearsal === undefined}
  <p class="callout small">{m.homework_needs_server()}</p>
{/if}
