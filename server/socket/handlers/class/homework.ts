/** Handlers for homework: assignments, drafts, attempts and worksheets. */
import { assignmentIn, draftIn } from '#shared/class/homework/assignments.ts';
import { isAssignedTo } from '#shared/class/homework/assignees.ts';
import { attemptByToken, worksheetByToken } from '#shared/class/homework/attempts.ts';
import { isGuest, isMeetingOn, sittingOf } from '#shared/class/meetings/sittings.ts';
import { recordsIn, type StudentRecord } from '#shared/class/people/records/records.ts';
import { isOverridden, shownIdOf } from '#shared/class/people/devices/devices.ts';
import { homeworkColumnId } from '#shared/class/base/columns.ts';
import { isSealed } from '#shared/class/homework/awaited-work.ts';
import type { Person } from '#shared/class/base/people.ts';
import type { HomeworkCaller } from '#shared/host/class/homework/identities.ts';
import { INSTRUCTOR } from '#shared/host/class/base/presence.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { worksheetView, type WorksheetView } from '#shared/class/homework/worksheets.ts';
import {
  assignmentCard,
  attemptViews,
  deadlineView,
  worksheetResults,
} from '#shared/host/class/homework/assignment-views.ts';
import { hashToken } from '#server/system/random-ids.ts';
import type { Worksheet } from '#shared/class/homework/homework.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import type { Handlers, Caller } from '../../caller.ts';
import { asInstructor, introduce, withClassCode } from './base/preconditions.ts';
import { numberedNameOnly } from '../../numbered-name.ts';
import { hasTry } from '#shared/class/marks/whose-work/begun-tries.ts';

