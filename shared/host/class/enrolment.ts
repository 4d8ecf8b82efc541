/**
 * Admits students, and carries out the changes to their records that also concern the log or the rooms. The log is always
 * written first, so a crash in between never leaves access that the instructor has withdrawn.
 */
import { peopleIn } from '../../class/state/assignments.ts';
import type { InternalClassCommand } from '../../class/model/class.ts';
import type { Student, RecordId } from '../../class/model/people.ts';
import { withoutWaitingFor } from '../../class/students/accounts.ts';
import { changesTo, conflictsOf, type CellEdit } from '../../class/students/adjustments.ts';
import { digestOf } from '../../class/agenda-edits.ts';
import { rosterEffect } from '../../class/students/roster-effect.ts';
import {
  isIdentifierOf,
  isRespelling,
  withCorrections,
  withRoster,
  type SelfIdentification,
} from '../../class/students/identify.ts';
import { everyStudent, isStudent, studentByToken } from '../../class/state/students.ts';
import {
  adjustCells,
  personalLinkOf,
  mergeRecords,
  nameIn,
  recordOf,
  recordsIn,
  recordWithLink,
  separatePseudonym,
  recordMarkChange,
  unmergeRecord,
  withNewLinks,
  withPseudonym,
  withRecords,
  type RecordCommand,
  type Register,
  type StudentRecord,
} from '../../class/students/records.ts';
import { UNLISTED, type RosterUpload, type StudentKey } from '../../class/students/roster.ts';
import { isRegisterFull } from '../../class/students/stored-records.ts';
import { MOST_NAMES, sameName, withoutNumber } from '../../engine/room/names.ts';
import { nameTakenRefusal, refused, type Refused } from '../../wire/refusal.ts';
import { excuseFor } from '../../class/marks/activities.ts';
import { countedScopes } from '../../class/marks/sitting-marks.ts';
import { markedPseudonym } from '../../class/marks/term-marks.ts';
import { workIn } from '../../class/model/evidence.ts';
import { hasLegacyGrades } from '../../class/state/games.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames, Newcomer } from './class-names.ts';
import type { ClassRooms } from './class-rooms.ts';
import type { ClassDeps } from './deps.ts';
import type { Authorship } from '../../class/model/team.ts';
import { homeworkColumnId } from '../../class/marks/gradebook.ts';
import { EVERY_COLUMN } from '../../class/students/mark-history.ts';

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

  /** Identifies a newcomer, or refuses them. */
  admit(introduction: SelfIdentification): Newcomer | Refused {
    const { listedOnly, locked } = this.#log.decided;
    const { name, namesake = false } = introduction;
    const identity = this.#names.identify(introduction);
    if (identity.is === 'ambiguous') return refused('which-student', { name });
    if (identity.is === 'mistaken') return refused('wrong-identifier');
    const { fits, isListed, isProven, identified } = identity;
    const known = this.studentsAmong(fits, name);
    const free = fits.filter(
      (one) => this.studentsAmong([one], name).length === 0 && !(namesake && one.listed === null),
    );
    const isBarred = listedOnly && free.every(({ listed }) => listed === null);
    // Checked first, so that a student who lost their token can claim their membership even in a locked class.
    if (known.length > 0 && (isProven || !namesake)) {
      const labels = known.flatMap((student) => this.#names.of(student) ?? []);
      return nameTakenRefusal(name, labels, isBarred || locked || isProven);
    }
    if (locked) return refused('class-locked');
    if (isBarred) return refused(introduction.identifier === null ? 'which-student' : 'not-on-roster', { name });
    const isFree = identified !== null && !identified.pseudonyms.some((who) => isStudent(this.#log.decided, who));
    return { name, record: free[0] ?? (isFree ? identified : null), apart: isListed || undefined };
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

  /**
   * Adds a student, or brings back one who has left. A retry after a lost response returns the same student. One who `isInvited`
   * gets into a locked class too.
   */
  async arrive(newcomer: Newcomer, token: string, isInvited = false): Promise<Student | Refused> {
    const { decided } = this.#log;
    const known = studentByToken(decided, token);
    const own = [this.#names.partOf(newcomer), newcomer.record].flatMap((one) => one?.pseudonyms ?? []);
    const back = own.find((who) => decided.left.has(who)) ?? null;
    const student = known ?? back ?? `s${decided.arrived + 1}`;
    const arriving =
      known === null ? this.#log.record({ type: 'arrive', token, student: back, isInvited }) : this.#durable();
    const isNew = this.#log.decided !== decided && back === null;
    if (isNew || (known !== null && this.#names.of(known) === null)) this.#names.reserve(student, newcomer);
    const refusal = await arriving;
    if (refusal !== null && isNew) this.#names.release(student);
    if (refusal === null) await this.rename(student, this.#names.of(student) ?? newcomer.name);
    return refusal ?? student;
  }

  /** Makes a personal link its student's token. Whoever had joined under that student's name is signed out. */
  async signIn(link: string): Promise<Refused | null> {
    const record = recordWithLink(this.#names.register, link);
    if (record === null) return refused('bad-personal-link');
    const { decided } = this.#log;
    const token = this.#deps.ids.tokenHash(link);
    const student =
      record.pseudonyms.find((who) => decided.students.has(who)) ??
      record.pseudonyms.find((who) => decided.absent.has(who));
    if (student !== undefined && studentByToken(decided, token) === null)
      return (await this.#log.record({ type: 'rekey', student, token })) ?? this.#adoptRosterName(student);
    const name = nameIn(record, this.#names.of) ?? record.id;
    if (student === undefined && decided.listedOnly && record.listed === null)
      return refused('not-on-roster', { name });
    const arrived = await this.arrive({ name, record }, token, true);
    return typeof arrived === 'string' ? this.#adoptRosterName(arrived) : arrived;
  }

  /**
   * Replaces what a student typed to find their roster entry with the entry's name. Only a link may lead here: on a phone
   * or a seat, the roster's spelling would confirm a stranger's guess at a name, or reveal whose identifier they typed.
   */
  async #adoptRosterName(student: Student): Promise<null> {
    const entry = this.#names.recordOf(student)?.listed?.entry;
    const typed = withoutNumber(this.#names.of(student) ?? '');
    if (entry === undefined || typed === entry.name) return null;
    if (isRespelling(typed, entry.name) || isIdentifierOf(entry, typed))
      await this.rename(student, this.#names.labelFor(student, entry.name));
    return null;
  }

  /** The student whose personal link or class token this is. */
  holderOf(token: string): Newcomer | Refused {
    const { state } = this.#log;
    const linked = recordWithLink(this.#names.register, token);
    if (linked === null && state.linksOnly) return refused('link-required');
    const student = linked === null ? (studentByToken(state, this.#deps.ids.tokenHash(token)) ?? '') : '';
    const record = linked ?? this.#names.recordOf(student);
    const part = record?.parts.find(({ link, pseudonyms }) => link === token || pseudonyms.includes(student));
    if (record === null || part === undefined) return refused('bad-token');
    // Only a link proves who this is, so a class token shows the name that was typed.
    return { name: this.#names.of(student) ?? nameIn(record, this.#names.of) ?? record.id, record, part };
  }

  /** Whether this student may see all the work in their record. */
  isTrusted(student: Student): boolean {
    return !this.#log.state.linksOnly || this.cameByLink(student);
  }

  cameByLink(student: Student): boolean {
    const links = this.#names.recordOf(student)?.parts.flatMap(({ link }) => link ?? []) ?? [];
    return links.some((link) => studentByToken(this.#log.state, this.#deps.ids.tokenHash(link)) === student);
  }

  /** Null deletes the name, here and in every room. */
  async rename(who: string, name: string | null): Promise<void> {
    await this.#names.set(who, name);
    const token = this.#log.state.students.get(who)?.token;
    if (token !== undefined) for (const room of await this.#rooms.all()) room.classControl.rename(token, name);
  }

  /** Takes a pseudonym's student off the roster, and deletes their identifiers and their account. */
  unlist(who: string): Promise<void> {
    return this.#names.change((register) => {
      const parts = recordOf(register, who)?.parts ?? [];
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
    if (own.listed === null) return this.#merge(own.id, target.id);
    return this.edit((register) => withPseudonym(register, who, target.id));
  }

  /** A dry run of a roster upload. Nothing is stored. */
  tryUpload({ entries, mode, corrections }: RosterUpload, register = this.#names.register) {
    const next = withRoster(withCorrections(register, corrections), this.#names.of, entries, mode);
    const effect = rosterEffect(this.#log.decided, register, next, this.#names.of);
    if (effect.total > MOST_NAMES) return refused('roster-full', { most: MOST_NAMES });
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

  async run(command: RecordCommand, newLink: () => string, author: Authorship): Promise<Refused | null> {
    const sign = (who: RecordId, action: 'merge' | 'separate') =>
      this.#names
        .change((register) => recordMarkChange(register, who, EVERY_COLUMN, { ...author, action }))
        .then(() => null);
    if (command.type === 'merge') return (await this.#merge(command.from, command.into)) ?? sign(command.into, 'merge');
    const record = this.#names.recordOf(command.type === 'split' ? command.who : command.record);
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
    const edit: Edit = (register) => withNewLinks(register, [recordOf(register, id) ?? []].flat(), newLink);
    // The old link worked until the new one was stored.
    return (await this.edit(edit, signOut())) ?? this.#log.record(signOut());
  }

  async #excuse(
    record: StudentRecord,
    { meeting, activity, on }: Extract<RecordCommand, { type: 'excuse' }>,
    author: Authorship,
  ): Promise<Refused | null> {
    const { protocols } = this.#deps;
    const scope = countedScopes(protocols, this.#log.state, this.#names.register, { meeting })(record.id);
    const state = await this.#log.archive.recall(scope);
    const who = markedPseudonym(protocols, state, scope, record) ?? '';
    const event = 'meeting' in scope ? excuseFor(state, { ...scope, who, activity, on }) : null;
    if (event === null) return refused('changed-meanwhile');
    if ((workIn(state.portfolio, scope).get(who)?.excused?.[activity] ?? false) === on) return null;
    const column = `meeting_${meeting}${hasLegacyGrades(state, { meeting }) ? '_continued' : ''}`;
    const change = { ...author, action: on ? 'excuse' : 'unexcuse' } as const;
    return this.edit((register) => recordMarkChange(register, record.id, column, change), event);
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
    const rekey = isStudent(this.#log.decided, who)
      ? [{ type: 'rekey', student: who, token: `revoked ${who}` } as const]
      : [];
    // The device may begin homework until its token is revoked.
    return (await this.#separate(who, ...rekey, signOut())) ?? this.#log.record(signOut());
  }

  #separate(who: string, ...first: readonly InternalClassCommand[]): Promise<Refused | null> {
    const edit: Edit = (register) => {
      const record = recordOf(register, who);
      return record === null ? register : separatePseudonym(register, record, who);
    };
    return this.edit(edit, ...first);
  }

  async #delete({ id: own, parts, pseudonyms }: StudentRecord): Promise<Refused | null> {
    const ids = parts.map(({ id }) => id);
    const all = new Set(pseudonyms);
    const edit: Edit = (register) => {
      for (const who of ids.flatMap((id) => register.stored.get(id)?.pseudonyms ?? [])) all.add(who);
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
    const outcome = (register: Register): ReturnType<typeof mergeRecords> | 'unknown-student' => {
      const one = recordOf(register, from);
      const other = recordOf(register, into);
      return one === null || other === null ? 'unknown-student' : mergeRecords(register, one, other);
    };
    const tried = outcome(this.#names.register);
    if (typeof tried === 'string') return refused(tried);
    return this.edit((register) => {
      const next = outcome(register);
      return typeof next === 'string' ? register : next;
    });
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
    const holders = new Map([...everyStudent(this.#log.decided)].map(([student, token]) => [token, student]));
    return [...before.stored.values()].flatMap(({ id, link }): InternalClassCommand[] => {
      const student = link && holders.get(this.#deps.ids.tokenHash(link));
      if (!student || recordOf(next, student) === null) return [];
      const isOwn = next.stored.get(id)?.link === link && recordOf(next, id) === recordOf(next, student);
      return isOwn ? [] : [{ type: 'rekey', student, token: `revoked ${student}` }];
    });
  }

  #durable(): Promise<Refused | null> {
    return new Promise((resolve) => {
      this.#log.writer.wait(resolve);
    });
  }
}
