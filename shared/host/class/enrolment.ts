/**
 * Carries out the changes to students' records that also concern the log or the rooms. The log is always
 * written first, so a crash in between never leaves access that the instructor has withdrawn.
 */
import { peopleIn } from '../../class/homework/assignments.ts';
import type { InternalClassCommand, ClassState } from '../../class/whole/types.ts';
import { type Joined, type RecordId, type Student } from '../../class/base/people.ts';
import { withoutWaitingFor } from '../../class/people/records/accounts.ts';
import { changesTo, conflictsOf, type CellEdit } from '../../class/people/records/adjustments.ts';
import { digestOf } from '../../class/meetings/agenda/concurrent-edits.ts';
import { rosterEffect } from '../../class/people/roster/roster-effect.ts';
import { isIdentifierOf, withCorrections, withRoster } from '../../class/people/roster/identify.ts';
import { isStudent, studentByToken } from '../../class/people/students.ts';
import {
  adjustCells,
  partIn,
  personalLinkOf,
  recordMarkChange,
  recordOf,
  recordsIn,
  withNewLinks,
  withRecords,
  type DeviceCommand,
  type Register,
  type StudentRecord,
  type RecordCommand,
} from '../../class/people/records/records.ts';
import { UNLISTED, type RosterUpload, type StudentKey } from '../../class/people/roster/roster.ts';
import { isRegisterFull } from '../../class/people/records/stored-records.ts';
import { MAX_NAMES, sameName, withoutNumber } from '../../engine/room/names.ts';
import { refused, type Refused, type WireRefusal } from '../../wire/refusal.ts';
import { hasLegacyGrades } from '../../class/meetings/rooms/games.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassRooms } from './class-rooms.ts';
import type { ClassDeps } from './deps.ts';
import type { Authorship } from '../../class/people/team.ts';
import { homeworkColumnId } from '../../class/base/columns.ts';
import { EVERY_COLUMN } from '../../class/people/records/mark-history.ts';
import { isConfirmed, linksIn, REVOKED, withoutDevices, type Enrolled } from '../../class/people/devices/devices.ts';
import { excusesFor } from '../../class/marks/whose-work/counted-work.ts';
import { joinedNow } from '../../class/marks/joining.ts';
import {
  mergeRecordInto,
  mergeRecords,
  separatePseudonym,
  unmergeRecord,
  withWorkMoved,
} from '../../class/people/records/merges.ts';

type Edit = (register: Register) => Register;

export class Enrolment {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #rooms: ClassRooms;
  readonly #deps: ClassDeps;
  /** Excuses run one at a time, because a new mark is computed from the durable state, which must include all earlier ones. */
  readonly #excusesInTurn = oneAtATime();

  constructor(log: ClassLog, names: ClassNames, rooms: ClassRooms, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#rooms = rooms;
    this.#deps = deps;
  }

