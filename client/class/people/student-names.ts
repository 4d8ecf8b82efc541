/** What the instructor's pages call a student. Each call reads the current language. */
import type { RecordView } from '#shared/class/people/records/records.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { m } from '#messages';
import { hidden } from '../base/hidden.svelte.ts';

interface Named {
  readonly name: string | null;
}

export function nameWords({ name }: Named): string {
  return name ?? m.room_nameless();
}

/** The same as `nameWords`, unless the instructor has hidden the names. */
export function shownName(student: Named): string {
  return hidden.names ? m.people_anonymous() : nameWords(student);
}

/** A page keeps its shuffle, so a student has the same number on every tab. */
const SHUFFLE = String(Math.random());

/** While names are hidden, the students are numbered in a random order, and lose their identifiers. `rows` must be the whole class. */
export function withNamesHidden<Row extends Pick<RecordView, 'record' | 'name'>>(rows: readonly Row[]): readonly Row[] {
  if (!hidden.names) return rows;
  const lots = rows.map((row) => ({ row, lot: new Dice(`${SHUFFLE} ${row.record}`).below(2 ** 30) }));
  return lots
    .sort((a, b) => a.lot - b.lot)
    .map(({ row }, i) => ({ ...row, ...NO_IDENTIFIERS, name: m.answers_anonymous({ number: i + 1 }) }));
}

const NO_IDENTIFIERS = { id: null, email: null, username: null, family: undefined, aliases: [] } as const;
