/**
 * Carries out the changes to students' records that also concern the log or the rooms. The log is always
 * written first, so a crash in between never leaves access that the instructor has withdrawn.
 */
import type { PeopleInternalCommand, PeopleState, PeopleEvent } from '#shared/class/people/types.ts';
import type { RecordId, Student } from '#shared/class/base/people.ts';
import { digestOf } from '#shared/class/base/digest.ts';
import { rosterEffect } from '#shared/class/people/roster/roster-effect.ts';
import { isIdentifierOf, withCorrections, withRoster } from '#shared/class/people/roster/identify.ts';
import { withAccountsLeftOut } from '#shared/class/people/roster/left-out.ts';
import { isStudent, studentByToken } from '#shared/class/people/students.ts';
import {
  partIn,
  personalLinkOf,
  recordOf,
  recordsIn,
  withNewLinks,
  withRecords,
  type Register,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { UNLISTED, type RosterUpload, type StudentKey } from '#shared/class/people/roster/roster.ts';
import { MAX_NAMES, sameName, withoutNumber } from '#shared/engine/room/names.ts';
import { refused, type Refused, type WireRefusal } from '#shared/wire/refusal.ts';
import type { PersonalData } from './personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import {
  isConfirmed,
  linksIn,
  REVOKED,
  withoutDevices,
  type DeviceLookup,
} from '#shared/class/people/devices/devices.ts';
import {
  mergeRecordInto,
  mergeRecords,
  separatePseudonym,
  withWorkMoved,
} from '#shared/class/people/records/merges.ts';
import type { PeopleHooks } from './types.ts';
import type { ClassLog } from '../base/log.ts';

type EnrolmentLog<Command> = ClassLog<PeopleState, PeopleEvent, PeopleInternalCommand | Command>;

export type Edit = (register: Register) => Register;

/** `Command`: the commands of higher subjects that an edit may log first. */
export class Enrolment<Command = never> {
  readonly #log: EnrolmentLog<Command>;
  readonly #personalData: PersonalData;
  readonly #hooks: PeopleHooks;
  readonly #deps: ClassDeps;

  constructor(log: EnrolmentLog<Command>, personalData: PersonalData, hooks: PeopleHooks, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#hooks = hooks;
    this.#deps = deps;
  }

