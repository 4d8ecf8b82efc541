/** Wraps today's handlers where an older client must be served differently. */
import { assignmentIn } from '../../../shared/class/state/assignments.ts';
import { scriptAt, scriptFor } from '../../../shared/compat/lessons/built-in.ts';
import { questionResults } from '../../../shared/compat/poll/question-results.ts';
import { sheetViews } from '../../../shared/compat/sheets/sheets.ts';
import { needsUpgrade, workForVersion } from '../../../shared/compat/wire/own-questions.ts';
import { lessonCard } from '../../../shared/host/class/assignment-views.ts';
import { INSTRUCTOR } from '../../../shared/host/class/class-presence.ts';
import { refused } from '../../../shared/wire/refusal.ts';
import { SCENES_SINCE, WIRE_VERSION } from '../../../shared/wire/wire.ts';
import type { Handlers, Session } from '../session.ts';
import { ASSIGNMENT } from './assignment.ts';
import { CLASS } from './class.ts';
import { DEBRIEF } from './debrief.ts';
import { INSTRUCTOR_ONLY } from './instructor.ts';
import { MARKS } from './marks.ts';
import { asInstructor } from './preconditions.ts';

export const OLDER_CLIENTS = {
  /** A version-1 client assigns the built-in lessons that it knows. */
  teach: (session, { id, command }) => {
    const script = command.type === 'assign' && 'lesson' in command && scriptFor(session.version, command.lesson);
    return INSTRUCTOR_ONLY.teach(session, { id, command: script ? { ...command, script } : command });
  },

  /** It is also shown those lessons as homework. */
  assignment: async (session, request) => {
    const answer = await ASSIGNMENT.assignment(session, request);
    if (!answer.ok || session.version >= SCENES_SINCE) return answer;
    const classroom = await session.deps.classes.find(request.code);
    const script = classroom && scriptAt(session.version, assignmentIn(classroom.state, request.assignment));
    return script ? { ...answer, assignment: { ...answer.assignment, ...lessonCard(script) } } : answer;
  },

  study: (session, request) => {
    const place = session.class;
    const latest = () => place && place.classroom.viewFor({ ...place.subscriber, version: WIRE_VERSION });
    const isTooOld = request.command.type === 'pose' && needsUpgrade(latest, session.version);
    return isTooOld ? refused('old-version') : CLASS.study(session, request);
  },

  evidence: async (session, request) => {
    const answer = await MARKS.evidence(session, request);
    return answer.ok ? { ok: true, ...workForVersion(answer, session.version) } : answer;
  },

  /** A debrief comes with the results of the polls in its game. */
  debrief: async (session, request) => {
    const answer = await DEBRIEF.debrief(session, request);
    return answer.ok ? { ...answer, asks: await pollsIn(answer.session, session, request.room) } : answer;
  },

  sheets: asInstructor(({ state, names }) => ({ ok: true, sheets: sheetViews(state, (student) => names.of(student)) })),
} satisfies Partial<Handlers>;

/** Whoever may lead the debrief also gets the results that the class was not shown. */
async function pollsIn(game: string, { class: inClass, places, deps }: Session, code: string | undefined) {
  if (code === undefined && inClass !== null)
    return questionResults(inClass.classroom.state, game, inClass.subscriber.who === INSTRUCTOR);
  const place = places.in(code);
  if (place === null || place.room.state.class === null) return [];
  const classroom = await deps.classes.find(place.room.state.class);
  return classroom ? questionResults(classroom.state, game, place.subscriber.member === place.room.state.host) : [];
}
