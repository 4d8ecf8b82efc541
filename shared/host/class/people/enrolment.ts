/** Carries out the changes to students' records that also concern the log or the rooms. The log is always written first. */
import type { PeopleInternalCommand, PeopleState, PeopleEvent } from '#shared/class/people/types.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import { digestOf } from '#shared/class/base/digest.ts';
import { rosterEffect } from '#shared/class/people/roster/roster-effect.ts';
import { isSameLabel, withCorrections, withRoster } from '#shared/class/people/roster/identify.ts';
import { withAccountsLeftOut } from '#shared/class/people/roster/left-out.ts';
import {
  personalLinkOf,
  recordOf,
  recordsIn,
  withLinkReplaced,
  withRecords,
  type Register,
  type StudentRecord,
} from '#shared/class/people/records/records.ts';
import { UNLISTED, type RosterUpload, type StudentKey } from '#shared/class/people/roster/roster.ts';
import { MAX_NAMES } from '#shared/engine/room/names.ts';
import { refused, type Refused, type WireRefusal } from '#shared/wire/refusal.ts';
import type { PersonalData } from './personal-data.ts';
import type { PeopleHooks } from './types.ts';
import type { ClassLog } from '../base/log.ts';
import { mergeRecords, withWorkDetached } from '#shared/class/people/records/merges.ts';

type EnrolmentLog<Command> = ClassLog<PeopleState, PeopleEvent, PeopleInternalCommand | Command>;

export type Edit = (register: Register) => Register;

/** `Command`: the commands of higher subjects that an edit may log first. */
export class Enrolment<Command = never> {
  readonly #log: EnrolmentLog<Command>;
  readonly #personalData: PersonalData;
  readonly #hooks: PeopleHooks;

  constructor(log: EnrolmentLog<Command>, personalData: PersonalData, hooks: PeopleHooks) {
    this.#log = log;
    this.#personalData = personalData;
    this.#hooks = hooks;
  }

  /** Null deletes the name, here and in every room. */
  async rename(who: string, name: string | null): Promise<void> {
    await this.#personalData.set(who, name);
    const token = this.#log.state.present.get(who)?.token;
    if (token !== undefined) await this.#hooks.renameInRooms(token, name);
  }

  /** Numbers this name where pseudonyms have left its record. Another name stays, because somebody signs in with it. */
  async yieldName(pseudonyms: readonly string[], name: string): Promise<void> {
    const numbered = this.#personalData.numbered(name);
    for (const who of pseudonyms)
      if (isSameLabel(this.#personalData.of(who) ?? name, name)) await this.rename(who, numbered);
  }

  /** Takes a pseudonym's student off the roster, and deletes their identifiers and their account. */
  unlist(who: string): Promise<void> {
    return this.#personalData.change((register) => {
      const parts = recordOf(register, who)?.parts ?? [];
      return withRecords(
        withAccountsLeftOut(register, parts),
        parts.map((part) => ({ ...part, entry: undefined, line: undefined, account: undefined })),
      );
    });
  }

  /** Moves a pseudonym's student to a roster entry, or off the roster, with all their work. */
  async match(who: string, key: StudentKey, name: string): Promise<Refused | null> {
    const target = recordsIn(this.#personalData.register).find(({ listed }) => listed?.key === key);
    if (key !== UNLISTED && target === undefined) return refused('not-on-roster', { name });
    const now = this.#hooks.joinedNow();
    return this.tryEdit((before) => {
      const own = recordOf(before, who);
      if (own === null || own.id === target?.id) return before;
      const register = own.listed === null ? before : withWorkDetached(before, own, { joined: own.joined ?? now });
      const from = recordOf(register, who);
      const into = recordOf(register, target?.id ?? '');
      return from && into ? mergeRecords(register, from, into) : register;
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
    const linked = ({ parts: [own] }: StudentRecord) => ({ ...own, link: newLink() });
    const isComplete = lacking(this.#personalData.register).length === 0;
    const refusal = isComplete
      ? null
      : await this.edit((register) => withRecords(register, lacking(register).map(linked)));
    return (
      refusal ??
      recordsIn(this.#personalData.register).flatMap((record) => {
        const link = personalLinkOf(record);
        return link === null ? [] : [{ record: record.id, link }];
      })
    );
  }

  replaceLink(id: RecordId, link: string): Promise<Refused | null> {
    return this.tryEdit((register) => {
      const record = recordOf(register, id);
      return record === null ? 'unknown-student' : withLinkReplaced(register, record, link);
    });
  }

  /** An edit that may be refused. Edits are queued, so it is decided again on the register that it finally meets. */
  async tryEdit(decide: (register: Register) => Register | WireRefusal): Promise<Refused | null> {
    let refusal = null as Refused | null;
    const edit: Edit = (register) => {
      const outcome = decide(register);
      refusal = typeof outcome === 'string' ? refused(outcome) : null;
      return typeof outcome === 'string' ? register : outcome;
    };
    edit(this.#personalData.register);
    if (refusal !== null) return refusal;
    return (await this.edit(edit)) ?? refusal;
  }

  /** Every edit writes to the log, which counts as use and reveals if another server has taken the class over. */
  async edit(edit: Edit, ...first: readonly (PeopleInternalCommand | Command)[]): Promise<Refused | null> {
    for (const command of first.length > 0 ? first : [{ type: 'visited' } as const]) {
      const refusal = await this.#log.record(command);
      if (refusal !== null) return refusal;
    }
    await this.#personalData.change(edit);
    return null;
  }
}
