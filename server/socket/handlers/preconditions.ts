/** Preconditions that many handlers share: the sender is the instructor, or the class code exists. */
import { INSTRUCTOR } from '../../../shared/host/class/class-presence.ts';
import type { Classroom } from '../../../shared/host/class/classroom.ts';
import { refused, type Refused } from '../../../shared/wire/refusal.ts';
import type { Session } from '../session.ts';

type Serve<Subject, Payload, Given> = (subject: Subject, payload: Payload, session: Session) => Given;

/** Wraps a handler that requires the socket to have entered a class as its instructor. */
export function asInstructor<Payload, Given>(serve: Serve<Classroom, Payload, Given>) {
  return (session: Session, payload: Payload): Given | Refused => {
    const place = session.class;
    if (place === null) return refused('not-entered');
    return place.subscriber.who === INSTRUCTOR ? serve(place.classroom, payload, session) : refused('not-instructor');
  };
}

/** Wraps a handler that requires a valid class code. */
export function withClassCode<Payload extends { readonly code: string }, Given>(
  serve: Serve<Classroom, Payload, Given | Promise<Given>>,
) {
  return async (session: Session, payload: Payload): Promise<Given | Refused> => {
    const { code } = payload;
    const find = () => session.deps.classes.find(code);
    const classroom = await session.guest.lookUp(code, find, refused('unknown-class', { code }));
    return 'ok' in classroom ? classroom : serve(classroom, payload, session);
  };
}
