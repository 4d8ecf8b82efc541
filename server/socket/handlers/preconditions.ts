/** Preconditions that many handlers share: the sender is the instructor, the class code exists, or a name is valid. */
import type { SelfIdentification } from '#shared/class/people/roster/identify.ts';
import { INSTRUCTOR } from '#shared/host/class/class-presence.ts';
import type { Classroom } from '#shared/host/class/classroom.ts';
import { isNamesake, sameName, tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Caller } from '../caller.ts';
import type { Student } from '#shared/class/base/people.ts';
import type { Device } from '#shared/class/people/devices/devices.ts';

type Serve<Subject, Payload, Given> = (subject: Subject, payload: Payload, caller: Caller) => Given;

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

/** A student who has entered their class, and the device with which they did. */
export interface EnteredStudent {
  readonly classroom: Classroom;
  readonly student: Student;
  readonly device: Device;
}

/** Wraps a handler that requires the caller to have entered a class as a student, on a device that is still signed in. */
export function asStudent<Payload, Given>(serve: (sender: EnteredStudent, payload: Payload) => Given) {
  return ({ class: entry }: Caller, payload: Payload): Given | Refused => {
    if (entry === null) return refused('not-entered');
    const { classroom, subscriber } = entry;
    if (subscriber.who === INSTRUCTOR) return refused('not-student');
    const device = classroom.deviceOf(subscriber);
    return device === null ? refused('bad-token') : serve({ classroom, student: subscriber.who, device }, payload);
  };
}

/** Tidies the name and checks the identifier, if there is one. Wrong identifiers are throttled like wrong passphrases. */
export async function introduce<Said extends SelfIdentification>(
  { code, names }: Classroom,
  said: Said,
  { throttle }: Caller,
): Promise<Said | Refused> {
  const name = tidyName(said.name);
  if (name === null) return refused('bad-name');
  const introduction = { ...said, name };
  if (typeof said.identifier !== 'string') return introduction;
  const isRight = () => Promise.resolve(names.identify(introduction).is !== 'mistaken');
  return (await throttle.unlock(`${code} roster`, isRight, refused('wrong-identifier'))) ?? introduction;
}

/** Returns the label only if it is the sender's name with a number. Any other label stays private, because it may be an id. */
export function numberedNameOnly(label: string | null, name: string): { readonly name?: string } {
  return label !== null && isNamesake(label, name) && !sameName(label, name) ? { name: label } : {};
}
