/**
 * The client's model of a class: the server's view of it, and the rooms that this member has access to.
 * They all share one connection. Like a room, the class is entered again after every reconnect.
 */
/* eslint-disable svelte/prefer-svelte-reactivity -- The map of rooms is replaced, and never changed. */
import type { ClassCommand } from '#shared/class/whole/types.ts';
import type { StudentCommand } from '#shared/class/meetings/types.ts';
import { votingRoundOf } from '#shared/class/meetings/discussion/open-discussion.ts';
import type { DiscussionStage } from '#shared/class/meetings/discussion/discussion.ts';
import type { ClassView, SittingView, DashboardView } from '#shared/wire/class-view.ts';
import { CLOSED_CODES, refused, type Refused } from '#shared/wire/refusal.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { wasOpenedByUser } from '../../platform/browser/opened-by-user.ts';
import type { RoomProtocols } from '../../replay/library/room-games.ts';
import type { Connection, Requester, ConnectionStatus } from '../../platform/net/connection.svelte.ts';
import { Rejoin } from '../../platform/net/rejoin.ts';
import { Outbox } from '../../platform/net/outbox.svelte.ts';
import type { QueuedCommand } from '../../platform/net/queued-command.ts';
import type { Credential } from '../../platform/net/credentials.ts';
import { noteAccepted, noteRevoked } from '../../accounts/keyring.ts';
import type { Offline, Reply } from '../../platform/net/response.ts';
import { outboxStorage } from '../../platform/net/outbox-storage.ts';
import { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
import { RoomModel, type RoomAccessError } from '../../game/model/room-model.svelte.ts';
import { hasRole, OWNER, type TeamRole } from '#shared/class/people/team.ts';
import { withPageFields } from './page-fields.ts';

type Rooms = ReadonlyMap<string, RoomModel>;

type ClassOrder =
  | { readonly kind: 'teach'; readonly command: ClassCommand }
  | { readonly kind: 'study'; readonly command: StudentCommand };

/** For this long after a student arrives, a reconnect re-enters them in that meeting if the roll call has missed them. */
const ARRIVAL_MS = 3_600_000;

const LATE_NOTICE_MS = 5000;

/** Commands after which students can earn marks, and expected students can therefore count as absent. */
const BEGINS_WORK: readonly ClassCommand['type'][] = ['go', 'seat', 'move', 'discuss', 'open-moment'];

/** These commands don't name their step, so one that arrived late would act on the wrong step. */
const WITHIN_STEP: ReadonlySet<ClassCommand['type']> = new Set([
  'slide',
  'hold-wall',
  'hold-nights',
  'show-solution',
  'show-attempt',
  'discuss',
  'show-shortlist',
  'open-moment',
]);

/** The props shared by an instructor's components. `view` may differ from the model's, for example by using roster names. */
export interface DashboardProps {
  readonly model: ClassModel;
  readonly view: DashboardView;
}

export class ClassModel {
  view = $state.raw<ClassView | null>(null);
  /** When `view` arrived, on the `performance.now()` clock. */
  seenAt = $state(0);
  trouble = $state.raw<RoomAccessError | null>(null);
  /** True if the member was `removed` here because the instructor has signed out their devices. */
  elsewhere = $state(false);
  /** Why the last command or `ask` was refused, until the class moves on. */
  refusal = $state.raw<Refused | Offline | null>(null);
  /** Briefly true after this student's answer arrived too late for its step or round, unless they can vote again now. */
  wasLate = $state(false);
  /** Rooms by code. The instructor has every room of the class. A student has only their own. */
  rooms = $state.raw<Rooms>(new Map());
  /** How often the instructor has asked this student to go on. */
  nudges = $state(0);
  /** Set while a command waits for the instructor to say which section is meeting. Call it to send or drop that command. */
  resume = $state.raw<((sends: boolean) => void) | null>(null);
  readonly debrief: DebriefFollower;
  readonly #protocols: RoomProtocols;
  readonly #connection: Connection;
  readonly #credential: Credential;
  readonly #needsLogs: boolean;
  readonly #outbox: Outbox<ClassOrder>;
  readonly #rejoin: Rejoin<'enterClass'>;
  /** When the user last arrived, and at which meeting. `asked` until the server has answered. */
  #arrival: 'asked' | { readonly meeting: number; readonly at: number } = wasOpenedByUser()
    ? 'asked'
    : { meeting: 0, at: 0 };
  /** True if the pending request to enter counts as attending. */
  #isArriving = false;
  /** The answer to the instructor's latest command. Commands are answered in order. */
  #lastAnswer: Promise<unknown> = Promise.resolve();
  #withdrawal:
    | { readonly refusal: Refused | Offline | null; readonly isDone: (view: DashboardView) => boolean }
    | undefined;

  /** The model takes ownership of the connection. Without `needsLogs`, a room's game is followed only once a card shows it. */
  constructor(protocols: RoomProtocols, connection: Connection, credential: Credential, needsLogs = true) {
    this.#needsLogs = needsLogs;
    this.#protocols = protocols;
    this.#connection = connection;
    this.#credential = credential;
    this.debrief = new DebriefFollower(this.request);
    this.#rejoin = new Rejoin(connection, 'enterClass', {
      payload: () => this.#entry(),
      entered: (answer) => {
        const meeting = answer.class.role === 'student' ? answer.class.marks.meeting : 0;
        if (this.#isArriving) this.#arrival = { meeting, at: Date.now() };
        noteAccepted(credential);
        this.#show(answer.class);
        this.#outbox.open();
        this.debrief.entered(answer.led);
      },
      refused: (refusal) => this.#end(refusal),
    });
    this.#outbox = new Outbox<ClassOrder>(outboxStorage(credential), {
      send: (queued) => this.#send(queued),
      enterAgain: () => this.#enterAgain(),
    });
    connection.listen({
      class: (view) => this.#show(view),
      outOfClass: (reason) => {
        if (reason === 'moved') this.#enterAgain();
        else {
          this.elsewhere = reason === 'elsewhere';
          this.#end('removed');
        }
      },
      nudged: () => (this.nudges += 1),
      led: (frame) => this.debrief.take(frame),
      followers: (frame) => this.debrief.count(frame),
      offline: () => this.#outbox.close(),
      // Only an instructor's view has running timers, so only it needs refreshing after a lag.
      lagged: () => {
        if (this.view?.role === 'instructor') this.#rejoin.refresh();
      },
    });
    if (connection.status.state === 'online') this.#enterAgain();
  }

  get status(): ConnectionStatus {
    return this.#connection.status;
  }

  get isSlow(): boolean {
    return this.#connection.isSlow;
  }

  /** Whether the user has at least this role in the teaching team. The page hides what the server would refuse. */
  may(least: TeamRole): boolean {
    return this.view?.role === 'instructor' && hasRole(this.view.you ?? OWNER, least);
  }

  get pending(): readonly (ClassOrder & QueuedCommand)[] {
    return this.#outbox.waiting;
  }

  /** The option that this student has voted for in this round, while the server has yet to acknowledge it. */
  get pendingVote(): string | undefined {
    const last = this.pending.findLast(({ session }) => session !== null && session === voteIn(this.view))?.command;
    return last?.type === 'vote' ? last.option : undefined;
  }

  get #sitting(): SittingView | undefined {
    return this.view?.role === 'instructor' ? this.view.sittings?.at(-1) : undefined;
  }

  /** True if nobody has said which section is meeting, and this user can. An assistant can't change a sitting that has begun. */
  get needsSitting(): boolean {
    const stage = this.#sitting?.unconfirmed;
    return stage === 'prepared' || (stage === 'begun' && this.may('co-instructor'));
  }

  /** Whether the user must say who is meeting before this command is sent. */
  needsSittingFor(command: ClassCommand): boolean {
    const endsSitting = command.type === 'hold-meeting' || command.type === 'next-meeting';
    const storesMarks = endsSitting && this.#sitting?.unconfirmed === 'begun' && this.#sitting.held;
    return this.needsSitting && (storesMarks || BEGINS_WORK.includes(command.type));
  }

  async askSitting(): Promise<boolean> {
    if (this.resume !== null) return false;
    return new Promise<boolean>((resolve) => (this.resume = resolve)).finally(() => (this.resume = null));
  }

  readonly teach = async (command: ClassCommand): Promise<Refused | null> => {
    if (this.needsSittingFor(command) && !(await this.askSitting())) return refused('unknown-section');
    const step = WITHIN_STEP.has(command.type) ? stepIn(this.view) : null;
    const answer = this.#outbox.add({ kind: 'teach', command: withPageFields(command, this.view) }, step);
    this.#lastAnswer = answer;
    return this.#noting(answer, step !== null);
  };

  /** Clears the last refusal as soon as a view shows that a colleague has already done what was refused. */
  withdrawRefusalIf(isDone: (view: DashboardView) => boolean): void {
    this.#withdrawal = { refusal: this.refusal, isDone };
    this.#withdrawRefusal();
  }

  readonly study = (command: StudentCommand): Promise<Refused | null> =>
    this.#noting(
      this.#outbox.add({ kind: 'study', command }, command.type === 'vote' ? voteIn(this.view) : null),
      command.type !== 'leave',
    );

  readonly request: Requester = (name, request, take) => this.#rejoin.request(name, request, take);

  /** Sends a request whose only answer is success or a refusal, and notes the refusal as a command does. */
  ask<Name extends RequestName>(name: Name, request: Requests[Name]): Promise<Refused | Offline | null> {
    return this.#noting(
      this.request(name, request).then((reply) => (reply.ok ? null : reply)),
      false,
    );
  }

  /** Enters the class again. This also retries a room that refused this member. */
  again(): void {
    this.#enterAgain();
  }

  attend(): void {
    this.#arrival = 'asked';
    this.#rejoin.refresh();
  }

  close(): void {
    this.#rejoin.close();
    this.#outbox.close();
    this.#setRooms(new Map());
    this.#connection.close();
  }

  /** Closes once the instructor's commands are answered, including any that the page sends while it is taken down. */
  closeWhenAnswered(): void {
    queueMicrotask(() => void this.#lastAnswer.then(() => this.close()));
  }

  #withdrawRefusal(): void {
    const { refusal, isDone } = this.#withdrawal ?? {};
    if (refusal === this.refusal && this.view?.role === 'instructor' && isDone?.(this.view)) this.refusal = null;
  }

  /** Awaits a request and records its refusal. With `isOfScreen`, the refusal applies only to this step or round. */
  async #noting<Why extends Refused | Offline>(asked: Promise<Why | null>, isOfScreen: boolean): Promise<Why | null> {
    const screen = screenOf(this.view);
    this.refusal = null;
    const refusal = await asked;
    if (!isOfScreen || screen === screenOf(this.view)) this.refusal = refusal;
    return refusal;
  }

  #send({ id, kind, command, session }: ClassOrder & QueuedCommand): Promise<Reply<'teach' | 'study'>> {
    if (kind === 'teach')
      return this.#connection.request('teach', { id, command, ...(session !== null && { step: session }) });
    const round = session === null ? null : roundIn(session);
    return this.#connection.request(
      'study',
      { id, command: { ...command, ...(round !== null && { round }) } },
      (reply) => {
        if (!reply.ok && CLOSED_CODES.has(reply.code) && command.type !== 'pose' && command.type !== 'skip')
          this.#noteLate();
      },
    );
  }

  #noteLate(): void {
    const stage = this.view?.discussion?.stage;
    this.wasLate = stage === undefined || votingRoundOf(stage) === null;
    setTimeout(() => (this.wasLate = false), LATE_NOTICE_MS);
  }

  /** Builds the `enterClass` request. Only a deliberate action by the student counts as attending, and a reconnect doesn't. */
  #entry(): Requests['enterClass'] {
    const arrival = this.#arrival;
    this.#isArriving = arrival === 'asked';
    if (arrival !== 'asked') {
      const attended = Date.now() - arrival.at < ARRIVAL_MS ? arrival.meeting : 0;
      return { ...this.#credential, ...(this.view?.role !== 'instructor' && { attended }) };
    }
    // Send `sitIn` only if the page's view has already told the student that this is another section's meeting.
    const sitIn = this.view?.role === 'student' && this.view.guestOf !== undefined;
    return { ...this.#credential, ...(sitIn && { sitIn }) };
  }

  #enterAgain(): void {
    this.#outbox.close();
    this.#rejoin.again();
  }

  #end(trouble: RoomAccessError): void {
    if (trouble === 'removed' || ['bad-token', 'unknown-class'].includes(trouble.code)) noteRevoked(this.#credential);
    this.trouble = trouble;
    this.close();
  }

  #show(view: ClassView): void {
    if (screenOf(view) !== screenOf(this.view)) {
      this.refusal = null;
      this.wasLate = false;
    }
    this.view = view;
    this.#withdrawRefusal();
    this.seenAt = performance.now();
    const codes = view.role === 'instructor' ? view.rooms : view.place === null ? [] : [view.place.room];
    this.#setRooms(new Map(codes.map((code) => [code, this.#enterRoom(code)])));
  }

  /** A room that refused or removed this browser is entered again. */
  #enterRoom(code: string): RoomModel {
    const room = this.rooms.get(code);
    if (room?.trouble === null) return room;
    return new RoomModel(
      this.#protocols,
      this.#connection,
      { code, token: this.#credential.token },
      true,
      this.#needsLogs,
    );
  }

  #setRooms(rooms: Rooms): void {
    const before = this.rooms;
    if (before.size === rooms.size && [...before].every(([code, room]) => rooms.get(code) === room)) return;
    this.rooms = rooms;
    for (const [code, room] of before) if (rooms.get(code) !== room) room.close();
  }
}

/** Identifies the round of voting. It keeps a first vote that was delayed from counting as the second. */
function voteIn(view: ClassView | null): string | null {
  const discussion = view?.discussion ?? null;
  return discussion && `${discussion.number} ${discussion.stage}`;
}

const roundIn = (vote: string): ReturnType<typeof votingRoundOf> =>
  votingRoundOf(vote.split(' ')[1] as DiscussionStage);

function stepIn(view: ClassView | null): string | null {
  return view?.role === 'instructor' ? (view.agenda.steps[view.agenda.at]?.id ?? null) : null;
}

/** Changes whenever the class moves this page on to another screen. */
function screenOf(view: ClassView | null): string {
  const step = view?.role === 'student' ? [view.marks.meeting, view.activity] : [view?.meeting, stepIn(view)];
  return JSON.stringify([step, voteIn(view)]);
}
