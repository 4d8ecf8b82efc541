import { attemptByToken } from '../../../shared/class/state/assignments.ts';
import { scopesOfWeek, standingsIn, weekOf } from '../../../shared/class/marks/meeting-standings.ts';
import { NO_WORK, scopeKey, workIn, type Scope } from '../../../shared/class/model/evidence.ts';
import type { Gradebook } from '../../../shared/class/marks/gradebook.ts';
import { recordsIn } from '../../../shared/class/students/records.ts';
import type { RecordId } from '../../../shared/class/model/people.ts';
import {
  countedIn,
  earlierSumOf,
  gradebookOf,
  isSealed,
  markedPseudonym,
} from '../../../shared/class/marks/term-marks.ts';
import { ownResults } from '../../../shared/class/questions/ticket-contents.ts';
import type { Classroom } from '../../../shared/host/class/classroom.ts';
import { hasLegacyGrades, sessionsIn } from '../../../shared/class/state/games.ts';
import { marksInScope } from '../../../shared/class/marks/scope-marks.ts';
import { ownQuestionsIn } from '../../../shared/class/state/answer-keys.ts';
import { INSTRUCTOR } from '../../../shared/host/class/class-presence.ts';
import { studentMarksView } from '../../../shared/wire/marks-view.ts';
import { refused } from '../../../shared/wire/refusal.ts';
import { hashToken } from '../../system/random-ids.ts';
import type { Handlers } from '../caller.ts';
import { asInstructor, withClassCode } from './preconditions.ts';
import { storedScopes } from '../../../shared/class/state/sittings.ts';
import { countedScopes } from '../../../shared/class/marks/sitting-marks.ts';
import { diagnosisOf } from '../../../shared/class/marks/missed-concepts.ts';
import { sheetViews } from '../../../shared/class/parts/sheets.ts';

