/** Decides the commands that the server issues itself. */
import type { Outline } from '../../engine/game/outline.ts';
import type { InternalClassCommand } from '../model/commands.ts';
import { done, refuse, type ClassDecision } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import type { Student } from '../model/people.ts';
import type { ClassState } from '../model/state.ts';
import { meetingProtocol, type ClassProtocols } from '../protocol.ts';
import { decideBeginWorksheet, passLesson } from '../questions/worksheets.ts';
import { againstAttempt, assignmentIn, attemptWith, hasBegun } from '../state/assignments.ts';
import { findGame, scopeOfRoom } from '../state/games.ts';
import { everyStudent, studentWith, teacherWith } from '../state/students.ts';
import { decideNextMission } from '../steps/missions.ts';
import { adoptTickets, decideMarking, decideUpload } from './marks.ts';
import { deleting } from './seats.ts';
import { gamesAt, stepAt } from '../model/plan.ts';
import { rulesOf } from '../steps/table.ts';

/** `mostStudents` is a limit of the server. */
export function decideClassInternal(
  protocols: ClassProtocols,
  state: ClassState,
  command: InternalClassCommand,
  mostStudents: number,
): ClassDecision {
  switch (command.type) {
    case 'open': {
      const { code, link, passphrase, settings, plan } = command;
      const opened: ClassEvent = { type: 'opened', code, link, passphrase, settings };
      const planned: readonly ClassEvent[] = plan === undefined ? [] : [{ type: 'planned', steps: plan }];
      const rehearsed: readonly ClassEvent[] = command.rehearsal ? [{ type: 'rehearsal-set', status: 'on' }] : [];
      return done(opened, ...rehearsed, ...planned, ...adoptTickets(state));
    }
    case 'relink':
      return done({ type: 'relinked', link: command.link });
    case 'add-link':
      return teacherWith(state, command.link) ? done() : done({ type: 'link-added', link: command.link });
    case 'arrive':
      return admit(meetingProtocol(protocols, state).outline, state, command, mostStudents);
    case 'deleted':
      return done(...deleting(state, command.who));
    case 'return': {
      const token = state.absent.get(command.student);
      return token === undefined
        ? done()
        : arrive(meetingProtocol(protocols, state).outline, state, token, command.student);
    }
    case 'went-home':
    case 'legacy-graded':
    case 'passphrase-set':
    case 'colleague-set':
    case 'visited':
    case 'deletion-declined':
    case 'signed-out':
      return done(command);
    case 'excused':
      if (state.deleted.has(command.who)) return refuse('unknown-student');
      return command.meeting < state.meeting && !command.mark ? refuse('changed-meanwhile') : done(command);
    case 'homework-restarted': {
      if (assignmentIn(state, command.assignment) === null) return refuse('unknown-assignment');
      const people = command.people.filter((who) => hasBegun(state, command.assignment, who));
      return done(...(people.length === 0 ? [] : [{ ...command, people }]));
    }
    case 'rekey':
      return rekey(state, command.student, command.token);
    case 'mark':
      return done(...decideMarking(state.marking, command));
    case 'add-upload':
    case 'set-upload':
      return decideUpload(state.marking, command);
    case 'list':
      return done(...(state.listedOnly === command.only ? [] : [{ type: 'listed', only: command.only } as const]));
    case 'erase': {
      const { session, due } = command;
      if (findGame(state, session) === null) return done();
      return done(due ? { type: 'erased', session, due } : { type: 'erased', session });
    }
    case 'enrol': {
      const known = state.members.get(command.room);
      const news = Object.entries(command.members).filter(([member, student]) => known?.get(member) !== student);
      if (news.length === 0) return done();
      return done({ type: 'enrolled', room: command.room, members: Object.fromEntries(news) });
    }
    case 'next-mission':
      return done(...decideNextMission(protocols, state, command));
    case 'play':
      if (state.expired.has(command.session)) return done();
      if (state.played.findLast(({ session }) => session === command.session)) return done();
      return state.rooms.includes(command.room) || state.attempts.has(command.room)
        ? done(...adoptTickets(state), { ...command, type: 'played', scope: scopeOfRoom(state, command.room) })
        : refuse('not-in-class');
    case 'attempt': {
      // A retry after a lost response refers to the same attempt.
      if (attemptWith(state, command.token) !== null) return done();
      const reason = againstAttempt(state, command);
      if (reason !== null) return refuse(reason);
      const { assignment, person, token, room, role, at, script, lesson } = command;
      const isKept = 'script' in (state.assignments[assignment - 1] ?? {});
      const scripted = script && ({ scripted: true, ...(!isKept && { script }) } as const);
      return done({
        type: 'attempted',
        assignment,
        person,
        token,
        room,
        role,
        at,
        ...scripted,
        ...(lesson && { lesson }),
      });
    }
    case 'begin-worksheet':
      return decideBeginWorksheet(state, command);
    case 'score': {
      const { room, result } = command;
      const attempt = state.attempts.get(room);
      // A result is final once it says whether the player acted.
      const isOpen = attempt !== undefined && attempt.result?.acted === undefined;
      return isOpen ? done({ type: 'scored', room, result }, ...passLesson(protocols, state, attempt, result)) : done();
    }
  }
}

/** Students who have left free their places, but their records remain, so those are limited too. */
function admit(
  outline: Outline,
  state: ClassState,
  { token, student, isInvited }: Extract<InternalClassCommand, { type: 'arrive' }>,
  most: number,
): ClassDecision {
  if (state.locked && !isInvited) return refuse('class-locked');
  const isFull = state.students.size + state.absent.size >= most || (student === null && state.left.size >= 2 * most);
  if (isFull) return refuse('class-full');
  const who = student ?? `s${state.arrived + 1}`;
  // A link may be opened just for homework, so its student is absent until they enter the class.
  return isInvited
    ? done({ type: 'arrived', student: who, token }, { type: 'went-home', students: [who] })
    : arrive(outline, state, token, who);
}

/** If the rooms are playing, their step finds the student a place. */
function arrive(outline: Outline, state: ClassState, token: string, student: Student): ClassDecision {
  const { plan } = state;
  const place = rulesOf(stepAt(plan, gamesAt(plan))).games?.latecomer(outline, state, student) ?? null;
  return done({ type: 'arrived', student, token }, ...(place ? [{ type: 'placed', student, place } as const] : []));
}

/** Replaces a student's token. Refuses a token that already belongs to another student or to the instructor. */
function rekey(state: ClassState, student: Student, token: string): ClassDecision {
  const current = everyStudent(state).get(student);
  if (current === undefined) return refuse('unknown-student');
  if (current === token) return done();
  if (teacherWith(state, token) !== null || studentWith(state, token) !== null) return refuse('claim-over');
  return done({ type: 'rekeyed', student, token });
}
