/** Handlers for requests that only the teaching team of a class may send. */
import { memo } from '#shared/class/base/collections.ts';
import { materialOf } from '#shared/class/material/extract.ts';
import { splitMaterial } from '#shared/class/material/pieces.ts';
import { NO_MATERIAL, type Material } from '#shared/class/material/material.ts';
import { meetingProtocol } from '#shared/class/meetings/sittings.ts';
import {
  discussionNotes,
  otherVotes,
  type DiscussionNotes,
} from '#shared/class/meetings/discussion/discussion-views.ts';
import { ticketQuestionAt, ticketGrid } from '#shared/class/meetings/ticket/ticket-answers.ts';
import { draftIn } from '#shared/class/homework/assignments.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import type { RuleBreak } from '#shared/class/marks/games/activity-by-person.ts';
import { respondTo } from '#shared/host/requests/result.ts';
import { hashToken } from '../../system/random-ids.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Handlers, Caller } from '../caller.ts';
import { asInstructor } from './preconditions.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import type { Subject } from '#shared/class/meetings/discussion/discussion.ts';
import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
import { meetingView } from '#shared/wire/meeting-view.ts';
import { attendanceAt } from '#shared/class/marks/attendance.ts';
import { recapView } from '#shared/host/class/recap-views.ts';
import { ticketHolderIn, withCountedVotes } from '#shared/class/marks/whose-work/meeting-work.ts';

/** In characters. This many can arrive over a slow link before the request times out. */
const PART_SIZE = 250_000;

