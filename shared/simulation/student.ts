/**
 * A simulated student. It attends a class over the wire and sees only what a student's page is sent. Rehearsals and the
 * teaching benchmark use it. It has no timers: its owner calls `tick` about once a second.
 */
import { playedIn, type ClassProtocols } from '../class/base/protocol.ts';
import { votingRoundOf } from '../class/meetings/discussion/open-discussion.ts';
import type { QuizCommand } from '../class/base/questions.ts';
import type { QuizView } from '../class/evidence/quiz.ts';
import { answeredLetterId } from '../class/evidence/evidence.ts';
import type { Move } from '../engine/game/commands.ts';
import { isWarnedOf } from '../engine/game/header.ts';
import type { PlayerEvent, RedEvent } from '../engine/game/redact.ts';
import type { PlayerView } from '../engine/game/view.ts';
import { shortestSolution } from '../learning/puzzles/puzzles.ts';
import { messengerKey } from '../engine/game/state.ts';
import { Dice } from '../engine/game/dice.ts';
import type { StuckReport, StudentView } from '../wire/class-view.ts';
import type { RoomView } from '../wire/room-view.ts';
import type { RequestName, Requests } from '../wire/schemas.ts';
import type { Answer, ResponseCallback, LogFrame, ServerToClient } from '../wire/wire.ts';
import { asksForHelp, firstAttemptAt, isOneButton, optionFor, type Habit } from './habits.ts';
import { newStuckReporter } from '../wire/stumbles.ts';
import type { RuleId } from '../engine/game/verdict.ts';

/** Simulated students have nothing to protect, so they share a PIN. */
export const SIMULATED_PIN = '480516';

type On<Name extends keyof ServerToClient> = (event: Name, listener: ServerToClient[Name]) => void;

export interface StudentSocket {
  on: On<'class'> &
    On<'room'> &
    On<'log'> &
    ((event: 'out' | 'outOfClass' | 'disconnect', listener: () => void) => void);
  emit: <Name extends RequestName>(name: Name, request: Requests[Name], answer: ResponseCallback<Name>) => void;
}

export interface StudentOptions {
  readonly code: string;
  readonly token: string;
  readonly name: string;
  readonly habit: Habit;
  readonly seed: string;
  /** The shortest and the longest time for one move or answer, in milliseconds. */
  readonly pace: () => readonly [number, number];
  /** The lines from which the student picks a reason for their second vote. Without any, they give none. */
  readonly reasons?: readonly string[];
  /** Whether the student works on this assignment, by its number. By default, they do all their homework. */
  readonly doesHomework?: (assignment: number) => boolean;
}

/** Something that the page offers. Thinking starts again whenever another task takes its place. */
interface Task {
  readonly kind: 'move' | 'other';
  readonly key: string;
  /** The student has made up their mind, but has to wait for a chance. */
  readonly waits?: boolean;
  readonly run: () => Promise<unknown>;
  /** Runs at each tick of the thinking, with the milliseconds that are left. */
  readonly meanwhile?: (left: number) => Promise<unknown>;
}

/** As a campaign's red army, a student makes this many catches. */
const CATCHES = 3;

const PUZZLE_MOVE_MS = 2000;

/** A student gives up homework that they haven't mastered after this many answers. */
const PATIENCE = 50;

/** The red army's view of a game. */
interface Valley {
  readonly session: string;
  readonly messengers: Map<string, { readonly letter: string; readonly copy: number }>;
  catches: number;
}

export class SimulatedStudent {
  readonly #protocols: ClassProtocols;
  readonly #socket: StudentSocket;
  readonly #options: StudentOptions;
  readonly #dice: Dice;
  #class: StudentView | null = null;
  #room: RoomView | null = null;
  #game: { readonly session: string; readonly view: PlayerView; events: number } | null = null;
  #valley: Valley | null = null;
  /** The student's time minus the game's. */
  #clockOffset = 0;
  #now = 0;
  #task: (Pick<Task, 'kind' | 'key'> & { readonly due: number }) | null = null;
  /** The move that the referee stopped, and that the student now corrects. */
  #stopped: string | null = null;
  /** Reports repeated objections in a game, as the page does. */
  #stumbles: { readonly session: string; readonly note: ReturnType<typeof newStuckReporter> } | null = null;
  /** The last `stuck` report that was sent to the dashboard. */
  #report: Requests['stuck'] = { on: null };
  /** The assignments that the student has opened. Null until the first question of one has been fetched. */
  readonly #homework = new Map<number, QuizView | null>();
  /** The last game in which the student has raided. */
  #raided: string | null = null;
  /** The solution that the student is working towards, and how many of its moves the dashboard knows. */
  #solving: { readonly puzzle: string; readonly moves: readonly string[]; reported: number } | null = null;
  #commands = 0;
  #isBusy = false;

