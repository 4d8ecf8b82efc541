/** Preconditions that many handlers share: the sender is the instructor or a student, or the class code exists. */
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Caller } from '#server/socket/caller.ts';
import type { Student } from '#shared/class/base/people.ts';
import type { StudentRecord } from '#shared/class/people/records/records.ts';

type Serve<DiscussedQuestion, Payload, Given> = (subject: DiscussedQuestion, payload: Payload, caller: Caller) => Given;

/** Wraps a handler that requires the socket to have entered a class as its instructor. */
export function asInstructor<Payload, Given>(serve: Serve<Classroom, Payload, Given>) {
  return (caller: Caller, payload: Payload): Given | Refused => {
    const entry = caller.class;
    if (entry === null) return refused('not-entered');
    return entry.subscriber.who === INSTRUCTOR ? serve(entry.classroom, payload, caller) : refused('not-instructor');
  };
}

/** Wraps a handler that requires a valid class code. The code of an ended rehearsal opens nothing. */
export function withClassCode<Payload extends { readonly code: string }, Given>(
  serve: Serve<Classroom, Payload, Given | Promise<Given>>,
) {
  return async (caller: Caller, payload: Payload): Promise<Given | Refused> => {
    const { code } = payload;
    const find = () => caller.deps.classes.find(code);
    const classroom = await caller.throttle.lookUp(code, find, refused('unknown-class', { code }));
    if ('ok' in classroom) return classroom;
    return classroom.state.rehearsal === 'ended' ? refused('rehearsal-ended') : serve(classroom, payload, caller);
  };
}

/** A student who has entered their class. */
export interface EnteredStudent {
  readonly classroom: Classroom;
  readonly student: Student;
  readonly record: StudentRecord;
}

/** Wraps a handler that requires the caller to have entered a class as a student, in a browser that is still signed in. */
export function asStudent<Payload, Given>(serve: (sender: EnteredStudent, payload: Payload) => Given) {
  return ({ class: entry }: Caller, payload: Payload): Given | Refused => {
    if (entry === null) return refused('not-entered');
    const { classroom, subscriber } = entry;
    if (subscriber.who === INSTRUCTOR) return refused('not-student');
    const { record } = classroom.signedInAs(subscriber) ?? {};
    return record === undefined ? refused('bad-token') : serve({ classroom, student: subscriber.who, record }, payload);
  };
}
