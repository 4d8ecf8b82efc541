<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { recapPath } from '../../base/recap-path.ts';
  import { withBase } from '#client/platform/browser/base.ts';

  /** Leads to the recap of the current meeting, once it has games. */
  let { view }: { view: DashboardView } = $props();

  const { meeting } = $derived(view);
</script>

{#if view.played.some((game) => game.meeting === meeting && !game.gone)}
  <a class="button" href={withBase(recapPath(view.code, { meeting, section: null }))}>{m.recap_open()}</a>
{/if}
