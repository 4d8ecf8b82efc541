/**
 * Progress sheets: summaries of the lessons that students played in their own browsers, which the server cannot verify.
 * Only earlier releases collected them, so this part has no commands.
 */
import type { Sheets, MarksPart, ProgressSheetsDeclaration, MarksState, ProgressSheet } from './types.ts';

const NO_SHEETS: Sheets = { byKey: new Map(), changes: 0 };

export const sheetsPart: MarksPart<ProgressSheetsDeclaration> = {
  state: {},
  events: {
    collecting: () => ({}),
    'handed-in'({ sheets = NO_SHEETS }, { key, student, sheet }) {
      const byKey = new Map(sheets.byKey);
      if (sheet === null) byKey.delete(key);
      else byKey.set(key, { sheet, student });
      return { sheets: { byKey, changes: sheets.changes + 1 } };
    },
    'sheets-dropped': ({ sheets = NO_SHEETS }) => ({ sheets: { byKey: new Map(), changes: sheets.changes + 1 } }),
  },
  follows: {
    deleted({ sheets }, { who }) {
      if (sheets === undefined) return {};
      const kept = [...sheets.byKey].filter(([, { student }]) => !who.includes(student ?? ''));
      return { sheets: { ...sheets, byKey: new Map(kept) } };
    },
  },
};

export interface SheetsSummary {
  readonly count: number;
  readonly changes: number;
}

export function sheetsSummary({ sheets = NO_SHEETS }: MarksState): SheetsSummary {
  return { count: sheets.byKey.size, changes: sheets.changes };
}

export interface SheetView {
  readonly key: string;
  /** Null if the sheet is anonymous or the name was deleted. */
  readonly name: string | null;
  readonly sheet: ProgressSheet;
}

/** Sorted by key, because the order of arrival could reveal whose sheet is whose. */
export function sheetViews(
  { sheets: { byKey } = NO_SHEETS }: MarksState,
  nameOf: (student: string) => string | null,
): readonly SheetView[] {
  return [...byKey]
    .map(([key, { sheet, student }]) => ({ key: key.slice(0, 8), name: student && nameOf(student), sheet }))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}
