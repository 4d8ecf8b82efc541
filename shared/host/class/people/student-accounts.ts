/** Links campus and LMS accounts to the students of a running class, and queues unmatched accounts for the instructor's decision. */
import {
  soleMatchingRecord,
  hasAccount,
  partOfAccount,
  recordWithLmsId,
  withListing,
  findWaitingAccount,
  withAccount,
  withNewRecord,
  withoutWaiting,
  withWaiting,
} from '#shared/class/people/records/accounts.ts';
import type { CampusUser, RecordId } from '#shared/class/base/people.ts';
import { recordOf, rosterOf, withRecords, type Register } from '#shared/class/people/records/records.ts';
import { MAX_NAMES, tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { PersonalData } from './personal-data.ts';
import type { Enrolment } from './enrolment.ts';
import type { Admission } from './admission.ts';
import type { PeopleHooks } from './types.ts';

type WaitingCommand = NonNullable<Requests['waitingAccounts']['command']>;

export class StudentAccounts {
  readonly #hooks: PeopleHooks;
  readonly #personalData: PersonalData;
  readonly #enrolment: Enrolment;
  readonly #admission: Admission;
  /** Serialises the decisions, because two instructors may decide on the same account at once. */
  readonly #inTurn = oneAtATime();

  constructor(hooks: PeopleHooks, personalData: PersonalData, enrolment: Enrolment, admission: Admission) {
    this.#hooks = hooks;
    this.#personalData = personalData;
    this.#enrolment = enrolment;
    this.#admission = admission;
  }

  /** Whether the account is a student's. Otherwise it awaits approval. `again`: this is a retry, so it may have been declined. */
  async match(account: CampusUser, again: boolean): Promise<boolean | Refused> {
    const { person } = account;
    const edit = (register: Register): Register => {
      if (partOfAccount(register, account) !== null) return register;
      const match = soleMatchingRecord(register, account);
      if (match !== null) return withAccount(register, match.parts[0], account);
      const isFull = (register.waiting?.length ?? 0) >= MAX_NAMES;
      return again || isFull || findWaitingAccount(register, person) !== null
        ? register
        : withWaiting(register, account);
    };
    const refusal =
      edit(this.#personalData.register) === this.#personalData.register ? null : await this.#enrolment.edit(edit);
    if (refusal !== null) return refusal;
    const { register } = this.#personalData;
    if (partOfAccount(register, account) !== null) return true;
    if (findWaitingAccount(register, person) !== null) return false;
    return refused(again ? 'account-declined' : 'class-full');
  }

  run(command: WaitingCommand, newLink: () => string): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const account = findWaitingAccount(this.#personalData.register, command.person);
      if (account === null) return refused('changed-meanwhile');
      if (account.listing !== undefined && command.type !== 'decline') return this.#list(account, command, newLink);
      switch (command.type) {
        case 'match':
          return this.#match(account, command.record, command.replace === true, newLink);
        case 'add':
          return this.#add(account);
        case 'decline':
          return this.#enrolment.edit((register) =>
            withoutWaiting(register, ({ person }) => person === account.person),
          );
      }
    });
  }

  /** Ties an LMS account to a student's roster entry, or to a new one. */
  async #list(account: CampusUser, command: WaitingCommand, newLink: () => string): Promise<Refused | null> {
    const { record: id = '', replace = false } = command.type === 'match' ? command : {};
    const found = this.#personalData.recordOf(id);
    if (command.type === 'match' && found === null) return refused('unknown-student');
    if (!found?.listed && rosterOf(this.#personalData.register).length >= MAX_NAMES)
      return refused('roster-full', { most: MAX_NAMES });
    const isTied = found?.parts[0].entry?.lmsId !== undefined;
    if (isTied && !replace) return refused('changed-meanwhile');
    const refusal = isTied ? await this.#enrolment.replaceLink(found.id, newLink()) : null;
    const now = this.#hooks.joinedNow();
    return (
      refusal ??
      this.#enrolment.tryEdit((register) => {
        const record = recordOf(register, id);
        const hasChanged = recordWithLmsId(register, account.listing?.lmsId) !== null || record?.id !== found?.id;
        return hasChanged ? 'changed-meanwhile' : withListing(register, record, account, now);
      })
    );
  }

  /** Links the account to a student. Replacing another account also signs out whoever came with that one. */
  async #match(account: CampusUser, id: RecordId, replace: boolean, newLink: () => string): Promise<Refused | null> {
    const found = this.#personalData.recordOf(id);
    if (found === null) return refused('unknown-student');
    const refusal = replace && hasAccount(found) ? await this.#enrolment.replaceLink(found.id, newLink()) : null;
    if (refusal !== null) return refusal;
    const unstored = await this.#enrolment.edit((register) => {
      const record = recordOf(register, id);
      const isFree = record !== null && !hasAccount(record) && findWaitingAccount(register, account.person) !== null;
      return isFree ? withAccount(register, record.parts[0], account) : register;
    });
    const isTied = this.#personalData.recordOf(id)?.parts[0].account?.person === account.person;
    return unstored ?? (isTied ? null : refused('changed-meanwhile'));
  }

  /** Adds the account as a new student and joins them at once, because a record off the roster is only listed after joining. */
  async #add(account: CampusUser): Promise<Refused | null> {
    const name = tidyName(account.name) ?? tidyName(account.label) ?? account.person.slice(0, 8);
    if (this.#admission.joining === 'roster') return refused('not-on-roster', { name });
    const refusal = await this.#enrolment.edit((register) =>
      findWaitingAccount(register, account.person) === null ? register : withNewRecord(register, account),
    );
    const record = partOfAccount(this.#personalData.register, account);
    if (refusal !== null || record === null) return refusal ?? refused('changed-meanwhile');
    const student = await this.#admission.arrive(
      { name, part: record.id, fields: { verified: true, joined: this.#hooks.joinedNow() } },
      { key: `of ${record.id}`, fromHome: true },
    );
    if (typeof student === 'string') return null;
    // Joining failed, so put the account back in the queue. Otherwise it would be stored where no instructor can see it.
    await this.#enrolment.edit((register) => withWaiting(withRecords(register, [], [record.id]), account));
    return student;
  }
}
