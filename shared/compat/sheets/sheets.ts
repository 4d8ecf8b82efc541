/**
 * Progress sheets: summaries of the lessons that students played in their own browsers, which the server cannot verify.
 * Today's pages use assignments instead, but wire version 1 offers sheets and stored classes contain them.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ClassState } from '../../class/model/class.ts';
import type { RuleId } from '../../engine/game/verdict.ts';

export interface SheetLesson {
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

export interface Sheets {
  /** The instructor is asking everyone for a sheet. */
  readonly collecting: boolean;
  /** By `sheetKey`. `student` is null unless the student chose to be named. */
  readonly byKey: ReadonlyMap<string, { readonly sheet: ProgressSheet; readonly student: string | null }>;
  /** Increases whenever a sheet is uploaded, withdrawn or deleted. */
  readonly changes: number;
}

export interface ClassWithSheets extends ClassState {
  readonly sheets?: Sheets;
}

export const NO_SHEETS: Sheets = { collecting: false, byKey: new Map(), changes: 0 };

export type SheetCommand = { readonly type: 'collect'; readonly on: boolean } | { readonly type: 'drop-sheets' };

/** Replaces the student's previous sheet. Null withdraws it. */
export interface HandIn {
  readonly type: 'hand-in';
  readonly sheet: ProgressSheet | null;
  readonly named: boolean;
}

export type SheetEvent =
  | { readonly type: 'collecting'; readonly on: boolean }
  | {
      readonly type: 'handed-in';
      readonly key: string;
      readonly student: string | null;
      readonly sheet: ProgressSheet | null;
    }
  | { readonly type: 'sheets-dropped' };

export interface SheetView {
  readonly key: string;
  /** Null if the sheet is anonymous or the name was deleted. */
  readonly name: string | null;
  readonly sheet: ProgressSheet;
}

/** A pseudonym that the instructor cannot link to the student, because no view contains the hash of a token. */
export function sheetKey(classCode: string, tokenHash: string): string {
  return bytesToHex(sha256(utf8ToBytes(`sheet ${classCode} ${tokenHash}`))).slice(0, 24);
}

export function decideSheets({ collecting, byKey }: Sheets, command: SheetCommand): readonly SheetEvent[] {
  if (command.type === 'drop-sheets') return byKey.size === 0 ? [] : [{ type: 'sheets-dropped' }];
  return collecting === command.on ? [] : [{ type: 'collecting', on: command.on }];
}

export function decideHandIn(sheets: Sheets, { sheet, named }: HandIn, by: string, key: string): readonly SheetEvent[] {
  const student = named && sheet !== null ? by : null;
  const isSame = JSON.stringify(sheets.byKey.get(key) ?? null) === JSON.stringify(sheet && { sheet, student });
  return isSame ? [] : [{ type: 'handed-in', key, student, sheet }];
}

export function evolveSheets(sheets: Sheets, event: SheetEvent): Sheets {
  if (event.type === 'collecting') return { ...sheets, collecting: event.on };
  const byKey = new Map(sheets.byKey);
  if (event.type === 'sheets-dropped') byKey.clear();
  else if (event.sheet === null) byKey.delete(event.key);
  else byKey.set(event.key, { sheet: event.sheet, student: event.student });
  return { ...sheets, byKey, changes: sheets.changes + 1 };
}

export function withoutSheetsOf(sheets: Sheets, who: readonly string[]): Sheets {
  return { ...sheets, byKey: new Map([...sheets.byKey].filter(([, { student }]) => !who.includes(student ?? ''))) };
}

/** Sorted by key, because the order of arrival could reveal whose sheet is whose. */
export function sheetViews(
  { sheets: { byKey } = NO_SHEETS }: ClassWithSheets,
  nameOf: (student: string) => string | null,
): readonly SheetView[] {
  return [...byKey]
    .map(([key, { sheet, student }]) => ({ key: key.slice(0, 8), name: student && nameOf(student), sheet }))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

export function handInStatus({ byKey }: Sheets, classCode: string, tokenHash: string): 'named' | 'nameless' | null {
  // Almost no class has sheets, so most views need no hash.
  const own = byKey.size === 0 ? undefined : byKey.get(sheetKey(classCode, tokenHash));
  if (own === undefined) return null;
  return own.student === null ? 'nameless' : 'named';
}
