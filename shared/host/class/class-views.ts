/** Builds the instructor's and the students' views of a class. Only the fields listed here are exposed. */
import type { ClassProtocols } from '../../class/base/protocol.ts';
import { correctionsIn } from '../../class/marks/keys/answer-keys.ts';
import { workIn } from '../../class/evidence/evidence.ts';
import { highlightedMoment } from '../../class/meetings/discussion/open-discussion.ts';
import { dashboardDiscussion, studentDiscussion } from '../../class/meetings/discussion/discussion-views.ts';
import type { Student } from '../../class/base/people.ts';
import { ticketStatusOf } from '../../class/marks/standings/help-list.ts';
import { battlesResult, classScoreOf } from '../../class/marks/battles-result.ts';
import { countableActivities } from '../../class/marks/activities.ts';
import { studentMarksIn } from '../../class/marks/scope-marks.ts';
import { isTicketSealed, sealedMarks, sealedMeetings } from '../../class/marks/keys/sealed-tickets.ts';
import { termStamp } from '../../class/marks/term-stamp.ts';
import { scopeOfGame, hasSittingBegun, outlineInPlay } from '../../class/meetings/rooms/games.ts';
import { grouped, memo } from '../../class/base/collections.ts';
import { gamesOf } from '../../class/meetings/agenda/agenda-part.ts';
import {
  gamesAt,
  PINNED_SCREENS,
  type StepView,
  type AgendaView,
  type ShownAgenda,
} from '../../class/meetings/agenda/agenda.ts';
import { rulesOf, countingAt } from '../../class/meetings/steps/table.ts';
import { placesOf } from '../../class/meetings/rooms/seating.ts';
import type { ClassState } from '../../class/whole/types.ts';
import type { DashboardView, SittingView, StudentOfClass, StudentView } from '../../wire/class-view.ts';
import { deletionRequests } from '../../class/people/students.ts';
import { isDamaged, nameIn, partIn, recordsIn, type StudentRecord } from '../../class/people/records/records.ts';
import { quizView, sealedQuiz } from '../../class/evidence/quiz.ts';
import { quizAtStep } from '../../class/meetings/ticket/ticket-quiz.ts';
import { ticketView } from '../../class/meetings/ticket/ticket-view.ts';
import { ownWarmUp, warmUpView } from '../../class/meetings/steps/warm-up.ts';
import { assignmentViews, draftViews, openHomework } from './assignment-views.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassReasons } from './class-reasons.ts';
import type { ClassPresence } from './class-presence.ts';
import { protocolField } from '../../engine/game/protocol-id.ts';
import {
  meetingProtocol,
  hasEarlierTicket,
  isGuest,
  isInRecess,
  sittingOf,
  timeSince,
} from '../../class/meetings/sittings.ts';
import { meetingSummaries } from '../../class/meetings/meeting-list.ts';
import { currentTraits, isOnlyPlay, traitsOf } from '../../class/meetings/agenda/step-traits.ts';
import {
  currentWeek,
  revisitedConcepts,
  sealedScopes,
  standingsOfStudent,
} from '../../class/marks/standings/meeting-standings.ts';
import { conceptsNeedingWork } from '../../class/evidence/standing.ts';
import { pollView } from '../../class/meetings/polls/polls.ts';
import { sheetsSummary } from '../../class/marks/progress-sheets-part.ts';
import { flaggedCells } from '../../class/marks/whose-work/conflicts.ts';
import {
  ticketHolderFor,
  ticketHolderIn,
  ticketHolders,
  withCountedVotes,
  withCurrentWork,
} from '../../class/marks/whose-work/meeting-work.ts';
import { isLockedOut, isOverridden, type Device } from '../../class/people/devices/devices.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import { helpFields } from './help-fields.ts';

