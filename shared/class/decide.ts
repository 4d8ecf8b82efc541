/** decideClass: a command becomes events of the class's log, or a refusal code. Pure. */
import { lessonWith } from '../lessons/built-in.ts';
import { seatsOf } from '../game/seats.ts';
import type { ClassCommand, InternalClassCommand, ClassRefusal, StudentCommand } from './commands.ts';
import type { ClassEvent, Moment, SeatPlace, Student, GroundTruth } from './events.ts';
import { againstAttempt, assignmentIn, attemptWith, MOST_ASSIGNMENTS, type Homework } from './assignments.ts';
import { decideDiscussion, decideVote, opening, type Subject } from './discussion.ts';
import { gradeGuess } from './grade-guess.ts';
import { decideMarking, scopeOfRoom } from './marking.ts';
import { decideNextMission, isOnMissions, latecomerPlace } from './missions.ts';
import { endMeeting, everyStudent, isStudent } from './meetings.ts';
import { newRooms, nextSeats, spread, type Board } from './seating.ts';
import { SLIDES } from './plan.ts';
import { commandsFor } from './plan-step-commands.ts';
import { decideHandIn, decideSheets, sheetKey } from './progress-sheets.ts';
import { closeTicket, decideQuiz, quizAtStep } from './quiz.ts';
import { askThatIsOn, evolveClass, findGame, studentWith, type ClassState } from './state.ts';
import { closeWarmUp, decideShowSolution, decideWarmUp } from './warm-up.ts';
import { decideBeginWorksheet } from './worksheets.ts';

export type ClassDecision =
  | { readonly ok: true; readonly events: readonly ClassEvent[] }
  | { readonly ok: false; readonly code: ClassRefusal };

const done = (...events: ClassEvent[]): ClassDecision => ({ ok: true, events });
const refuse = (code: ClassRefusal): ClassDecision => ({ ok: false, code });

/** Each is up to 12 KiB, and the class is held in memory. */
export const MOST_LESSONS = 20;

/** The number of new rooms that a command needs. The caller must supply that many room codes. */
export function newRoomsFor(state: ClassState, command: ClassCommand, context: DecisionContext): number {
  if (command.type === 'step') {
    if (state.plan.at !== command.from) return 0;
    const commands = commandsFor(state, command.to, context.playing.size > 0);
    const seating = commands.findIndex(({ type }) => type === 'seat');
    const [seat] = commands.slice(seating);
    // The class state after the commands that precede the seat command.
    const { now } = carriedOut(state, commands.slice(0, seating), context);
    return seating === -1 || seat === undefined ? 0 : newRoomsFor(now, seat, context);
  }
  if (command.type !== 'seat') return 0;
  return newRooms(toSeat(state, command.all).length, boardsOf(state, command.all), seatingRules(state));
}

/** The context of a decision: the current state of the class's rooms. */
export interface DecisionContext {
  /** The codes of rooms that were opened for this command, `newRoomsFor` of them. */
  readonly fresh: readonly string[];
  /** Rooms where a game is on. */
  readonly playing: ReadonlySet<string>;
  /** The ground truth of each of these rooms. It is costly, so it is computed on demand. */
  readonly truths: Readonly<Record<string, () => GroundTruth>>;
  /** The current position of each of these games. */
  readonly moments: Readonly<Record<string, Moment>>;
  /** The subject of the next discussion, for a command that opens one. */
  readonly subject?: Subject;
  /** Milliseconds since 1970. */
  readonly now: number;
}

