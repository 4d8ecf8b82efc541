import type { MarkKind } from '#shared/class/base/columns.ts';
import type { ConflictEntry } from '#shared/class/marks/gradebook.ts';
import { m } from '#messages';
import { dateWords } from '#client/ui/words/dates.ts';
import { markKindWords } from '#client/ui/words/marks.ts';
import { shownName } from '../../people/student-names.ts';

/** Under which name a try was made, and when. */
export function tryName(entry: ConflictEntry): string {
  return [shownName(entry), entry.at && dateWords(entry.at)].filter(Boolean).join(' · ');
}

/** How far a try got, and what it earns. */
export function tryProgress({ done, size, marks }: ConflictEntry, kind: MarkKind): string {
  const isMarked = marks !== null && !(kind === 'understanding' && (marks.ungraded ?? marks.incomplete));
  return [
    done !== undefined && size !== undefined && m.conflict_progress({ done, size }),
    isMarked && m.conflict_mark({ kind: markKindWords(kind), mark: marks[kind] }),
  ]
    .filter(Boolean)
    .join(' · ');
}