export const INSTRUCTOR_HANDLERS = {
  teach: asInstructor((classroom, { id, command, step }, { author }) => {
    const groups = command.type === 'assign' ? [command, ...(('practice' in command && command.practice) || [])] : [];
    const chosen = groups.flatMap(({ records = [] }) => records);
    if (chosen.some((id) => classroom.names.recordOf(id) === null)) return refused('unknown-student');
    const signed = command.type === 'correct-key' ? { ...command, author } : command;
    return respondTo((answer) => classroom.teach(id, signed, answer, step));
  }),

  relink: asInstructor(({ ownerTokens }, { token }, caller) =>
    respondTo((answer) => ownerTokens.replaceLink(caller.token, hashToken(token), answer)),
  ),

  team: asInstructor(async ({ team }, { command }) => (await team.run(command)) ?? { ok: true }),

  deleteClass: asInstructor((classroom, { code }, { deps }) => {
    if (code !== classroom.code) return refused('bad-request', { request: 'deleteClass', at: 'code' });
    return respondTo((answer) => deps.classes.delete(classroom, answer));
  }),

  nudge: asInstructor((classroom, { student }) => {
    if (!classroom.state.students.has(student)) return refused('unknown-student');
    classroom.presence.nudge(student);
    return { ok: true };
  }),

  hint: asInstructor((classroom, { student, note = '', noteOnly, after }) => {
    const { state, presence } = classroom;
    if (!state.students.has(student)) return refused('unknown-student');
    presence.hints.send(state, student, { note, noteOnly: noteOnly === true && note !== '', after }, classroom.now());
    presence.changed();
    classroom.runInternal({ type: 'hint-sent', student, at: classroom.now() }, () => undefined);
    return { ok: true };
  }),

  session: asInstructor(async (classroom, { session, review, unjudged }, { deps: { verdicts }, sees }) => {
    const played = findClassGame(classroom.state, splitInstanceId(session).game);
    if (played === null || (await verdicts.lacksInstance(session))) return refused('unknown-session');
    const over = await verdicts.isOver(session);
    return {
      ok: true,
      text: await verdicts.record(session),
      verdict: over && !unjudged ? await verdicts.on(session) : null,
      ended: over ? await verdicts.lastAt(session) : null,
      players: Object.fromEntries(playersIn(classroom.state, played.room, sees)),
      ...(review === true && over && { review: await classroom.review(played, sees) }),
    };
  }),

  breaches: asInstructor(async ({ state }, { sessions }, { deps: { verdicts }, sees }) => {
    const games: Record<string, readonly RuleBreak[]> = {};
    for (const { session, room, gone } of state.played) {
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

  lesson: asInstructor((classroom, { lesson: id }) => {
    const lesson = classroom.state.lessons.get(id);
    return lesson === undefined ? refused('unknown-lesson') : { ok: true, lesson };
  }),

  meeting: asInstructor(async (classroom, { meeting }, caller) => {
    const { protocols, meetings, state, team, names, archive } = classroom;
    const teacher = team.find(caller.class?.subscriber.teacher);
    if (teacher === null) return refused('not-instructor');
    const found = findMeeting(meetings, meeting);
    if (found === undefined) return refused('unknown-meeting');
    const view = meetingView(state, found, teacher.sections);
    if (found.number === null) return { ok: true, meeting: view };
    const everyone = attendanceAt(protocols, await archive.recallAll({ meeting: found.number }), names, found.number);
    const students = everyone.filter(({ record }) => team.sees(teacher, record));
    const votes = classroom.reasons.addTo(view.votes, (student) => team.sees(teacher, student), names.of);
    return { ok: true, meeting: { ...view, students, votes } };
  }),

  recap: asInstructor(async (classroom, { meeting, sitting }, caller) => {
    const teacher = classroom.team.find(caller.class?.subscriber.teacher);
    if (teacher === null) return refused('not-instructor');
    const recap = await recapView(classroom, teacher, meeting, sitting);
    return recap === null ? refused('unknown-meeting') : { ok: true, recap };
  }),

  draft: asInstructor(({ state }, { draft }) => {
    const homework = draftIn(state, draft);
    return homework === undefined ? refused('changed-meanwhile') : { ok: true, homework };
  }),

  material: materialHandler(),

  discussion: asInstructor(({ state, names, reasons }, { others }, { sees }) => {
    const counted = withCountedVotes(state, names.register);
    const visible = (notes: DiscussionNotes): DiscussionNotes => ({
      ...narrowed(notes, sees),
      votes: notes.votes.filter(({ student }) => sees(student)),
    });
    const notes = discussionNotes(counted);
    const listed = reasons.list()?.filter(({ student }) => sees(student));
    return {
      ok: true,
      notes: notes && visible(notes),
      ...(others && { others: otherVotes(counted).map(visible) }),
      ...(listed && { reasons: listed }),
    };
  }),

  showReason: asInstructor(
    async ({ reasons }, { discussion, student, line }) =>
      (await reasons.show(student, discussion, line)) ?? { ok: true },
  ),

  ticketAnswers: asInstructor(({ protocols, state, names }, { cell }, { sees }) => {
    const { outline } = meetingProtocol(protocols, state);
    const holderOf = (student: string): string => {
      const record = names.recordOf(student);
      return (record && ticketHolderIn(state, record)) ?? student;
    };
    const holders = new Map([...state.students.keys()].filter(sees).map((student) => [student, holderOf(student)]));
    const grid = ticketGrid(protocols, outline, state, holders);
    if (cell === undefined) return { ok: true, ...grid };
    const holder = holders.get(cell.student);
    if (holder === undefined) return refused('unknown-student');
    return { ok: true, ...grid, asked: ticketQuestionAt(protocols, outline, state, holder, grid.columns[cell.column]) };
  }),

  puzzleAttempts: asInstructor(({ puzzle, state }, { since }, { sees }) => {
    const { revision, attempts } = puzzle.changes(state, since);
    return { ok: true, revision, attempts: attempts.filter(({ student }) => sees(student)) };
  }),

  shortlist: asInstructor(async (classroom, { moment }, { sees }) => {
    const answer =
      moment === undefined
        ? await classroom.shortlist()
        : ({ ok: true, moments: await classroom.preview(moment) } as const);
    return answer.ok ? { ok: true, moments: answer.moments.map((moment) => narrowed(moment, sees)) } : answer;
  }),

  deleteSession: asInstructor((classroom, { session }) => respondTo((answer) => classroom.erase(session, answer))),
} satisfies Partial<Handlers>;

/** Serves a class's material in parts, after `adapt` has changed the whole. */
export function materialHandler(adapt = (whole: Material): Material => whole) {
  const known = memo<{ readonly parts: readonly Material[]; readonly digest: string }>();
  return asInstructor((classroom, { part }: Requests['material']) => {
    const { parts, digest } = known([classroom.state], () => {
      const whole = adapt(materialOf(classroom.protocols, classroom.state, classroom.meetings));
      return { parts: splitMaterial(whole, PART_SIZE), digest: hashToken(JSON.stringify(whole)) };
    });
    return { ok: true, material: parts[part] ?? NO_MATERIAL, parts: parts.length, digest } as const;
  });
}

function playersIn({ members }: ClassState, room: string, sees: Caller['sees']): ReadonlyMap<string, string> {
  return new Map([...(members.get(room) ?? [])].filter(([, student]) => sees(student)));
}

function narrowed<One extends Subject>(subject: One, sees: Caller['sees']): One {
  const { origin } = subject;
  return { ...subject, origin: origin && { ...origin, students: origin.students.filter(sees) } };
}
