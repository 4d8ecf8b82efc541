<script lang="ts">
  import type { Cell, GradebookColumn } from '../../../../shared/class/marks/gradebook.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { cellWords } from '../../../ui/words/gradebook.ts';

  let { cell, column, onclick }: { cell: Cell; column: GradebookColumn; onclick: () => void } = $props();

  const isNumber = $derived(cell.state === 'marked' || cell.state === 'overridden');
</script>

<td class:small={!isNumber} class:muted={!isNumber} class:bold={cell.state === 'overridden'}>
  <button tabindex="-1" {onclick}>
    {#if cell.state === 'unassigned'}<span aria-hidden="true">–</span>{/if}
    <span class:hidden={cell.state === 'unassigned'}>{cellWords(cell, column)}</span>
    {#if cell.state === 'overridden'}
      <span class="hidden">{m.book_instead_of()}</span>
      <s class="small quiet">{cell.computed ?? '–'}</s>
    {/if}
    {#if cell.adjustment.note !== undefined}
      <span aria-hidden="true">*</span><span class="hidden">{m.book_has_note()}</span>
    {/if}
  </button>
</td>

<style>
  s {
    font-weight: 400;
  }
</style>
