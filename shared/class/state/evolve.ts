/** The fold of a class's log into its state. */
import type { Outlined } from '../../engine/game/outline.ts';
import { protocolIn } from '../../engine/game/protocol-id.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { RoomSettings } from '../../engine/room/settings.ts';
import { withEntry, withoutEntry } from '../collections.ts';
import type { ClassEvent, EvidenceEvent, Excused, QuizEvent, WarmUpEvent } from '../model/events.ts';
import { NO_WORK, firstAttempts, scopeKey, workIn, type Portfolio } from '../model/evidence.ts';
import type { AssignmentTerms } from '../model/homework.ts';
import { namedPuzzle } from '../model/plan.ts';
import type { Quizzes } from '../model/questions.ts';
import { currentWarmUp, type ClassState, type WarmUp } from '../model/state.ts';
import type { ClassProtocol } from '../protocol.ts';
import { evolveKeys } from './answer-keys.ts';
import { evolveAttempts, evolveWorksheets } from './assignments.ts';
import { evolveDiscussions, withoutDiscussions } from './discussion.ts';
import { evolveDrafts, withoutLesson } from './drafts.ts';
import { evolveGames, evolveMarking, withoutExpired } from './games.ts';
import { evolveMeetings, evolvePlan } from './meetings.ts';
import { seatsIn } from './seating.ts';
import { evolveDepartures } from './students.ts';
import { evolveSections } from './sections.ts';
import { evolveMeetingList } from './meeting-list.ts';
import { isCounted, isPlay } from './turnout.ts';

