/** Handlers for assignments: for anyone with an assignment's link, and for its instructor. */
import { assignmentIn, attemptWith } from '../../../shared/class/assignments.ts';
import { worksheetView, worksheetWith } from '../../../shared/class/worksheets.ts';
import { assignmentCard, attemptViews, worksheetResults } from '../../../shared/host/class/assignment-views.ts';
import { hashOf } from '../../system/random-ids.ts';
import { refused, type Refused } from '../../../shared/wire/refusal.ts';
import type { Answer } from '../../../shared/wire/wire.ts';
import type { Handlers } from '../session.ts';
import { asInstructor, introduce, numberedAs, withClassCode } from './preconditions.ts';

export const ASSIGNMENT = {
  assignment: withClassCode((classroom, { assignment: number }) => {
    const assignment = assignmentIn(classroom.state, number);
    if (assignment === null) return refused('unknown-assignment');
    return { ok: true, assignment: assignmentCard(number, assignment, classroom.now()) };
  }),

  attempt: withClassCode(async (classroom, { assignment, role, token, ...said }, session) => {
    const introduction = await introduce(classroom, said, session);
    if ('ok' in introduction) return introduction;
    const tokenHash = hashOf(token);
    const begin = async (): Promise<Answer<'attempt'>> => {
      const begun = await classroom.attempts.begin({ assignment, introduction, role, tokenHash });
      if ('ok' in begun) return begun;
      const label = numberedAs(classroom.names.of(begun.person), introduction.name);
      return { ok: true, code: begun.room, token, number: begun.number, ...label };
    };
    // A retry after a lost response does not count as a new attempt.
    return attemptWith(classroom.state, tokenHash) === null ? session.guest.open('attempt', begin) : begin();
  }),

  beginWorksheet: withClassCode(async (classroom, { code, assignment, token, ...said }, session) => {
    const introduction = await introduce(classroom, said, session);
    if ('ok' in introduction) return introduction;
    const tokenHash = hashOf(token);
    const begin = async (): Promise<Answer<'beginWorksheet'>> => {
      const sheet = await classroom.attempts.beginWorksheet({ assignment, introduction, tokenHash });
      if ('ok' in sheet) return sheet;
      return { ok: true, code, token, ...numberedAs(classroom.names.of(sheet.person), introduction.name) };
    };
    return worksheetWith(classroom.state, assignment, tokenHash) ? begin() : session.guest.open('attempt', begin);
  }),

  worksheet: withClassCode(async (classroom, { assignment: number, token, command }) => {
    const assignment = assignmentIn(classroom.state, number);
    if (assignment === null || !('task' in assignment)) return refused('unknown-assignment');
    const find = () => worksheetWith(classroom.state, number, hashOf(token));
    const sheet = find();
    // After the instructor has deleted a person's name, that person begins again.
    if (sheet === null || classroom.names.of(sheet.person) === null) return refused('bad-token');
    if (command !== undefined) {
      const refusal = await new Promise<Refused | null>((resolve) => {
        classroom.work(sheet, command, resolve);
      });
      if (refusal !== null) return refusal;
    }
    return { ok: true, worksheet: worksheetView(classroom.state, assignment.task, find() ?? sheet) };
  }),

  results: asInstructor(async (classroom, { assignment }) => {
    await classroom.attempts.completeOldResults(assignment);
    const attempts = attemptViews(classroom, assignment);
    const worksheets = worksheetResults(classroom, assignment);
    return attempts === null
      ? refused('unknown-assignment')
      : { ok: true, attempts, ...(worksheets && { worksheets }) };
  }),
} satisfies Partial<Handlers>;
