import { expect } from 'vitest';
import { sumsOfCell } from '#client/class/evidence/cell-sums.ts';
import { cellOf, columnTraits, type Gradebook } from '#shared/class/marks/gradebook.ts';
import { MARK_KINDS } from '#shared/class/base/columns.ts';

/** Checks that every computed mark of a gradebook comes with sums that end at it. Returns the kinds of sum that it met. */
export async function expectSumsToGiveMarks(book: Gradebook, evidenceOf) {
  const kinds = new Set();
  for (const [index, column] of book.columns.entries()) {
    const { scope } = columnTraits(column);
    for (const row of scope === null ? [] : book.rows) {
      const work = await evidenceOf({ scope, who: row.record });
      for (const kind of MARK_KINDS) {
        const cell = cellOf(book, row, index, kind);
        const sums = sumsOfCell(cell, column, kind, work);
        const isUsed = !['excused', 'unassigned', 'damaged'].includes(cell.state);
        const where = `${row.name}, ${column.id}, ${kind}, ${cell.state}`;
        expect.soft(sums.at(-1)?.mark ?? null, where).toBe(isUsed ? cell.computed : null);
        for (const sum of sums) kinds.add(sum.kind);
      }
    }
  }
  return [...kinds];
}