  constructor(protocols: ClassProtocols, socket: StudentSocket, options: StudentOptions) {
    this.#protocols = protocols;
    this.#socket = socket;
    this.#options = options;
    this.#dice = new Dice(options.seed);
    socket.on('class', (view) => (this.#class = view.role === 'student' ? view : null));
    socket.on('room', (room) => this.#seeRoom(room));
    socket.on('log', (frame) => this.#seeLog(frame));
    socket.on('out', () => (this.#room = null));
    socket.on('outOfClass', () => (this.#class = null));
    socket.on('disconnect', () => {
      this.#class = null;
      this.#room = null;
      this.#isBusy = false;
    });
  }

  /** What the student is thinking about. Null if their page offers nothing to do. */
  get doing(): Task['kind'] | null {
    return this.#task?.kind ?? null;
  }

  get isInClass(): boolean {
    return this.#class !== null;
  }

  /** Resolves once this tick's requests are answered. `now` is in milliseconds. */
  async tick(now: number): Promise<void> {
    this.#now = now;
    if (this.#isBusy) return;
    this.#isBusy = true;
    await this.#catchUp();
    const task = this.#options.habit === 'idle' ? null : this.#nextTask();
    if (task === null) this.#task = null;
    else if (task.key !== this.#task?.key) {
      const [least, most] = this.#options.pace();
      this.#task = { kind: task.kind, key: task.key, due: now + least + this.#dice.below(most - least + 1) };
    } else if (now >= this.#task.due && task.waits !== true) {
      await task.run();
      this.#task = { ...this.#task, key: '' };
    } else await task.meanwhile?.(this.#task.due - now);
    this.#isBusy = false;
  }

  /** Enters the class, and the room and game in which the class has seated the student. */
  async #catchUp(): Promise<void> {
    const { code, token, name } = this.#options;
    if (this.#class === null || this.#class.absent) {
      await this.#ask('attend', { code, name, token, newPin: SIMULATED_PIN });
      await this.#ask('enterClass', { code, token }, (answer) => {
        if (answer.ok && answer.class.role === 'student') this.#class = answer.class;
      });
    }
    const room = this.#class?.place?.room;
    if (room === undefined || (this.#room?.code === room && this.#follows(this.#room))) return;
    await this.#ask('enter', { code: room, token, session: null, have: 0 }, (answer) => {
      if (!answer.ok) return;
      this.#seeRoom(answer.room);
      const { game, you } = answer.room;
      this.#game = game &&
        you.seat && {
          session: game.session,
          view: playedIn(this.#protocols, game.header).newView(game.header, you.seat),
          events: 0,
        };
      this.#valley = game && you.role === 'red' ? { session: game.session, messengers: new Map(), catches: 0 } : null;
      if (answer.log !== null) this.#seeLog(answer.log);
    });
  }

  /** Whether the student has the log that goes with their place in this room. */
  #follows({ game, you }: RoomView): boolean {
    if (game === null) return true;
    if (you.role === 'red') return this.#valley?.session === game.session;
    return you.seat === null || (this.#game?.session === game.session && this.#game.view.seat === you.seat);
  }

  #seeRoom(room: RoomView): void {
    this.#room = room;
    this.#clockOffset = this.#now - (room.game?.now ?? 0);
  }

  #seeLog({ session, from, events }: LogFrame): void {
    const game = this.#game;
    const valley = this.#valley;
    if (valley?.session === session) for (const event of events) seeInValley(valley, event as RedEvent);
    if (game?.session !== session) return;
    if (from !== game.events) this.#game = null;
    else
      for (const event of events)
        playedIn(this.#protocols, game.view.header).viewEvent(game.view, event as PlayerEvent);
    game.events += events.length;
  }

  #nextTask(): Task | null {
    if (this.#class === null) return null;
    const { warmUp, discussion, quiz } = this.#class;
    const round = discussion && votingRoundOf(discussion.stage);
    if (discussion !== null && round !== null && discussion[round] === null && !discussion.watching) {
      const { number, question } = discussion;
      // After talking to a neighbour, half of the students get it right.
      const habit = round === 'second' && this.#dice.pick([true, false]) ? 'correct' : this.#options.habit;
      const run = () =>
        this.#study({
          type: 'vote',
          discussion: number,
          option: optionFor(this.#protocols, habit, question, this.#dice),
        });
      return { kind: 'other', key: `vote ${number} ${round}`, run };
    }
    const { reasons = [] } = this.#options;
    if (discussion?.reason === '' && round === 'second' && reasons.length > 0) {
      const run = () => this.#ask('reason', { discussion: discussion.number, text: this.#dice.pick(reasons) });
      return { kind: 'other', key: `reason ${discussion.number}`, run };
    }
    if (warmUp?.moves === null) return this.#puzzle(warmUp.puzzle);
    return (
      this.#move() ??
      this.#ambush() ??
      this.#question(quiz, (command) => this.#study(command)) ??
      this.#ready() ??
      this.#homeworkTask()
    );
  }

  #move(): Task | null {
    const room = this.#room;
    const game = this.#game;
    if (game === null || room?.game?.session !== game.session || room.phase !== 'playing') return null;
    const { view } = game;
    if (view.ended || !room.game.running || this.#class?.place?.role !== 'player') return null;
    const { teaching } = playedIn(this.#protocols, view.header);
    const right = teaching.playing.nextMove(view, this.#now - this.#clockOffset);
    if (right === null) return null;
    const key = `${game.session} ${right.type} ${answeredLetterId(right) ?? view.sent.length}`;
    // With many instances, the most urgent move keeps changing. Use one key, or the thinking time would restart for ever.
    const thought = teaching.splitting ? `${game.session} move` : key;
    return { kind: 'move', key: thought, run: () => this.#attempt(view, right, key) };
  }

  /** The red army makes a few catches in a night of a campaign, and raids one seat in any other game. */
  #ambush(): Task | null {
    const room = this.#room;
    const valley = this.#valley;
    if (valley === null || room?.game?.session !== valley.session) return null;
    if (room.phase !== 'playing' || !room.game.running) return null;
    const { session, messengers, catches } = valley;
    const { campaign } = room.game.header;
    if (campaign !== undefined) {
      if (catches >= Math.min(CATCHES, campaign.catches ?? 0)) return null;
      const run = () => this.#act({ type: 'capture', ...this.#dice.pick([...messengers.values()]) });
      return { kind: 'move', key: `catch ${session} ${catches}`, waits: messengers.size === 0, run };
    }
    const run = (): Promise<unknown> => {
      this.#raided = session;
      return this.#act({ type: 'raid', seat: this.#dice.pick(room.seats).seat });
    };
    return session === this.#raided ? null : { kind: 'move', key: `raid ${session}`, run };
  }

  /** Marks the student ready for the next game, after a pause that stands for watching the dawn. A stubborn one never does. */
  #ready(): Task | null {
    if (this.#options.habit === 'stubborn') return null;
    const room = this.#room;
    const ready = room?.mission?.finished === true ? room.campaign?.ready : room?.series?.ready;
    if (room?.phase !== 'over' || ready?.includes(room.you.member) !== false) return null;
    return { kind: 'other', key: `ready ${room.game?.session}`, run: () => this.#arrange({ type: 'ready', on: true }) };
  }

  /** Like the page, reports help and objections. One warning in four is ignored, where the level allows that. */
  async #attempt(view: PlayerView, right: Move, key: string): Promise<void> {
    const { habit } = this.#options;
    const { playing } = playedIn(this.#protocols, view.header).teaching;
    const level = playing.isGuided?.(view) === true ? 'guided' : view.header.level;
    if (asksForHelp(habit, view)) await this.#arrange({ type: 'helped', re: answeredLetterId(right) });
    const hasLearnt = habit === 'stuck' ? this.#class?.hint !== undefined : this.#stopped === key;
    const command = hasLearnt ? right : firstAttemptAt(this.#protocols, habit, view, right, this.#dice);
    const fault = command === right ? null : playing.warningOn(view, command);
    const objection = fault !== null && isWarnedOf({ ...view.header, level }, fault) ? fault : null;
    const warning = objection === null ? undefined : playing.screenWarning?.(view, command);
    const wasWarned = this.#report.screen !== undefined;
    this.#report = { on: this.#report.on, ...(warning && { screen: { session: view.header.id, warning } }) };
    if (habit === 'stuck') this.#noteObjection(view.header.id, objection);
    if (warning || wasWarned) await this.#ask('stuck', this.#report);
    if (objection !== null) {
      this.#stopped = key;
      await this.#arrange({ type: 'stopped', command });
      if (habit === 'stuck' || level === 'guided' || isOneButton(habit)) return;
      if (habit !== 'stubborn' && this.#dice.below(4) > 0) return;
    }
    if (warning) await this.#ask('stuck', (this.#report = { on: null }));
    await this.#act(command);
  }

  #noteObjection(session: string, rule: RuleId | null): void {
    const tell = (on: StuckReport | null): void => void this.#ask('stuck', (this.#report = { ...this.#report, on }));
    if (this.#stumbles?.session !== session)
      this.#stumbles = { session, note: newStuckReporter(session, () => this.#now - this.#clockOffset, tell) };
    this.#stumbles.note(rule);
  }

  #act(command: Requests['act']['command']): Promise<unknown> {
    return this.#ask('act', { id: this.#newId(), command }, (answer) => {
      if (answer.ok && answer.log !== null) this.#seeLog(answer.log);
    });
  }

  #puzzle(puzzle: string): Task {
    const solving = () => {
      if (this.#solving?.puzzle !== puzzle)
        this.#solving = { puzzle, moves: shortestSolution(this.#protocols, puzzle), reported: 0 };
      return this.#solving;
    };
    const meanwhile = async (left: number): Promise<void> => {
      const work = solving();
      const made = work.moves.length - Math.ceil(left / PUZZLE_MOVE_MS);
      if (made <= work.reported) return;
      work.reported = made;
      await this.#ask('puzzleProgress', { puzzle, moves: work.moves.slice(0, made), lost: false, hinted: false });
    };
    return {
      kind: 'other',
      key: puzzle,
      meanwhile,
      run: () => this.#study({ type: 'solve', puzzle, moves: solving().moves }),
    };
  }

  #question(quiz: QuizView | null, send: (command: QuizCommand) => Promise<unknown>): Task | null {
    if (quiz === null || quiz.answered >= quiz.size) return null;
    const { current, purpose, answered } = quiz;
    // Reading an explanation before the next question takes as long as answering one.
    if (current?.answer !== null)
      return { kind: 'other', key: `${purpose} ${answered}`, run: () => send({ type: 'pose' }) };
    const { id, question } = current;
    const run = () =>
      send({
        type: 'pick',
        question: id,
        option: optionFor(this.#protocols, this.#options.habit, question, this.#dice),
      });
    return { kind: 'other', key: id, run };
  }

  #homeworkTask(): Task | null {
    const { code, token, doesHomework } = this.#options;
    for (const { assignment, ...rest } of this.#class?.homework ?? []) {
      if (!('task' in rest) || rest.task.kind !== 'questions' || doesHomework?.(assignment) === false) continue;
      const send = async (command: QuizCommand): Promise<void> => {
        if (!this.#homework.has(assignment)) await this.#ask('beginWorksheet', { code, assignment, token });
        const answer = await this.#ask('worksheet', { code, assignment, token, command });
        const isWaiting = !answer.ok && answer.code === 'too-fast' && this.#homework.has(assignment);
        const quiz = answer.ok ? answer.worksheet.quiz : null;
        if (!isWaiting) this.#homework.set(assignment, quiz && quiz.answered < PATIENCE ? quiz : null);
      };
      const quiz = this.#homework.get(assignment);
      const task =
        quiz === undefined
          ? ({ kind: 'other', key: `homework ${assignment}`, run: () => send({ type: 'pose' }) } as const)
          : this.#question(quiz, send);
      if (task !== null) return task;
    }
    return null;
  }

  #arrange(command: Requests['arrange']['command']): Promise<unknown> {
    return this.#ask('arrange', { id: this.#newId(), command });
  }

  #study(command: Requests['study']['command']): Promise<unknown> {
    return this.#ask('study', { id: this.#newId(), command });
  }

  /** `take` gets the answer in wire order among the frames. Code that awaits the promise may see a later frame first. */
  #ask<Name extends RequestName>(
    name: Name,
    request: Requests[Name],
    take?: ResponseCallback<Name>,
  ): Promise<Answer<Name>> {
    return new Promise((resolve) => {
      this.#socket.emit(name, request, (answer) => {
        take?.(answer);
        resolve(answer);
      });
    });
  }

  /** The id includes the time, so that a reloaded rehearsal doesn't reuse earlier ids. */
  #newId(): string {
    return `${this.#options.token.slice(0, 12)}-${Math.round(this.#now)}-${(this.#commands += 1)}`;
  }
}

function seeInValley(valley: Valley, event: RedEvent): void {
  if (event.type === 'departed') valley.messengers.set(messengerKey(event), { letter: event.letter, copy: event.copy });
  if (event.type !== 'delivered' && event.type !== 'captured') return;
  valley.messengers.delete(messengerKey(event));
  if (event.byRed) valley.catches += 1;
}
