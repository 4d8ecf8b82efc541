<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { conflictAt } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { byName } from '../../base/by-name.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { watchGradebook } from '../watch-gradebook.svelte.ts';
  import ConflictCard from './ConflictCard.svelte';

  /** Every flagged cell. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const fetched = watchGradebook(() => ({ model, view }));
  const book = $derived(fetched.answer?.gradebook);
  /** A cell that is settled here stays until the dialog closes, so that a wrong choice can be taken back. */
  const settled = new SvelteSet<string>();
  const cells = $derived(
    (book?.rows ?? []).toSorted(byName).flatMap((row) =>
      (book?.columns ?? []).flatMap((column) => {
        const key = `${row.record} ${column.id}`;
        const isFlagged = conflictAt(row, column)?.flagged === true;
        return isFlagged || settled.has(key) ? { key, row, column, isFlagged } : [];
      }),
    ),
  );
  let outcome = $state<HTMLElement>();
  let done = $state('');

  /** The button that was pressed goes away. */
  async function finish(key: string, words: string): Promise<void> {
    settled.add(key);
    done = words;
    await fetched.refresh();
    outcome?.focus();
  }
</script>

<Dialog title={m.conflict_title()} {onclose} low>
  <div class="no-gap no-outline" tabindex="-1" role="status" bind:this={outcome}>
    {#if done !== ''}<p class="bold breaks">{done}</p>{/if}
    {#if !cells.some(({ isFlagged }) => isFlagged)}
      <p class="quiet">{book === undefined ? m.keep_coming() : m.conflict_none()}</p>
    {/if}
  </div>
  <Fault of={fetched.refusal} />
  {#if book !== undefined}
    {#each cells as { key, row, column } (key)}
      <ConflictCard {model} {book} {row} {column} ondone={(words: string) => void finish(key, words)} />
    {/each}
  {/if}
</Dialog>
