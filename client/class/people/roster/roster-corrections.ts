/**
 * Finds the stored entries that came from the same rows as an upload's, but were read differently: by an earlier release,
 * or with other columns chosen. They share no identifier with the new entries, so each student would be listed twice.
 */
import { grouped } from '#shared/class/base/collections.ts';
import {
  identifierKey,
  identifiersOf,
  recognise,
  rosterKeysOf,
  type RosterCorrection,
  type RosterEntry,
} from '#shared/class/people/roster/roster.ts';
import { nameKey } from '#shared/engine/room/names.ts';
import { githubColumnsIn } from './roster-columns.ts';
import { plainNumber } from './roster-numbers.ts';
import { nameInCell, type Roster } from './roster.ts';

const keyOf = (identifier: string): string => identifierKey(plainNumber(identifier));

export function correctionsTo(
  stored: readonly RosterEntry[],
  { head, listed }: Pick<Roster, 'head' | 'listed'>,
): readonly RosterCorrection[] {
  const github = githubColumnsIn(head);
  const rowsByName = grouped(listed, ({ entry, cells, isProfileName }) => {
    const columns = isProfileName ? [github?.profile] : [github?.profile, github?.identifier];
    const names = columns.map((column = -1) => nameInCell(cells[column] ?? ''));
    return [...new Set([entry.name, ...names].map(nameKey))];
  });
  const known = recognise(
    stored,
    listed.map(({ entry }) => entry),
    'add',
  );
  const taken = new Set(known.values());
  const keys = rosterKeysOf(stored);

  const pairs = stored.flatMap((old, i) => {
    const identifiers = identifiersOf(old).map(keyOf);
    const rows = (rowsByName.get(nameKey(plainNumber(old.name))) ?? []).filter(
      ({ entry, cells }) =>
        (known.has(old) ? known.get(old) === entry : !taken.has(entry)) &&
        identifiers.every((one) => cells.some((cell) => keyOf(cell) === one)),
    );
    const [row] = rows;
    const students = new Set(rows.map(({ entry }) => JSON.stringify([entry.name, entry.id, entry.email])));
    if (row === undefined || students.size > 1) return [];
    const { entry, cells, isProfileName } = row;
    const isGithubs = old.id !== null && keyOf(old.id) === keyOf(cells[github?.number ?? -1] ?? '');
    if (known.has(old) && !(isGithubs && entry.id === null)) return [];
    const id = entry.id ?? (isGithubs ? null : old.id);
    const { name } = isProfileName ? old : entry;
    return [{ entry, correction: { key: keys[i] ?? '', name, id, username: entry.username ?? old.username } }];
  });
  // A row that fits several stored entries corrects none of them.
  const byRow = grouped(pairs, ({ entry }) => [entry]);
  return pairs.filter(({ entry }) => byRow.get(entry)?.length === 1).map(({ correction }) => correction);
}
