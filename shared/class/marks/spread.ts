/** How a class's marks are spread. Every screen that shows a mean or a median gets it here, so they cannot disagree. */
import type { MarkKind } from '../base/columns.ts';
import { cellOf, type GradeCellState, type Gradebook, type GradebookRow } from './gradebook.ts';

/** The width of a histogram's bin, in marks. */
export const BIN_WIDTH = 10;
const BINS = 100 / BIN_WIDTH;

export interface Spread {
  /** The students whom the mean, the median and the bins count. */
  readonly count: number;
  /** Whole numbers. Null if nobody is counted. */
  readonly mean: number | null;
  readonly median: number | null;
  /** How many marks are 0–9, 10–19 and so on. The last bin also has 100 and any bonus. */
  readonly bins: readonly number[];
  /** Not counted: those who have 0 because they were absent or did nothing, and those whose mark is still to come. */
  readonly missing: number;
  readonly pending: number;
}

export function spreadOf(marks: readonly number[]): Spread {
  const sorted = marks.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const binOf = (mark: number): number => Math.min(BINS - 1, Math.floor(mark / BIN_WIDTH));
  return {
    count: sorted.length,
    mean: roundedMean(sorted),
    median: roundedMean(sorted.slice(Math.floor(middle), Math.ceil(middle) + 1)),
    bins: Array.from({ length: BINS }, (_, bin) => sorted.filter((mark) => binOf(mark) === bin).length),
    missing: 0,
    pending: 0,
  };
}

function roundedMean(marks: readonly number[]): number | null {
  return marks.length === 0 ? null : Math.round(marks.reduce((sum, mark) => sum + mark) / marks.length);
}

/**
 * A column's spread among those of `rows` who are still in the class. It counts only students who did the work, because
 * absentees' zeros would look like a class that got worse.
 */
export function columnSpread(book: Gradebook, index: number, kind: MarkKind, rows: readonly GradebookRow[]): Spread {
  const cells = rows.filter(({ dropped }) => !dropped).map((row) => cellOf(book, row, index, kind));
  const countOf = (wanted: GradeCellState): number => cells.filter(({ state }) => state === wanted).length;
  const marks = cells.flatMap(({ state, grade }) => (state === 'missing' ? [] : (grade ?? [])));
  return { ...spreadOf(marks), missing: countOf('missing'), pending: countOf('pending') };
}
