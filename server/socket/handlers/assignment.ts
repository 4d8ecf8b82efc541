import {
  assignmentIn,
  attemptByToken,
  isAssignedTo,
  worksheetByToken,
} from '../../../shared/class/state/assignments.ts';
import { isGuest, isMeetingOn, sittingOf } from '../../../shared/class/state/sittings.ts';
import { recordsIn, type StudentRecord } from '../../../shared/class/students/records.ts';
import { extensionOf, isSealed } from '../../../shared/class/marks/term-marks.ts';
import { type AttemptCaller } from '../../../shared/host/class/attempts.ts';
import { INSTRUCTOR } from '../../../shared/host/class/class-presence.ts';
import type { Classroom } from '../../../shared/host/class/classroom.ts';
import { worksheetView } from '../../../shared/class/questions/worksheets.ts';
import {
  assignmentCard,
  attemptViews,
  deadlineView,
  worksheetResults,
} from '../../../shared/host/class/assignment-views.ts';
import { hashToken } from '../../system/random-ids.ts';
import type { Assignment } from '../../../shared/class/model/homework.ts';
import type { DeadlineView } from '../../../shared/wire/class-view.ts';
import { refused, type Refused } from '../../../shared/wire/refusal.ts';
import type { Requests } from '../../../shared/wire/schemas.ts';
import type { Answer } from '../../../shared/wire/wire.ts';
import type { Handlers, Caller } from '../caller.ts';
import { asInstructor, introduce, numberedNameOnly, withClassCode } from './preconditions.ts';

