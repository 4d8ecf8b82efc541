/**
 * The instructor's side of claims. Browsers store tokens by address, so when the server's address changes, the whole class has a
 * claim at once. All those that raise no doubt can therefore be admitted together.
 */
import { withdrawStudent } from '../../class/seats.ts';
import { isStudent } from '../../class/state/students.ts';
import { hasAccount } from '../../class/students/accounts.ts';
import { claimsIn, withAnswer, withJoined, type Claim, type ClaimAnswer } from '../../class/students/claims.ts';
import { isConfirmed } from '../../class/students/devices.ts';
import { recordsWaitingFor, type StudentRecord } from '../../class/students/records.ts';
import type { ClaimDoubt, ClaimView } from '../../wire/class-view.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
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

  answer(answer: ClaimAnswer): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const { enrolment } = this.#class;
      const claim = this.find(answer.claim);
      if (claim === null) return refused('claim-over');
      const refusal = await enrolment.tryEdit((enrolled) => withAnswer(enrolled, answer));
      const { record, waiting } = claim;
      if (refusal !== null || waiting === null) return refusal;
      if (!answer.admit) return this.#turnAway(waiting.pseudonyms);
      const replaces = answer.instead === 'device';
      if (replaces) await enrolment.yieldName(record.pseudonyms);
      await enrolment.takeName(waiting.pseudonyms);
      this.#welcome(waiting.pseudonyms);
      return replaces ? this.#turnAway(record.pseudonyms) : this.#sendHome(record.pseudonyms);
    });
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
