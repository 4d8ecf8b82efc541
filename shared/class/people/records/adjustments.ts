/** What instructors enter for a cell of the gradebook, and how it survives a merge of records or a colleague's edit. */
import { MARK_KINDS, type ColumnId, type MarkKind } from '../../base/columns.ts';
import type { RecordId } from '../../base/people.ts';

export const LONGEST_NOTE = 300;

/** The instructor's changes to one cell. A mark given here replaces the computed one. */
export interface Adjustment extends Readonly<Partial<Record<MarkKind, number>>> {
  readonly excused?: true;
  readonly note?: string;
  /** This student's deadline for a homework, in milliseconds since 1970. */
  readonly until?: number;
}

export type Adjustments = Readonly<Record<ColumnId, Adjustment>>;

/** A student's uploaded marks, as percentages. */
export type UploadedPercents = Readonly<Record<ColumnId, number>>;

/** The points behind those marks. Null where a mark doesn't depend on its column's scale, and missing where that is unknown. */
export type UploadedPoints = Readonly<Record<ColumnId, number | null>>;

export const ADJUSTMENT_FIELDS = [...MARK_KINDS, 'excused', 'note', 'until'] as const;
export type Field = (typeof ADJUSTMENT_FIELDS)[number];

/** Null clears a field, and a missing field stays as it is. */
export type AdjustmentChanges = { readonly [Name in Field]?: NonNullable<Adjustment[Name]> | null };

export interface CellEdit {
  readonly column: ColumnId;
  /** The adjustment as its editor saw it. */
  readonly seen: Adjustment;
  readonly changes: AdjustmentChanges;
}

/** The part of a stored record that holds adjustments. Of several merged ones, the earlier takes precedence. */
export interface AdjustmentHolder {
  readonly id: RecordId;
  readonly adjustments?: Adjustments | undefined;
  /** The fields of later holders that were overridden after the merge. The holders keep their values in case it is undone. */
  readonly replaces?: readonly string[] | undefined;
}

/** Two records have values for one field that can't both count. An excuse outweighs an override. */
export interface MergeClash {
  readonly column: ColumnId;
  readonly field: MarkKind | 'until' | 'uploaded';
  readonly counts: number | 'excused';
  readonly other: number;
}

const keyOf = (id: RecordId, column: ColumnId, field: Field): string => `${id} ${column} ${field}`;

function adjustmentFrom(valueOf: (field: Field) => unknown): Adjustment {
  return Object.fromEntries(
    ADJUSTMENT_FIELDS.map((field) => [field, valueOf(field) ?? null] as const).filter(([, value]) => value !== null),
  );
}

/** Keeps both notes and the later deadline. Of two overrides, the first counts. */
function joined(first: Adjustment, second: Adjustment): Adjustment {
  const notes = [...new Set([first.note, second.note].flatMap((note) => note ?? []))];
  const deadlines = [first.until, second.until].flatMap((until) => until ?? []);
  return {
    ...second,
    ...first,
    ...(notes.length > 0 && { note: notes.join(' / ') }),
    ...(deadlines.length > 0 && { until: Math.max(...deadlines) }),
  };
}

export function combineAdjustments(holders: readonly AdjustmentHolder[]): Adjustments {
  const all: Record<ColumnId, Adjustment> = {};
  const replaced = new Set<string>();
  for (const { id, adjustments = {}, replaces = [] } of holders) {
    for (const [column, own] of Object.entries(adjustments)) {
      const rest = adjustmentFrom((field) => (replaced.has(keyOf(id, column, field)) ? null : own[field]));
      if (Object.keys(rest).length > 0) all[column] = joined(all[column] ?? {}, rest);
    }
    for (const key of replaces) replaced.add(key);
  }
  return all;
}

interface Entered {
  readonly adjustments?: Adjustments;
  readonly uploaded?: UploadedPercents;
}

/** What would stop counting if the second record were merged into the first. */
export function clashesBetween(first: Entered = {}, second: Entered = {}): readonly MergeClash[] {
  const uploads = Object.entries(first.uploaded ?? {}).flatMap(([column, counts]): MergeClash[] => {
    const other = second.uploaded?.[column] ?? counts;
    return other === counts ? [] : [{ column, field: 'uploaded', counts, other }];
  });
  return [...adjustmentClashes(first.adjustments, second.adjustments), ...uploads];
}