export const ASSIGNMENT_HANDLERS = {
  assignment: withClassCode((classroom, { assignment: number, as }) => {
    const { state, names } = classroom;
    const assignment = assignmentIn(state, number);
    if (assignment === null) return refused('unknown-assignment');
    const found = as === undefined ? null : classroom.enrolment.holderOf(as);
    const holder = found === null || 'ok' in found ? null : found;
    const reader = holder?.record ?? (as === undefined ? null : workerWith(classroom, number, hashToken(as)));
    const deadlineOf = (record: StudentRecord | null): DeadlineView =>
      ownDeadline(classroom, number, assignment, record);
    const card = assignmentCard(state, number, assignment, deadlineOf(reader), reader);
    const isExtended = (one: StudentRecord): boolean => deadlineOf(one).open;
    return {
      ok: true,
      assignment: {
        ...card,
        ...(isMeetingFor(classroom, reader) && { meetingOn: true }),
        ...(reader && { yours: true }),
        ...(holder && { name: holder.name }),
        ...(holder && !isAssignedTo(state, number, holder.record) && { notAssigned: true }),
        ...(!holder && assignment.deadlines && { deadlines: assignment.deadlines }),
        ...(state.linksOnly && { linksOnly: true }),
        ...(!card.open && recordsIn(names.register).some(isExtended) && { extended: true }),
      },
    };
  }),

  attempt: withClassCode(async (classroom, { assignment, role, token, worksheet, ...said }, caller) => {
    const who = worksheet
      ? { holder: () => classroom.attempts.holderOf(assignment, hashToken(worksheet.token)) }
      : await callerOf(classroom, said, caller);
    if ('ok' in who) return who;
    const tokenHash = hashToken(token);
    const begin = async (): Promise<Answer<'attempt'>> => {
      const begun = await classroom.attempts.begin({
        assignment,
        caller: who,
        role,
        lesson: worksheet?.lesson,
        tokenHash,
      });
      if ('ok' in begun) return begun;
      const label = numberedNameOnly(classroom.names.of(begun.person), 'name' in who ? who.name : '');
      return { ok: true, code: begun.room, token, number: begun.number, ...label };
    };
    // A retry after a lost response does not count as a new attempt.
    return attemptByToken(classroom.state, tokenHash) === null ? caller.throttle.open('attempt', begin) : begin();
  }),

  beginWorksheet: withClassCode(async (classroom, { code, assignment, token, ...said }, caller) => {
    const who = await callerOf(classroom, said, caller);
    if ('ok' in who) return who;
    const tokenHash = hashToken(token);
    const begin = async (): Promise<Answer<'beginWorksheet'>> => {
      const sheet = await classroom.attempts.beginWorksheet({ assignment, caller: who, tokenHash });
      if ('ok' in sheet) return sheet;
      return {
        ok: true,
        code,
        token,
        ...numberedNameOnly(classroom.names.of(sheet.person), 'name' in who ? who.name : ''),
      };
    };
    return worksheetByToken(classroom.state, assignment, tokenHash) ? begin() : caller.throttle.open('attempt', begin);
  }),

  worksheet: withClassCode(async (classroom, { assignment: number, token, command }, { deps }) => {
    const assignment = assignmentIn(classroom.state, number);
    if (assignment === null || !('task' in assignment)) return refused('unknown-assignment');
    const holder = classroom.attempts.holderOf(number, hashToken(token));
    if ('ok' in holder) return holder;
    const { person } = holder.sheet;
    if (command !== undefined) {
      const checked =
        command.type === 'design' ? await deps.designs.check(`${classroom.code} ${person}`, command) : command;
      if ('ok' in checked) return checked;
      const refusal = await new Promise<Refused | null>((resolve) => {
        classroom.work(holder.sheet, checked, resolve);
      });
      if (refusal !== null) return refusal;
    }
    const state = await classroom.archive.recall({ assignment: number }, person);
    const sheet = worksheetByToken(classroom.state, number, hashToken(token)) ?? holder.sheet;
    const now = classroom.now();
    const sealed = isSealed(state, classroom.names.register, number, now);
    return {
      ok: true,
      worksheet: worksheetView(classroom.protocols, state, assignment.task, sheet, sealed, now),
      deadline: ownDeadline(classroom, number, assignment, holder.record),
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
} satisfies Partial<Handlers>;

async function callerOf(
  classroom: Classroom,
  { as, name, ...said }: Omit<Requests['beginWorksheet'], 'code' | 'assignment' | 'token'>,
  caller: Caller,
): Promise<AttemptCaller | Refused> {
  if (as !== undefined) {
    const holder = () => classroom.enrolment.holderOf(as);
    const found = holder();
    return 'ok' in found ? found : { holder };
  }
  if (name === undefined) return refused('bad-request', { at: 'name' });
  return classroom.state.linksOnly ? refused('link-required') : introduce(classroom, { ...said, name }, caller);
}

/** The student whose worksheet or attempt at this assignment the token opens. */
function workerWith(
  { state, names, attempts }: Classroom,
  assignment: number,
  tokenHash: string,
): StudentRecord | null {
  const onSheet = attempts.holderOf(assignment, tokenHash);
  if (!('ok' in onSheet)) return onSheet.record;
  // Requiring links signs out the worksheets that were begun with only a name, but not the attempts.
  const attempt = state.linksOnly ? null : attemptByToken(state, tokenHash);
  return attempt?.assignment === assignment ? names.recordOf(attempt.person) : null;
}

/** `record` is null for a stranger, who gets the class's deadline. */
function ownDeadline(
  classroom: Classroom,
  number: number,
  assignment: Assignment,
  record: StudentRecord | null,
): DeadlineView {
  const section = record && classroom.names.sectionOf(record.id);
  return deadlineView(assignment, classroom.now(), extensionOf(record, number), section);
}

/** Whether this student's own meeting is gathering or under way. An unknown reader may belong to any section. */
function isMeetingFor(classroom: Classroom, record: StudentRecord | null): boolean {
  const { state, names } = classroom;
  const sections = record === null ? names.sections : [names.sectionOf(record.id)];
  const { recess, since } = state.plan;
  const isGathering = recess === false && since === null && classroom.presence.wasJustHere(INSTRUCTOR);
  const isOn = isGathering || isMeetingOn(state, classroom.now());
  return isOn && !sections.some((section) => isGuest(sittingOf(state), section));
}
