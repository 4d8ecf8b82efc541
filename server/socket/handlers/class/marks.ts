/** Handlers for the gradebook, the students' standings, and the evidence behind each mark. */
import { allClassNeeds, classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import {
  attemptsInWeek,
  countsIn,
  sealedScopes,
  standingsIn,
  standingsOfStudent,
  type WeekCounts,
} from '#shared/class/marks/standings/week-standings.ts';
import { weeksIn, type Week } from '#shared/class/marks/standings/weeks.ts';
import { conceptsNeedingWork, standingsOfWork } from '#shared/class/evidence/standing.ts';
import { ownStandingsView } from '#shared/host/class/marks/own-standings.ts';
import { loadWeek, studentWorkView, tallyWeek } from '#shared/host/class/marks/standings.ts';
import { NO_WORK, workIn } from '#shared/class/evidence/evidence.ts';
import { inSteps } from '#shared/host/base/time-slicing.ts';
import type { GradebookRow } from '#shared/class/marks/gradebook.ts';
import { recordsIn, type StudentRecord } from '#shared/class/people/records/records.ts';
import { isSealed } from '#shared/class/homework/awaited-work.ts';
import { earlierSumOf, gradebookOf, type UnfilledGradebook } from '#shared/class/marks/term-marks.ts';
import { ownResults } from '#shared/class/meetings/ticket/ticket-contents.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { hasLegacyGrades, sessionsIn } from '#shared/class/meetings/rooms/games.ts';
import { ownQuestionsIn } from '#shared/class/marks/keys/answer-keys.ts';
import { isTicketSealed } from '#shared/class/marks/keys/sealed-tickets.ts';
import { sealedMarksView, studentMarksView } from '#shared/wire/marks-view.ts';
import { refused } from '#shared/wire/refusal.ts';
import { hashToken } from '#server/system/random-ids.ts';
import type { Handlers } from '../../caller.ts';
import { asInstructor, asStudent, withClassCode } from './base/preconditions.ts';
import { sittingOf, storedScopes } from '#shared/class/meetings/sittings.ts';
import { schemeOf, studentMarksIn } from '#shared/class/marks/scope-marks.ts';
import { hasMarksIn } from '#shared/class/homework/counted-homework.ts';
import { sheetViews } from '#shared/class/marks/progress-sheets-part.ts';
import { ownTermOf } from '#shared/class/marks/own-term.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { unversionedSeed } from '#shared/learning/questions/question.ts';
import { countedWorkIn } from '#shared/class/marks/whose-work/counted-work.ts';
import type { RuleBreak } from '#shared/class/marks/games/activity-by-person.ts';
import { playersIn } from './meetings.ts';
import { EVERY_COLUMN, type MarkChange } from '#shared/class/people/records/mark-history.ts';
import { heldSittings } from '#shared/class/marks/meeting-column.ts';
import { conflictView } from '#shared/class/marks/whose-work/conflicts.ts';
import { trialMerge } from '#shared/class/marks/whose-work/merge-tries.ts';

/** One student's part of a column or a week takes about this share of the time that reading an event does. */
export const CELL_WEIGHT = 1 / 4;

export const MARKS_HANDLERS = {
  marks: asInstructor(async (classroom, { scope }, { sees, deps }) => {
    const { protocols } = classroom;
    const stored = storedScopes(classroom.state, scope);
    const sessions = stored.flatMap((one) => sessionsIn(classroom.state, one));
    const viewed = await tallyWeek(classroom, deps.clock, scope);
    const state = await classroom.archive.recallAll(scope);
    const { personalData } = classroom;
    const workOf = countedWorkIn(protocols, state, scope);
    const legacy = hasLegacyGrades(state, scope);
    const grades = legacy && 'meeting' in scope && { grades: onlySeen(await classroom.term.legacyGrades(), sees) };
    const standings = onlySeen(standingsIn(viewed, personalData.register), sees);
    const students = recordsIn(personalData.register)
      .filter(({ id }) => sees(id))
      .map((record) => ({ record, ...workOf(record, personalData.sectionOf(record.id)) }));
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

  sheets: asInstructor(({ state, personalData }) => ({
    ok: true,
    sheets: sheetViews(state, (who) => personalData.of(who)),
  })),

  standings: asInstructor(async (classroom, { scope, section, forPractice }, { sees, deps }) => {
    const viewed = await tallyWeek(classroom, deps.clock, scope);
    const { register } = classroom.personalData;
    const sealed = forPractice ? sealedScopes(viewed.state, register, classroom.now()) : [];
    const all = standingsIn({ ...viewed, sealed }, register, { section, onlyTaught: forPractice });
    const standings = onlySeen(all, sees);
    const attempts = recordsIn(register)
      .filter(({ id }) => scope !== undefined && id in standings)
      .map((record) => [record.id, attemptsInWeek({ ...viewed, sealed }, record)] as const);
    return { ok: true, week: viewed.week, standings, ...(scope && { attempts: Object.fromEntries(attempts) }) };
  }),

  trend: asInstructor(async (classroom, { section }, { sees, deps }) => {
    const viewed = await tallyWeek(classroom, deps.clock);
    const { personalData } = classroom;
    // As in the dashboard's tables, a student without a section is counted only with the whole class.
    const isCounted = (id: string): boolean => sees(id) && (!section || personalData.sectionOf(id) === section);
    const weeks: WeekCounts[] = [];
    const count = ({ meeting: week }: Week) =>
      weeks.push(countsIn({ ...viewed, week }, personalData.register, {}, isCounted));
    await inSteps(weeksIn(viewed.state), deps.clock, count, recordsIn(personalData.register).length * CELL_WEIGHT);
    const standings = onlySeen(standingsIn(viewed, personalData.register), isCounted);
    return { ok: true, weeks, needs: allClassNeeds(classroom.protocols, standings) };
  }),

  studentWork: asInstructor(async (classroom, { record: id, scope }, { deps }) => {
    const viewed = await loadWeek(classroom, scope);
    const record = classroom.personalData.recordOf(id);
    if (record === null) return refused('unknown-student');
    return { ok: true, ...(await studentWorkView(classroom, deps.clock, viewed, record)) };
  }),

  gradebook: asInstructor(async (classroom, _, { sees, deps }) => {
    const { students, rowOf, ...book } = await gradebookIn(classroom);
    const rows: GradebookRow[] = [];
    const seen = students.filter(({ record }) => sees(record));
    await inSteps(seen, deps.clock, (student) => rows.push(rowOf(student)), book.columns.length * CELL_WEIGHT);
    return { ok: true, gradebook: { ...book, rows } };
  }),

  uploads: asInstructor(({ uploads }, { command }, { author }) => uploads.run(command, author)),

  unclear: asInstructor(async ({ whoseWork }, { command }, { sees, author }) => {
    const refusal = command === undefined ? null : await whoseWork.run(command, sees, author);
    return refusal ?? { ok: true, ...(await whoseWork.list(sees)) };
  }),

  mergeTries: asInstructor(async (classroom, pair) => {
    await classroom.marker.catchUp();
    const { protocols, state, personalData } = classroom;
    const trial = trialMerge(state, personalData.register, pair);
    if (typeof trial === 'string') return refused(trial);
    const sittings = heldSittings(protocols, state);
    const tries = trial.cells.map(
      (cell) => [cell.column, conflictView(protocols, state, sittings, trial.record, cell, personalData.of)] as const,
    );
    return { ok: true, tries: Object.fromEntries(tries) };
  }),

  ownTerm: asStudent(async ({ classroom, record }) => {
    const standings = await ownStandingsView(classroom, record);
    const { students, rowOf, ...headings } = await gradebookIn(classroom, record);
    const book = { ...headings, rows: students.map(rowOf) };
    return { ok: true, gradebook: ownTermOf(book, record, classroom.personalData.nameOf(record)), ...standings };
  }),

  evidence: (caller, request) => (caller.class?.subscriber.teacher ? anyEvidence : ownEvidence)(caller, request),

  attemptEvidence: withClassCode(async (classroom, { token, room }) => {
    const { record } = classroom.personalData.signedInWith(hashToken(token)) ?? {};
    const attempt = classroom.state.attempts.get(room);
    if (attempt === undefined || !record?.pseudonyms.includes(attempt.person)) return refused('bad-token');
    if (attempt.lesson !== undefined) return refused('not-offered');
    const { assignment, person, session } = attempt;
    await classroom.marker.catchUp((game) => game.session === session);
    const state = await classroom.archive.recall({ assignment }, person);
    const work = workIn(state.portfolio, { assignment }).get(person) ?? NO_WORK;
    // Only a student's first attempt earns marks.
    const isOwn = work.evidence.every(({ source }) =>
      source.kind === 'move'
        ? source.session === session
        : 'seed' in source && unversionedSeed(source.seed).startsWith(`${session} `),
    );
    const { protocols } = classroom;
    const standings = standingsOfWork(protocols, { assignment }, work.evidence);
    return { ok: true, work: isOwn ? studentMarksView(protocols, state, { assignment }, person, standings) : null };
  }),

  breaches: asInstructor(async ({ state }, { sessions }, { deps: { verdicts }, sees }) => {
    const games: Record<string, readonly RuleBreak[]> = {};
    for (const { session, room, gone } of state.games) {
      if (gone || !sessions.includes(session)) continue;
      const found = (await verdicts.summary(session).catch(() => null))?.ruleBreaks;
      const students = playersIn(state, room, sees);
      const studentOf = (member: string | null) => (member === null ? null : (students.get(member) ?? null));
      if (found !== undefined) games[session] = found.map(({ rule, by }) => ({ rule, by: by.map(studentOf) }));
    }
    return { ok: true, games };
  }),

  deeds: asInstructor(async (classroom, { sessions }, { sees }) => {
    const games = Object.entries(await classroom.activity(sessions)).map(
      ([session, all]) => [session, all && all.filter(({ student }) => sees(student))] as const,
    );
    return { ok: true, games: Object.fromEntries(games) };
  }),

  markHistory: asInstructor(({ personalData, state }, { record, column }) => {
    const parts = personalData.recordOf(record)?.parts;
    if (parts === undefined) return refused('unknown-student');
    const own = parts.flatMap(({ history = {} }) => [column, EVERY_COLUMN].flatMap((one) => history[one] ?? []));
    const keys = (state.keyCorrections ?? []).flatMap(({ column: corrected, ...author }): MarkChange[] =>
      column.replace('_continued', '') === corrected ? [{ ...author, action: 'correct-key' }] : [],
    );
    return { ok: true, changes: [...own, ...keys].sort((a, b) => a.at - b.at) };
  }),
} satisfies Partial<Handlers>;

function onlySeen<Value>(all: Readonly<Record<string, Value>>, sees: (who: string) => boolean): Record<string, Value> {
  return Object.fromEntries(Object.entries(all).filter(([who]) => sees(who)));
}

const NOBODY: StudentRecord = {
  id: '',
  listed: null,
  pseudonyms: [],
  adjustments: {},
  uploaded: {},
  parts: [{ id: '', pseudonyms: [] }],
};

const anyEvidence = asInstructor((classroom, request: Requests['evidence']) =>
  evidenceOf(classroom, request, classroom.personalData.recordOf(request.who)),
);

const ownEvidence = asStudent(({ classroom, record }, request: Requests['evidence']) => {
  const { state, personalData } = classroom;
  const { scope, who } = request;
  if (personalData.recordOf(who)?.id !== record.id) return refused('not-instructor');
  if ('assignment' in scope && isSealed(state, personalData.register, scope.assignment, classroom.now()))
    return refused('not-offered');
  return evidenceOf(classroom, request, record, { isForStudent: true });
});

async function evidenceOf(
  classroom: Classroom,
  { scope: asked, who: handle }: Requests['evidence'],
  record: StudentRecord | null,
  { isForStudent = false } = {},
): Promise<Answer<'evidence'>> {
  const { protocols, personalData } = classroom;
  const viewed = await loadWeek(classroom, asked);
  const counted = countedWorkIn(
    protocols,
    await classroom.archive.recallAll(asked),
    asked,
  )(record ?? NOBODY, personalData.sectionOf(record?.id ?? ''));
  const { state, scope } = counted;
  const isRecord = record !== null && handle.startsWith('r');
  const who = isRecord ? (counted.who ?? record.pseudonyms.find((one) => hasMarksIn(state, scope, one)) ?? '') : handle;
  const earlierSum =
    isRecord && hasLegacyGrades(state, asked)
      ? earlierSumOf(await classroom.term.earlierGrades(), asked, record)
      : null;
  const isHidden =
    isForStudent &&
    'meeting' in scope &&
    isTicketSealed(state, personalData.register, sittingOf(state, scope.meeting).meeting);
  const sealed = isForStudent ? sealedScopes(state, personalData.register, classroom.now()) : [];
  const standings = record === null ? {} : standingsOfStudent({ ...viewed, sealed }, record);
  const view = isHidden
    ? sealedMarksView(protocols, state, scope.meeting, who, standings)
    : studentMarksView(protocols, state, scope, who, standings);
  return { ok: true, ...view, standings, ...(earlierSum && { earlierSum }) };
}

export async function gradebookIn(classroom: Classroom, own?: StudentRecord): Promise<UnfilledGradebook> {
  const { marker, attempts, term, personalData } = classroom;
  await marker.catchUp();
  for (const i of classroom.state.assignments.keys()) await attempts.completeOldResults(i + 1);
  const earlier = await term.earlierGrades();
  const { state } = classroom;
  return gradebookOf(classroom.protocols, state, earlier, personalData, classroom.now(), own);
}
