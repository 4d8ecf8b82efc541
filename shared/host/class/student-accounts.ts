/** Links campus accounts to the students of a running class, and queues unmatched accounts for the instructor's decision. */
import {
  soleMatchingRecord,
  hasAccount,
  linkOfPerson,
  findWaitingAccount,
  withAccount,
  withNewRecord,
  withoutWaiting,
  withWaiting,
} from '../../class/people/records/accounts.ts';
import type { CampusUser, RecordId } from '../../class/base/people.ts';
import { recordOf, recordWithLink, withRecords, type Register } from '../../class/people/records/records.ts';
import { MAX_NAMES, tidyName } from '../../engine/room/names.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Requests } from '../../wire/schemas.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassDeps } from './deps.ts';
import type { Enrolment } from './enrolment.ts';
import type { Admission } from './admission.ts';

type WaitingCommand = NonNullable<Requests['waitingAccounts']['command']>;

export class StudentAccounts {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #enrolment: Enrolment;
  readonly #admission: Admission;
  readonly #deps: ClassDeps;
  /** Serialises the decisions, because two instructors may decide on the same account at once. */
  readonly #inTurn = oneAtATime();

  constructor(log: ClassLog, names: ClassNames, enrolment: Enrolment, admission: Admission, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#enrolment = enrolment;
    this.#admission = admission;
    this.#deps = deps;
  }

  /** The account's personal link, or null while it awaits approval. `again`: this is a retry, so it may have been declined. */
  async linkFor(account: CampusUser, again: boolean, newLink: string): Promise<string | null | Refused> {
    const { person } = account;
    const edit = (register: Register): Register => {
      if (linkOfPerson(register, person) !== null) return register;
      const match = soleMatchingRecord(register, account);
      if (match !== null) return withAccount(register, match.parts[0], account, newLink);
      const isFull = (register.waiting?.length ?? 0) >= MAX_NAMES;
      return again || isFull || findWaitingAccount(register, person) !== null
        ? register
        : withWaiting(register, account);
    };
    const refusal = edit(this.#names.register) === this.#names.register ? null : await this.#enrolment.edit(edit);
    if (refusal !== null) return refusal;
    const { register } = this.#names;
    const link = linkOfPerson(register, person);
    if (link !== null || findWaitingAccount(register, person) !== null) return link;
    return refused(again ? 'account-declined' : 'class-full');
  }

  run(command: WaitingCommand, newLink: () => string): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const account = findWaitingAccount(this.#names.register, command.person);
      if (account === null) return refused('changed-meanwhile');
      switch (command.type) {
        case 'match':
          return this.#match(account, command.record, command.replace === true, newLink);
        case 'add':
          return this.#add(account, newLink());
        case 'decline':
          return this.#enrolment.edit((register) =>
            withoutWaiting(register, ({ person }) => person === account.person),
          );
      }
    });
  }

  /** Links the account to a student. Replacing another account needs a new personal link, because that account has the old one. */
  async #match(account: CampusUser, id: RecordId, replace: boolean, newLink: () => string): Promise<Refused | null> {
    const found = this.#names.recordOf(id);
    if (found === null) return refused('unknown-student');
    const refusal = replace && hasAccount(found) ? await this.#enrolment.replaceLink(found.id, newLink) : null;
    if (refusal !== null) return refusal;
    const link = newLink();
    const unstored = await this.#enrolment.edit((register) => {
      const record = recordOf(register, id);
      const isFree = record !== null && !hasAccount(record) && findWaitingAccount(register, account.person) !== null;
      return isFree ? withAccount(register, record.parts[0], account, link) : register;
    });
    const isTied = this.#names.recordOf(id)?.parts[0].account?.person === account.person;
    return unstored ?? (isTied ? null : refused('changed-meanwhile'));
  }

  /** Adds the account as a new student and joins them at once, because a record off the roster is only listed after joining. */
  async #add(account: CampusUser, link: string): Promise<Refused | null> {
    const name = tidyName(account.name) ?? tidyName(account.label) ?? account.person.slice(0, 8);
    if (this.#log.decided.listedOnly) return refused('not-on-roster', { name });
    const refusal = await this.#enrolment.edit((register) =>
      findWaitingAccount(register, account.person) === null ? register : withNewRecord(register, account, link),
    );
    const record = recordWithLink(this.#names.register, link);
    if (refusal !== null || record === null) return refusal ?? refused('changed-meanwhile');
    const student = await this.#admission.arrive(
      { name, part: record.parts[0], fields: { confirmed: true, joined: this.#admission.joinedNow() } },
      this.#deps.ids.tokenHash(link),
      true,
    );
    if (typeof student === 'string') return null;
    // Joining failed, so put the account back in the queue. Otherwise it would be stored where no instructor can see it.
    await this.#enrolment.edit((register) => withWaiting(withRecords(register, [], [record.id]), account));
    return student;
  }
}
