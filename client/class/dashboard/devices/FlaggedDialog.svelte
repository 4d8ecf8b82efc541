<script lang="ts">
  import { conflictAt } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { byName } from '../../model/by-name.ts';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';
  import { watchGradebook } from '../../results/watch-gradebook.svelte.ts';
  import ConflictCard from './ConflictCard.svelte';

  /** Every flagged cell. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const fetched = watchGradebook(() => ({ model, view }));
  const book = $derived(fetched.answer?.gradebook);
  const cells = $derived(
    (book?.rows ?? [])
      .toSorted(byName)
      .flatMap((row) =>
        (book?.columns ?? []).flatMap((column) => (conflictAt(row, column)?.flagged ? { row, column } : [])),
      ),
  );
  let outcome = $state<HTMLElement>();
  let done = $state('');

  /** The button that was pressed goes away with its card. */
  async function finish(words: string): Promise<void> {
    done = words;
    await fetched.refresh();
    outcome?.focus();
  }
</script>

<Dialog title={m.conflict_title()} {onclose} low>
  <div class="no-gap no-outline" tabindex="-1" role="status" bind:this={outcome}>
    {#if done !== ''}<p class="bold breaks">{done}</p>{/if}
    {#if cells.length === 0}<p class="quiet">{book === undefined ? m.keep_coming() : m.conflict_none()}</p>{/if}
  </div>
  <Fault of={fetched.refusal} />
  {#if book !== undefined}
    {#each cells as { row, column } (`${row.record} ${column.id}`)}
      <ConflictCard {model} {book} {row} {column} ondone={(words: string) => void finish(words)} />
    {/each}
  {/if}
</Dialog>