export function decideClass(state: ClassState, command: ClassCommand, context: DecisionContext): ClassDecision {
  const { playing } = context;
  switch (command.type) {
    case 'settle':
      return playing.size > 0 ? refuse('game-on') : done({ type: 'settled', settings: command.settings });
    case 'next-meeting':
      return nextMeeting(state, command.from);
    case 'lock':
      return done(...(state.locked === command.on ? [] : [{ type: 'locked', on: command.on } as const]));
    case 'keep':
      return done(...(state.keepDays === command.days ? [] : [{ type: 'kept', days: command.days } as const]));
    case 'seat':
      return seat(state, command.all, context);
    case 'move':
      return move(state, command.student, command.place);
    case 'swap':
      return swap(state, command.students);
    case 'remove':
      return isStudent(state, command.student) ? done(...leaving(state, command.student)) : refuse('unknown-student');
    case 'close':
      if (playing.has(command.room)) return refuse('game-on');
      return state.rooms.includes(command.room)
        ? done({ type: 'unroomed', room: command.room })
        : refuse('not-in-class');
    case 'next-round':
      return playing.size > 0 ? refuse('game-on') : nextRound(state, command.rotate);
    case 'freeze':
      return freeze(state, command.rooms, context);
    case 'grade-by':
      return done(...decideMarking(state.marking, command));
    case 'keep-lesson': {
      const { lesson } = command;
      const full = state.lessons.size >= MOST_LESSONS && !state.lessons.has(lesson.id);
      return full ? refuse('too-many-lessons') : done({ type: 'lesson-kept', lesson });
    }
    case 'drop-lesson':
      return done(
        ...(state.lessons.has(command.lesson) ? [{ type: 'lesson-dropped', lesson: command.lesson } as const] : []),
      );
    case 'assign':
      return assign(state, command);
    case 'set-assignment': {
      const { assignment: number, open, until } = command;
      const assignment = assignmentIn(state, number);
      if (assignment === null) return refuse('unknown-assignment');
      if (assignment.open === open && assignment.until === until) return done();
      return done({ type: 'assignment-set', assignment: number, open, until });
    }
    case 'drop-assignment': {
      const { assignment } = command;
      return done(
        ...(assignmentIn(state, assignment) === null ? [] : [{ type: 'assignment-dropped', assignment } as const]),
      );
    }
    case 'show-solution':
      return decideShowSolution(state, command);
    case 'collect':
    case 'drop-sheets':
      return done(...decideSheets(state.sheets, command));
    case 'discuss':
    case 'advance-discussion':
      return decideDiscussion(state, command, context.subject);
    case 'show':
      return show(state, context);
    case 'thaw':
      return thaw(state, context);
    case 'plan':
      return state.plan.at < command.steps.length
        ? done({ type: 'planned', steps: command.steps })
        : refuse('unknown-step');
    case 'step': {
      // A duplicate request (a double press, or two pages at once) takes only one step.
      if (state.plan.at !== command.from) return done();
      return command.to in state.plan.steps ? takeStep(state, command.to, context) : refuse('unknown-step');
    }
    case 'slide': {
      const { steps, at, slide } = state.plan;
      if (steps[at]?.kind !== 'brief' || !(command.slide in SLIDES)) return refuse('unknown-step');
      return slide === command.slide ? done() : done({ type: 'slide-shown', slide: command.slide });
    }
    case 'hold-wall':
      return done(...(state.plan.held === command.scene ? [] : [{ type: 'wall-held', scene: command.scene } as const]));
  }
}

export function decideStudent(state: ClassState, command: StudentCommand, by: Student): ClassDecision {
  const enrolled = state.students.get(by);
  if (!enrolled) return refuse('unknown-student');
  if (command.type === 'leave') return done(...leaving(state, by));
  if (command.type === 'pose' || command.type === 'pick') return decideQuiz(state, quizAtStep(state, by), command);
  if (command.type === 'solve') return decideWarmUp(state, command, by);
  if (command.type === 'vote') return decideVote(state, command, by);
  if (command.type === 'hand-in')
    return done(...decideHandIn(state.sheets, command, by, sheetKey(state.code, enrolled.token)));
  const ask = askThatIsOn(state);
  // Once time goes on, more can be known than was asked for.
  if (ask === null || ask.closed) return refuse('not-frozen');
  const { place } = enrolled;
  const truth = ask.truths[place?.room ?? ''];
  if (place === null || truth === undefined) return refuse('not-asked');
  const { guess } = command;
  if (JSON.stringify(ask.guesses.get(by)?.guess) === JSON.stringify(guess)) return done();
  return done({ type: 'guessed', ask: ask.number, student: by, guess, grades: gradeGuess(guess, truth, place.seat) });
}

