/** Handlers for requests that only the instructor of a class may send. */
import { peopleIn } from '../../../shared/class/assignments.ts';
import { discussionNotes } from '../../../shared/class/discussion.ts';
import { matchRoster, UNLISTED, whichStudent, type StudentKey } from '../../../shared/class/identify.ts';
import { isStudent } from '../../../shared/class/meetings.ts';
import { tidyEntry, withoutDuplicates } from '../../../shared/class/roster.ts';
import { sheetViews } from '../../../shared/class/progress-sheets.ts';
import { findGame } from '../../../shared/class/state.ts';
import type { RuleBreak } from '../../../shared/class/violations-by-person.ts';
import type { Classroom } from '../../../shared/host/class/classroom.ts';
import { carriedOut } from '../../../shared/host/requests/result.ts';
import { hashOf } from '../../system/random-ids.ts';
import { tidyName } from '../../../shared/room/names.ts';
import { refused, type Refused } from '../../../shared/wire/refusal.ts';
import type { Handlers } from '../session.ts';
import { asInstructor } from './preconditions.ts';

export const INSTRUCTOR_ONLY = {
  teach: asInstructor((classroom, { id, command }) => carriedOut((answer) => classroom.teach(id, command, answer))),

  relink: asInstructor((classroom, { token }) =>
    carriedOut((answer) => {
      classroom.runInternal({ type: 'relink', link: hashOf(token) }, answer);
    }),
  ),

  roster: asInstructor(async (classroom, { students: entries, names = [], only }) => {
    const students = entries ?? names.map((name) => ({ name, id: null, email: null, username: null }));
    await classroom.names.setRoster(withoutDuplicates(students.map(tidyEntry).filter((entry) => entry !== null)));
    return carriedOut((answer) => {
      classroom.runInternal({ type: 'list', only }, answer);
    });
  }),

  nudge: asInstructor((classroom, { student }) => {
    if (!classroom.state.students.has(student)) return refused('unknown-student');
    classroom.presence.nudge(student);
    return { ok: true };
  }),

  nameStudent: asInstructor(async (classroom, { student, name, key }) => {
    const isPerson = peopleIn(classroom.state).has(student);
    if (!isPerson && !isStudent(classroom.state, student)) return refused('unknown-student');
    let refusal: Refused | null = null;
    if (name === null) await (isPerson ? classroom.forgetByName(student) : classroom.rename(student, null));
    else if (key !== undefined) refusal = await link(classroom, student, name, key);
    // People who play assignments choose their own names.
    else refusal = isPerson ? refused('unknown-student') : await rename(classroom, student, name);
    return refusal ?? { ok: true };
  }),

  session: asInstructor(async (classroom, { session }, { deps: { verdicts } }) => {
    const played = findGame(classroom.state, session);
    if (played === null) return refused('unknown-session');
    const over = await verdicts.isOver(session);
    return {
      ok: true,
      text: await verdicts.record(session),
      verdict: over ? await verdicts.on(session) : null,
      ended: over ? await verdicts.lastAt(session) : null,
      players: Object.fromEntries(classroom.state.members.get(played.room) ?? []),
    };
  }),

  breaches: asInstructor(async ({ state }, { sessions }, { deps: { verdicts } }) => {
    const games: Record<string, readonly RuleBreak[]> = {};
    for (const { session, room, gone } of state.played) {
      if (gone || !sessions.includes(session)) continue;
      // Skips a game that cannot be read.
      const found = (await verdicts.summary(session).catch(() => null))?.ruleBreaks;
      const students = state.members.get(room);
      const studentOf = (member: string | null) => (member === null ? null : (students?.get(member) ?? null));
      if (found !== undefined) games[session] = found.map(({ rule, by }) => ({ rule, by: by.map(studentOf) }));
    }
    return { ok: true, games };
  }),

  deeds: asInstructor(async (classroom, { sessions }) => ({ ok: true, games: await classroom.activity(sessions) })),

  lesson: asInstructor((classroom, { lesson: id }) => {
    const lesson = classroom.state.lessons.get(id);
    return lesson === undefined ? refused('unknown-lesson') : { ok: true, lesson };
  }),

  discussion: asInstructor(({ state }) => ({ ok: true, notes: discussionNotes(state) })),

  sheets: asInstructor(({ state, names }) => ({
    ok: true,
    sheets: sheetViews(state.sheets, (student) => names.of(student)),
  })),

  deleteSession: asInstructor((classroom, { session }) => carriedOut((answer) => classroom.erase(session, answer))),
} satisfies Partial<Handlers>;

/** Links a student or a person to a roster entry, or to none, and numbers the name if it is taken. */
async function link(classroom: Classroom, who: string, raw: string, key: StudentKey): Promise<Refused | null> {
  const { names, state } = classroom;
  const name = tidyName(raw);
  if (name === null) return refused('bad-name');
  if (key !== UNLISTED && !names.index.byKey.has(key)) return refused('not-on-roster', { name });
  // An entry has one student, but may collect the attempts of several people.
  const rivals = isStudent(state, who) && key !== UNLISTED ? names.everyone('s') : [];
  if (rivals.some((one) => one.who !== who && one.key === key)) return refused('name-taken', { name });
  names.link(who, key);
  await classroom.rename(who, names.labelFor(who, name));
  return null;
}

/** A student keeps their roster entry, unless the new name is that of another entry that nobody has. */
async function rename(classroom: Classroom, student: string, raw: string): Promise<Refused | null> {
  const { names } = classroom;
  const name = tidyName(raw);
  if (name === null) return refused('bad-name');
  if (names.labelFor(student, name) !== name) return refused('name-taken', { name });
  const matched = matchRoster(names.index, names.everyone('s'));
  const named = whichStudent(names.index, { name });
  const entry =
    named !== null && !matched.has(named) ? named : [...matched].find(([, one]) => one.who === student)?.[0];
  const key = entry && names.index.keys.get(entry);
  if (key !== undefined) names.link(student, key);
  await classroom.rename(student, name);
  return null;
}