export const HOMEWORK_HANDLERS = {
  assignment: withClassCode((classroom, { assignment: number, as }) => {
    const { state, personalData, identities } = classroom;
    const assignment = assignmentIn(state, number);
    if (assignment === null) return refused('unknown-assignment');
    const known = as === undefined ? null : personalData.deviceWith(hashToken(as));
    const device = known?.hasProof || !state.linksOnly ? known : null;
    const person = as === undefined || device ? undefined : personWith(classroom, number, hashToken(as));
    const reader = device?.record.id ?? person;
    const terms = device
      ? identities.termsOf(device.record, device.part, number)
      : identities.termsOfPerson(person ?? '', number);
    const now = classroom.now();
    const shown = device?.own ?? ownWork(classroom, person);
    const card = assignmentCard(state, number, assignment, deadlineView(assignment, now, terms), shown);
    const isOpenTo = (record: StudentRecord): boolean =>
      deadlineView(assignment, now, identities.termsOf(record, null, number)).open;
    const hasTried = (record: StudentRecord): boolean =>
      record.pseudonyms.some((who) => hasTry(state, { assignment: number }, who));
    const name = device && (personalData.nameOfDevice(device) ?? shownIdOf(device));
    return {
      ok: true,
      assignment: {
        ...card,
        ...(isMeetingFor(classroom, reader) && { meetingOn: true }),
        ...(reader !== undefined && { yours: true }),
        ...(name !== null && { name }),
        ...(terms.isProvisionalDevice && { provisional: true }),
        ...(device && hasTried(device.own) && !hasTried(device.held) && { triedElsewhere: true }),
        ...(device && !isAssignedTo(state, number, device.own) && { notAssigned: true }),
        ...(!device && assignment.deadlines && { deadlines: assignment.deadlines }),
        ...(state.linksOnly && { linksOnly: true }),
        ...(!card.open && recordsIn(personalData.register).some(isOpenTo) && { extended: true }),
      },
    };
  }),

  attempt: withClassCode(async (classroom, { code: _, assignment, role, token, worksheet, ...said }, caller) => {
    const who = worksheet ? { worksheet: hashToken(worksheet.token) } : await callerOf(classroom, said, token, caller);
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
      return { ok: true, code: begun.room, token, number: begun.number, ...toldTo(classroom, who, tokenHash) };
    };
    // A retry after a lost response does not count as a new attempt.
    return attemptByToken(classroom.state, tokenHash) === null ? caller.throttle.open('attempt', begin) : begin();
  }),

  beginWorksheet: withClassCode(async (classroom, { code, assignment, token, ...said }, caller) => {
    const who = await callerOf(classroom, said, token, caller);
    if ('ok' in who) return who;
    const tokenHash = hashToken(token);
    const begin = async (): Promise<Answer<'beginWorksheet'>> => {
      const sheet = await classroom.attempts.beginWorksheet({ assignment, caller: who, tokenHash });
      return 'ok' in sheet ? sheet : { ok: true, code, token, ...toldTo(classroom, who, tokenHash) };
    };
    return worksheetByToken(classroom.state, assignment, tokenHash) ? begin() : caller.throttle.open('attempt', begin);
  }),

  worksheet: withClassCode(async (classroom, { assignment: number, token, command }, { deps }) => {
    const assignment = assignmentIn(classroom.state, number);
    if (assignment === null || !('task' in assignment)) return refused('unknown-assignment');
    const opened = classroom.identities.sheetWith(number, hashToken(token));
    if ('ok' in opened) return opened;
    const { person } = opened;
    if (command !== undefined) {
      const checked =
        command.type === 'design' ? await deps.designs.check(`${classroom.code} ${person}`, command) : command;
      if ('ok' in checked) return checked;
      const refusal = await new Promise<Refused | null>((resolve) => {
        classroom.work(opened, checked, resolve);
      });
      if (refusal !== null) return refusal;
    }
    const state = await classroom.archive.recall({ assignment: number }, person);
    const sheet = worksheetByToken(classroom.state, number, hashToken(token)) ?? opened;
    const now = classroom.now();
    const sealed = isSealed(state, classroom.personalData.register, number, now);
    return {
      ok: true,
      ...withoutReplacedMark(
        classroom,
        sheet,
        worksheetView(classroom.protocols, state, assignment.task, sheet, sealed, now),
      ),
      deadline: deadlineView(assignment, now, classroom.identities.termsOfPerson(person, number)),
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

async function callerOf(
  classroom: Classroom,
  { as, name, ...said }: Omit<Requests['beginWorksheet'], 'code' | 'assignment' | 'token'>,
  token: string,
  caller: Caller,
): Promise<HomeworkCaller | Refused> {
  if (as !== undefined) return { as: hashToken(as) };
  if (name === undefined) return refused('bad-request', { at: 'name' });
  if (classroom.whoHas(hashToken(token)) === INSTRUCTOR) return refused('not-student');
  return classroom.state.linksOnly ? refused('link-required') : introduce(classroom, { ...said, name }, caller);
}

/** A worksheet's token is no proof, so it isn't shown a mark that the instructor has replaced. */
function withoutReplacedMark(
  { personalData }: Classroom,
  { assignment, person }: Worksheet,
  worksheet: WorksheetView,
): { worksheet: WorksheetView; withheld?: true } {
  const record = personalData.recordOf(person);
  const { quiz } = worksheet;
  const isReplaced = record !== null && isOverridden({ hasProof: false, record }, homeworkColumnId(assignment));
  if (!isReplaced || quiz === null || quiz.answered === 0) return { worksheet };
  return { worksheet: { ...worksheet, quiz: { ...quiz, right: null } }, withheld: true };
}

/** What somebody who has begun homework is told about their name. */
function toldTo(
  { personalData }: Classroom,
  who: HomeworkCaller,
  tokenHash: string,
): { name?: string; provisional?: true } {
  const device = personalData.deviceWith('as' in who ? who.as : tokenHash);
  const label = device && 'name' in who && numberedNameOnly(personalData.nameOfDevice(device), who.name);
  return { ...label, ...personalData.provisionalField(device) };
}

/** The person whose worksheet or attempt at this assignment the token opens. */
function personWith({ state, identities }: Classroom, assignment: number, tokenHash: string): Person | undefined {
  const sheet = identities.sheetWith(assignment, tokenHash);
  if (!('ok' in sheet)) return sheet.person;
  // Requiring links signs out the worksheets that were begun with only a name, but not the attempts.
  const attempt = state.linksOnly ? null : attemptByToken(state, tokenHash);
  return attempt?.assignment === assignment ? attempt.person : undefined;
}

/** All that the token of a worksheet or an attempt shows of its student: that one piece of work. */
function ownWork({ personalData }: Classroom, person: Person | undefined): StudentRecord | null {
  const record = person === undefined ? null : personalData.recordOf(person);
  return record && { ...record, pseudonyms: [person ?? ''], since: Infinity };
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
