/** Handlers for marks: everyone's for the instructor, and their own for a student. */
import { attemptWith } from '../../../shared/class/assignments.ts';
import { NO_WORK, workIn } from '../../../shared/class/evidence.ts';
import { gradebookOf } from '../../../shared/class/gradebook.ts';
import { hasLegacyGrades, sessionsIn } from '../../../shared/class/marking.ts';
import { marksIn } from '../../../shared/class/worksheets.ts';
import { INSTRUCTOR } from '../../../shared/host/class/class-presence.ts';
import { workView } from '../../../shared/wire/marks-view.ts';
import { refused } from '../../../shared/wire/refusal.ts';
import { hashOf } from '../../system/random-ids.ts';
import type { Handlers } from '../session.ts';
import { asInstructor, withClassCode } from './preconditions.ts';

export const MARKS = {
  marks: asInstructor(async (classroom, { scope }) => {
    const sessions = sessionsIn(classroom.state, scope);
    await classroom.marker.catchUp(({ session }) => sessions.includes(session));
    const { state } = classroom;
    const legacy = hasLegacyGrades(state, scope);
    const grades = legacy && 'meeting' in scope && { grades: await classroom.term.legacyGrades() };
    const marks = marksIn(state, scope, (person) => classroom.names.studentOf(person));
    return { ok: true, marks, legacy, ...grades, sessions };
  }),

  gradebook: asInstructor(async (classroom) => {
    const { marker, attempts, term, names } = classroom;
    await marker.catchUp();
    for (const i of classroom.state.assignments.keys()) await attempts.completeOldResults(i + 1);
    const legacy = await term.legacyGrades();
    return { ok: true, gradebook: gradebookOf(classroom.state, legacy, names, classroom.now()) };
  }),

  evidence: ({ class: place }, { scope, who }) => {
    if (place === null) return refused('not-entered');
    const { classroom, subscriber } = place;
    if (subscriber.who !== INSTRUCTOR && subscriber.who !== who) return refused('not-instructor');
    return { ok: true, ...workView(classroom.state, scope, who) };
  },

  attemptEvidence: withClassCode(async (classroom, { token }) => {
    const attempt = attemptWith(classroom.state, hashOf(token));
    if (attempt === null) return refused('bad-token');
    const { assignment, person, session } = attempt;
    await classroom.marker.catchUp((game) => game.session === session);
    const work = workIn(classroom.state.portfolio, { assignment }).get(person) ?? NO_WORK;
    // Anybody can begin an attempt under a classmate's name, so an attempt shows only the marks that it earned itself.
    const isOwn = work.evidence.every(({ source }) =>
      source.kind === 'move' ? source.session === session : 'seed' in source && source.seed.startsWith(`${session} `),
    );
    return { ok: true, work: isOwn ? workView(classroom.state, { assignment }, person) : null };
  }),
} satisfies Partial<Handlers>;
