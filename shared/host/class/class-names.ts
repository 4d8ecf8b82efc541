/**
 * The names in a class: those that people entered, the instructor's roster, and the keys that link the two. No log
 * contains them, so they can be deleted.
 */
import type { Student } from '../../class/events.ts';
import {
  identify,
  indexRoster,
  keysAfterUpload,
  matchRoster,
  whichStudent,
  type Identity,
  type Introduction,
  type Participant,
  type RosterIndex,
  type StudentKey,
} from '../../class/identify.ts';
import { isStudent } from '../../class/meetings.ts';
import { rosterIn, rosterRows, type RosterEntry } from '../../class/roster.ts';
import { numbered, sameName } from '../../room/names.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import { classStream, rosterStream } from '../base/stream-names.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassPresence } from './class-presence.ts';
import type { ClassDeps } from './deps.ts';

/** Students of the class and people who play assignments have separate pseudonyms. These are their first letters. */
export type Group = 's' | 'p';

export interface Named extends Participant {
  readonly who: Student;
  readonly name: string;
}

/** Keys are stored with the roster, in rows named after pseudonyms, so that one write replaces both. */
const PSEUDONYM = /^[sp]\d+$/;

export interface StoredNames {
  readonly names: ReadonlyMap<Student, string>;
  /** The stored rows of the roster. */
  readonly roster: ReadonlyMap<string, string>;
}

export class ClassNames {
  /** By student, or by person of an assignment. A name is added as soon as its owner's arrival is decided, before it is stored. */
  readonly #given: Map<Student, string>;
  readonly #log: ClassLog;
  readonly #presence: ClassPresence;
  readonly #deps: ClassDeps;
  /** Serialises writes to the roster's rows, so that an upload cannot overwrite a newer key. */
  readonly #inTurn = oneAtATime();
  #keys: Map<Student, StudentKey>;
  #roster: readonly RosterEntry[];
  #index: RosterIndex;

  constructor(log: ClassLog, presence: ClassPresence, deps: ClassDeps, { names, roster }: StoredNames) {
    this.#given = new Map(names);
    this.#log = log;
    this.#presence = presence;
    this.#deps = deps;
    this.#keys = new Map([...roster].filter(([row]) => PSEUDONYM.test(row)));
    this.#roster = rosterIn(roster);
    this.#index = indexRoster(this.#roster);
  }

  get roster(): readonly RosterEntry[] {
    return this.#roster;
  }

  get index(): RosterIndex {
    return this.#index;
  }

  /** Null if the name was deleted. */
  of(who: Student): string | null {
    return this.#given.get(who) ?? null;
  }

  participant(who: Student): Participant {
    const key = this.#keys.get(who);
    return { name: this.of(who), ...(key !== undefined && { key }) };
  }