interface ViewedClass extends Pick<DashboardView, 'code' | 'keeping' | 'lan' | 'stalled' | 'warnings'> {
  readonly protocols: ClassProtocols;
  readonly state: ClassState;
  readonly decided: ClassState;
  readonly plan: ShownAgenda;
  readonly names: ClassNames;
  readonly reasons: ClassReasons;
  readonly presence: ClassPresence;
  readonly unreadable: ReadonlySet<string>;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

const PLAYED = memo<DashboardView['played']>();
const MEETINGS = memo<DashboardView['meetings']>();
const CORRECTIONS = memo<StudentView['corrections']>();
const OWN_MARKS = memo<StudentView['marks']>();

function recordNameField(names: ViewedClass['names'], student: string): { readonly recordName?: string } {
  const record = names.recordOf(student);
  const recordName = record?.listed === null && record.parts.length > 1 ? nameIn(record, names.of) : null;
  return recordName === null || recordName === names.of(student) ? {} : { recordName };
}

/** Whether an absent student only stands for another device of somebody who is listed already. */
function isOtherDevice({ students, absent }: ClassState, names: ViewedClass['names'], student: string): boolean {
  const record = names.recordOf(student);
  if (!record?.parts.some(({ added }) => added)) return false;
  return (
    record.pseudonyms.some((who) => students.has(who)) || record.pseudonyms.find((who) => absent.has(who)) !== student
  );
}

function mergedField(names: ViewedClass['names'], student: string): Pick<StudentOfClass, 'merged'> {
  const record = names.recordOf(student);
  const part = partIn(record, student);
  const name = part?.added ? part.into : part?.id;
  return name === record?.id ? {} : { merged: true };
}

export function dashboardView(classroom: ViewedClass, atServer: boolean): DashboardView {
  const { code, protocols, state, unreadable, names, presence, keeping, stalled } = classroom;
  const { outline } = meetingProtocol(protocols, state);
  const elapsed = state.plan.since === null ? null : Math.max(0, timeSince(state, state.plan.since, classroom.now()));
  const counting = countingAt(state, classroom.now());
  const countables = countableActivities(protocols, state, classroom.now());
  const discussion = dashboardDiscussion(withCountedVotes(state, names.register));
  const battles = battlesResult(protocols, state, names.register);
  const sealed = sealedMeetings(state, names.register);
  const unlisted = names.roster.length === 0 ? 0 : recordsIn(names.register).filter(({ listed }) => !listed).length;
  const work = workIn(state.portfolio, { meeting: state.meeting });
  const ticket = ticketStatusOf(state);
  const week = currentWeek(protocols, state);
  /** A student's struggle is reported once, with the device that the dashboard lists: the latest connected, or else the latest. */
  const isListed = (student: string): boolean => {
    const present = names.recordOf(student)?.pseudonyms.filter((who) => state.students.has(who)) ?? [];
    return student === (present.findLast((who) => presence.whereabouts(who).is === 'here') ?? present.at(-1));
  };
  const flagged = flaggedCells(state, names.register, names.of);
  const lockedOut = [...(state.locked ? state.absent.keys() : [])]
    .filter(
      (student) => presence.whereabouts(student).is === 'here' && partIn(names.recordOf(student), student)?.lockedOut,
    )
    .map((student) => ({ student, ...names.participant(student) }));
  const damaged = recordsIn(names.register)
    .filter(isDamaged)
    .map((record) => ({
      record: record.id,
      name: nameIn(record, names.of),
      remains: record.parts.flatMap((part) => part.damaged ?? []).join(' '),
    }));
  return {
    role: 'instructor',
    code,
    ...(state.team && {
      team: state.team.map(({ id, role, sections, revoked }) => ({ id, role, sections, revoked, name: names.of(id) })),
    }),
    ...(state.name !== undefined && { name: state.name }),
    meetings: MEETINGS([state.term, state.settings, state.labels, state.upcoming, state.schedule], () =>
      meetingSummaries(state),
    ),
    planEdits: state.planEdits ?? 0,
    revisit: revisitedConcepts(protocols, state, names.register),
    asks: state.asks?.map(pollView) ?? [],
    sheets: sheetsSummary(state),
    meeting: sittingOf(state).meeting,
    ...((names.sections.length > 1 || state.sittings || state.team?.some(({ sections }) => sections !== null)) && {
      sittings: sittingViews(state, names),
    }),
    ...(isInRecess(state) && { recess: sittingOf(state, state.meeting - 1) }),
    absent: [...state.absent.keys()]
      .filter((student) => !isOtherDevice(state, names, student))
      .map((student) => ({
        student,
        ...names.participant(student),
        ...recordNameField(names, student),
      })),
    locked: state.locked,
    ...(state.rehearsal && { rehearsal: state.rehearsal }),
    settings: state.settings,
    ...(outlineInPlay(protocols, state) !== outline && { marching: true }),
    // Every change rebuilds this list, and `assign` is several times faster than a spread.
    students: [...state.students].map(([student, { place }]) =>
      Object.assign(
        {
          student,
          place,
          listed: Boolean(names.recordOf(student)?.listed),
          ...recordNameField(names, student),
          ...mergedField(names, student),
          ...(state.hands.has(student) && { hand: state.hands.get(student) ?? 0 }),
          ...helpFields(week, {
            student,
            record: names.recordOf(student),
            work: work.get(student),
            ticket,
            isListed: isListed(student),
          }),
          ...presence.hints.reportOn(state, student),
        },
        names.participant(student),
        presence.whereabouts(student),
        presence.reportOf(student),
      ),
    ),
    ...(flagged.length > 0 && { flagged }),
    ...(lockedOut.length > 0 && { lockedOut }),
    rooms: state.rooms,
    unreadable: state.rooms.filter((room) => unreadable.has(room)),
    ...(damaged.length > 0 && { damaged }),
    played: PLAYED([state.played, state.unscored, state.sittings, names.sections.length > 0 && names.sections], () =>
      playedGames(state, names),
    ),
    lessons: [...state.lessons.values()].map(({ id, title }) => ({ id, title })),
    assignments: assignmentViews(protocols, state),
    ...(state.drafts && { drafts: draftViews(protocols, state) }),
    warmUp: warmUpView(outline, state, (student) => names.participant(student)),
    ticket: ticketView(outline, state, ticketHolders(state, names.register)),
    ...(sealed.length > 0 && { sealed }),
    ...(battles && { battles }),
    ...(counting && { counting }),
    ...(countables.length > 0 && { countables }),
    marking: {
      gradeBy: state.marking.gradeBy,
      changes: state.marking.changes,
      ...(state.marking.uploads && { uploads: state.marking.uploads }),
    },
    keeping,
    warnings: classroom.warnings,
    discussion: discussion && { ...discussion, ...classroom.reasons.dashboardField },
    highlight: highlightedMoment(state),
    agenda: agendaOf(classroom.plan, elapsed),
    ...((names.sections.length > 0 || state.sections) && { sections: names.sections }),
    roster: names.roster,
    records: {
      changes: names.changes + (state.sections?.changes ?? 0),
      requests: deletionRequests(state).size,
      unlisted,
    },
    ...(names.register.waiting?.length && { waitingAccounts: names.register.waiting.length }),
    linksOnly: state.linksOnly,
    rosterOnly: state.listedOnly,
    recoverable: state.passphrase !== '',
    lan: atServer ? classroom.lan : [],
    stalled,
  };
}

function agendaOf(plan: ShownAgenda, elapsed: number | null): AgendaView {
  const { steps, at, slide, beat, finished, previous } = plan;
  const held = PINNED_SCREENS.find((scene) => scene === plan.held) ?? null;
  const games = gamesOf(plan);
  return {
    steps,
    at,
    slide,
    beat,
    finished,
    elapsed,
    held,
    games,
    nightsHeld: plan.nightsHeld ?? false,
    ...(plan.heldRooms && { heldRooms: plan.heldRooms }),
    gamesAt: games === 'none' ? null : gamesAt(plan),
    previous,
  };
}

const ACTIVITY = memo<StepView>();

function activityOf(plan: ShownAgenda): StepView {
  return ACTIVITY([plan], () => {
    const step = plan.steps[plan.at];
    return { kind: step?.kind ?? 'arrive', games: gamesOf(plan), ...(step && rulesOf(step).shown?.(step, plan)) };
  });
}

/** An unfinished or abandoned attempt is listed only with its assignment. */
export function playedGames(state: ClassState, names: ClassNames): DashboardView['played'] {
  return state.played
    .filter(({ room }) => !state.unscored.has(room))
    .map((game) => {
      const scope = scopeOfGame(state.marking, game);
      const { section, ...occasion } =
        'meeting' in scope
          ? sittingOf(state, scope.meeting)
          : { ...scope, section: names.sectionOf(state.attempts.get(game.room)?.person ?? '') };
      return { ...game, ...occasion, ...(section !== null && { section }) };
    });
}

function sittingViews(state: ClassState, names: ClassNames): readonly SittingView[] {
  const { term, plan, portfolio, meeting, students } = state;
  const current = sittingOf(state);
  const hasWork = workIn(portfolio, { meeting }).size > 0;
  const isAssumed = current.section === null && names.sections.length > 1 && state.confirmedSitting !== meeting;
  const expected = recordsIn(names.register).filter(
    ({ id, listed, pseudonyms }) =>
      listed && (names.sectionOf(id) === current.section || pseudonyms.some((who) => students.has(who))),
  ).length;
  const bySection = grouped([...students.keys()], (student) => [names.sectionOf(student)]);
  const [mostlyFrom = null] = [...bySection].find(([, own]) => own.length > Math.max(1, students.size / 2)) ?? [];
  return [
    ...term.ended.map(({ began, marks }, i) => ({
      ...sittingOf(state, i + 1),
      began,
      held: began !== null || Object.keys(marks).length > 0,
    })),
    {
      ...current,
      began: term.began,
      held: currentTraits(plan).isWrapUp || hasWork,
      ...(current.section !== null && { expected }),
      ...(mostlyFrom !== null && isGuest(current, mostlyFrom) && { mostlyFrom }),
      ...(isAssumed && { unconfirmed: hasWork || hasSittingBegun(state) ? 'begun' : 'prepared' }),
    },
  ];
}

function cameAt({ term }: ClassState, pseudonyms: readonly string[]): number | null {
  const last = term.ended.at(-1);
  return last && pseudonyms.some((who) => who in last.marks || last.unmarked?.includes(who)) ? last.began : null;
}

const SEALED = memo<readonly string[]>();

function ownNeeds(classroom: ViewedClass, own: StudentRecord): readonly Concept[] {
  const { protocols, state } = classroom;
  const { register } = classroom.names;
  const sealed = SEALED([state, register], () => sealedScopes(state, register, classroom.now()));
  return conceptsNeedingWork(standingsOfStudent({ ...currentWeek(protocols, state), sealed }, own));
}

/** Null if the student is no longer in the class. */
export function studentView(classroom: ViewedClass, student: Student, device: Device): StudentView | null {
  const { code, protocols, state, names, stalled } = classroom;
  const { outline } = meetingProtocol(protocols, state);
  const token = state.absent.get(student);
  const enrolled = token === undefined ? state.students.get(student) : { token, place: null };
  if (enrolled === undefined) return null;
  const { place } = enrolled;
  const { rooms } = state;
  const { waiting, byRoom } = placesOf(state);
  const partners = (place?.seat ? (byRoom.get(place.room) ?? []) : []).filter(
    (other) => other.student !== student && other.place.seat === place?.seat,
  );
  const record = device.own;
  const aliases = record.pseudonyms;
  const scope = { meeting: state.meeting };
  const holder = ticketHolderFor(state, device, student);
  // With proof, the marks are the record's, and the try that counts may be another device's.
  const counted = ticketHolderIn(state, record) ?? student;
  const works = aliases.flatMap((who) => workIn(state.portfolio, scope).get(who) ?? []);
  const sitting = sittingOf(state);
  const section = names.sectionOf(student);
  const guestOf = isGuest(sitting, section) ? sitting.section : null;
  // Hide the quiz from a student outside this sitting, because their own section may get the same questions later.
  const lockedOut = token !== undefined && isLockedOut(state, device);
  const isOutside = lockedOut || (sitting.section !== null && classroom.decided.absent.has(student));
  const quiz = isOutside ? null : quizAtStep(outline, state, holder, classroom.now());
  const discussion = isOutside ? null : studentDiscussion(state, student, withCountedVotes(state, names.register));
  const homework = openHomework(protocols, state, classroom.now(), record, section);
  const isWithheld = works.length > 0 && isOverridden(device, `meeting_${sitting.meeting}`);
  const marked = isWithheld ? '' : counted;
  const isSealed = isTicketSealed(state, names.register, sitting.meeting);
  const ahead = state.plan.steps.slice(state.plan.at + 1);
  const nextGame = ahead.findIndex((step) => rulesOf(step).games !== undefined);
  const isEnding = currentTraits(state.plan).isWrapUp && isOnlyPlay(state.plan.steps);
  const shownQuiz = quiz && quizView(protocols, state, quiz);
  const open = homework.map(({ assignment }) => assignment);
  return {
    role: 'student',
    code,
    ...(state.name && { className: state.name }),
    ...(state.rehearsal && { rehearsal: state.rehearsal }),
    student,
    // A student whose return is being stored is shown as waiting.
    ...(token !== undefined && classroom.decided.absent.has(student) && { absent: true }),
    ...(isInRecess(state) && { recess: { cameAt: cameAt(state, aliases) } }),
    ...(guestOf !== null && { guestOf }),
    ...(state.sittings && hasEarlierTicket(state, device.held.pseudonyms) && { earlierTicket: true }),
    name: names.of(student),
    ...(device.hasProof && { proven: true }),
    ...names.provisionalField(device),
    ...(lockedOut && { lockedOut }),
    ...protocolField(state.settings.room),
    activity: isOutside ? { kind: 'arrive', games: 'none' } : activityOf(classroom.plan),
    more: nextGame >= 0,
    ...(ahead.slice(0, nextGame + 1).some((step) => traitsOf(step).introduces) && { beforeBriefing: true }),
    place,
    roomNumber: place === null ? null : rooms.indexOf(place.room) + 1,
    waiting,
    partners: partners.flatMap((other) => names.of(other.student) ?? []),
    ...(isEnding && { ending: { score: classScoreOf(state), began: state.term.began ?? 0 } }),
    ...(state.hands.has(student) && { hand: true }),
    ...classroom.presence.hints.fieldFor(state, student),
    warmUp: isOutside ? null : ownWarmUp(outline, state, student),
    quiz: shownQuiz && isSealed ? sealedQuiz(shownQuiz) : shownQuiz,
    homework,
    marks: OWN_MARKS(
      [record, state.term, state.closed, state.meeting, state.plan.at, isWithheld, isSealed, works.length, ...works],
      () => {
        const pooled = isWithheld ? state : withCurrentWork(state, counted, aliases);
        return {
          meeting: sitting.meeting,
          ...(isSealed
            ? sealedMarks(protocols, pooled, state.meeting, marked)
            : studentMarksIn(protocols, pooled, scope, marked)),
          weakest: isWithheld ? [] : ownNeeds(classroom, record),
          ...(isWithheld && { withheld: true }),
        };
      },
    ),
    corrections: CORRECTIONS([state.term], () => correctionsIn(state)),
    termStamp: termStamp(state, names.register, record, open),
    discussion: discussion && { ...discussion, ...classroom.reasons.fieldFor(student) },
    stalled,
  };
}
