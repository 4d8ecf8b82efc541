/** The titles of columns in other systems' gradebooks. They aren't translated, so that a later import finds the same ones. */
import type { MarkKind } from '../base/columns.ts';
import type { GradebookColumn } from './gradebook.ts';

export function gradeItemTitle(code: string, column: string, mark: MarkKind | null): string {
  return `Three Armies ${code} ${column.replaceAll('_', ' ')}${mark === null ? '' : ` ${mark}`}`;
}

/** A column's title in the file. An uploaded column has only one mark, and a colon keeps its title from clashing with others. */
export function columnTitle(code: string, column: GradebookColumn, mark: MarkKind | null): string {
  return column.kind === 'upload' ? `Three Armies ${code}: ${column.title}` : gradeItemTitle(code, column.id, mark);
}
