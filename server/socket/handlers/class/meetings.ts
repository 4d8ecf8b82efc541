/** Handlers for a meeting: its games, discussions, puzzles and exit ticket, and the help that students get. */
import { meetingProtocol } from '#shared/class/meetings/sittings.ts';
import {
  discussionNotes,
  otherVotes,
  type DiscussionNotes,
} from '#shared/class/meetings/discussion/discussion-views.ts';
import { ticketQuestionAt, ticketGrid } from '#shared/class/meetings/ticket/ticket-answers.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { Handlers, Caller } from '../../caller.ts';
import { asInstructor, asStudent } from './base/preconditions.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import type { DiscussedQuestion } from '#shared/class/meetings/discussion/discussion.ts';
import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
import { meetingView } from '#shared/wire/meeting-view.ts';
import { attendanceAt } from '#shared/class/marks/attendance.ts';
import { ticketHolderIn, withCountedVotes } from '#shared/class/marks/whose-work/meeting-work.ts';

export const MEETINGS_HANDLERS = {
  nudge: asInstructor((classroom, { student }) => {
    if (!classroom.state.present.has(student)) return refused('unknown-student');
    classroom.presence.nudge(student);
    return { ok: true };
  }),

  hint: asInstructor((classroom, { student, note = '', noteOnly, after }) => {
    const { state, presence, hints } = classroom;
    if (!state.present.has(student)) return refused('unknown-student');
    hints.send(state, student, { note, noteOnly: noteOnly === true && note !== '', after }, classroom.now());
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

  lesson: asInstructor((classroom, { lesson: id }) => {
    const lesson = classroom.state.lessons.get(id);
    return lesson === undefined ? refused('unknown-lesson') : { ok: true, lesson };
  }),

  meeting: asInstructor(async (classroom, { meeting }, caller) => {
    const { protocols, meetings, state, team, access, personalData, archive } = classroom;
    const teacher = team.find(caller.class?.subscriber.teacher);
    if (teacher === null) return refused('not-instructor');
    const found = findMeeting(meetings, meeting);
    if (found === undefined) return refused('unknown-meeting');
    const view = meetingView(withCountedVotes(state, personalData.register), found, teacher.sections);
    if (found.number === null) return { ok: true, meeting: view };
    const everyone = attendanceAt(
      protocols,
      await archive.recallAll({ meeting: found.number }),
      personalData,
      found.number,
    );
    const students = everyone.filter(({ record }) => access.sees(teacher, record));
    const votes = classroom.reasons.addTo(view.votes, (student) => access.sees(teacher, student), personalData.of);
    return { ok: true, meeting: { ...view, students, votes } };
  }),

  discussion: asInstructor(({ state, personalData, reasons }, { others }, { sees }) => {
    const counted = withCountedVotes(state, personalData.register);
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

  ticketAnswers: asInstructor(({ protocols, state, personalData }, { cell }, { sees }) => {
    const { outline } = meetingProtocol(protocols, state);
    const holderOf = (student: string): string => {
      const record = personalData.recordOf(student);
      return (record && ticketHolderIn(state, record)) ?? student;
    };
    const holders = new Map([...state.present.keys()].filter(sees).map((student) => [student, holderOf(student)]));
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

  puzzleProgress: asStudent(({ classroom, student }, report) =>
    classroom.puzzle.report(classroom.state, student, report) ? { ok: true } : refused('not-offered'),
  ),

  reason: asStudent(
    async ({ classroom, student }, { discussion, text }) =>
      (await classroom.reasons.write(student, discussion, text)) ?? { ok: true },
  ),

  stuck: asStudent(
    ({ classroom, student }, { on, screen = on?.warning && { session: on.session, warning: on.warning } }) => {
      classroom.presence.noteReport(student, { ...(on && { stuck: on }), ...(screen && { screen }) });
      return { ok: true };
    },
  ),
} satisfies Partial<Handlers>;

/** The students in a room whom the sender may see, by their member ids. */
export function playersIn({ members }: ClassState, room: string, sees: Caller['sees']): ReadonlyMap<string, string> {
  return new Map([...(members.get(room) ?? [])].filter(([, student]) => sees(student)));
}

function narrowed<One extends DiscussedQuestion>(subject: One, sees: Caller['sees']): One {
  const { origin } = subject;
  return { ...subject, origin: origin && { ...origin, students: origin.students.filter(sees) } };
}
