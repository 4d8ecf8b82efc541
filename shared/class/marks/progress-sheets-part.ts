/**
 * Progress sheets: summaries of the lessons that students played in their own browsers, which the server cannot verify.
 * Only earlier releases collected them, so this part has no commands.
 */
import type { RuleId } from '../../engine/game/verdict.ts';
import type { ClassPart } from '../base/part.ts';
import type { ClassState } from '../base/class.ts';

interface SheetLesson {
  /** How often the lesson was played to the end. */
  readonly times: number;
  /** The most goals reached in one game, out of `goals`. */
  readonly best: number;
  readonly goals: number;
  /** When all goals were first reached, in milliseconds since 1970. */
  readonly done?: number;
}

export interface ProgressSheet {
  /** By lesson id. */
  readonly lessons: Readonly<Record<string, SheetLesson>>;
  readonly mistakes: Readonly<Partial<Record<RuleId, number>>>;
}

interface Sheets {
  /** By a pseudonymous key. `student` is null unless the student chose to be named. */
  readonly byKey: ReadonlyMap<string, { readonly sheet: ProgressSheet; readonly student: string | null }>;
  /** Increases whenever a sheet is uploaded, withdrawn or deleted. */
  readonly changes: number;
}

const NO_SHEETS: Sheets = { byKey: new Map(), changes: 0 };

interface StoredSheets {
  state: { readonly sheets?: Sheets };
  events:
    | { readonly type: 'collecting'; readonly on: boolean }
    /** Replaces the student's previous sheet. Null withdraws it. */
    | {
        readonly type: 'handed-in';
        readonly key: string;
        readonly student: string | null;
        readonly sheet: ProgressSheet | null;
      }
    | { readonly type: 'sheets-dropped' };
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    sheets: StoredSheets;
  }
}

export const sheetsPart: ClassPart<StoredSheets> = {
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

export function sheetsSummary({ sheets = NO_SHEETS }: ClassState): SheetsSummary {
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
  { sheets: { byKey } = NO_SHEETS }: ClassState,
  nameOf: (student: string) => string | null,
): readonly SheetView[] {
  return [...byKey]
    .map(([key, { sheet, student }]) => ({ key: key.slice(0, 8), name: student && nameOf(student), sheet }))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}
