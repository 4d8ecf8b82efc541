/**
 * Students' requests to rejoin from another browser. Browsers store tokens by address, so when the server's address
 * changes, the whole class asks at once. The instructor can therefore admit all unsuspicious requests together.
 */
import type { Student } from '../../class/model/people.ts';
import { hasAccount } from '../../class/students/accounts.ts';
import type { RejoinDoubt, RejoinRequestView } from '../../wire/class-view.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import { AdmissionRequests, type WaitingRequest } from '../base/admission-requests.ts';
import type { Clock } from '../base/clock.ts';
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

export class RejoinRequests extends AdmissionRequests<Student> {
  readonly #class: ClassParts;

  constructor(parts: ClassParts, clock: Clock) {
    super(clock, () => parts.presence.changed());
    this.#class = parts;
  }

  get views(): readonly RejoinRequestView[] {
    return this.waiting.map((request) => {
      const doubt = this.#doubtAbout(request);
      return { claim: request.claim, student: request.whose, since: request.since, ...(doubt && { doubt }) };
    });
  }

  /** Whether the student can rejoin in a way that proves who they are. A personal link that was never opened doesn't count. */
  hasPersonalAccess(student: Student): boolean {
    const record = this.#class.names.recordOf(student);
    return (record !== null && hasAccount(record)) || this.#class.enrolment.cameByLink(student);
  }

  async answer(number: number, admit: boolean): Promise<Refused | null> {
    const claim = this.find(number);
    if (claim === null) return refused('claim-over');
    if (admit) return this.#class.log.record({ type: 'rekey', student: claim.whose, token: claim.token });
    this.turnDown(claim.whose);
    return null;
  }

  /** Returns how many were admitted. Each entry names its student too, because a restart renumbers claims. */
  async admitAll(listed: readonly Pick<RejoinRequestView, 'claim' | 'student'>[]): Promise<number | Refused> {
    const students = new Map(listed.map(({ claim, student }) => [claim, student]));
    const clear = this.views.filter(({ claim, student, doubt }) => students.get(claim) === student && !doubt);
    const answers = await Promise.all(clear.map(({ claim }) => this.answer(claim, true)));
    // Ignore `claim-over`: a colleague may have answered the same request at the same moment.
    const failure = answers.find((refusal) => refusal !== null && refusal.code !== 'claim-over');
    return failure ?? answers.filter((refusal) => refusal === null).length;
  }

  #doubtAbout({ whose, isContested }: WaitingRequest<Student>): RejoinDoubt | null {
    if (isContested) return 'contested';
    if (this.#class.presence.whereabouts(whose).is === 'here') return 'connected';
    if (this.hasPersonalAccess(whose)) return 'personal';
    return this.#class.log.state.students.has(whose) ? null : 'absent';
  }
}