export function evolveClass(protocols: Outlined, state: ClassState, event: ClassEvent): ClassState {
  switch (event.type) {
    case 'opened': {
      const { code, link, passphrase, settings } = event;
      return { ...state, code, link, passphrase, settings };
    }
    case 'relinked':
      // A retry names the same link, and must not sign out a device that was added in between.
      return event.link === state.link ? state : { ...state, link: event.link, addedLinks: undefined };
    case 'link-added':
      return { ...state, addedLinks: [...(state.addedLinks ?? []), event.link] };
    case 'settled':
      return { ...state, settings: event.settings, students: seatedIn(protocols, state.students, event.settings.room) };
    case 'locked':
      return { ...state, locked: event.on };
    case 'rehearsal-set':
      return { ...state, rehearsal: event.status };
    case 'listed':
      return { ...state, listedOnly: event.only };
    case 'links-required':
      return { ...state, linksOnly: event.on };
    case 'arrived': {
      const students = withEntry(state.students, event.student, { token: event.token, place: null });
      const arrived = state.arrived + (state.absent.has(event.student) || state.left.has(event.student) ? 0 : 1);
      const [absent, left] = [withoutEntry(state.absent, event.student), withoutEntry(state.left, event.student)];
      return { ...state, students, absent, left, arrived };
    }
    case 'rekeyed': {
      if (state.absent.has(event.student))
        return { ...state, absent: withEntry(state.absent, event.student, event.token) };
      const enrolled = state.students.get(event.student);
      if (!enrolled) return state;
      return { ...state, students: withEntry(state.students, event.student, { ...enrolled, token: event.token }) };
    }
    case 'left':
    case 'withdrew':
    case 'deletion-declined':
    case 'deleted':
    case 'signed-out':
    case 'homework-restarted':
      return evolveDepartures(state, event);
    case 'went-home':
    case 'legacy-graded':
    case 'passphrase-set':
    case 'colleague-set':
    case 'visited':
    case 'tickets-graded':
    case 'ticket-begun':
    case 'counting-begun':
    case 'scheme-set':
    case 'activity-closed':
      return evolveMeetings(state, event);
    case 'activity-counted': {
      const next = evolveMeetings(state, event);
      const kept = event.on ? (state.turnout ?? []).filter(({ activity }) => activity === event.activity) : [];
      return { ...next, portfolio: kept.reduce(evolvePortfolio, next.portfolio) };
    }
    case 'meeting-ended':
      return withoutExpired(evolveMeetings(state, event));
    case 'class-named':
    case 'topic-set':
    case 'meeting-prepared':
    case 'meeting-revised':
    case 'meeting-moved':
    case 'dates-set':
    case 'meeting-removed':
      return evolveMeetingList(state, event);
    case 'section-added':
    case 'section-renamed':
    case 'moved-to-section':
    case 'sitting-labelled':
    case 'sitting-corrected':
    case 'section-deadline-set':
      return evolveSections(state, event);
    case 'roomed':
      return { ...state, rooms: [...state.rooms, event.room] };
    case 'unroomed': {
      const students = new Map(
        [...state.students].map(([student, enrolled]) => [
          student,
          enrolled.place?.room === event.room ? { token: enrolled.token, place: null } : enrolled,
        ]),
      );
      return { ...state, students, rooms: state.rooms.filter((room) => room !== event.room) };
    }
    case 'placed': {
      const enrolled = state.students.get(event.student);
      if (!enrolled) return state;
      const { student, place, byHand } = event;
      const placed = { token: enrolled.token, place, ...(byHand && { byHand }) };
      return { ...state, students: withEntry(state.students, student, placed) };
    }
    case 'enrolled': {
      const members = new Map([...(state.members.get(event.room) ?? []), ...Object.entries(event.members)]);
      return { ...state, members: withEntry(state.members, event.room, members) };
    }
    case 'mission-set':
      return { ...state, missions: withEntry(state.missions, event.room, event) };
    case 'battle-set':
      return { ...state, battles: withEntry(state.battles, event.room, event) };
    case 'round':
      return { ...state, round: event.round };
    case 'played':
    case 'scored':
    case 'erased':
      return evolveGames(state, event);
    case 'lesson-kept':
      return { ...state, lessons: withEntry(state.lessons, event.lesson.id, event.lesson) };
    case 'lesson-dropped':
      return withoutLesson(state, event.lesson);
    case 'draft-saved':
    case 'draft-dropped':
      return evolveDrafts(state, event);
    case 'start-set':
      return { ...state, start: event.at };
    case 'assigned': {
      const { title, until, records, required, meeting, scheme } = event;
      const homework =
        'task' in event
          ? {
              task: event.task,
              ...(event.questions && { questions: event.questions }),
              ...(event.uniform && { uniform: event.uniform }),
            }
          : { lesson: event.lesson, own: event.own };
      const terms = {
        title,
        until,
        open: true,
        gone: false,
        ...(records && { records }),
        ...(required && { required }),
        ...(scheme && { scheme }),
        ...(meeting !== undefined && { meeting }),
      };
      return { ...state, assignments: [...state.assignments, { ...homework, ...terms }] };
    }
    case 'assignment-set':
      return withAssignment(state, event.assignment, { open: event.open, until: event.until });
    case 'assignment-moved':
      return withAssignment(state, event.assignment, { meeting: event.meeting });
    case 'assignment-dropped':
      return withAssignment(state, event.assignment, { open: false, gone: true });
    case 'attempted': {
      const { assignment, script } = event;
      return evolveAttempts(script ? withAssignment(state, assignment, { script }) : state, event);
    }
    case 'worksheet-begun':
    case 'solved':
      return evolveWorksheets(state, event);
    case 'key-corrected':
      return evolveKeys(state, event);
    case 'posed':
      return { ...state, quizzes: evolveQuizzes(state.quizzes, event) };
    case 'warmed-up':
    case 'solution-shown':
      return withWarmUp(state, evolveWarmUp(currentWarmUp(state), event));
    case 'observed':
    case 'participated':
      return withEvidence(state, event);
    case 'excused':
      return withExcuse(state, event);
    case 'graded-by':
    case 'column-counted':
    case 'upload-set':
    case 'marked':
      return { ...state, marking: evolveMarking(state.marking, event) };
    case 'discussion-opened':
    case 'discussion-advanced':
    case 'discussion-voted':
    case 'discussion-resumed':
    case 'shortlist-shown':
    case 'vote-corrected':
    case 'shot-shown':
      return evolveDiscussions(state, event);
    case 'kept':
      return { ...state, keepDays: event.days };
    case 'stepped': {
      const term = { ...state.term, began: event.afresh ? null : (state.term.began ?? event.at) };
      const { discussions } = event.afresh ? withoutDiscussions(state) : state;
      const closed = event.afresh && state.closed && { closed: undefined };
      return { ...state, ...closed, term, discussions, plan: evolvePlan(state, event) };
    }
    case 'planned':
    case 'slide-shown':
    case 'nights-held':
    case 'recess-set':
    case 'wall-held':
      return { ...state, plan: evolvePlan(state, event) };
  }
}

/** The class after these events, none of which changes the meeting's protocol. */
export function afterEvents(protocol: ClassProtocol, state: ClassState, events: readonly ClassEvent[]): ClassState {
  return events.reduce((now, event) => evolveClass([protocol], now, event), state);
}

