/**
 * The names in a class: those that people entered, and the instructor's roster. No log contains them, so they can be
 * deleted.
 */
import type { Person } from '../../class/assignments.ts';
import type { Student } from '../../class/events.ts';
import { entryFinder, rosterRows, type RosterEntry } from '../../class/roster.ts';
import { sameName } from '../../room/names.ts';
import { classStream, rosterStream } from '../base/stream-names.ts';
import type { Classroom, ClassPast } from './classroom.ts';
import type { ClassDeps } from './deps.ts';

export class ClassNames {
  /** By student, or by person of an assignment. A name is added as soon as its owner's arrival is decided, before it is stored. */
  readonly given: Map<Student, string>;
  readonly #classroom: Classroom;
  readonly #deps: ClassDeps;
  #roster: readonly RosterEntry[];

  constructor(classroom: Classroom, deps: ClassDeps, { names, roster }: Pick<ClassPast, 'names' | 'roster'>) {
    this.given = new Map(names);
    this.#classroom = classroom;
    this.#deps = deps;
    this.#roster = roster;
  }

  get roster(): readonly RosterEntry[] {
    return this.#roster;
  }

  /** Null if the name was deleted. */
  of(who: Student): string | null {
    return this.given.get(who) ?? null;
  }

  /** The current or pending student with this name. A strict roster has one student per line, in any spelling. */
  studentCalled(name: string): Student | null {
    const { state, decided } = this.#classroom;
    const here = [...this.given].filter(([student]) => decided.students.has(student));
    const entryOf = entryFinder(state.listedOnly ? this.#roster : [], 'names');
    const entry = entryOf(name);
    const same = here.find(([, other]) => sameName(other, name));
    return (same ?? here.find(([, other]) => entry !== null && entryOf(other) === entry))?.[0] ?? null;
  }

  /** The id of the person who plays assignments under this name. A new name gets the next free id. */
  personCalled(name: string): Person {
    const known = [...this.given].find(([who, other]) => who.startsWith('p') && sameName(other, name));
    return known?.[0] ?? `p${this.#classroom.decided.people + 1}`;
  }

  /** Writes to the store first, then to memory. Null deletes the name and its roster line. */
  async set(student: Student, name: string | null): Promise<void> {
    const { store } = this.#deps;
    const stream = classStream(this.#classroom.code);
    await (name === null ? store.forgetName(stream, student) : store.setName(stream, student, name));
    const before = this.of(student);
    if (name === null) this.given.delete(student);
    else this.given.set(student, name);
    if (name === null) await this.removeFromRoster(before);
  }

  /** Deletes the name from memory at once. A failure of the store is logged. */
  forget(who: Student): void {
    const { store, log } = this.#deps;
    const { code } = this.#classroom;
    this.given.delete(who);
    store.forgetName(classStream(code), who).catch((error: unknown) => {
      log.error({ error, class: code }, 'failed to delete a name');
    });
  }

  async setRoster(roster: readonly RosterEntry[]): Promise<void> {
    await this.#deps.store.setNames(rosterStream(this.#classroom.code), rosterRows(roster));
    this.#roster = roster;
    this.#classroom.presence.changed();
  }

  async removeFromRoster(name: string | null): Promise<void> {
    if (name === null) return;
    const entry = entryFinder(this.#roster, 'ids')(name);
    // A line that only resembles the name may be another student's.
    if (entry === null || (!sameName(entry.name, name) && this.studentCalled(entry.name) !== null)) return;
    await this.setRoster(this.#roster.filter((other) => !sameName(other.name, entry.name)));
  }
}