/** `mostStudents` is a limit of the server. */
export function decideClassInternal(
  state: ClassState,
  command: InternalClassCommand,
  mostStudents: number,
): ClassDecision {
  switch (command.type) {
    case 'open': {
      const { code, link, passphrase, settings, plan } = command;
      const opened: ClassEvent = { type: 'opened', code, link, passphrase, settings };
      return plan === undefined ? done(opened) : done(opened, { type: 'planned', steps: plan });
    }
    case 'relink':
      return done({ type: 'relinked', link: command.link });
    case 'arrive':
      if (state.locked) return refuse('class-locked');
      if (state.students.size + state.absent.size >= mostStudents) return refuse('class-full');
      return arrive(state, command.token);
    case 'return': {
      const token = state.absent.get(command.student);
      return token === undefined ? done() : arrive(state, token, command.student);
    }
    case 'went-home':
    case 'legacy-graded':
    case 'passphrase-set':
    case 'visited':
      return done(command);
    case 'rekey':
      return rekey(state, command.student, command.token);
    case 'mark':
      return done(...decideMarking(state.marking, command));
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
      return done(...decideNextMission(state, command));
    case 'play':
      if (state.played.some(({ session }) => session === command.session)) return done();
      return state.rooms.includes(command.room) || state.attempts.has(command.room)
        ? done({ ...command, type: 'played', scope: scopeOfRoom(state, command.room) })
        : refuse('not-in-class');
    case 'attempt': {
      // A retry after a lost response refers to the same attempt.
      if (attemptWith(state, command.token) !== null) return done();
      const reason = againstAttempt(state, command);
      return reason === null ? done({ ...command, type: 'attempted' }) : refuse(reason);
    }
    case 'begin-worksheet':
      return decideBeginWorksheet(state, command);
    case 'reveal': {
      const ask = state.asks.at(-1);
      const isDue = ask?.closed === true && !ask.shown;
      return done(...(isDue ? [{ type: 'shown', ask: state.asks.length } as const] : []));
    }
    case 'score': {
      const { room, result } = command;
      const attempt = state.attempts.get(room);
      // A result is final once it says whether the player acted.
      const isOpen = attempt !== undefined && attempt.result?.acted === undefined;
      return done(...(isOpen ? [{ type: 'scored', room, result } as const] : []));
    }
  }
}

/** A student who arrives during a play step takes a bot's seat. Only the instructor opens another room. */
function arrive(state: ClassState, token: string, student = `s${state.arrived + 1}`): ClassDecision {
  const arrived: ClassEvent = { type: 'arrived', student, token };
  const beside = isOnMissions(state) ? latecomerPlace(state) : null;
  if (beside !== null) return done(arrived, { type: 'placed', student, place: beside });
  if (state.plan.steps[state.plan.at]?.kind !== 'play' || askThatIsOn(state) !== null) return done(arrived);
  const boards = boardsOf(state, false).filter(({ free }) => free.length > 0);
  const place = boards.length === 0 ? undefined : spread([student], boards, seatingRules(state)).get(student);
  return place === undefined ? done(arrived) : done(arrived, { type: 'placed', student, place });
}

function nextMeeting(state: ClassState, from: number): ClassDecision {
  if (from !== state.meeting) return done();
  const closing = [...closeWarmUp(state), ...closeTicket(state)];
  return done(...closing, endMeeting(closing.reduce(evolveClass, state)));
}

function takeStep(state: ClassState, to: number, context: DecisionContext): ClassDecision {
  const commands = commandsFor(state, to, context.playing.size > 0);
  const { events, asked } = carriedOut(state, commands, context);
  // If all games are over, nobody can be asked. The class skips to the step after the question.
  const step = state.plan.steps[to]?.kind === 'ask' && !asked && to + 1 in state.plan.steps ? to + 1 : to;
  // Emit only one `stepped` event, even if the commands ended an open question and emitted their own.
  return done(
    ...closeWarmUp(state),
    ...closeTicket(state),
    ...events.filter(({ type }) => type !== 'stepped'),
    { type: 'stepped', step, at: context.now },
    ...opening(context.subject),
  );
}

/** Runs the commands in order. A refused command is skipped, and the others still run. */
function carriedOut(state: ClassState, commands: readonly ClassCommand[], context: DecisionContext) {
  const events: ClassEvent[] = [];
  let now = state;
  for (const command of commands) {
    const decision = decideClass(now, command, context);
    if (!decision.ok) continue;
    events.push(...decision.events);
    now = decision.events.reduce(evolveClass, now);
  }
  return { events, now, asked: events.some(({ type }) => type === 'frozen') };
}

