import { attemptByToken } from '#shared/class/homework/assignments.ts';
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { sealedScopes, standingsIn, standingsOfStudent } from '#shared/class/marks/standings/meeting-standings.ts';
import { conceptsNeedingWork, standingsOf } from '#shared/class/evidence/standing.ts';
import { loadWeek, studentWorkView } from '#shared/host/class/class-standings.ts';
import { NO_WORK, workIn } from '#shared/class/evidence/evidence.ts';
import type { Gradebook } from '#shared/class/marks/gradebook.ts';
import { homeworkColumnId } from '#shared/class/base/columns.ts';
import { recordsIn, type StudentRecord } from '#shared/class/people/records/records.ts';
import { isSealed } from '#shared/class/marks/homework-deadlines.ts';
import { earlierSumOf, gradebookOf } from '#shared/class/marks/term-marks.ts';
import { ownResults } from '#shared/class/meetings/ticket/ticket-contents.ts';
import type { Classroom } from '#shared/host/class/classroom.ts';
import { hasLegacyGrades, sessionsIn } from '#shared/class/meetings/rooms/games.ts';
import { ownQuestionsIn } from '#shared/class/marks/keys/answer-keys.ts';
import { isTicketSealed } from '#shared/class/marks/keys/sealed-tickets.ts';
import { sealedMarksView, studentMarksView } from '#shared/wire/marks-view.ts';
import { refused } from '#shared/wire/refusal.ts';
import { hashToken } from '../../system/random-ids.ts';
import type { Handlers } from '../caller.ts';
import { asInstructor, asStudent, withClassCode } from './preconditions.ts';
import { lastMeeting, sittingOf, storedScopes } from '#shared/class/meetings/sittings.ts';
import { sheetViews } from '#shared/class/marks/progress-sheets-part.ts';
import { ownTermOf } from '#shared/class/marks/own-term.ts';
import { isOverridden, shownIdOf } from '#shared/class/people/devices/devices.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { unversionedSeed } from '#shared/learning/questions/question.ts';
import { countedWorkIn } from '#shared/class/marks/whose-work/counted-work.ts';
import { schemeOf, hasMarksIn, studentMarksIn } from '#shared/class/marks/scope-marks.ts';

export const MARKS_HANDLERS = {
  marks: asInstructor(async (classroom, { scope }, { sees }) => {
    const { protocols } = classroom;
    const visible = <Mark>(all: Readonly<Record<string, Mark>>) =>
      Object.fromEntries(Object.entries(all).filter(([who]) => sees(who)));
    const stored = storedScopes(classroom.state, scope);
    const sessions = stored.flatMap((one) => sessionsIn(classroom.state, one));
    const viewed = await loadWeek(classroom, scope);
    const { state } = viewed;
    const { names } = classroom;
    const workOf = countedWorkIn(protocols, state, scope);
    const legacy = hasLegacyGrades(state, scope);
    const grades = legacy && 'meeting' in scope && { grades: visible(await classroom.term.legacyGrades()) };
    const standings = visible(standingsIn(viewed, names.register));
    const students = recordsIn(names.register)
      .filter(({ id }) => sees(id))
      .map((record) => ({ record, ...workOf(record, names.sectionOf(record.id)) }));
    const diagnosed = students.flatMap(({ record, state: pooled, scope: counted }) => {
      const own = record.pseudonyms.filter((who) => hasMarksIn(pooled, counted, who));
      if (own.length === 0) return [];
      const weakest = conceptsNeedingWork(standings[record.id] ?? standingsOfStudent(viewed, record));
      return own.map((who) => [who, { ...studentMarksIn(protocols, pooled, counted, who), weakest }] as const);
    });
    const marks = Object.fromEntries(diagnosed);
    const counted = students.flatMap(({ record, who = record.pseudonyms.find((one) => one in marks), ...work }) =>
      who === undefined ? [] : [{ record, who, work: workIn(work.state.portfolio, work.scope).get(who) ?? NO_WORK }],
    );
    const questions = stored.map((one) => ownQuestionsIn(state, one)).find(({ length }) => length > 0) ?? [];
    const evidence = counted.flatMap(({ work }) => work.evidence);
    const own = questions.length > 0 && { own: ownResults(questions, evidence) };
    const diagnosis = classNeeds(protocols, standings).map(({ concept, met: students, missedBy, misconception }) => ({
      concept,
      students,
      missedBy,
      misconception,
    }));
    const rules = { legacy, ...schemeOf(state, stored[0] ?? scope) };
    const byRecord = Object.fromEntries(counted.map(({ record, who }) => [record.id, who]));
    return { ok: true, marks, counted: byRecord, ...own, ...rules, ...grades, sessions, diagnosis };
  }),

  sheets: asInstructor(({ state, names }) => ({ ok: true, sheets: sheetViews(state, (who) => names.of(who)) })),

  standings: asInstructor(async (classroom, { scope, section, forPractice }, { sees }) => {
    const viewed = await loadWeek(classroom, scope);
    const { register } = classroom.names;
    const sealed = forPractice ? sealedScopes(viewed.state, register, classroom.now()) : [];
    const all = Object.entries(standingsIn({ ...viewed, sealed }, register, section));
    return { ok: true, standings: Object.fromEntries(all.filter(([record]) => sees(record))) };
  }),

  studentWork: asInstructor(async (classroom, { record: id, scope = { meeting: lastMeeting(classroom.state) } }) => {
    const record = classroom.names.recordOf(id);
    if (record === null) return refused('unknown-student');
    return { ok: true, ...(await studentWorkView(classroom, scope, record)) };
  }),

  gradebook: asInstructor(async (classroom, _, { sees }) => {
    const book = await gradebookIn(classroom);
    return { ok: true, gradebook: { ...book, rows: book.rows.filter(({ record }) => sees(record)) } };
  }),

  uploads: asInstructor(({ uploads }, { command }, { author }) => uploads.run(command, author)),

  ownTerm: asStudent(async ({ classroom, student, device }) => {
    if (classroom.state.linksOnly && !device.hasProof) return refused('link-required');
    const book = await gradebookIn(classroom, device.own);
    return { ok: true, gradebook: ownTermOf(classroom.names.enrolled(), book, device, classroom.names.of(student)) };
  }),

  evidence: (caller, request) => (caller.class?.subscriber.teacher ? anyEvidence : ownEvidence)(caller, request),

  attemptEvidence: withClassCode(async (classroom, { token }) => {
    const attempt = attemptByToken(classroom.state, hashToken(token));
    if (attempt === null) return refused('bad-token');
    if (attempt.lesson !== undefined) return refused('not-offered');
    const { assignment, person, session } = attempt;
    await classroom.marker.catchUp((game) => game.session === session);
    const state = await classroom.archive.recall({ assignment }, person);
    const record = classroom.names.recordOf(person);
    const hasProof = classroom.names.deviceWith(attempt.device ?? '')?.hasProof ?? false;
    const work = workIn(state.portfolio, { assignment }).get(person) ?? NO_WORK;
    // An attempt's token isn't a device, so it shows only the marks that this attempt earned.
    const isOwn = work.evidence.every(({ source }) =>
      source.kind === 'move'
        ? source.session === session
        : 'seed' in source && unversionedSeed(source.seed).startsWith(`${session} `),
    );
    const isShown = isOwn && record !== null && !isOverridden({ hasProof, record }, homeworkColumnId(assignment));
    const { protocols } = classroom;
    const standings = standingsOf(protocols, [work]);
    return { ok: true, work: isShown ? studentMarksView(protocols, state, { assignment }, person, standings) : null };
  }),
} satisfies Partial<Handlers>;

