/** What the instructor's pages call a student. Each call reads the current language. */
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
