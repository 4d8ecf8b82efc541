<script lang="ts">
  import { identifiersOf } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import PersonName from '#client/game/room/PersonName.svelte';
  import type { GridRow } from '../evidence/grids/row-order.ts';

  /** A student's name, with whatever sets them apart from a namesake or needs the instructor's review. */
  let { row, hasNamesake }: { row: GridRow; hasNamesake: boolean } = $props();

  const remarks = $derived(
    [
      hasNamesake && identifiersOf({ id: null, email: null, username: null, ...row })[0],
      row.unlisted !== undefined && (row.dropped ? m.book_dropped() : m.dashboard_unlisted()),
      row.asksDeletion && m.students_requests(),
    ].filter(Boolean),
  );
</script>

<span class="name breaks"><PersonName name={row.name} /></span>
{#if remarks.length > 0}<span class="small quiet breaks">{remarks.join(' · ')}</span>{/if}

<style>
  .name {
    display: inline-block;
    width: max-content;
    max-width: 11rem;
  }
</style>