const NOBODY: StudentRecord = {
  id: '',
  listed: null,
  pseudonyms: [],
  adjustments: {},
  uploaded: {},
  parts: [{ id: '', pseudonyms: [] }],
};

const anyEvidence = asInstructor((classroom, request: Requests['evidence']) =>
  evidenceOf(classroom, request, classroom.names.recordOf(request.who)),
);

const ownEvidence = asStudent(({ classroom, student, device }, request: Requests['evidence']) => {
  const { state, names } = classroom;
  const { scope, who } = request;
  const { own, hasProof } = device;
  const isOwnRecord = hasProof ? own.parts.some(({ id }) => id === who) : who === shownIdOf(device);
  if (!(isOwnRecord || own.pseudonyms.includes(who)) || (state.linksOnly && !hasProof && who !== student))
    return refused('not-instructor');
  const columns =
    'meeting' in scope
      ? [`meeting_${scope.meeting}`, `meeting_${scope.meeting}_continued`]
      : [homeworkColumnId(scope.assignment)];
  const isReplaced = columns.some((column) => isOverridden(device, column));
  if ('assignment' in scope && isSealed(state, names.register, scope.assignment, classroom.now()))
    return refused('not-offered');
  return evidenceOf(classroom, { scope, who: isOwnRecord ? own.id : who }, own, {
    isForStudent: true,
    isWithheld: isReplaced,
  });
});

/** `record` has the pseudonyms that the sender may see. `isWithheld`: they may not see the marks that these have earned. */
async function evidenceOf(
  classroom: Classroom,
  { scope: asked, who: handle }: Requests['evidence'],
  record: StudentRecord | null,
  { isForStudent = false, isWithheld = false } = {},
): Promise<Answer<'evidence'>> {
  const { protocols, names } = classroom;
  const viewed = await loadWeek(classroom, asked);
  const counted = countedWorkIn(protocols, viewed.state, asked)(record ?? NOBODY, names.sectionOf(record?.id ?? ''));
  const { state, scope } = counted;
  const isRecord = record !== null && handle.startsWith('r');
  const who = isRecord ? (counted.who ?? record.pseudonyms.find((one) => hasMarksIn(state, scope, one)) ?? '') : handle;
  const earlierSum =
    isRecord && hasLegacyGrades(state, asked)
      ? earlierSumOf(await classroom.term.earlierGrades(), asked, record)
      : null;
  if (isWithheld && (earlierSum !== null || workIn(state.portfolio, scope).has(who))) return refused('link-required');
  const isHidden =
    isForStudent &&
    'meeting' in scope &&
    isTicketSealed(state, names.register, sittingOf(state, scope.meeting).meeting);
  const sealed = isForStudent ? sealedScopes(state, names.register, classroom.now()) : [];
  const standings = record === null ? {} : standingsOfStudent({ ...viewed, sealed }, record);
  const view = isHidden
    ? sealedMarksView(protocols, state, scope.meeting, who, standings)
    : studentMarksView(protocols, state, scope, who, standings);
  return { ok: true, ...view, standings, ...(earlierSum && { earlierSum }) };
}

async function gradebookIn(classroom: Classroom, own?: StudentRecord): Promise<Gradebook> {
  const { marker, attempts, term, names } = classroom;
  await marker.catchUp();
  for (const i of classroom.state.assignments.keys()) await attempts.completeOldResults(i + 1);
  const earlier = await term.earlierGrades();
  const { state } = classroom;
  return gradebookOf(classroom.protocols, state, earlier, names, classroom.now(), own);
}
