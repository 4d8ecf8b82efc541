<script lang="ts">
  import { m } from '#messages';
  import Choice from '../../ui/parts/Choice.svelte';
  import { PAGE_ROWS } from './grid-layout.svelte.ts';

  /** Picks a page of a long list of students. It appears only if there are several. */
  let { count, page, onchange }: { count: number; page: number; onchange: (page: number) => void } = $props();

  const options = $derived(
    Array.from(
      { length: Math.ceil(count / PAGE_ROWS) },
      (_, i) => [i, `${i * PAGE_ROWS + 1}–${Math.min((i + 1) * PAGE_ROWS, count)}`] as const,
    ),
  );
</script>

{#if options.length > 1}<Choice inline legend={m.book_rows()} {options} value={page} {onchange} />{/if}