  /**
   * The students in the class who belong to these records, the one with exactly this name first. One who typed an
   * identifier is left out, or the answer would reveal whose identifier it is.
   */
  studentsAmong(records: readonly StudentRecord[], name: string): readonly Student[] {
    const label = (who: string): string => this.#names.of(who) ?? '';
    const isDisguised = ({ listed }: StudentRecord, who: string): boolean =>
      listed !== null && !sameName(label(who), name) && isIdentifierOf(listed.entry, label(who));
    return records
      .flatMap((one) => one.pseudonyms.filter((who) => isStudent(this.#log.decided, who) && !isDisguised(one, who)))
      .sort((a, b) => Number(sameName(label(b), name)) - Number(sameName(label(a), name)));
  }

  /** Null deletes the name, here and in every room. */
  async rename(who: string, name: string | null): Promise<void> {
    await this.#names.set(who, name);
    const token = this.#log.state.students.get(who)?.token;
    if (token !== undefined) for (const room of await this.#rooms.all()) room.classControl.rename(token, name);
  }

  /** Numbers the name of pseudonyms that have left a record, so that its student can have the plain one. */
  async yieldName(pseudonyms: readonly string[]): Promise<void> {
    const label = this.#names.of(pseudonyms[0] ?? '');
    if (label === null) return;
    const numbered = this.#names.numbered(label);
    for (const who of pseudonyms) await this.rename(who, numbered);
  }

  /** Drops the number from the name of pseudonyms that have joined their record, unless another student has that name. */
  async takeName(pseudonyms: readonly string[]): Promise<void> {
    for (const who of pseudonyms) {
      const label = this.#names.of(who);
      if (label !== null) await this.rename(who, this.#names.labelFor(who, withoutNumber(label)));
    }
  }

  /** Takes a pseudonym's student off the roster, and deletes their identifiers and their account. An unknown device's doesn't. */
  unlist(who: string): Promise<void> {
    return this.#names.change((register) => {
      const record = recordOf(register, who);
      const parts = record === null || partIn(record, who)?.unknown ? [] : record.parts;
      return withRecords(
        register,
        parts.map((part) => ({ ...part, entry: undefined, line: undefined, account: undefined })),
      );
    });
  }

  /** Matches a pseudonym to a roster entry. A student who wasn't on the roster moves to that entry with all their work. */
  async match(who: string, key: StudentKey, name: string): Promise<Refused | null> {
    const own = this.#names.recordOf(who);
    const target = recordsIn(this.#names.register).find(({ listed }) => listed?.key === key);
    if (key !== UNLISTED && target === undefined) return refused('not-on-roster', { name });
    if (target === undefined) return own?.listed === null ? null : this.#separate(who);
    if (own === null || own.id === target.id) return null;
    if (partIn(own, who)?.unknown)
      return this.edit((register) => withWorkMoved(register, who, recordOf(register, target.id), this.#joinedNow()));
    if (own.listed === null) return this.#merge(own.id, target.id);
    // It gets a stored record of its own there, so that its device isn't shown the other student's work.
    return this.edit((register) => {
      const apart = separatePseudonym(register, who, this.#joinedNow());
      const moved = recordOf(apart, who);
      const into = recordOf(apart, target.id);
      return moved && into ? mergeRecordInto(apart, moved, into) : register;
    });
  }

  /** A dry run of a roster upload. Nothing is stored. */
  tryUpload({ entries, mode, corrections }: RosterUpload, register = this.#names.register) {
    const next = withRoster(withCorrections(register, corrections), this.#names.of, entries, mode, this.#joinedNow());
    const effect = rosterEffect(this.#log.decided, register, next, this.#names.of);
    if (effect.total > MAX_NAMES) return refused('roster-full', { most: MAX_NAMES });
    return { ok: true, next, effect, digest: digestOf(effect) } as const;
  }

  /** `seen`: the digest of the preview that the instructor confirmed. It is checked when this edit leaves the queue. */
  async upload(upload: RosterUpload, seen?: string): Promise<Refused | null> {
    let refusal: Refused | null = null;
    const edit: Edit = (register) => {
      const tried = this.tryUpload(upload, register);
      if (!tried.ok) refusal = tried;
      else if (seen !== undefined && seen !== tried.digest) refusal = refused('changed-meanwhile');
      return tried.ok && refusal === null ? tried.next : register;
    };
    return (await this.edit(edit)) ?? refusal;
  }

  /** Everyone's personal link. A student gets one the first time that this is called. */
  async links(
    newLink: () => string,
  ): Promise<readonly { readonly record: RecordId; readonly link: string }[] | Refused> {
    const lacking = (register: Register) => recordsIn(register).filter((record) => personalLinkOf(record) === null);
    const isComplete = lacking(this.#names.register).length === 0;
    const refusal = isComplete
      ? null
      : await this.edit((register) => withNewLinks(register, lacking(register), newLink));
    return (
      refusal ??
      recordsIn(this.#names.register).flatMap((record) => {
        const link = personalLinkOf(record);
        return link === null ? [] : [{ record: record.id, link }];
      })
    );
  }

  async run(
    command: Exclude<RecordCommand, DeviceCommand>,
    newLink: () => string,
    author: Authorship,
  ): Promise<Refused | null> {
    const sign = (who: RecordId, action: 'merge' | 'separate') =>
      this.#names
        .change((register) => recordMarkChange(register, who, EVERY_COLUMN, { ...author, action }))
        .then(() => null);
    if (command.type === 'merge') return (await this.#merge(command.from, command.into)) ?? sign(command.into, 'merge');
    const record = this.#names.recordOf('who' in command ? command.who : command.record);
    if (record === null) return refused('unknown-student');
    const { id, pseudonyms } = record;
    const change = (edit: (register: Register, current: StudentRecord) => Register, ...first: InternalClassCommand[]) =>
      this.edit(
        (register) => {
          const current = recordOf(register, id);
          return current === null ? register : edit(register, current);
        },
        ...first,
      );
    switch (command.type) {
      case 'adjust': {
        const cells = command.columns.map((column) => ({ column, changes: changesTo(command.adjustment) }));
        return this.#adjust(id, cells, author);
      }
      case 'edit':
        return this.#adjust(id, command.cells, author);
      case 'excuse':
        return this.#excusesInTurn(() => this.#excuse(record, command, author));
      case 'restart':
        // A stale page must not delete the work of the student into whom this record has since been merged.
        if (id !== command.record) return refused('changed-meanwhile');
        return change(
          (register) =>
            recordMarkChange(register, id, homeworkColumnId(command.assignment), { ...author, action: 'restart' }),
          { type: 'homework-restarted', assignment: command.assignment, people: pseudonyms },
        );
      case 'keep':
        return change((register) => register, { type: 'deletion-declined', students: pseudonyms });
      case 'restored':
        return change((register, { parts }) =>
          withRecords(
            register,
            parts.map((part) => ({ ...part, damaged: undefined })),
          ),
        );
      case 'unmerge':
        return (await change((register) => unmergeRecord(register, command.record))) ?? sign(id, 'separate');
      case 'split':
        if (record.listed === null && pseudonyms.length === 1) return null;
        return (await this.#split(record, command.who)) ?? sign(id, 'separate');
      case 'replace-link':
        return this.replaceLink(id, newLink);
      case 'delete':
        // A stale page must not delete the student into whom this record has since been merged.
        return id === command.record ? this.#delete(record) : refused('unknown-student');
    }
  }

  async replaceLink(id: RecordId, newLink: () => string): Promise<Refused | null> {
    const signOut = () => ({ type: 'signed-out', people: this.#names.recordOf(id)?.pseudonyms ?? [] }) as const;
    const record = this.#names.recordOf(id);
    // Whoever had the link could pair other devices, so all of them are signed out if it was ever used.
    const isUsed = record !== null && isConfirmed(this.#names.enrolled(), record);
    const edit: Edit = (register) => {
      const relinked = withNewLinks(register, [recordOf(register, id) ?? []].flat(), newLink);
      return isUsed ? withoutDevices(relinked, id) : relinked;
    };
    const revoked = isUsed ? this.#revoke(record.pseudonyms) : [];
    // The old link worked until the new one was stored.
    return (await this.edit(edit, ...revoked, signOut())) ?? this.#log.record(signOut());
  }

  async #excuse(
    record: StudentRecord,
    { meeting, activity, on }: Extract<RecordCommand, { type: 'excuse' }>,
    author: Authorship,
  ): Promise<Refused | null> {
    const state = await this.#log.archive.recallAll({ meeting });
    const events = excusesFor(this.#deps.protocols, state, record, { meeting, activity, on });
    if (events === null) return refused('changed-meanwhile');
    if (events.length === 0) return null;
    const column = `meeting_${meeting}${hasLegacyGrades(state, { meeting }) ? '_continued' : ''}`;
    const change = { ...author, action: on ? 'excuse' : 'unexcuse' } as const;
    return this.edit((register) => recordMarkChange(register, record.id, column, change), ...events);
  }

  /** An edit without `seen` overwrites whatever is there. */
  async #adjust(
    id: RecordId,
    cells: readonly (Omit<CellEdit, 'seen'> & Partial<CellEdit>)[],
    author: Authorship,
  ): Promise<Refused | null> {
    const isAdding = cells.some(({ changes }) => Object.values(changes).some((value) => value !== null));
    if (isAdding && isRegisterFull(this.#names.register)) return refused('log-full');
    // Edits are queued, so a conflict can be ruled out only when this one runs.
    let refusal: Refused | null = null;
    const edit: Edit = (register) => {
      const record = recordOf(register, id);
      const hasConflict = cells.some(
        ({ column, seen, changes }) =>
          seen !== undefined && conflictsOf(record?.adjustments[column] ?? {}, { seen, changes }).length > 0,
      );
      if (record === null || hasConflict) refusal = refused(record === null ? 'unknown-student' : 'changed-meanwhile');
      return record === null || refusal !== null ? register : adjustCells(register, record, cells, author);
    };
    return (await this.edit(edit)) ?? refusal;
  }

  /** No record says which device opened a worksheet or attempt, so all the student's devices are signed out. */
  async #split({ id }: StudentRecord, who: string): Promise<Refused | null> {
    const signOut = () =>
      ({ type: 'signed-out', people: [...new Set([who, ...(this.#names.recordOf(id)?.pseudonyms ?? [])])] }) as const;
    const edit: Edit = (register) => separatePseudonym(withoutDevices(register, who), who, this.#joinedNow());
    // The device may begin homework until its token is revoked.
    return (await this.edit(edit, ...this.#revoke([who]), signOut())) ?? this.#log.record(signOut());
  }

  /** Replaces the tokens with which these students arrived. Each new value differs, so that their rooms dismiss every device. */
  #revoke(pseudonyms: readonly string[]): readonly InternalClassCommand[] {
    return pseudonyms
      .filter((who) => isStudent(this.#log.decided, who))
      .map((student) => ({ type: 'rekey', student, token: REVOKED + this.#deps.ids.session() }));
  }

  #separate(who: string): Promise<Refused | null> {
    return this.edit((register) => separatePseudonym(register, who, this.#joinedNow()));
  }

  #joinedNow(): Joined {
    return joinedNow(this.#log.decided, this.#deps.wallTime());
  }

  async #delete({ id: own, parts, pseudonyms }: StudentRecord): Promise<Refused | null> {
    const all = new Set(pseudonyms);
    const edit: Edit = (register) => {
      // A device may have been added while the deletion was being stored.
      const now = recordOf(register, own);
      for (const who of now?.id === own ? now.pseudonyms : []) all.add(who);
      const ids = (now?.id === own ? now.parts : parts).map(({ id }) => id);
      return withRecords(withoutWaitingFor(register, own), [], ids);
    };
    const refusal = await this.edit(edit, { type: 'deleted', who: pseudonyms });
    if (refusal !== null) return refusal;
    // The student may have arrived or begun homework while the deletion was being stored.
    const { decided } = this.#log;
    const people = peopleIn(decided);
    const late = [...all].filter((who) => people.has(who) || isStudent(decided, who));
    await this.#names.forget([...all]);
    return late.length === 0 ? null : this.#log.record({ type: 'deleted', who: late });
  }

  async #merge(from: RecordId, into: RecordId): Promise<Refused | null> {
    const taken = [from, into].flatMap((id) => this.#names.recordOf(id)?.parts.filter((part) => part.taken) ?? []);
    const refusal = await this.tryEdit(({ register }) => {
      const one = recordOf(register, from);
      const other = recordOf(register, into);
      return one === null || other === null ? 'unknown-student' : mergeRecords(register, one, other);
    });
    if (refusal === null) await this.takeName(taken.flatMap(({ pseudonyms }) => pseudonyms));
    return refusal;
  }

  /** An edit that may be refused. Edits are queued, so it is decided again on the register that it finally meets. */
  async tryEdit(
    decide: (enrolled: Enrolled<ClassState>) => Register | WireRefusal,
    ...first: readonly InternalClassCommand[]
  ): Promise<Refused | null> {
    let refusal = null as Refused | null;
    const edit: Edit = (register) => {
      const outcome = decide({ ...this.#names.enrolled(this.#log.decided), register });
      refusal = typeof outcome === 'string' ? refused(outcome) : null;
      return typeof outcome === 'string' ? register : outcome;
    };
    edit(this.#names.register);
    if (refusal !== null) return refusal;
    return (await this.edit(edit, ...first)) ?? refusal;
  }

  /** Every edit writes to the log, which counts as use and reveals if another server has taken the class over. */
  async edit(edit: Edit, ...first: readonly InternalClassCommand[]): Promise<Refused | null> {
    const before = this.#names.register;
    const commands = [...first, ...this.#revocations(before, edit(before))];
    const refusal = await this.#record(commands.length > 0 ? commands : [{ type: 'visited' }]);
    if (refusal !== null) return refusal;
    await this.#names.change(edit);
    // Somebody may have signed in during the writes.
    return this.#record(this.#revocations(before, this.#names.register));
  }

  async #record(commands: readonly InternalClassCommand[]): Promise<Refused | null> {
    for (const command of commands) {
      const refusal = await this.#log.record(command);
      if (refusal !== null) return refusal;
    }
    return null;
  }

  /** Signs out everyone whose token is a link that will no longer be their own. */
  #revocations(before: Register, next: Register): readonly InternalClassCommand[] {
    const { decided } = this.#log;
    const isSame = (one: Register, id: RecordId, student: Student): boolean =>
      one.stored.get(id)?.link === before.stored.get(id)?.link && recordOf(one, id) === recordOf(one, student);
    return [...linksIn({ ...this.#names.enrolled(decided), register: before })].flatMap(([token, id]) => {
      const student = studentByToken(decided, token);
      const isLost = student !== null && recordOf(next, student) !== null && !isSame(next, id, student);
      return isLost ? this.#revoke([student]) : [];
    });
  }
}