/** Replaces a student's token. Refuses a token that already belongs to another student or to the instructor. */
function rekey(state: ClassState, student: Student, token: string): ClassDecision {
  const current = everyStudent(state).get(student);
  if (current === undefined) return refuse('unknown-student');
  if (current === token) return done();
  if (token === state.link || studentWith(state, token) !== null) return refuse('claim-over');
  return done({ type: 'rekeyed', student, token });
}

function assign(state: ClassState, command: Extract<ClassCommand, { type: 'assign' }>): ClassDecision {
  const homework = 'task' in command ? { task: command.task } : lessonToAssign(state, command.lesson, command.own);
  if (homework === null) return refuse('unknown-lesson');
  const assignment = state.assignments.length + 1;
  const kept = state.assignments.filter(({ gone }) => !gone).length;
  if (kept >= MOST_ASSIGNMENTS) return refuse('too-many-assignments');
  return done({ type: 'assigned', assignment, ...homework, title: command.title, until: command.until });
}

function lessonToAssign({ lessons }: ClassState, id: string, own: boolean): Homework | null {
  const lesson = (own ? lessons.get(id) : lessonWith(id)) ?? null;
  return lesson && { lesson, own };
}

function seatingRules({ settings }: ClassState) {
  return { armies: settings.room.armies, leftovers: settings.leftovers };
}

function toSeat({ students }: ClassState, all: boolean): readonly Student[] {
  return [...students].filter(([, { place }]) => all || place === null).map(([student]) => student);
}

/** The existing rooms with their free seats. Empty if all students are seated again. */
function boardsOf({ rooms, students, settings }: ClassState, all: boolean): readonly Board[] {
  if (all) return [];
  const taken = [...students.values()].flatMap(({ place }) => (place?.role === 'player' ? [place] : []));
  return rooms.map((room) => ({
    room,
    free: seatsOf(settings.room.armies).filter(
      (seat) => !taken.some((place) => place.room === room && place.seat === seat),
    ),
  }));
}

function seat(state: ClassState, all: boolean, { fresh, playing }: DecisionContext): ClassDecision {
  if (askThatIsOn(state)) return refuse('frozen');
  if (all && playing.size > 0) return refuse('game-on');
  const students = toSeat(state, all);
  if (students.length === 0) return refuse('nobody-waits');
  const seats = seatsOf(state.settings.room.armies);
  const boards = [...boardsOf(state, all), ...fresh.map((room): Board => ({ room, free: seats }))];
  if (boards.length === 0) return done();
  const places = spread(students, boards, seatingRules(state));
  return done(
    ...(all ? state.rooms.map((room): ClassEvent => ({ type: 'unroomed', room })) : []),
    ...fresh.map((room): ClassEvent => ({ type: 'roomed', room })),
    ...[...places].map(([student, place]): ClassEvent => ({ type: 'placed', student, place })),
  );
}

/** The reason why the student cannot be moved there, or null. */
function against({ rooms, students, settings }: ClassState, student: Student, place: SeatPlace): ClassRefusal | null {
  if (!rooms.includes(place.room)) return 'not-in-class';
  if (place.seat === null) return againstSeatless(students, student, place);
  if (place.role === 'watcher' || place.role === 'red' || !seatsOf(settings.room.armies).includes(place.seat))
    return 'no-such-seat';
  const others = [...students].filter(([other, { place: theirs }]) => other !== student && isSameSeat(theirs, place));
  const first = others.some(([, { place: theirs }]) => theirs?.role === 'player');
  if (place.role === 'player') return first ? 'place-taken' : null;
  return first ? null : 'nobody-to-pair';
}

function againstSeatless(
  students: ClassState['students'],
  student: Student,
  { role, room }: SeatPlace,
): ClassRefusal | null {
  if (role === 'watcher') return null;
  if (role !== 'red') return 'no-such-seat';
  const taken = [...students].some(
    ([other, { place }]) => other !== student && place?.role === 'red' && place.room === room,
  );
  return taken ? 'place-taken' : null;
}

