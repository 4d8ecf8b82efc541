/** Builds the instructor's and the students' views of a class. Only the fields listed here are exposed. */
import type { ConnectedCourse } from '../lms/connected-course.ts';
import { waitingIn } from '#shared/class/people/records/accounts.ts';
import type { ClassProtocols } from '#shared/class/base/protocol.ts';
import { correctionsIn } from '#shared/class/marks/keys/answer-keys.ts';
import { scopeKey, workIn } from '#shared/class/evidence/evidence.ts';
import { highlightedMoment } from '#shared/class/meetings/discussion/open-discussion.ts';
import { dashboardDiscussion, studentDiscussion } from '#shared/class/meetings/discussion/discussion-views.ts';
import type { Student } from '#shared/class/base/people.ts';
import { ticketStatusOf } from '#shared/class/marks/standings/help-list.ts';
import { battlesResult, classScoreOf } from '#shared/class/marks/battles-result.ts';
import { countableActivities } from '#shared/class/marks/activities.ts';
import { studentMarksIn } from '#shared/class/marks/scope-marks.ts';
import { isTicketSealed, sealedMarks, sealedMeetings } from '#shared/class/marks/keys/sealed-tickets.ts';
import { termStamp } from '#shared/class/marks/term-stamp.ts';
import { scopeOfGame, hasSittingBegun, outlineInPlay } from '#shared/class/meetings/rooms/games.ts';
import { grouped, memo } from '#shared/class/base/collections.ts';
import { gamesStatus } from '#shared/class/meetings/agenda/agenda-part.ts';
import {
  gamesAt,
  PINNED_SCREENS,
  type StepView,
  type AgendaView,
  type ShownAgenda,
} from '#shared/class/meetings/agenda/agenda.ts';
import { rulesOf, countingAt } from '#shared/class/meetings/steps/table.ts';
import { placesOf } from '#shared/class/meetings/rooms/seating.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import type { DashboardView, SittingView, StudentOfClass, StudentView } from '#shared/wire/class-view.ts';
import { deletionRequests } from '#shared/class/people/students.ts';
import { isDamaged, isVerified, nameIn, pinOf, recordsIn } from '#shared/class/people/records/records.ts';
import { quizView, sealedQuiz } from '#shared/class/evidence/quiz.ts';
import { quizAtStep } from '#shared/class/meetings/ticket/ticket-quiz.ts';
import { ticketView } from '#shared/class/meetings/ticket/ticket-view.ts';
import { ownWarmUp, warmUpView } from '#shared/class/meetings/steps/warm-up.ts';
import { assignmentViews, draftViews, openHomework } from '../homework/assignment-views.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassReasons } from '../meetings/reasons.ts';
import type { ClassPresence } from '../base/presence.ts';
import { protocolField } from '#shared/engine/game/protocol-id.ts';
import {
  meetingProtocol,
  hasEarlierTicket,
  isGuest,
  isInRecess,
  sittingOf,
  timeSince,
} from '#shared/class/meetings/sittings.ts';
import { meetingSummaries } from '#shared/class/meetings/meeting-list.ts';
import { currentTraits, isOnlyPlay, traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
import {
  currentWeek,
  revisitedConcepts,
  sealedScopes,
  standingsOfStudent,
} from '#shared/class/marks/standings/week-standings.ts';
import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';
import { pollView } from '#shared/class/meetings/polls/polls.ts';
import { sheetsSummary } from '#shared/class/marks/progress-sheets-part.ts';
import {
  ticketHolderIn,
  ticketHolders,
  withCountedVotes,
  withCurrentWork,
} from '#shared/class/marks/whose-work/meeting-work.ts';
import { isSealed as isHomeworkSealed } from '#shared/class/homework/awaited-work.ts';
import { helpFields } from '../marks/help-fields.ts';
import type { SentHints } from '../meetings/sent-hints.ts';
import { unclearRecords } from '#shared/class/marks/whose-work/unclear-students.ts';
import { isLockedOut, needsPin, studentOf, type SignedIn } from '#shared/class/people/sign-in/browsers.ts';

interface ViewedClass extends Pick<DashboardView, 'code' | 'joining' | 'keeping' | 'lan' | 'stalled' | 'warnings'> {
  readonly protocols: ClassProtocols;
  readonly state: ClassState;
  readonly decided: ClassState;
  readonly agenda: ShownAgenda;
  readonly personalData: PersonalData;
  readonly reasons: ClassReasons;
  readonly course: ConnectedCourse;
  readonly presence: ClassPresence;
  readonly hints: SentHints;
  readonly unreadable: ReadonlySet<string>;
  readonly turnedAway: number;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

const PLAYED = memo<DashboardView['played']>();
const MEETINGS = memo<DashboardView['meetings']>();
const CORRECTIONS = memo<StudentView['corrections']>();
const OWN_MARKS = memo<StudentView['marks']>();

function recordNameField(personalData: PersonalData, student: string): { readonly recordName?: string } {
  const record = personalData.recordOf(student);
  const recordName = record?.listed === null && record.parts.length > 1 ? nameIn(record, personalData.of) : null;
  return recordName === null || recordName === personalData.of(student) ? {} : { recordName };
}

/** Whether this is the pseudonym under which its student takes part. A merged student has others. */
function isCurrent(state: ClassState, personalData: PersonalData, student: string): boolean {
  const record = personalData.recordOf(student);
  return record === null || record.pseudonyms.length === 1 || studentOf(state, record) === student;
}

function mergedField(personalData: PersonalData, student: string): Pick<StudentOfClass, 'merged'> {
  return personalData.recordOf(student)?.parts[0].pseudonyms.includes(student) === false ? { merged: true } : {};
}

export function dashboardView(classroom: ViewedClass, atServer: boolean): DashboardView {
  const { code, protocols, state, unreadable, personalData, presence, hints, keeping, stalled } = classroom;
  const { outline } = meetingProtocol(protocols, state);
  const elapsed =
    state.agenda.since === null ? null : Math.max(0, timeSince(state, state.agenda.since, classroom.now()));
  const counting = countingAt(state, classroom.now());
  const countables = countableActivities(protocols, state, classroom.now());
  const discussion = dashboardDiscussion(withCountedVotes(state, personalData.register));
  const battles = battlesResult(protocols, state, personalData.register);
  const sealed = sealedMeetings(state, personalData.register);
  const waiting = waitingIn(personalData.register).length;
  const course = classroom.course.view;
  const work = workIn(state.portfolio, { meeting: state.sitting });
  const ticket = ticketStatusOf(state);
  const week = currentWeek(protocols, state);
  const unclear = unclearRecords(state, personalData).length;
  const lockedOut = [...(state.locked ? state.absent.keys() : [])]
    .filter((student) => {
      const record = personalData.recordOf(student);
      return presence.whereabouts(student).is === 'here' && record !== null && isLockedOut(state, record);
    })
    .map((student) => ({ student, ...personalData.participant(student) }));
  const damaged = recordsIn(personalData.register)
    .filter(isDamaged)
    .map((record) => ({
      record: record.id,
      name: nameIn(record, personalData.of),
      remains: record.parts.flatMap((part) => part.damaged ?? []).join(' '),
    }));
  return {
    role: 'instructor',
    code,
    ...(state.team && {
      team: state.team.map(({ id, role, sections, revoked }) => ({
        id,
        role,
        sections,
        revoked,
        name: personalData.of(id),
      })),
    }),
    ...(state.name !== undefined && { name: state.name }),
    meetings: MEETINGS([state.term, state.settings, state.topics, state.upcoming, state.schedule], () =>
      meetingSummaries(state),
    ),
    planEdits: state.agendaEdits ?? 0,
    revisit: revisitedConcepts(protocols, state, personalData.register),
    asks: state.polls?.map(pollView) ?? [],
    sheets: sheetsSummary(state),
    meeting: sittingOf(state).meeting,
    ...((personalData.sections.length > 1 ||
      state.sittings ||
      state.team?.some(({ sections }) => sections !== null)) && {
      sittings: sittingViews(state, personalData),
    }),
    ...(isInRecess(state) && { recess: sittingOf(state, state.sitting - 1) }),
    absent: [...state.absent.keys()]
      .filter((student) => isCurrent(state, personalData, student))
      .map((student) => ({
        student,
        ...personalData.participant(student),
        ...recordNameField(personalData, student),
      })),
    locked: state.locked,
    ...(state.rehearsal && { rehearsal: state.rehearsal }),
    settings: state.settings,
    ...(outlineInPlay(protocols, state) !== outline && { marching: true }),
    // Every change rebuilds this list, and `assign` is several times faster than a spread.
    students: [...state.present].map(([student, { place }]) =>
      Object.assign(
        {
          student,
          place,
          listed: Boolean(personalData.recordOf(student)?.listed),
          ...recordNameField(personalData, student),
          ...mergedField(personalData, student),
          ...(state.hands.has(student) && { hand: state.hands.get(student) ?? 0 }),
          ...helpFields(week, {
            student,
            record: personalData.recordOf(student),
            work: work.get(student),
            ticket,
            isListed: isCurrent(state, personalData, student),
          }),
          ...hints.reportOn(state, student),
        },
        personalData.participant(student),
        presence.whereabouts(student),
        presence.reportOf(student),
      ),
    ),
    ...(unclear > 0 && { unclear }),
    ...(classroom.turnedAway > 0 && { turnedAway: classroom.turnedAway }),
    ...(lockedOut.length > 0 && { lockedOut }),
    rooms: state.rooms,
    unreadable: state.rooms.filter((room) => unreadable.has(room)),
    ...(damaged.length > 0 && { damaged }),
    played: PLAYED(
      [
        state.games,
        state.results,
        state.unscored,
        state.sittings,
        personalData.sections.length > 0 && personalData.sections,
      ],
      () => playedGames(state, personalData),
    ),
    lessons: [...state.lessons.values()].map(({ id, title }) => ({ id, title })),
    assignments: assignmentViews(protocols, state),
    ...(state.drafts && { drafts: draftViews(protocols, state) }),
    warmUp: warmUpView(outline, state, (student) => personalData.participant(student)),
    ticket: ticketView(outline, state, ticketHolders(state, personalData.register)),
    ...(sealed.length > 0 && { sealed }),
    ...(battles && { battles }),
    ...(counting && { counting }),
    ...(countables.length > 0 && { countables }),
    marking: {
      gradeBy: state.gradebook.gradeBy,
      changes: state.gradebook.changes,
      ...(state.gradebook.uploads && { uploads: state.gradebook.uploads }),
    },
    keeping,
    warnings: classroom.warnings,
    discussion: discussion && { ...discussion, ...classroom.reasons.dashboardField },
    highlight: highlightedMoment(state),
    agenda: agendaView(classroom.agenda, elapsed),
    ...((personalData.sections.length > 0 || state.sections) && { sections: personalData.sections }),
    roster: personalData.roster,
    records: {
      changes: personalData.changes + (state.sections?.changes ?? 0),
      requests: deletionRequests(state).size,
    },
    ...(waiting > 0 && { waitingAccounts: waiting }),
    ...(course && { course }),
    joining: classroom.joining,
    recoverable: state.passphrase !== '',
    lan: atServer ? classroom.lan : [],
    stalled,
  };
}

function agendaView(agenda: ShownAgenda, elapsed: number | null): AgendaView {
  const { steps, at, slide, beat, finished, previous } = agenda;
  const held = PINNED_SCREENS.find((scene) => scene === agenda.held) ?? null;
  const games = gamesStatus(agenda);
  return {
    steps,
    at,
    slide,
    beat,
    finished,
    elapsed,
    held,
    games,
    nightsHeld: agenda.nightsHeld ?? false,
    ...(agenda.heldRooms && { heldRooms: agenda.heldRooms }),
    gamesAt: games === 'none' ? null : gamesAt(agenda),
    previous,
  };
}

const ACTIVITY = memo<StepView>();

function activityOf(agenda: ShownAgenda): StepView {
  return ACTIVITY([agenda], () => {
    const step = agenda.steps[agenda.at];
    return {
      kind: step?.kind ?? 'arrive',
      games: gamesStatus(agenda),
      ...(step && rulesOf(step).shown?.(step, agenda)),
    };
  });
}

/** An unfinished or abandoned attempt is listed only with its assignment. */
export function playedGames(state: ClassState, personalData: PersonalData): DashboardView['played'] {
  return state.games
    .filter(({ room }) => !state.unscored.has(room))
    .map((game) => {
      const scope = scopeOfGame(state.gradebook, game);
      const { section, ...occasion } =
        'meeting' in scope
          ? sittingOf(state, scope.meeting)
          : { ...scope, section: personalData.sectionOf(state.attempts.get(game.room)?.person ?? '') };
      const result = state.results?.get(game.session);
      return { ...game, ...occasion, ...(section !== null && { section }), ...(result && { result }) };
    });
}

function sittingViews(state: ClassState, personalData: PersonalData): readonly SittingView[] {
  const { term, agenda, portfolio, sitting, present } = state;
  const current = sittingOf(state);
  const hasWork = workIn(portfolio, { meeting: sitting }).size > 0;
  const isAssumed = current.section === null && personalData.sections.length > 1 && state.confirmedSitting !== sitting;
  const expected = recordsIn(personalData.register).filter(
    ({ id, listed, pseudonyms }) =>
      listed && (personalData.sectionOf(id) === current.section || pseudonyms.some((who) => present.has(who))),
  ).length;
  const bySection = grouped([...present.keys()], (student) => [personalData.sectionOf(student)]);
  const [mostlyFrom = null] = [...bySection].find(([, own]) => own.length > Math.max(1, present.size / 2)) ?? [];
  return [
    ...term.ended.map(({ began, marks }, i) => ({
      ...sittingOf(state, i + 1),
      began,
      held: began !== null || Object.keys(marks).length > 0,
    })),
    {
      ...current,
      began: term.began,
      held: currentTraits(agenda).isWrapUp || hasWork,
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

/** A homework's seal can end by the clock alone, so those that were sealed are looked at again. */
function sealedNow(classroom: ViewedClass): readonly string[] {
  const { state } = classroom;
  const { register } = classroom.personalData;
  const now = classroom.now();
  const sealed = SEALED([state, register], () => sealedScopes(state, register, now));
  const hasEnded = (key: string): boolean =>
    state.assignments.some(
      (_, i) => key === scopeKey({ assignment: i + 1 }) && !isHomeworkSealed(state, register, i + 1, now),
    );
  return sealed.filter((key) => !hasEnded(key));
}

/** Null if the student is no longer in the class. */
export function studentView(classroom: ViewedClass, student: Student, signedIn: SignedIn): StudentView | null {
  const { code, protocols, state, personalData, stalled } = classroom;
  const { outline } = meetingProtocol(protocols, state);
  const token = state.absent.get(student);
  const enrolled = token === undefined ? state.present.get(student) : { token, place: null };
  if (enrolled === undefined) return null;
  const { place } = enrolled;
  const { rooms } = state;
  const { waiting, byRoom } = placesOf(state);
  const partners = (place?.seat ? (byRoom.get(place.room) ?? []) : []).filter(
    (other) => other.student !== student && other.place.seat === place?.seat,
  );
  const { record } = signedIn;
  const aliases = record.pseudonyms;
  const scope = { meeting: state.sitting };
  const counted = ticketHolderIn(state, record) ?? student;
  const works = aliases.flatMap((who) => workIn(state.portfolio, scope).get(who) ?? []);
  const sitting = sittingOf(state);
  const section = personalData.sectionOf(student);
  const guestOf = isGuest(sitting, section) ? sitting.section : null;
  // Hide the quiz from a student outside this sitting, because their own section may get the same questions later.
  const lockedOut = token !== undefined && isLockedOut(state, record);
  const isOutside = lockedOut || (sitting.section !== null && classroom.decided.absent.has(student));
  const quiz = isOutside ? null : quizAtStep(outline, state, counted, classroom.now());
  const discussion = isOutside
    ? null
    : studentDiscussion(state, student, withCountedVotes(state, personalData.register));
  const homework = openHomework(protocols, state, classroom.now(), record, section);
  const isSealed = isTicketSealed(state, personalData.register, sitting.meeting);
  const ahead = state.agenda.steps.slice(state.agenda.at + 1);
  const nextGame = ahead.findIndex((step) => rulesOf(step).games !== undefined);
  const isEnding = currentTraits(state.agenda).isWrapUp && isOnlyPlay(state.agenda.steps);
  const shownQuiz = quiz && quizView(protocols, state, quiz);
  const open = homework.map(({ assignment }) => assignment);
  const sealed = sealedNow(classroom);
  const stamp = termStamp(state, personalData.register, record, open, sealed);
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
    ...(state.sittings && hasEarlierTicket(state, aliases) && { earlierTicket: true }),
    name: personalData.nameOf(record),
    ...(isVerified(record) && { verified: true }),
    ...(pinOf(record) && { hasPin: true }),
    ...(needsPin(signedIn, classroom.joining) && { needsPin: true }),
    ...(lockedOut && { lockedOut }),
    ...protocolField(state.settings.room),
    activity: isOutside ? { kind: 'arrive', games: 'none' } : activityOf(classroom.agenda),
    more: nextGame >= 0,
    ...(ahead.slice(0, nextGame + 1).some((step) => traitsOf(step).introduces) && { beforeBriefing: true }),
    place,
    roomNumber: place === null ? null : rooms.indexOf(place.room) + 1,
    waiting,
    partners: partners.flatMap((other) => personalData.of(other.student) ?? []),
    ...(isEnding && { ending: { score: classScoreOf(state), began: state.term.began ?? 0 } }),
    ...(state.hands.has(student) && { hand: true }),
    ...classroom.hints.fieldFor(state, student),
    warmUp: isOutside ? null : ownWarmUp(outline, state, student),
    quiz: shownQuiz && isSealed ? sealedQuiz(shownQuiz) : shownQuiz,
    homework,
    marks: OWN_MARKS(
      [
        record,
        state.term,
        state.closedActivities,
        state.sitting,
        state.agenda.at,
        isSealed,
        stamp,
        works.length,
        ...works,
      ],
      () => {
        const pooled = withCurrentWork(state, counted, aliases);
        const standings = standingsOfStudent({ ...currentWeek(protocols, state), sealed }, record);
        return {
          meeting: sitting.meeting,
          ...(isSealed
            ? sealedMarks(protocols, pooled, state.sitting, counted)
            : studentMarksIn(protocols, pooled, scope, counted)),
          weakest: conceptsNeedingWork(standings),
        };
      },
    ),
    corrections: CORRECTIONS([state.term], () => correctionsIn(state)),
    termStamp: stamp,
    discussion: discussion && { ...discussion, ...classroom.reasons.fieldFor(student) },
    stalled,
  };
}
