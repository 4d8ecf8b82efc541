/** The personal data of a class: the names that people typed, and the register. No log contains them, so they can be deleted. */
import { salvagedRegister, type CheckedRows } from '#shared/class/people/records/damaged-records.ts';
import { identify, type IdentityMatch, type SelfIdentification } from '#shared/class/people/roster/identify.ts';
import {
  isDamaged,
  nameIn,
  pinOf,
  recordOf,
  recordsIn,
  rosterOf,
  withoutPseudonyms,
  type NameOf,
  type Register,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { isMeetingPseudonym, type Person, type RecordId, type Student } from '#shared/class/base/people.ts';
import { UNLISTED, type RosterEntry, type StudentKey } from '#shared/class/people/roster/roster.ts';
import type { ClassPast } from '#shared/class/base/past.ts';
import type { PeopleState } from '#shared/class/people/types.ts';
import { registerFromRows, rowsOfRegister } from '#shared/class/people/records/stored-records.ts';
import { isNamesake, uniqueName } from '#shared/engine/room/names.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { Store } from '../../base/store.ts';
import { readPast } from '../base/past.ts';
import { classStream, rosterStream } from '../../base/stream-names.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { ClassDeps } from '../base/deps.ts';
import { COLLEAGUE_ID } from '#shared/class/people/team.ts';
import type { Section } from '#shared/class/base/sections.ts';
import { sectionOf, sectionsIn } from '#shared/class/people/sections.ts';
import { withFirstSections } from '#shared/class/people/roster/first-sections.ts';
import { NameIndex } from './typed-names.ts';
import type { PeopleLog, PeopleHooks } from './types.ts';
import {
  signedInWith,
  studentOf,
  withoutBrowsersOfLeaver,
  type SignedIn,
} from '#shared/class/people/sign-in/browsers.ts';
import { withNewcomer, type Newcomer } from '#shared/class/people/sign-in/joining.ts';

export interface StoredPersonalData {
  /** By pseudonym. */
  readonly names: ReadonlyMap<string, string>;
  /** The rows of the register. */
  readonly roster: ReadonlyMap<string, string>;
}

/** Reads the personal data of a class. Rows that are damaged beyond repair become records that are marked as damaged. */
export async function readPersonalData(
  { store, log }: ClassDeps,
  code: string,
  pseudonyms: readonly string[],
): Promise<StoredPersonalData> {
  const read = async (stream: string): Promise<CheckedRows> => ({
    intact: await store.names(stream),
    damaged: (await store.damagedNames?.(stream)) ?? new Map(),
  });
  // A record is written before its name. Reading the names first ensures that a name without a record means a lost record.
  const names = await read(classStream(code));
  const roster = await read(rosterStream(code));
  const salvaged = salvagedRegister(roster, names, pseudonyms);
  if (salvaged === null) return { names: names.intact, roster: roster.intact };
  const records = recordsIn(salvaged).flatMap((record) => (isDamaged(record) ? [record.id] : []));
  log.error(
    { class: code, records },
    'stored records are damaged; the dashboard tells the instructor how to restore them',
  );
  const rows = rowsOfRegister(salvaged);
  await store.setNames(rosterStream(code), rows);
  if (names.damaged.size > 0) await store.setNames(classStream(code), names.intact);
  return { names: names.intact, roster: rows };
}

/** Each class gets its own copy of the names and records of its past, so that it can change and erase them. */
export async function personalDataOfPast(store: Store, past: ClassPast): Promise<StoredPersonalData> {
  const rowsOf = async (part: string) =>
    new Map((await readPast(store, past, part)).map((line) => JSON.parse(line) as [string, string]));
  return { names: await rowsOf('names'), roster: await rowsOf('roster') };
}

export async function storePersonalData(store: Store, code: string, data: StoredPersonalData): Promise<void> {
  await store.setNames(rosterStream(code), data.roster);
  await store.setNames(classStream(code), data.names);
}

export class PersonalData {
  /** A name is added as soon as its owner's arrival is decided, before it is stored. */
  readonly typed: NameIndex;
  readonly #code: string;
  readonly #log: PeopleLog;
  readonly #presence: ClassPresence;
  readonly #hooks: PeopleHooks;
  readonly #deps: ClassDeps;
  /** Serialises the writes, so that an upload cannot overwrite a newer record. */
  readonly #inTurn = oneAtATime();
  #register: Register;
  /** The roster's rows as they are in the store. */
  #rows: ReadonlyMap<string, string>;
  #changes: number;
  #isClosed = false;

  constructor(
    log: PeopleLog,
    presence: ClassPresence,
    hooks: PeopleHooks,
    deps: ClassDeps,
    { names, roster }: StoredPersonalData,
  ) {
    const { code, state } = log;
    this.#log = log;
    this.typed = new NameIndex(names);
    this.#code = code;
    this.#presence = presence;
    this.#hooks = hooks;
    this.#deps = deps;
    this.#rows = roster;
    const stored = registerFromRows(roster, pseudonymsIn(state, hooks.homeworkPseudonyms()), this.of);
    this.#register = hooks.upgrade(withFirstSections(state, stored), this.of);
    this.signOutLeavers(state.left.keys());
    this.#changes = deps.wallTime();
    // The server may have stopped between logging a deletion and erasing the names.
    const overdue = [...state.deleted].filter((who) => names.has(who) || this.recordOf(who) !== null);
    this.forget(overdue).catch((error: unknown) => {
      deps.log.error({ error, class: code }, 'failed to delete a name');
    });
  }

  get register(): Register {
    return this.#register;
  }

  get roster(): readonly RosterEntry[] {
    return rosterOf(this.#register);
  }

  /** Differs whenever a name or a record may have changed, even across a restart. */
  get changes(): number {
    return this.#changes;
  }

  readonly of: NameOf = (who) => this.typed.of(who);

  recordOf(handle: string): StudentRecord | null {
    return recordOf(this.#register, handle);
  }

  signedInWith(tokenHash: string): SignedIn | null {
    return signedInWith(this.#log.state, this.#register, tokenHash);
  }

  /** What a student is called on their own pages: the name under which they joined, unless a merge has given them another. */
  nameOf(record: StudentRecord): string | null {
    const { pseudonyms } = record.parts[0];
    const student = studentOf(this.#log.decided, record);
    return this.of(pseudonyms.find((who) => who === student) ?? pseudonyms[0] ?? '') ?? nameIn(record, this.of);
  }

  get sections(): readonly Section[] {
    return sectionsIn(this.#log.state, this.#register);
  }

  /** `handle`: a pseudonym or a record's id. */
  sectionOf(handle: string): Section | null {
    return sectionOf(this.#log.state, this.#register, handle);
  }

  /** Includes a roster key, so that no client has to match names to the roster. */
  participant(who: string): { readonly name: string | null; readonly record: RecordId; readonly key?: StudentKey } {
    const record = this.recordOf(who);
    const key = record?.listed?.key ?? UNLISTED;
    return { name: this.of(who), record: record?.id ?? `r${who}`, ...(this.roster.length > 0 && { key }) };
  }

  identify(introduction: SelfIdentification): IdentityMatch {
    return identify(this.#register, this.typed, introduction);
  }

  /** The meeting pseudonym of the student who does homework as `person`. */
  studentOf(person: string): string | null {
    return this.recordOf(person)?.pseudonyms.find(isMeetingPseudonym) ?? null;
  }

  /** The name, with a number if another student has it. */
  labelFor(who: string, name: string): string {
    const own = this.recordOf(who)?.pseudonyms ?? [who];
    const earlier = own.flatMap((one) => this.of(one) ?? []).find((label) => isNamesake(label, name));
    const others = this.typed
      .alike(name)
      .flatMap((one) => (own.includes(one) || COLLEAGUE_ID.test(one) ? [] : (this.of(one) ?? [])));
    const free = uniqueName(name, others);
    return free === name ? name : (earlier ?? free);
  }

  /** The first free numbered form of a name. */
  numbered(name: string): string {
    return uniqueName(name, [name, ...this.typed.alike(name).flatMap((who) => this.of(who) ?? [])]);
  }

  /** Gives a pseudonym its record and its name in memory. `set` stores them. */
  reserve(who: string, newcomer: Newcomer): void {
    const own = this.recordOf(who);
    // A server may have stopped after storing the record, but before storing the name.
    const isPlaced = own !== null && (own.listed !== null || own.pseudonyms.length > 1 || pinOf(own) !== undefined);
    if (!isPlaced) this.#register = withNewcomer(this.#register, who, newcomer);
    this.typed.set(who, newcomer.name && this.labelFor(who, newcomer.name));
  }

  release(who: string): void {
    this.typed.set(who, null);
    this.#register = withoutPseudonyms(this.#register, [who]);
  }

  /** It changes only memory: loading the class does it again, and nobody comes back without an edit, which stores it. */
  signOutLeavers(students: Iterable<Student>): void {
    for (const who of students) this.#register = withoutBrowsersOfLeaver(this.#log.state, this.#register, who);
  }

  /** Stores the pseudonym's record and name. Null deletes the name. */
  async set(who: string, name: string | null): Promise<void> {
    const { store } = this.#deps;
    await this.change((register) => register);
    await (name === null
      ? store.forgetName(classStream(this.#code), who)
      : store.setName(classStream(this.#code), who, name));
    this.typed.set(who, name);
    this.#changed();
  }

  /** Deletes these pseudonyms' names, and takes them out of their records. Memory changes at once. */
  async forget(who: readonly string[]): Promise<void> {
    if (who.length === 0) return;
    for (const one of who) this.typed.set(one, null);
    this.#register = withoutPseudonyms(this.#register, who);
    for (const one of who) await this.set(one, null);
  }

  /** Stores an edit of the register, and then applies it in memory. */
  change(edit: (register: Register) => Register): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#isClosed) throw new Error(`class ${this.#code} was deleted`);
      const before = this.#register;
      const next = edit(before);
      await this.#write(next);
      // Somebody may have arrived during the write.
      this.#register = this.#register === before ? next : edit(this.#register);
      await this.#write(this.#register);
      this.#changed();
      await this.#hooks.afterEdit(before, this.#register);
    });
  }

  /** Resolves once pending writes are done. Later writes fail, so that they can't restore the names of a deleted class. */
  close(): Promise<void> {
    return this.#inTurn(() => {
      this.#isClosed = true;
      return Promise.resolve();
    });
  }

  /** Replaces damaged rows with what is in memory. It never rejects. */
  repair(): Promise<void> {
    const { store, log } = this.#deps;
    const from = async (stream: string, known: ReadonlyMap<string, string>): Promise<void> => {
      const damaged = [...((await store.damagedNames?.(stream))?.keys() ?? [])];
      if (damaged.length === 0) return;
      // Another server may have written since, so intact rows stay. A damaged key doesn't say which row it was.
      const intact = await store.names(stream);
      const missing = [...known].filter(([row]) => !intact.has(row));
      if (missing.length === 0) return;
      await Promise.all(missing.map(([row, text]) => store.setName(stream, row, text)));
      for (const row of damaged) if (!known.has(row)) await store.forgetName(stream, row);
      log.warn({ class: this.#code, stream }, 'restored damaged rows from memory, and nothing was lost');
    };
    return this.#inTurn(async () => {
      await from(rosterStream(this.#code), this.#rows);
      await from(classStream(this.#code), this.typed.all);
    }).catch((error: unknown) => {
      log.error({ error, class: this.#code }, 'failed to check the stored names');
    });
  }

  /** An arrival changes a single row. Anything more replaces all rows at once, so that no reader sees half of it. */
  async #write(register: Register): Promise<void> {
    const { store } = this.#deps;
    const stream = rosterStream(this.#code);
    const rows = rowsOfRegister(register);
    if (rows === this.#rows) return;
    const changed = [...new Set([...rows.keys(), ...this.#rows.keys()])].filter(
      (row) => rows.get(row) !== this.#rows.get(row),
    );
    const [row] = changed;
    const text = changed.length === 1 ? rows.get(row ?? '') : undefined;
    if (row !== undefined) await (text === undefined ? store.setNames(stream, rows) : store.setName(stream, row, text));
    this.#rows = rows;
  }

  #changed(): void {
    this.#changes += 1;
    this.#presence.changed();
  }
}

export function pseudonymsIn(state: PeopleState, inHomework: ReadonlySet<Person>): readonly string[] {
  return [...state.present.keys(), ...state.absent.keys(), ...state.left.keys(), ...inHomework];
}