  /**
   * The students in the class who belong to these records, the one with exactly this name first. One who typed an
   * identifier is left out, or the answer would reveal whose identifier it is.
   */
  studentsAmong(records: readonly StudentRecord[], name: string): readonly Student[] {
    const label = (who: string): string => this.#personalData.of(who) ?? '';
    const isDisguised = ({ listed }: StudentRecord, who: string): boolean =>
      listed !== null && !sameName(label(who), name) && isIdentifierOf(listed.entry, label(who));
    return records
      .flatMap((one) => one.pseudonyms.filter((who) => isStudent(this.#log.decided, who) && !isDisguised(one, who)))
      .sort((a, b) => Number(sameName(label(b), name)) - Number(sameName(label(a), name)));
  }

  /** Null deletes the name, here and in every room. */
  async rename(who: string, name: string | null): Promise<void> {
    await this.#personalData.set(who, name);
    const token = this.#log.state.present.get(who)?.token;
    if (token !== undefined) await this.#hooks.renameInRooms(token, name);
  }

  /** Numbers the name of pseudonyms that have left a record, so that its student can have the plain one. */
  async yieldName(pseudonyms: readonly string[]): Promise<void> {
    const label = this.#personalData.of(pseudonyms[0] ?? '');
    if (label === null) return;
    const numbered = this.#personalData.numbered(label);
    for (const who of pseudonyms) await this.rename(who, numbered);
  }

  /** Drops the number from the name of pseudonyms that have joined their record, unless another student has that name. */
  async takeName(pseudonyms: readonly string[]): Promise<void> {
    for (const who of pseudonyms) {
      const label = this.#personalData.of(who);
      if (label !== null) await this.rename(who, this.#personalData.labelFor(who, withoutNumber(label)));
    }
  }

  /** Takes a pseudonym's student off the roster, and deletes their identifiers and their account. An unknown device's doesn't. */
  unlist(who: string): Promise<void> {
    return this.#personalData.change((register) => {
      const record = recordOf(register, who);
      const parts = record === null || partIn(record, who)?.unknown ? [] : record.parts;
      return withRecords(
        withAccountsLeftOut(register, parts),
        parts.map((part) => ({ ...part, entry: undefined, line: undefined, account: undefined })),
      );
    });
  }

  /** Matches a pseudonym to a roster entry. A student who wasn't on the roster moves to that entry with all their work. */
  async match(who: string, key: StudentKey, name: string): Promise<Refused | null> {
    const own = this.#personalData.recordOf(who);
    const target = recordsIn(this.#personalData.register).find(({ listed }) => listed?.key === key);
    if (key !== UNLISTED && target === undefined) return refused('not-on-roster', { name });
    if (target === undefined) return own?.listed === null ? null : this.#separate(who);
    if (own === null || own.id === target.id) return null;
    if (partIn(own, who)?.unknown)
      return this.edit((register) =>
        withWorkMoved(register, who, recordOf(register, target.id), this.#hooks.joinedNow()),
      );
    if (own.listed === null) return this.merge(own.id, target.id);
    // It gets a stored record of its own there, so that its device isn't shown the other student's work.
    return this.edit((register) => {
      const apart = separatePseudonym(register, who, this.#hooks.joinedNow());
      const moved = recordOf(apart, who);
      const into = recordOf(apart, target.id);
      return moved && into ? mergeRecordInto(apart, moved, into) : register;
    });
  }

  /** A dry run of a roster upload. Nothing is stored. */
  tryUpload({ entries, mode, corrections, ...unticked }: RosterUpload, register = this.#personalData.register) {
    const next = withRoster(withCorrections(register, corrections), this.#personalData.of, entries, mode, {
      ...unticked,
      now: this.#hooks.joinedNow(),
    });
    const effect = rosterEffect(this.#log.decided, register, next, this.#personalData.of);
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
    const isComplete = lacking(this.#personalData.register).length === 0;
    const refusal = isComplete
      ? null
      : await this.edit((register) => withNewLinks(register, lacking(register), newLink));
    return (
      refusal ??
      recordsIn(this.#personalData.register).flatMap((record) => {
        const link = personalLinkOf(record);
        return link === null ? [] : [{ record: record.id, link }];
      })
    );
  }

  async replaceLink(id: RecordId, newLink: () => string): Promise<Refused | null> {
    const signOut = () => ({ type: 'signed-out', people: this.#personalData.recordOf(id)?.pseudonyms ?? [] }) as const;
    const record = this.#personalData.recordOf(id);
    // Whoever had the link could pair other devices, so all of them are signed out if it was ever used.
    const isUsed = record !== null && isConfirmed(this.#personalData.deviceLookup(), record);
    const edit: Edit = (register) => {
      const relinked = withNewLinks(register, [recordOf(register, id) ?? []].flat(), newLink);
      return isUsed ? withoutDevices(relinked, id) : relinked;
    };
    const revoked = isUsed ? this.#revoke(record.pseudonyms) : [];
    // The old link worked until the new one was stored.
    return (await this.edit(edit, ...revoked, signOut())) ?? this.#log.record(signOut());
  }

  /** No record says which device opened a worksheet or attempt, so all the student's devices are signed out. */
  async split({ id }: StudentRecord, who: string): Promise<Refused | null> {
    const signOut = () =>
      ({
        type: 'signed-out',
        people: [...new Set([who, ...(this.#personalData.recordOf(id)?.pseudonyms ?? [])])],
      }) as const;
    const edit: Edit = (register) => separatePseudonym(withoutDevices(register, who), who, this.#hooks.joinedNow());
    // The device may begin homework until its token is revoked.
    return (await this.edit(edit, ...this.#revoke([who]), signOut())) ?? this.#log.record(signOut());
  }

  /** Replaces the tokens with which these students arrived. Each new value differs, so that their rooms dismiss every device. */
  #revoke(pseudonyms: readonly string[]): readonly PeopleInternalCommand[] {
    return pseudonyms
      .filter((who) => isStudent(this.#log.decided, who))
      .map((student) => ({ type: 'rekey', student, token: REVOKED + this.#deps.ids.session() }));
  }

  #separate(who: string): Promise<Refused | null> {
    return this.edit((register) => separatePseudonym(register, who, this.#hooks.joinedNow()));
  }

  async merge(from: RecordId, into: RecordId): Promise<Refused | null> {
    const taken = [from, into].flatMap(
      (id) => this.#personalData.recordOf(id)?.parts.filter((part) => part.taken) ?? [],
    );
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
    decide: (lookup: DeviceLookup) => Register | WireRefusal,
    ...first: readonly PeopleInternalCommand[]
  ): Promise<Refused | null> {
    let refusal = null as Refused | null;
    const edit: Edit = (register) => {
      const outcome = decide({ ...this.#personalData.deviceLookup(this.#log.decided), register });
      refusal = typeof outcome === 'string' ? refused(outcome) : null;
      return typeof outcome === 'string' ? register : outcome;
    };
    edit(this.#personalData.register);
    if (refusal !== null) return refusal;
    return (await this.edit(edit, ...first)) ?? refusal;
  }

  /** Every edit writes to the log, which counts as use and reveals if another server has taken the class over. */
  async edit(edit: Edit, ...first: readonly (PeopleInternalCommand | Command)[]): Promise<Refused | null> {
    const before = this.#personalData.register;
    const commands = [...first, ...this.#revocations(before, edit(before))];
    const refusal = await this.#record(commands.length > 0 ? commands : [{ type: 'visited' }]);
    if (refusal !== null) return refusal;
    await this.#personalData.change(edit);
    // Somebody may have signed in during the writes.
    return this.#record(this.#revocations(before, this.#personalData.register));
  }

  async #record(commands: readonly (PeopleInternalCommand | Command)[]): Promise<Refused | null> {
    for (const command of commands) {
      const refusal = await this.#log.record(command);
      if (refusal !== null) return refusal;
    }
    return null;
  }

  /** Signs out everyone whose token is a link that will no longer be their own. */
  #revocations(before: Register, next: Register): readonly PeopleInternalCommand[] {
    const { decided } = this.#log;
    const isSame = (one: Register, id: RecordId, student: Student): boolean =>
      one.stored.get(id)?.link === before.stored.get(id)?.link && recordOf(one, id) === recordOf(one, student);
    return [...linksIn({ ...this.#personalData.deviceLookup(decided), register: before })].flatMap(([token, id]) => {
      const student = studentByToken(decided, token);
      const isLost = student !== null && recordOf(next, student) !== null && !isSame(next, id, student);
      return isLost ? this.#revoke([student]) : [];
    });
  }
}
