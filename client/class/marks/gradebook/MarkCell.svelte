<script lang="ts">
  import { isCounted, type Cell, type GradebookColumn } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import { cellWords } from '#client/ui/words/gradebook.ts';

  /** One gradebook cell. Only a mark that counts towards the average is drawn in a box, and a 0 comes with its reason. */
  interface Props {
    cell: Cell;
    column: GradebookColumn;
    isFlagged?: boolean;
    onclick: () => void;
  }
  let { cell, column, isFlagged = false, onclick }: Props = $props();

  const { state: status, grade, computed, adjustment } = $derived(cell);
  const counts = $derived(grade !== null && isCounted(column));
  const isNumber = $derived(status === 'marked' || status === 'overridden');
  const remarks = $derived(
    [
      !isNumber && cellWords(cell, column),
      status === 'overridden' && (computed === null ? m.book_set() : m.book_was({ mark: computed })),
      isFlagged && m.book_flagged(),
      adjustment.note !== undefined && m.book_has_note(),
    ].filter(Boolean),
  );
</script>

<td>
  <button class={{ counts, zero: counts && grade === 0 }} style:--mark="{grade ?? 0}%" tabindex="-1" {onclick}>
    {#if counts}<span class="figure">{grade}</span>{:else if isNumber}<span class="figure">({grade})</span>{/if}
    <span class="remark">{remarks.join(' · ')}</span>
  </button>
</td>

<style>
  td button {
    color: var(--ink-3);
  }
  td button.counts {
    background: linear-gradient(to right, var(--army-3-soft) var(--mark), var(--paper) 0);
    color: var(--ink);
  }
  td button.zero {
    background: var(--away-soft);
    box-shadow: inset 3px 0 var(--away);
    color: var(--away);
  }
  td button.zero .figure {
    min-width: 0.75em;
    font-weight: 700;
  }
  @media (forced-colors: active) {
    td button.counts {
      border: 1px solid;
    }
  }
</style>
