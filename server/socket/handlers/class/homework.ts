/** Handlers for homework: assignments, drafts, attempts and worksheets. */
import { assignmentIn, draftIn } from '#shared/class/homework/assignments.ts';
import { isAssignedTo } from '#shared/class/homework/assignees.ts';
import { lastAttempt } from '#shared/class/homework/attempts.ts';
import { isGuest, isMeetingOn, sittingOf } from '#shared/class/meetings/sittings.ts';
import { recordsIn, type StudentRecord } from '#shared/class/people/records/records.ts';
import { isSealed } from '#shared/class/homework/awaited-work.ts';
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { worksheetView } from '#shared/class/homework/worksheets.ts';
import {
  assignmentCard,
  attemptViews,
  deadlineView,
  worksheetResults,
} from '#shared/host/class/homework/assignment-views.ts';
import { isLost } from '#shared/host/class/homework/attempts.ts';
import { hashToken } from '#server/system/random-ids.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Answer } from '#shared/wire/wire.ts';
import type { Handlers } from '../../caller.ts';
import { asInstructor, withClassCode } from './base/preconditions.ts';
import { personToContinue, withAllSolved } from '#shared/class/homework/persons.ts';
import { needsPin, type SignedIn } from '#shared/class/people/sign-in/browsers.ts';
import type { AssignmentCard } from '#shared/wire/class-view.ts';
import type { Attempt } from '#shared/class/homework/homework.ts';

type OwnFields = Pick<AssignmentCard, 'yours' | 'name' | 'needsPin' | 'begun' | 'attempt' | 'notAssigned'>;

export const HOMEWORK_HANDLERS = {
  assignment: withClassCode((classroom, { assignment: number, as }) => {
    const { state, personalData, identities } = classroom;
    const assignment = assignmentIn(state, number);
    if (assignment === null) return refused('unknown-assignment');
    const signedIn = as === undefined ? null : personalData.signedInWith(hashToken(as));
    const reader = signedIn?.record ?? null;
    const now = classroom.now();
    const deadlineOf = (record: StudentRecord | null) =>
      deadlineView(assignment, now, identities.termsOf(record, number));
    const card = assignmentCard(state, number, assignment, deadlineOf(reader), reader);
    const isExtended = !card.open && recordsIn(personalData.register).some((record) => deadlineOf(record).open);
    return {
      ok: true,
      assignment: {
        ...card,
        ...(isMeetingFor(classroom, reader?.id) && { meetingOn: true }),
        ...(signedIn
          ? ownFields(classroom, number, signedIn)
          : assignment.deadlines && { deadlines: assignment.deadlines }),
        ...(isExtended && { extended: true }),
      },
    };
  }),

  attempt: withClassCode(async ({ attempts }, { code: _, token, ...wish }, { throttle }) => {
    const request = { ...wish, token: hashToken(token) };
    const answerWith = (attempt: Attempt | Refused): Answer<'attempt'> =>
      'ok' in attempt ? attempt : { ok: true, code: attempt.room, token, number: attempt.number };
    const resumed = await attempts.resume(request);
    return resumed
      ? answerWith(resumed)
      : throttle.open('attempt', async () => answerWith(await attempts.begin(request)));
  }),

  beginWorksheet: withClassCode(({ attempts, identities }, { assignment, token }, { throttle }) => {
    const request = { assignment, token: hashToken(token) };
    const begin = async () => (await attempts.beginWorksheet(request)) ?? ({ ok: true } as const);
    return 'ok' in identities.sheetFor(request) ? throttle.open('attempt', begin) : begin();
  }),

  worksheet: withClassCode(async (classroom, { assignment: number, token, command }, { deps }) => {
    const { identities } = classroom;
    const assignment = assignmentIn(classroom.state, number);
    if (assignment === null || !('task' in assignment)) return refused('unknown-assignment');
    const request = { assignment: number, token: hashToken(token) };
    const opened = (await identities.carryRuns(request, assignment.task)) ?? identities.sheetFor(request);
    if ('ok' in opened) return opened;
    const { record } = opened;
    const { person } = opened.sheet;
    if (command !== undefined) {
      const checked =
        command.type === 'design' ? await deps.designs.check(`${classroom.code} ${person}`, command) : command;
      if ('ok' in checked) return checked;
      const refusal = await new Promise<Refused | null>((resolve) => {
        classroom.work(opened.sheet, checked, resolve);
      });
      if (refusal !== null) return refusal;
    }
    const state = await classroom.archive.recall({ assignment: number }, person);
    const sheet = withAllSolved(state, record, state.worksheets.get(number)?.get(person) ?? opened.sheet);
    const now = classroom.now();
    const sealed = isSealed(state, classroom.personalData.register, number, now);
    return {
      ok: true,
      worksheet: worksheetView(classroom.protocols, state, assignment.task, sheet, sealed, now),
      deadline: deadlineView(assignment, now, identities.termsOf(record, number)),
    };
  }),

  results: asInstructor(async (classroom, { assignment }, { sees }) => {
    await classroom.attempts.completeOldResults(assignment);
    const attempts = attemptViews(classroom, assignment)?.filter(({ person }) => sees(person));
    const worksheets = worksheetResults(classroom.protocols, classroom, assignment)?.filter(({ person }) =>
      sees(person),
    );
    return attempts === undefined
      ? refused('unknown-assignment')
      : { ok: true, attempts, ...(worksheets && { worksheets }) };
  }),

  draft: asInstructor(({ state }, { draft }) => {
    const homework = draftIn(state, draft);
    return homework === undefined ? refused('changed-meanwhile') : { ok: true, homework };
  }),
} satisfies Partial<Handlers>;

/** What an assignment's card says about the student who reads it. */
function ownFields(classroom: Classroom, number: number, signedIn: SignedIn): OwnFields {
  const { protocols, state, personalData, joining } = classroom;
  const { record } = signedIn;
  const person = personToContinue(protocols, state, number, record) ?? '';
  const attempt = lastAttempt(state, number, person);
  return {
    yours: true,
    name: personalData.nameOf(record) ?? record.id,
    ...(needsPin(signedIn, joining) && { needsPin: true }),
    ...(state.worksheets.get(number)?.has(person) && { begun: true }),
    ...(attempt && !isLost(state, attempt) && { attempt: { room: attempt.room, isOver: attempt.result !== null } }),
    ...(!isAssignedTo(state, number, record) && { notAssigned: true }),
  };
}

/** Whether this student's own meeting is gathering or under way. An unknown reader may belong to any section. */
function isMeetingFor(classroom: Classroom, handle: string | undefined): boolean {
  const { state, personalData } = classroom;
  const sections = handle === undefined ? personalData.sections : [personalData.sectionOf(handle)];
  const { recess, since } = state.agenda;
  const isGathering = recess === false && since === null && classroom.presence.wasJustHere(INSTRUCTOR);
  const isOn = isGathering || isMeetingOn(state, classroom.now());
  return isOn && !sections.some((section) => isGuest(sittingOf(state), section));
}
