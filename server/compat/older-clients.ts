/** Wraps today's handlers where an older client must be served differently. */
import { countedScopes } from '../../shared/class/marks/sitting-marks.ts';
import { assignmentIn } from '../../shared/class/state/assignments.ts';
import { sessionsIn } from '../../shared/class/state/games.ts';
import { isMeetingOn } from '../../shared/class/state/sittings.ts';
import { isStudent } from '../../shared/class/state/students.ts';
import { recordsIn } from '../../shared/class/students/records.ts';
import { legacyRosterUpload } from '../../shared/compat/class/first-sections.ts';
import { attachPseudonym, detachPseudonym, isolatePseudonym } from '../../shared/compat/class/names.ts';
import { assignedScriptFor, scriptLessonFor } from '../../shared/compat/lessons/built-in.ts';
import { questionResults } from '../../shared/compat/poll/question-results.ts';
import { meetingForVersion, withPackedDays } from '../../shared/compat/wire/days.ts';
import { draftForVersion } from '../../shared/compat/wire/mastery.ts';
import { workForVersion } from '../../shared/compat/wire/evidence.ts';
import { isStuckAtOwnQuestion } from '../../shared/compat/wire/own-questions.ts';
import { cardForVersion } from '../../shared/compat/wire/tasks.ts';
import { lessonCard } from '../../shared/host/class/assignment-views.ts';
import { INSTRUCTOR } from '../../shared/host/class/class-presence.ts';
import { sameName, tidyName } from '../../shared/engine/room/names.ts';
import { refused, type Refused } from '../../shared/wire/refusal.ts';
import type { Requests } from '../../shared/wire/schemas.ts';
import { WIRE_VERSION } from '../../shared/wire/wire.ts';
import { DATES_SINCE, GROUPS_SINCE, OWN_MEETING_SINCE, RECORDS_SINCE } from '../../shared/compat/wire/versions.ts';
import type { Handlers, Caller } from '../socket/caller.ts';
import { ASSIGNMENT_HANDLERS } from '../socket/handlers/assignment.ts';
import { CLASS_HANDLERS } from '../socket/handlers/class.ts';
import { DEBRIEF_HANDLERS } from '../socket/handlers/debrief.ts';
import { INSTRUCTOR_HANDLERS, materialHandler } from '../socket/handlers/instructor.ts';
import { MARKS_HANDLERS } from '../socket/handlers/marks.ts';
import { OLD_PROGRAM_HANDLERS } from './older-programs.ts';
import { asInstructor } from '../socket/handlers/preconditions.ts';
import { RECORDS } from '../socket/handlers/records.ts';
import { MixedClassroom } from '../../shared/compat/class/classroom.ts';
import { quizForVersion } from '../../shared/compat/wire/skips.ts';
import { packSteps } from '../../shared/compat/wire/step-ids.ts';
import { fitStepsToProtocol, stepsForVersion } from '../../shared/compat/wire/steps.ts';

