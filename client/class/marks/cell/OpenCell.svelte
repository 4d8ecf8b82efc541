<script lang="ts" module>
  import type { Gradebook, GradebookColumn, GradebookRow } from '#shared/class/marks/gradebook.ts';

  export interface CellSnapshot {
    readonly book: Gradebook;
    readonly row: GradebookRow;
    readonly column: GradebookColumn;
  }
</script>

<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import CellDialog from './CellDialog.svelte';

  /** A cell's dialog, kept current. It may hold typed text, so it stays open even if the row or column is deleted. */
  interface Props extends Pick<ComponentProps<typeof CellDialog>, 'model' | 'view' | 'book' | 'refresh' | 'onclose'> {
    /** The cell as it was when it was pressed. */
    pressed: CellSnapshot;
  }
  let { book, pressed, ...others }: Props = $props();

  /** The cell as it is now. A merge moves it to another row. */
  const current = $derived.by(() => {
    const isIt = ({ record }: { record: string }): boolean => record === pressed.row.record;
    const row = book.rows.find((one) => isIt(one) || one.merged.some(isIt));
    const column = book.columns.find(({ id }) => id === pressed.column.id);
    return row && column ? { book, row, column } : null;
  });
</script>

<CellDialog {...others} {...current ?? pressed} isGone={current === null} />