/** The events of several decisions, each of which sees the class as the one before has left it. */
export function inTurn(
  protocol: ClassProtocol,
  state: ClassState,
  ...decisions: readonly ((state: ClassState) => readonly ClassEvent[])[]
): readonly ClassEvent[] {
  let now = state;
  return decisions.flatMap((decide) => {
    const events = decide(now);
    now = afterEvents(protocol, now, events);
    return events;
  });
}

/** Students on the seats of removed armies go back to waiting. */
function seatedIn(protocols: Outlined, students: ClassState['students'], room: RoomSettings): ClassState['students'] {
  const { outline } = protocolIn(protocols, room);
  return new Map(
    [...students].map(([student, enrolled]) => {
      const { place } = enrolled;
      const gone =
        place !== null &&
        place.seat !== null &&
        !seatsIn(outline, room, students.values(), place.room).includes(place.seat);
      return [student, gone ? { token: enrolled.token, place: null } : enrolled];
    }),
  );
}

function withAssignment(
  state: ClassState,
  number: number,
  change: Partial<AssignmentTerms & { script: Lesson }>,
): ClassState {
  const assignments = state.assignments.map((one, i) => (i + 1 === number ? { ...one, ...change } : one));
  return { ...state, assignments };
}

function withEvidence(state: ClassState, event: EvidenceEvent): ClassState {
  // A game may end after one of its players was deleted.
  if ([event.who].flat().every((who) => state.deleted.has(who))) return state;
  const isTurnout = event.type === 'participated' && isPlay(event.activity);
  const isCurrent = scopeKey(event.scope) === scopeKey({ meeting: state.meeting });
  return {
    ...state,
    ...(isTurnout && isCurrent && { turnout: [...(state.turnout ?? []), event] }),
    portfolio: isTurnout && !isCounted(state, event) ? state.portfolio : evolvePortfolio(state.portfolio, event),
    marking: { ...state.marking, changes: state.marking.changes + 1 },
  };
}

export function evolvePortfolio(portfolio: Portfolio, event: EvidenceEvent): Portfolio {
  let all = workIn(portfolio, event.scope);
  for (const who of [event.who].flat()) {
    const work = all.get(who) ?? NO_WORK;
    const { evidence, activities } = work;
    if (event.type === 'observed')
      all = withEntry(all, who, { ...work, evidence: firstAttempts(evidence, event.evidence) });
    else {
      const done = event.done || activities[event.activity] === true;
      const miss = event.misses?.[who];
      // The class may pass through a step again. Its longest visit says the most.
      const isLongest = miss !== undefined && miss.seconds >= (work.misses?.[event.activity]?.seconds ?? 0);
      const misses = isLongest && { misses: { ...work.misses, [event.activity]: miss } };
      all = withEntry(all, who, { ...work, ...misses, activities: { ...activities, [event.activity]: done } });
    }
  }
  return withEntry(portfolio, scopeKey(event.scope), all);
}

function withExcuse(state: ClassState, { meeting, who, activity, on, mark }: Excused): ClassState {
  const { portfolio, marking, term } = state;
  const everyone = workIn(portfolio, { meeting });
  const work = everyone.get(who) ?? NO_WORK;
  const excused = withEntry(everyone, who, { ...work, excused: { ...work.excused, [activity]: on } });
  const ended = term.ended.map((one, i) => {
    const before = one.marks[who];
    if (i + 1 !== meeting || before === undefined) return one;
    const rest = { ...before };
    delete rest.allExcused;
    return { ...one, marks: { ...one.marks, [who]: { ...rest, ...mark } } };
  });
  return {
    ...state,
    portfolio: withEntry(portfolio, scopeKey({ meeting }), excused),
    term: { ...term, ended },
    marking: { ...marking, changes: marking.changes + 1 },
  };
}

export function evolveQuizzes(quizzes: Quizzes, event: QuizEvent): Quizzes {
  const posed = 'own' in event ? { own: event.own } : { concept: event.concept, seed: event.seed };
  return withEntry(quizzes, event.quiz, [...(quizzes.get(event.quiz) ?? []), posed]);
}

function withWarmUp(state: ClassState, warmUp: WarmUp): ClassState {
  const puzzle = namedPuzzle(state.plan);
  if (puzzle === undefined) return { ...state, warmUp };
  return { ...state, namedWarmUps: new Map(state.namedWarmUps).set(puzzle, warmUp) };
}

export function evolveWarmUp({ solutions, shown }: WarmUp, event: WarmUpEvent): WarmUp {
  if (event.type === 'warmed-up') return { solutions: withEntry(solutions, event.student, event.moves), shown };
  const { student, attempt = null } = event;
  return { solutions, shown: student === null ? attempt : { student, moves: solutions.get(student) ?? [] } };
}
