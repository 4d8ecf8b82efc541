/** The preview of a sending, and its progress, as the dashboard shows them. */
import { grouped } from '#shared/class/base/collections.ts';
import type { ColumnId } from '#shared/class/base/columns.ts';
import { lmsAccountOf } from '#shared/class/lms/course.ts';
import type { ScoreChange, ScoreRefusal, ScoreSources } from '#shared/class/lms/scores.ts';
import type { StudentRecord } from '#shared/class/people/records/records.ts';
import type { GradesPreview, NamedStudent, SendingView } from '#shared/wire/lms-view.ts';
import type { StoredScores } from './stored-scores.ts';

/** Switching the mark that counts replaces every score, and nobody would read thousands. */
const MOST_LISTED = 200;

const named = ({ name, id, email, username }: NamedStudent): NamedStudent => ({ name, id, email, username });

export function previewOf(
  { book, sealed, accounts, existing }: ScoreSources,
  changes: readonly ScoreChange[],
  titles: ReadonlyMap<ColumnId, string>,
): Omit<GradesPreview, 'digest' | 'newcomers'> {
  const titleOf = (id: ColumnId): string => titles.get(id) ?? id;
  const byColumn = grouped(changes, ({ column }) => [column]);
  const byStudent = grouped(changes, ({ record }) => [record]);
  const replaced = book.rows.flatMap((row) =>
    (byStudent.get(row.record) ?? [])
      .filter(({ from, to }) => to === null || (from !== null && from !== to))
      .map(({ column, from, to }) => ({ student: named(row), column: titleOf(column), from, to })),
  );
  return {
    columns: [...titles]
      .map(([id, title]) => ({ title, isNew: !existing.has(id), scores: byColumn.get(id)?.length ?? 0 }))
      .filter(({ scores }) => scores > 0),
    replaced: replaced.slice(0, MOST_LISTED),
    replacedCount: replaced.length,
    over100: book.rows.filter(({ record }) => byStudent.get(record)?.some(({ to }) => (to ?? 0) > 100)).map(named),
    sealed: [...sealed].map(titleOf),
    notInCourse: book.rows.filter(({ record }) => !accounts.has(record)).map(named),
  };
}

/** `records`: the students whom the viewer may see. The figures are those of the whole sending. */
export function sendingView(
  { sending, scores }: StoredScores,
  records: readonly StudentRecord[],
  platform: string,
): SendingView | null {
  if (sending === null) return null;
  const { columns, ...progress } = sending;
  const students = records.flatMap((record) => {
    const own = scores.get(lmsAccountOf(record, platform) ?? '');
    return own && record.listed ? [{ student: named(record.listed.entry), ...own }] : [];
  });
  const cells = students.flatMap(({ student, refused }) =>
    Object.entries(refused).map(([id, refusal]) => ({ student, column: columns[id] ?? id, refusal })),
  );
  const alike = grouped(cells, ({ refusal }) => [JSON.stringify(refusal)]);
  return {
    ...progress,
    left: [...scores.values()].reduce((sum, { due }) => sum + Object.keys(due).length, 0),
    unsent:
      sending.end === undefined
        ? []
        : students.filter(({ due }) => Object.keys(due).length > 0).map(({ student }) => student),
    refusals: [...alike].map(([refusal, group]) => ({
      ...(JSON.parse(refusal) as ScoreRefusal),
      count: group.length,
      students: [...new Set(group.map(({ student }) => student))],
      columns: [...new Set(group.map(({ column }) => column))],
    })),
  };
}
