/** Handlers for requests that only the teaching team of a class may send. */
import { discussionNotes } from '../../../shared/class/questions/discussion-views.ts';
import { findGame } from '../../../shared/class/state/games.ts';
import type { RuleBreak } from '../../../shared/class/marks/activity-by-person.ts';
import { carriedOut } from '../../../shared/host/requests/result.ts';
import { hashOf } from '../../system/random-ids.ts';
import { refused } from '../../../shared/wire/refusal.ts';
import type { Handlers } from '../session.ts';
import { asInstructor } from './preconditions.ts';
import { splitId } from '../../../shared/judge/instances.ts';

export const INSTRUCTOR_ONLY = {
  teach: asInstructor((classroom, { id, command }) => {
    const chosen = command.type === 'assign' ? (command.records ?? []) : [];
    if (chosen.some((id) => classroom.names.recordOf(id) === null)) return refused('unknown-student');
    return carriedOut((answer) => classroom.teach(id, command, answer));
  }),

  relink: asInstructor((classroom, { token }) =>
    carriedOut((answer) => {
      classroom.runInternal({ type: 'relink', link: hashOf(token) }, answer);
    }),
  ),

  team: asInstructor(async ({ team }, { command }) => (await team.run(command)) ?? { ok: true }),

  deleteClass: asInstructor(async (classroom, { code }, { deps }) => {
    if (code !== classroom.code) return refused('bad-request', { request: 'deleteClass', at: 'code' });
    return (await deps.classes.delete(classroom)) ?? { ok: true };
  }),

  nudge: asInstructor((classroom, { student }) => {
    if (!classroom.state.students.has(student)) return refused('unknown-student');
    classroom.presence.nudge(student);
    return { ok: true };
  }),

  session: asInstructor(async (classroom, { session }, { deps: { verdicts } }) => {
    const played = findGame(classroom.state, splitId(session).game);
    if (played === null || (await verdicts.lacksInstance(session))) return refused('unknown-session');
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

  shortlist: asInstructor((classroom) => classroom.shortlist()),

  deleteSession: asInstructor((classroom, { session }) => carriedOut((answer) => classroom.erase(session, answer))),
} satisfies Partial<Handlers>;
