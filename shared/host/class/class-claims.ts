/**
 * The instructor's side of claims. Browsers store tokens by address, so when the server's address changes, the whole class has a
 * claim at once. All those that raise no doubt can therefore be admitted together.
 */
import { withdrawStudent } from '../../class/seats.ts';
import { isStudent } from '../../class/state/students.ts';
import { hasAccount } from '../../class/students/accounts.ts';
import {
  claimsIn,
  withChoice,
  withJoined,
  withoutClaim,
  withWorkSetAside,
  type Claim,
} from '../../class/students/claims.ts';
import { isConfirmed, tokensOf, withDevices } from '../../class/students/devices.ts';
import { recordOf, recordsWaitingFor, type Register, type StudentRecord } from '../../class/students/records.ts';
import type { ClaimDoubt, ClaimView } from '../../wire/class-view.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Requests } from '../../wire/schemas.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassPresence } from './class-presence.ts';
import type { Enrolment } from './enrolment.ts';

interface ClassParts {
  readonly log: ClassLog;
  readonly names: ClassNames;
  readonly presence: ClassPresence;
  readonly enrolment: Enrolment;
}

export class ClassClaims {
  readonly #class: ClassParts;
  /** Two colleagues may settle the same claim at once. */
  readonly #inTurn = oneAtATime();

  constructor(parts: ClassParts) {
    this.#class = parts;
  }

  get #all(): readonly Claim[] {
    return claimsIn(this.#class.log.state, this.#class.names.register);
  }

  get views(): readonly ClaimView[] {
    return this.#all.map((one) => {
      const { claim, record, waiting, pseudonyms, repeated } = one;
      const doubt = this.#doubtAbout(one);
      const [student = ''] = [...record.pseudonyms, ...pseudonyms];
      return {
        claim,
        student,
        record: record.id,
        ...(doubt && { doubt }),
        ...(waiting === null && { joined: true }),
        ...(this.#hasProof(record) && { proven: true }),
        ...(repeated.length > 0 && { repeated }),
      };
    });
  }

  find(number: number): Claim | null {
    return this.#all.find(({ claim }) => claim === number) ?? null;
  }

  answer({ claim: number, admit, instead }: Requests['answerClaim']): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const claim = this.find(number);
      if (claim === null) return refused('claim-over');
      const { waiting, part } = claim;
      const { enrolment } = this.#class;
      if (waiting === null)
        return enrolment.edit((register) => withChoice(register, [part], admit ? 'chosen' : 'kept'));
      if (admit) return this.#approve(claim, waiting, instead);
      return (
        (await enrolment.edit((register) => withoutClaim(register, waiting.id))) ?? this.#turnAway(waiting.pseudonyms)
      );
    });
  }

  /** The waiting device is this student's, so its work joins the record, and it gets proof. */
  async #approve(
    { record, part }: Claim,
    waiting: StudentRecord,
    instead: Requests['answerClaim']['instead'],
  ): Promise<Refused | null> {
    const { names, enrolment } = this.#class;
    const replaces = instead === 'device';
    if (replaces && this.#hasProof(record)) return refused('changed-meanwhile');
    const tokens = tokensOf(names.enrolled(), waiting, part);
    const edit = (register: Register): Register => {
      const cleared = replaces ? withWorkSetAside(register, record.id, false) : register;
      const first = recordOf(cleared, record.id)?.parts.find(({ pseudonyms }) => pseudonyms.length > 0);
      const joined = withJoined(cleared, waiting.id, record.id, first);
      return withDevices(withChoice(joined, waiting.parts, instead ? 'chosen' : 'kept'), part.id, tokens, true);
    };
    const refusal = await enrolment.edit(edit);
    if (refusal !== null) return refusal;
    if (replaces) await enrolment.yieldName(record.pseudonyms);
    await enrolment.takeName(waiting.pseudonyms);
    this.#welcome(waiting.pseudonyms);
    return replaces ? this.#turnAway(record.pseudonyms) : this.#sendHome(record.pseudonyms);
  }

  /**
   * Joins the work of these claims, and returns their number. The devices get no proof, and are shown nothing earlier. Each entry
   * names its student too, whom an assistant must be allowed to see.
   */
  admitAll(listed: readonly Pick<ClaimView, 'claim' | 'student'>[]): Promise<number | Refused> {
    return this.#inTurn(async () => {
      const { enrolment } = this.#class;
      const students = new Map(listed.map(({ claim, student }) => [claim, student]));
      const numbers = new Set(
        this.views.flatMap(({ claim, student, doubt }) => (students.get(claim) === student && !doubt ? claim : [])),
      );
      const clear = this.#all.filter(({ claim }) => numbers.has(claim));
      if (clear.length === 0) return 0;
      const refusal = await enrolment.edit((register) =>
        clear.reduce((now, { part, record }) => withJoined(now, part.id, record.id), register),
      );
      if (refusal !== null) return refusal;
      const joined = clear.flatMap(({ pseudonyms }) => pseudonyms);
      this.#sendHome(clear.flatMap(({ record }) => record.pseudonyms));
      this.#welcome(joined);
      await enrolment.takeName(joined);
      return clear.length;
    });
  }

  /** Lets in those who were connected but locked out. */
  #welcome(pseudonyms: readonly string[]): void {
    const { log, presence } = this.#class;
    if (!log.decided.locked) return;
    for (const student of pseudonyms)
      if (presence.whereabouts(student).is === 'here') log.runInternal({ type: 'return', student });
  }

  /** Frees the seats of the devices that their students have replaced. */
  #sendHome(pseudonyms: readonly string[]): null {
    const { log, presence } = this.#class;
    const students = pseudonyms.filter(
      (who) => log.decided.students.has(who) && presence.whereabouts(who).is !== 'here',
    );
    if (students.length > 0) log.runInternal({ type: 'went-home', students });
    return null;
  }

  /** Somebody who turns out not to be the student whose name they typed may not stay in a class that admits only its roster. */
  #turnAway(pseudonyms: readonly string[]): null {
    const { log } = this.#class;
    const students = log.decided.listedOnly ? pseudonyms.filter((who) => isStudent(log.decided, who)) : [];
    for (const student of students) log.append(null, () => withdrawStudent(log.decided, student, false));
    return null;
  }

  #hasProof(record: StudentRecord): boolean {
    return isConfirmed(this.#class.names.enrolled(), record);
  }

  #doubtAbout({ record, repeated }: Claim): ClaimDoubt | null {
    const { names, presence } = this.#class;
    if (repeated.length > 0) return 'repeated';
    if (recordsWaitingFor(names.register, record).length > 1) return 'contested';
    if (record.pseudonyms.some((who) => presence.whereabouts(who).is === 'here')) return 'connected';
    return hasAccount(record) || this.#hasProof(record) ? 'personal' : null;
  }
}