function isSameSeat(a: SeatPlace | null, b: SeatPlace | null): boolean {
  return a !== null && b !== null && a.room === b.room && a.seat === b.seat && a.seat !== null;
}

function move(state: ClassState, student: Student, place: SeatPlace | null): ClassDecision {
  if (!state.students.has(student)) return refuse('unknown-student');
  const reason = place === null ? null : against(state, student, place);
  if (reason !== null) return refuse(reason);
  return done(...promoted(state, student, place), { type: 'placed', student, place });
}

function swap({ students }: ClassState, [one, other]: readonly [Student, Student]): ClassDecision {
  const [a, b] = [students.get(one), students.get(other)];
  if (!a || !b) return refuse('unknown-student');
  return done({ type: 'placed', student: one, place: b.place }, { type: 'placed', student: other, place: a.place });
}

function leaving(state: ClassState, student: Student): readonly ClassEvent[] {
  return [...promoted(state, student, null), { type: 'left', student }];
}

/** When the player of a pair leaves the seat, the partner becomes the player. */
function promoted({ students }: ClassState, student: Student, to: SeatPlace | null): readonly ClassEvent[] {
  const from = students.get(student)?.place ?? null;
  if (from?.role !== 'player' || isSameSeat(from, to)) return [];
  const second = [...students].find(
    ([other, { place }]) => other !== student && place?.role === 'partner' && isSameSeat(place, from),
  );
  return second ? [{ type: 'placed', student: second[0], place: from }] : [];
}

function nextRound(state: ClassState, rotate: boolean): ClassDecision {
  if (askThatIsOn(state)) return refuse('frozen');
  const { armies } = state.settings.room;
  const places = [...state.students.values()].flatMap(({ place }) => place ?? []);
  const turns = new Map(
    state.rooms.map((room) => {
      const seats = places.flatMap((one) => (one.room === room && one.role === 'player' ? (one.seat ?? []) : []));
      return [room, nextSeats(seats, armies)] as const;
    }),
  );
  const moves = [...state.students].flatMap(([student, { place }]): ClassEvent[] => {
    if (!rotate || place === null || place.seat === null) return [];
    const seat = turns.get(place.room)?.get(place.seat) ?? place.seat;
    return [{ type: 'placed', student, place: { ...place, seat } }];
  });
  return done({ type: 'round', round: state.round + 1 }, ...moves);
}

/** Shows the ground truth if the games are over. Otherwise closes the question, so the last orders can be given. */
function show(state: ClassState, { playing }: DecisionContext): ClassDecision {
  const ask = askThatIsOn(state);
  if (ask === null) return refuse('not-frozen');
  if (ask.rooms.every((room) => !playing.has(room))) return done({ type: 'shown', ask: ask.number });
  return done(...(ask.closed ? [] : [{ type: 'closed', ask: ask.number } as const]));
}

/** Ends the question. If it was still open, the plan returns to the play step before it. */
function thaw(state: ClassState, { now }: DecisionContext): ClassDecision {
  const ask = askThatIsOn(state);
  if (ask === null) return refuse('not-frozen');
  const { steps, at } = state.plan;
  const isBack = !ask.closed && !ask.shown && steps[at]?.kind === 'ask' && steps[at - 1]?.kind === 'play';
  return done(
    { type: 'thawed', ask: ask.number },
    ...(isBack ? [{ type: 'stepped', step: at - 1, at: now } as const] : []),
  );
}

function freeze(state: ClassState, rooms: readonly string[], { truths, moments }: DecisionContext): ClassDecision {
  if (askThatIsOn(state)) return refuse('frozen');
  if (rooms.some((room) => !state.rooms.includes(room))) return refuse('not-in-class');
  const asked = [...new Set(rooms)].flatMap((room) => {
    const truth = truths[room]?.();
    return truth === undefined ? [] : [[room, truth] as const];
  });
  if (asked.length === 0) return refuse('nothing-runs');
  return done({
    type: 'frozen',
    ask: state.asks.length + 1,
    rooms: asked.map(([room]) => room),
    truths: Object.fromEntries(asked),
    moments: Object.fromEntries(
      asked.flatMap(([room]) => {
        const moment = moments[room];
        return moment === undefined ? [] : [[room, moment] as const];
      }),
    ),
  });
}