function adjustmentClashes(first: Adjustments = {}, second: Adjustments = {}): readonly MergeClash[] {
  return Object.entries(first).flatMap(([column, one]) => {
    const two = second[column];
    if (two === undefined) return [];
    const both = joined(one, two);
    return [...MARK_KINDS, 'until' as const].flatMap((field) => {
      const isMark = field !== 'until';
      const counts = isMark && both.excused ? 'excused' : both[field];
      const given = [one, two].flatMap((side) => (isMark && side.excused ? [] : (side[field] ?? [])));
      return [...new Set(given)].flatMap((other): MergeClash[] =>
        counts === undefined || other === counts ? [] : [{ column, field, counts, other }],
      );
    });
  });
}

/** Makes the holder's fields in this column count instead of those that the later holders have. */
export function withPrecedence<One extends AdjustmentHolder>(
  holder: One,
  later: readonly AdjustmentHolder[],
  column: ColumnId,
  fields: readonly Field[] = ADJUSTMENT_FIELDS,
): One {
  const keys = later.flatMap(({ id, adjustments }) =>
    fields.filter((field) => adjustments?.[column]?.[field] !== undefined).map((field) => keyOf(id, column, field)),
  );
  return keys.length === 0 ? holder : { ...holder, replaces: [...new Set([...(holder.replaces ?? []), ...keys])] };
}

/** Drops the `replaces` entries that refer to records which are no longer merged with these holders. */
export function pruneReplacements<One extends AdjustmentHolder>(holders: readonly One[]): readonly One[] {
  const isOwn = (key: string): boolean => holders.some(({ id }) => key.startsWith(`${id} `));
  return holders.map((one) => ({ ...one, replaces: one.replaces?.filter(isOwn) }));
}

export function changeAdjustment(adjustment: Adjustment, changes: AdjustmentChanges): Adjustment {
  return adjustmentFrom((field) => (field in changes ? changes[field] : adjustment[field]));
}

/** The changes that turn any adjustment into this one. */
export function changesTo(adjustment: Adjustment): AdjustmentChanges {
  return Object.fromEntries(ADJUSTMENT_FIELDS.map((field) => [field, adjustment[field] ?? null]));
}

/** Changes go to the first holder. A cell that ends up empty is cleared in all of them. */
export function withChanges<One extends AdjustmentHolder>(
  holders: readonly One[],
  column: ColumnId,
  changes: AdjustmentChanges,
): readonly One[] {
  const withCell = (holder: One, cell: Adjustment): One => {
    const cells = Object.entries({ ...holder.adjustments, [column]: cell });
    return { ...holder, adjustments: Object.fromEntries(cells.filter(([, one]) => Object.keys(one).length > 0)) };
  };
  const [own, ...later] = holders;
  const result = changeAdjustment(combineAdjustments(holders)[column] ?? {}, changes);
  if (own === undefined || Object.keys(result).length === 0) return holders.map((holder) => withCell(holder, {}));
  const fields = ADJUSTMENT_FIELDS.filter((field) => field in changes);
  return [
    withPrecedence(withCell(own, changeAdjustment(own.adjustments?.[column] ?? {}, changes)), later, column, fields),
    ...later,
  ];
}

/** The fields in which an edit would undo what someone else has entered since. An excuse conflicts with an override. */
export function conflictsOf(current: Adjustment, { seen, changes }: Omit<CellEdit, 'column'>): readonly Field[] {
  const isTheirs = (field: Field): boolean => current[field] !== seen[field];
  const overrides = MARK_KINDS.some((kind) => typeof changes[kind] === 'number');
  return ADJUSTMENT_FIELDS.filter(isTheirs).filter((field) => {
    if (field in changes) return (changes[field] ?? undefined) !== current[field];
    if (current[field] === undefined) return false;
    return field === 'excused' ? overrides : changes.excused === true && field !== 'note' && field !== 'until';
  });
}
