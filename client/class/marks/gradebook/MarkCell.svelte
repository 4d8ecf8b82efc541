<script lang="ts">
  import { isCounted, type Cell, type GradebookColumn, type HomeworkStatus } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import { cellWords } from '#client/ui/words/gradebook.ts';
  import MarkBar from './MarkBar.svelte';

  /** One gradebook cell. Only a mark that counts towards the average has a bar, and a 0 comes with its reason. */
  interface Props {
    cell: Cell;
    column: GradebookColumn;
    progress?: HomeworkStatus | null;
    isFlagged?: boolean;
    onclick: () => void;
  }
  let { cell, column, progress = null, isFlagged = false, onclick }: Props = $props();

  const { state: status, grade, computed, adjustment } = $derived(cell);
  const isNumber = $derived(status === 'marked' || status === 'overridden');
  const remark = $derived(
    [
      !isNumber && reason(),
      status === 'overridden' && (computed === null ? m.book_set() : m.book_was({ mark: computed })),
      isFlagged && m.book_flagged(),
      adjustment.note !== undefined && m.book_has_note(),
    ]
      .filter(Boolean)
      .join(' · '),
  );

  /** Homework that is under way says only so, even if it is sealed. Once it is done, its mark may still be held back. */
  function reason(): string {
    const isWaiting = status === 'pending' && adjustment.until === undefined;
    if (isWaiting && progress === 'begun') return m.book_begun();
    if (isWaiting && progress === 'done' && !column.sealed && computed !== null)
      return m.book_started({ mark: computed });
    return cellWords(cell, column);
  }
</script>

<td>
  <button tabindex="-1" {onclick}>
    {#if grade !== null && isCounted(column)}
      <MarkBar mark={grade} {remark} />
    {:else}
      <span class={['quiet', { waits: status === 'pending' && progress === 'not-begun' }]}>
        {#if isNumber}({grade}){/if}
        <small>{remark}</small>
      </span>
    {/if}
  </button>
</td>

<style>
  small {
    font-size: min(1em, var(--text-1));
  }
  .waits {
    color: var(--away);
    font-weight: 600;
  }
</style>
