/** The order of the gradebook's rows on the screen. Exported files keep the roster's order. */
import type { GradebookRow } from '#shared/class/marks/gradebook.ts';
import type { Spread } from '#shared/class/marks/spread.ts';
import { byFamilyName, byName } from '../../base/by-name.ts';

export type GridRow = Pick<GradebookRow, 'record' | 'name'> & Partial<GradebookRow>;

export interface GridColumn<Row = GradebookRow> {
  readonly id: string;
  readonly name: string;
  /** What the column sorts by. Null is a blank. */
  readonly value: (row: Row) => number | null;
  /** By default, the spread of all the values. */
  readonly spread?: (rows: readonly Row[]) => Spread;
  readonly isMeeting?: boolean;
  /** For a heading that opens its column: a second line, what is unusual about its marks, and what a press does. */
  readonly detail?: string;
  readonly status?: string;
  readonly open?: () => void;
}

/** The students whose spreads appear at the top of a grid. A search doesn't change them. */
export interface Cohort<Row = GradebookRow> {
  readonly label: string;
  readonly rows: readonly Row[];
}

export interface RowOrder<Row> {
  /** The column to sort by. If undefined, the rows are sorted by name. */
  readonly column: GridColumn<Row> | undefined;
  readonly names: 'name' | 'family';
  readonly isDescending: boolean;
}

/** In either direction, blanks come last and equal marks are in alphabetical order. */
export function sortGridRows<Row extends GridRow>(
  rows: readonly Row[],
  { column, names, isDescending }: RowOrder<Row>,
): readonly Row[] {
  const alphabetical = rows.toSorted(names === 'family' ? byFamilyName : byName);
  if (column === undefined) return isDescending ? alphabetical.reverse() : alphabetical;
  const sign = isDescending ? -1 : 1;
  return alphabetical
    .map((row) => ({ row, value: column.value(row) }))
    .sort(({ value: a }, { value: b }) =>
      a === null || b === null ? Number(a === null) - Number(b === null) : sign * (a - b),
    )
    .map(({ row }) => row);
}
