/** Builds the instructor's and the students' views of a class. Only the fields listed here are exposed. */
import { NO_WORK, workIn } from '../../class/evidence.ts';
import { deskDiscussion, isAnswerSecret, studentDiscussion } from '../../class/discussion.ts';
import type { Student } from '../../class/events.ts';
import { conceptsToRevisit, meetingMarks } from '../../class/meetings.ts';
import { memo } from '../../class/memo.ts';
import { isPlayStep, sceneOf } from '../../class/plan.ts';
import { handedIn } from '../../class/progress-sheets.ts';
import { placesOf } from '../../class/seating.ts';
import type { Ask, ClassState } from '../../class/state.ts';
import type { AskView, DeskView, PlanView, StudentAsk, StudentView, Tally } from '../../wire/class-view.ts';
import { askingIn } from '../../class/departures.ts';
import { recordsIn } from '../../class/records.ts';
import { quizAtStep, quizView, ticketHolder, ticketView } from '../../class/quiz.ts';
import { ownWarmUp, warmUpView } from '../../class/warm-up.ts';
import { assignmentViews, openHomework } from './assignment-views.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassPresence } from './class-presence.ts';
import type { AdmissionRequests } from '../base/admission-requests.ts';
import { protocolField } from '../../protocols.ts';

/** What the views are built from. */
interface ViewedClass extends Pick<DeskView, 'code' | 'keeping' | 'lan' | 'stalled' | 'warnings'> {
  readonly state: ClassState;
  readonly names: ClassNames;
  readonly presence: ClassPresence;
  readonly claims: AdmissionRequests<Student>;
  readonly unreadable: ReadonlySet<string>;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

const PLAYED = memo<DeskView['played']>();
const REVISIT = memo<DeskView['revisit']>();
const OWN_MARKS = memo<StudentView['marks']>();
const TALLIES = memo<Tally>();

export function deskView(classroom: ViewedClass, atServer: boolean): DeskView {
  const { code, state, unreadable, names, presence, claims, keeping, stalled } = classroom;
  const unlisted = names.roster.length === 0 ? 0 : recordsIn(names.register).length - names.roster.length;
  return {
    role: 'instructor',
    code,
    meeting: state.meeting,
    absent: [...state.absent.keys()].map((student) => ({ student, ...names.participant(student) })),
    revisit:
      state.plan.since === null
        ? REVISIT([workIn(state.portfolio, { meeting: state.meeting - 1 })], () => conceptsToRevisit(state))
        : [],
    round: state.round,
    locked: state.locked,
    ...(state.rehearsal && { rehearsal: state.rehearsal }),
    settings: state.settings,
    // Every change rebuilds this list, and `assign` is several times faster than a spread.
    students: [...state.students].map(([student, { place }]) =>
      Object.assign(
        { student, place, listed: Boolean(names.recordOf(student)?.listed) },
        names.participant(student),
        presence.whereabouts(student),
        presence.stuckOn(student),
      ),
    ),
    claims: claims.waiting.map(({ whose, ...claim }) => ({ ...claim, student: whose })),
    rooms: state.rooms,
    unreadable: state.rooms.filter((room) => unreadable.has(room)),
    // An unfinished or abandoned attempt is listed only with its assignment.
    played: PLAYED([state.played, state.unscored], () => state.played.filter(({ room }) => !state.unscored.has(room))),
    lessons: [...state.lessons.values()].map(({ id, title }) => ({ id, title })),
    assignments: assignmentViews(state),
    warmUp: warmUpView(state, (student) => names.of(student)),
    ticket: ticketView(state),
    sheets: { collecting: state.sheets.collecting, count: state.sheets.byKey.size, changes: state.sheets.changes },
    marking: { gradeBy: state.marking.gradeBy, changes: state.marking.changes },
    keeping,
    warnings: classroom.warnings,
    asks: state.asks.map((ask, i): AskView => ({
      ask: i + 1,
      rooms: ask.rooms,
      on: ask.on,
      closed: ask.closed,
      shown: ask.shown,
      asked: [...ask.asked].map(([student, { room, seat }]) => ({ student, room, seat })),
      guesses: [...ask.guesses].map(([student, { guess, grades }]) => ({ student, guess, grades })),
      truths: ask.truths,
    })),
    discussion: deskDiscussion(state),
    plan: planView(state, classroom.now()),
    roster: names.roster,
    records: { changes: names.changes, requests: askingIn(state).size, unlisted },
    linksOnly: state.linksOnly,
    rosterOnly: state.listedOnly,
    recoverable: state.passphrase !== '',
    lan: atServer ? classroom.lan : [],
    stalled,
  };
}

function planView(state: ClassState, now: number): PlanView {
  const { steps, at, slide, since, round, held } = state.plan;
  const elapsed = since === null ? null : Math.max(0, now - since);
  return {
    steps,
    at,
    slide,
    elapsed,
    round,
    // Other scenes show games, which could give the answer away.
    scene: isAnswerSecret(state) ? 'discuss' : sceneOf(state.plan, state.asks.at(-1) ?? null),
    held: held !== null,
  };
}

/** Null if the student is no longer in the class. */
export function studentView(classroom: ViewedClass, student: Student): StudentView | null {
  const { code, state, names, stalled } = classroom;
  // An absent student who opens the class waits while their return is being stored.
  const token = state.absent.get(student);
  const enrolled = token === undefined ? state.students.get(student) : { token, place: null };
  if (enrolled === undefined) return null;
  const { place } = enrolled;
  const { rooms } = state;
  const { waiting, byRoom } = placesOf(state);
  const partners = (place?.seat ? (byRoom.get(place.room) ?? []) : []).filter(
    (other) => other.student !== student && other.place.seat === place?.seat,
  );
  const aliases = names.recordOf(student)?.pseudonyms ?? [];
  const work =
    workIn(state.portfolio, { meeting: state.meeting }).get(ticketHolder(state, student, aliases)) ?? NO_WORK;
  const quiz = quizAtStep(state, student, classroom.now(), aliases);
  return {
    role: 'student',
    code,
    ...(state.rehearsal && { rehearsal: state.rehearsal }),
    student,
    name: names.of(student),
    ...protocolField(state.settings.room),
    round: state.round,
    step: state.plan.steps[state.plan.at]?.kind ?? 'arrive',
    more: state.plan.steps.slice(state.plan.at + 1).some(({ kind }) => isPlayStep(kind)),
    place,
    roomNumber: place === null ? null : rooms.indexOf(place.room) + 1,
    waiting,
    partners: partners.flatMap((other) => names.of(other.student) ?? []),
    warmUp: ownWarmUp(state, student),
    quiz: quiz && quizView(state, quiz),
    homework: openHomework(state, classroom.now(), names.recordOf(student)),
    marks: OWN_MARKS([work, state.term, state.meeting], () => ({
      meeting: state.meeting,
      ...meetingMarks(state, state.meeting, work),
    })),
    collecting: state.sheets.collecting,
    handedIn: handedIn(state.sheets, code, enrolled.token),
    ask: askOf(state, student),
    discussion: studentDiscussion(state, student),
    stalled,
  };
}

/** The last question, if this student was asked. */
function askOf({ asks, students, settings }: ClassState, student: Student): StudentAsk | null {
  const ask = asks.at(-1);
  const place = ask?.asked.get(student) ?? students.get(student)?.place ?? null;
  const truth = place === null ? undefined : ask?.truths[place.room];
  if (ask === undefined || place === null || truth === undefined || !(ask.on || ask.shown)) return null;
  const { guess = null, grades = null } = ask.guesses.get(student) ?? {};
  return {
    ask: asks.length,
    on: ask.on,
    closed: ask.closed,
    armies: settings.room.armies,
    seat: place.seat,
    guess,
    outcome: ask.shown ? { truth, tally: TALLIES([ask], () => tallyOf(ask)), grades } : null,
  };
}

export function tallyOf({ guesses, asked }: Pick<Ask, 'guesses' | 'asked'>): Tally {
  const all = [...guesses.values()].map(({ guess }) => guess);
  const values: Record<string, number> = {};
  for (const { value } of all) if (value !== null) values[value] = (values[value] ?? 0) + 1;
  return {
    asked: asked.size,
    answered: all.length,
    chosen: all.filter(({ chosen }) => chosen === true).length,
    open: all.filter(({ open }) => open === true).length,
    unsure: {
      chosen: all.filter(({ chosen }) => chosen === null).length,
      open: all.filter(({ open }) => open === null).length,
    },
    values,
  };
}