export const MARKS_HANDLERS = {
  marks: asInstructor(async (classroom, { scope }, { sees }) => {
    const { protocols } = classroom;
    const visible = <Mark>(all: Readonly<Record<string, Mark>>) =>
      Object.fromEntries(Object.entries(all).filter(([who]) => sees(who)));
    const stored = storedScopes(classroom.state, scope);
    const sessions = stored.flatMap((one) => sessionsIn(classroom.state, one));
    await classroom.marker.catchUp(({ session }) => sessions.includes(session));
    const state = await classroom.archive.recallAll(scope);
    const scopeFor = countedScopes(protocols, state, classroom.names.register, scope);
    const legacy = hasLegacyGrades(state, scope);
    const grades = legacy && 'meeting' in scope && { grades: visible(await classroom.term.legacyGrades()) };
    const countingIn = (one: Scope) =>
      Object.entries(marksInScope(protocols, state, one, (person) => classroom.names.studentOf(person))).filter(
        ([who]) => scopeKey(scopeFor(who)) === scopeKey(one),
      );
    const marks = visible(Object.fromEntries(stored.flatMap(countingIn)));
    const counted = recordsIn(classroom.names.register).flatMap((record) => {
      const who = countedIn(protocols, state, scope, marks, record);
      return who === null ? [] : [[record.id, who] as const];
    });
    const workOf = (who: string) => workIn(state.portfolio, scopeFor(who)).get(who) ?? NO_WORK;
    const questions = stored.map((one) => ownQuestionsIn(state, one)).find(({ length }) => length > 0) ?? [];
    const evidence = counted.flatMap(([, who]) => workOf(who).evidence);
    const own = questions.length > 0 && { own: ownResults(questions, evidence) };
    const diagnosis = diagnosisOf(
      protocols,
      counted.map(([record, who]) => [record, workOf(who)]),
    );
    return { ok: true, marks, counted: Object.fromEntries(counted), ...own, legacy, ...grades, sessions, diagnosis };
  }),

  sheets: asInstructor(({ state, names }) => ({ ok: true, sheets: sheetViews(state, (who) => names.of(who)) })),

  standings: asInstructor(async (classroom, { scope, section }, { sees }) => {
    const week = weekOf(classroom.state, scope);
    const scopes = scopesOfWeek(week);
    const stored = scopes.flatMap((one) => storedScopes(classroom.state, one));
    const sessions = new Set(stored.flatMap((one) => sessionsIn(classroom.state, one)));
    await classroom.marker.catchUp(({ session }) => sessions.has(session));
    const state = await classroom.archive.recallAll(...scopes);
    const all = Object.entries(standingsIn(state, classroom.names.register, week, section));
    return { ok: true, standings: Object.fromEntries(all.filter(([record]) => sees(record))) };
  }),

  gradebook: asInstructor(async (classroom, _, { sees }) => {
    const book = await gradebookIn(classroom);
    return { ok: true, gradebook: { ...book, rows: book.rows.filter(({ record }) => sees(record)) } };
  }),

  uploads: asInstructor(({ uploads }, { command }, { author }) => uploads.run(command, author)),

  ownTerm: async ({ class: place }) => {
    if (place === null) return refused('not-entered');
    const { classroom, subscriber } = place;
    const { who } = subscriber;
    const record = classroom.names.recordOf(who);
    if (record === null) return refused('not-student');
    if (!classroom.enrolment.isTrusted(who)) return refused('link-required');
    const book = await gradebookIn(classroom, record.id);
    // This person may have given nothing but a name, so the roster's details aren't sent to them.
    const identity = { name: classroom.names.of(who), id: null, email: null, username: null, aliases: [], merged: [] };
    const rows = book.rows.map(({ marks, adjusted = {}, pending = [], unassigned, ungraded, damaged }) => ({
      record: record.id,
      ...identity,
      marks,
      adjusted,
      pending,
      ...(unassigned && { unassigned }),
      ...(ungraded && { ungraded }),
      ...(damaged && { damaged }),
    }));
    return { ok: true, gradebook: { ...book, rows } };
  },

  evidence: async ({ class: place }, { scope: asked, who: handle }) => {
    if (place === null) return refused('not-entered');
    const { classroom, subscriber } = place;
    const { protocols, names } = classroom;
    const record = names.recordOf(handle);
    const isOwn = record?.pseudonyms.includes(subscriber.who) === true && classroom.enrolment.isTrusted(subscriber.who);
    if (subscriber.who !== INSTRUCTOR && subscriber.who !== handle && !isOwn) return refused('not-instructor');
    const scope = countedScopes(protocols, classroom.state, names.register, asked)(handle);
    const state = await classroom.archive.recall(scope);
    const isWithheld = 'assignment' in scope && isSealed(state, names.register, scope.assignment, classroom.now());
    if (isWithheld && subscriber.who !== INSTRUCTOR) return refused('not-offered');
    const who = record && handle.startsWith('r') ? (markedPseudonym(protocols, state, scope, record) ?? '') : handle;
    const earlierSum =
      record && handle.startsWith('r') && hasLegacyGrades(state, asked)
        ? earlierSumOf(protocols, state, await classroom.term.earlierGrades(), asked, record)
        : null;
    return { ok: true, ...studentMarksView(protocols, state, scope, who), ...(earlierSum && { earlierSum }) };
  },

  attemptEvidence: withClassCode(async (classroom, { token }) => {
    const attempt = attemptByToken(classroom.state, hashToken(token));
    if (attempt === null) return refused('bad-token');
    if (attempt.lesson !== undefined) return refused('not-offered');
    const { assignment, person, session } = attempt;
    await classroom.marker.catchUp((game) => game.session === session);
    const state = await classroom.archive.recall({ assignment }, person);
    const work = workIn(state.portfolio, { assignment }).get(person) ?? NO_WORK;
    // Anybody can begin an attempt under a classmate's name, so an attempt shows only the marks that it earned itself.
    const isOwn = work.evidence.every(({ source }) =>
      source.kind === 'move' ? source.session === session : 'seed' in source && source.seed.startsWith(`${session} `),
    );
    return { ok: true, work: isOwn ? studentMarksView(classroom.protocols, state, { assignment }, person) : null };
  }),
} satisfies Partial<Handlers>;

async function gradebookIn(classroom: Classroom, only?: RecordId): Promise<Gradebook> {
  const { marker, attempts, term, names } = classroom;
  await marker.catchUp();
  for (const i of classroom.state.assignments.keys()) await attempts.completeOldResults(i + 1);
  const earlier = await term.earlierGrades();
  const { state } = classroom;
  return gradebookOf(classroom.protocols, state, earlier, names, classroom.now(), only);
}