  /** The current and pending members of a group who have a name. */
  everyone(group: Group): readonly Named[] {
    const { decided } = this.#log;
    return [...this.#given]
      .filter(([who]) => (group === 's' ? isStudent(decided, who) : who.startsWith(group)))
      .map(([who, name]) => ({ ...this.participant(who), who, name }));
  }

  identify(group: Group, introduction: Introduction): Identity<Named> {
    return identify(this.#index, this.everyone(group), introduction);
  }

  /** The student who is this person of an assignment: the one with the same roster entry, or else the same name. */
  studentOf(person: string): Student | null {
    const own = this.participant(person);
    const entry = whichStudent(this.#index, own);
    const isSame = (other: Participant): boolean =>
      entry === null ? sameName(other.name ?? '', own.name ?? '') : whichStudent(this.#index, other) === entry;
    return [...this.#given.keys()].find((who) => who.startsWith('s') && isSame(this.participant(who))) ?? null;
  }

  /** The name, with a number if somebody else in the group of `who` has it. */
  labelFor(who: Student, name: string): string {
    const others = this.everyone(who.startsWith('s') ? 's' : 'p').filter((one) => one.who !== who);
    return numbered(
      name,
      others.map((one) => one.name),
    );
  }

  /** Reserves a newcomer's name and key in memory. `set` stores them. */
  reserve(who: Student, name: string, key: StudentKey | null): void {
    this.#given.set(who, this.labelFor(who, name));
    if (key !== null) this.link(who, key);
  }

  /** Undoes `reserve`. */
  release(who: Student): void {
    this.#given.delete(who);
    this.#keys.delete(who);
  }

  /** Sets the key in memory. `set` stores it. */
  link(who: Student, key: StudentKey): void {
    this.#keys.set(who, key);
  }

  /** Stores the name and the key, and then changes the name in memory. Null deletes both, and the roster entry. */
  async set(who: Student, name: string | null): Promise<void> {
    const { store } = this.#deps;
    const stream = classStream(this.#log.code);
    if (name === null) {
      await this.removeFromRoster(who);
      await store.forgetName(stream, who);
      await this.#dropKey(who);
      this.#given.delete(who);
    } else {
      if (this.#keys.has(who)) await this.#storeKey(who);
      await store.setName(stream, who, name);
      this.#given.set(who, name);
    }
  }

  /** Deletes the name and the key from memory at once. A failure of the store is logged. */
  forget(who: Student): void {
    const { store, log } = this.#deps;
    const { code } = this.#log;
    this.#given.delete(who);
    Promise.all([store.forgetName(classStream(code), who), this.#dropKey(who)]).catch((error: unknown) => {
      log.error({ error, class: code }, 'failed to delete a name');
    });
  }

  /** Everyone who is matched to an entry stays with it, even if its name, position or one identifier changes. */
  setRoster(roster: readonly RosterEntry[]): Promise<void> {
    return this.#inTurn(async () => {
      const index = indexRoster(roster);
      const rows = new Map([...rosterRows(roster), ...this.#keysFor(index)]);
      await this.#deps.store.setNames(rosterStream(this.#log.code), rows);
      // Somebody may have arrived during the write.
      this.#keys = this.#keysFor(index);
      this.#roster = roster;
      this.#index = index;
      this.#presence.changed();
    });
  }

  async removeFromRoster(who: Student): Promise<void> {
    const own = this.participant(who);
    const entry = whichStudent(this.#index, own);
    if (entry === null) return;
    // An entry that only resembles the name may be another student's.
    const isCertain = own.key !== undefined || sameName(entry.name, own.name ?? '');
    const holder = matchRoster(this.#index, this.everyone('s')).get(entry)?.who ?? who;
    if (isCertain || holder === who) await this.setRoster(this.#roster.filter((other) => other !== entry));
  }

  /** Everyone's keys under a new roster. Those who were matched only by name get a key now. */
  #keysFor(next: RosterIndex): Map<Student, StudentKey> {
    const index = this.#index;
    const translate = keysAfterUpload(index, next);
    const students = this.everyone('s');
    const matched = new Set(matchRoster(index, students).values());
    const keys = new Map<Student, StudentKey>();
    for (const one of [...students.filter((own) => matched.has(own) || own.key !== undefined), ...this.everyone('p')]) {
      const entry = whichStudent(index, one);
      const before = one.key ?? (entry === null ? undefined : index.keys.get(entry));
      const key = before === undefined ? null : translate(before);
      if (key !== null) keys.set(one.who, key);
    }
    return keys;
  }

  async #dropKey(who: Student): Promise<void> {
    if (this.#keys.delete(who)) await this.#storeKey(who);
  }

  #storeKey(who: Student): Promise<void> {
    const { store } = this.#deps;
    const stream = rosterStream(this.#log.code);
    return this.#inTurn(() => {
      const key = this.#keys.get(who);
      return key === undefined ? store.forgetName(stream, who) : store.setName(stream, who, key);
    });
  }
}