export const OLD_CLIENT_HANDLERS = {
  ...OLD_PROGRAM_HANDLERS,

  teach: (caller, request) => {
    const { id, command } = request;
    if (command.type === 'remove' && caller.version < RECORDS_SINCE) return removeStudent(caller, { id, command });
    // A version-1 client assigns the built-in lessons that it knows.
    const script = command.type === 'assign' && 'lesson' in command && scriptLessonFor(caller.version, command.lesson);
    return INSTRUCTOR_HANDLERS.teach(caller, script ? { ...request, command: { ...command, script } } : request);
  },

  openClass: (caller, request) => {
    const plan =
      request.plan &&
      fitStepsToProtocol(caller.deps.protocols, request.settings?.room ?? {}, request.plan, caller.version);
    return CLASS_HANDLERS.openClass(caller, { ...request, ...(plan && { plan: [...plan] }) });
  },

  enterClass: async (caller, request) => {
    const result = await CLASS_HANDLERS.enterClass(caller, request);
    if (typeof result !== 'function') return result;
    return async (respond) => {
      // Entering takes effect before the first `await`.
      const entering = result(respond);
      const { classroom, subscriber } = caller.class ?? {};
      if (
        classroom instanceof MixedClassroom &&
        classroom.code === request.code &&
        subscriber &&
        subscriber.who !== INSTRUCTOR
      )
        await classroom.older.seat([subscriber.who]);
      await entering;
    };
  },

  meeting: async (caller, request) => {
    const answer = await INSTRUCTOR_HANDLERS.meeting(caller, request);
    if (!answer.ok) return answer;
    return {
      ...answer,
      meeting: {
        ...meetingForVersion(answer.meeting, caller.version),
        steps: stepsForVersion(answer.meeting.steps, caller.version),
      },
    };
  },

  material: (caller, request) => {
    const answer = (caller.version < DATES_SINCE ? undatedMaterial : INSTRUCTOR_HANDLERS.material)(caller, request);
    if (!answer.ok) return answer;
    const meetings = answer.material.meetings.map((one) =>
      withPackedDays({ ...one, steps: packSteps(caller.deps.protocols, one.steps, caller.version) }, caller.version),
    );
    const homework = answer.material.homework.map((one) => draftForVersion(one, caller.version));
    return { ...answer, material: { ...answer.material, meetings, homework } };
  },

  roster: (caller, request) => {
    const { students, mode = 'correct' } = request;
    if (caller.version >= GROUPS_SINCE || students === undefined || caller.class === null)
      return RECORDS.roster(caller, request);
    const { state, names } = caller.class.classroom;
    return RECORDS.roster(caller, {
      ...request,
      students: [...legacyRosterUpload(state, names.roster, students, mode)],
    });
  },

  nameStudent: (caller, request) =>
    (caller.version < RECORDS_SINCE ? nameStudent : RECORDS.nameStudent)(caller, request),

  /** A version-1 client is shown the built-in lessons that it knows. */
  assignment: async (caller, request) => {
    const answer = await ASSIGNMENT_HANDLERS.assignment(caller, request);
    if (!answer.ok || caller.version >= OWN_MEETING_SINCE) return answer;
    const classroom = await caller.deps.classes.find(request.code);
    if (classroom === null) return answer;
    const script = assignedScriptFor(caller.version, assignmentIn(classroom.state, request.assignment));
    const isAnnounced = answer.assignment.name === undefined && isMeetingOn(classroom.state, classroom.now());
    return {
      ...answer,
      assignment: {
        ...cardForVersion(answer.assignment, caller.version),
        ...(isAnnounced && { meetingOn: true }),
        ...(script && lessonCard(script)),
      },
    };
  },

  worksheet: async (caller, request) => {
    const answer = await ASSIGNMENT_HANDLERS.worksheet(caller, request);
    if (!answer.ok || answer.worksheet.quiz === null) return answer;
    const picked = request.command?.type === 'pick' ? request.command.question : undefined;
    const quiz = quizForVersion(answer.worksheet.quiz, caller.version, picked);
    return { ...answer, worksheet: { ...answer.worksheet, quiz } };
  },

  study: (caller, request) => {
    const place = caller.class;
    const latest = () => place && place.classroom.viewFor({ ...place.subscriber, version: WIRE_VERSION });
    const isTooOld = request.command.type === 'pose' && isStuckAtOwnQuestion(latest, caller.version);
    return isTooOld ? refused('old-version') : CLASS_HANDLERS.study(caller, request);
  },

  evidence: async (caller, request) => {
    const answer = await MARKS_HANDLERS.evidence(caller, request);
    if (!answer.ok || caller.class === null) return answer;
    const { protocols, state, names } = caller.class.classroom;
    const [first] = sessionsIn(state, countedScopes(protocols, state, names.register, request.scope)(request.who));
    const firstGameAt = state.played.find(({ session }) => session === first)?.at;
    return { ok: true, ...workForVersion(answer, caller.version, firstGameAt) };
  },

  attemptEvidence: async (caller, request) => {
    const answer = await MARKS_HANDLERS.attemptEvidence(caller, request);
    return answer.ok ? { ok: true, work: answer.work && workForVersion(answer.work, caller.version) } : answer;
  },

  debrief: async (caller, request) => {
    const answer = await DEBRIEF_HANDLERS.debrief(caller, request);
    return answer.ok ? { ...answer, asks: await pollsIn(answer.session, caller, request.room) } : answer;
  },
} satisfies Partial<Handlers>;

/** An older client would copy the dates without moving them, and write a file that its own release can't read. */
const undatedMaterial = materialHandler((whole) => ({
  ...whole,
  meetings: whole.meetings.map(({ dates: _, ...plan }) => plan),
  homework: whole.homework.map(({ meeting: _, ...draft }) => draft),
}));

const removeStudent = asInstructor(
  async (classroom, request: { id: string; command: { student: string } }, { version }) => {
    const { student } = request.command;
    const refusal = await new Promise<Refused | null>((resolve, reject) => {
      classroom.teach(request.id, { type: 'remove', student }, resolve, undefined, version).catch(reject);
    });
    if (refusal === null && !isStudent(classroom.state, student)) await classroom.names.forget([student]);
    return refusal ?? ({ ok: true } as const);
  },
);

/** For older clients, a name belongs to one pseudonym, so changing it leaves the student's other work under its old name. */
const nameStudent = asInstructor(async ({ names, state }, request: Requests['nameStudent'], caller) => {
  const { student: who, name, key } = request;
  // Unlike the `split` command, this signs nobody out.
  const split = (one: string) => names.change((register) => isolatePseudonym(register, one));
  if (name === null) {
    const answer = await RECORDS.nameStudent(caller, request);
    if (answer.ok) await split(who);
    return answer;
  }
  // For older clients, a roster entry has one student in meetings. Only one who came before the roster can lose it to another.
  const entry = recordsIn(names.register).find(({ listed }) => listed !== null && listed.key === key);
  const rival = entry?.pseudonyms.find((one) => one !== who && isStudent(state, one));
  if (rival !== undefined && isStudent(state, who) && tidyName(name) !== null) {
    if (names.recordOf(`r${rival}`) !== entry) return refused('name-taken', { name });
    await split(rival);
  }
  if (sameName(names.of(who) ?? '', name)) return RECORDS.nameStudent(caller, request);
  await names.change((register) => detachPseudonym(register, who));
  const answer = await RECORDS.nameStudent(caller, request);
  await names.change((register) => attachPseudonym(register, who, names.of));
  return answer;
});

/** Whoever may lead the debrief also gets the results that the class was not shown. */
async function pollsIn(game: string, { class: inClass, places, deps }: Caller, code: string | undefined) {
  if (code === undefined && inClass !== null)
    return questionResults(inClass.classroom.state, game, inClass.subscriber.who === INSTRUCTOR);
  const place = places.in(code);
  if (place === null || place.room.state.class === null) return [];
  const classroom = await deps.classes.find(place.room.state.class);
  return classroom ? questionResults(classroom.state, game, place.subscriber.member === place.room.state.host) : [];
}
