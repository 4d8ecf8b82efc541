/** The caller on one socket. It rate-limits and dispatches requests, and tracks the entered rooms and class. */
import * as v from 'valibot';
import { DamagedStream } from '#shared/host/base/store.ts';
import { INSTRUCTOR, type ClassSubscriber, type ClassViewerId } from '#shared/host/class/base/presence.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { RawJson } from '#shared/host/base/json-text.ts';
import { sendResult, type HandlerReply, type Result } from '#shared/host/requests/result.ts';
import { EnteredRooms, type SubscribingClient } from '#shared/host/requests/entered-rooms.ts';
import type { Member } from '#shared/engine/room/events.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { FIRST_FAULT, type RequestName, type Requests, type RequestSchemas } from '#shared/wire/schemas.ts';
import type { LastViews } from '#shared/wire/view-patches.ts';
import { NewerStream } from '#shared/host/base/log-version.ts';
import type { SocketDeps } from './deps.ts';
import { GuessAndOpenLimits } from '../limits/guess-and-open-limits.ts';
import { RequestQueue } from '../limits/request-queue.ts';
import { Outlet, type Socket } from './outlet.ts';
import { classSubscriber, RoomSocket } from './subscriber.ts';
import { takeTokens, type TokenBucket } from '#shared/host/base/token-bucket.ts';
import type { DeputyHost } from '#shared/host/room/room-view.ts';
import type { Authorship } from '#shared/class/people/team.ts';
import type { TeacherId } from '#shared/class/base/people.ts';
import type { DesignChecks } from '../judge/design-checks.ts';
import type { Peer } from '../system/client-address.ts';
import { checkAccess } from './access.ts';

/** Rate limit costs. A request costs more if it may read a whole game, or all names of a class. */
const COSTS: Readonly<Record<string, number>> = {
  attend: 4,
  claim: 4,
  signIn: 4,
  setPin: 4,
  unclear: 10,
  beginSignIn: 10,
  finishSignIn: 10,
  accountClasses: 10,
  beginLaunch: 10,
  finishLaunch: 10,
  enterCourse: 4,
  courseRoster: 40,
  previewGrades: 40,
  sendGrades: 40,
  ownTerm: 10,
  enter: 4,
  record: 10,
  ending: 10,
  debrief: 10,
  session: 10,
  material: 10,
  deleteSession: 10,
};

/** Requests that can write a lot. They count against the write quota of the address. */
const WRITES: ReadonlySet<RequestName> = new Set(['act', 'arrange', 'teach', 'study', 'roster', 'reason'] as const);

/** Multiplies an instructor's rate limit. An instructor enters all rooms of a class at once, and acts in all. */
const INSTRUCTOR_FACTOR = 10;

/** Longer than the path of any field. An unknown key, which a refusal repeats, may have any length. */
const LONGEST_FIELD_PATH = 160;

type Acknowledge = (answer: HandlerReply<RequestName>) => void;

/**
 * The compiler checks that each request has a handler, with the right payload and response. Commands are decided in
 * arrival order, so their handlers return no promise and await nothing.
 */
export type Handlers = {
  readonly [Name in RequestName]: (caller: Caller, payload: Requests[Name]) => Result<Name> | Promise<Result<Name>>;
};

/** The requests that a server knows. Each is validated, then checked for access, and then handled. */
export interface Api {
  readonly schemas: RequestSchemas;
  readonly handlers: Handlers;
}

export interface CallerDeps extends SocketDeps, Api {
  readonly designs: DesignChecks;
}

export interface EnteredClass {
  readonly classroom: Classroom;
  readonly subscriber: ClassSubscriber;
}

export class Caller implements SubscribingClient {
  readonly deps: CallerDeps;
  readonly throttle: GuessAndOpenLimits;
  readonly entered: EnteredRooms;
  readonly outlet: Outlet;
  /** Null unless the client has asked for patches. */
  lastViews: LastViews | null = null;
  readonly #socket: Socket;
  readonly #bucket: TokenBucket;
  readonly #writes: TokenBucket;
  readonly #queue: RequestQueue;
  #class: EnteredClass | null = null;
  #hasTaught = false;

  constructor(socket: Socket, deps: CallerDeps) {
    this.deps = deps;
    this.throttle = new GuessAndOpenLimits(deps.clientOf(socket.handshake), socket, deps);
    this.entered = new EnteredRooms(this, deps.limits.roomsPerSocket);
    // An instructor gets a larger buffer: a term's gradebook can exceed all that a player is ever sent.
    this.outlet = new Outlet(socket, deps.clock, () => deps.limits.waitingBytes * this.#limitFactor);
    this.#socket = socket;
    this.#bucket = { tokens: deps.limits.requestsAtOnce, at: deps.clock.now(), refusedInARow: 0 };
    this.#writes = deps.rateLimits.writes.newBucket();
    this.#queue = new RequestQueue(this.throttle.address, deps);
    // One listener handles all events. So unknown requests are refused too, and no payload skips validation.
    socket.onAny((name: unknown, ...args: unknown[]) => {
      this.#receive(name, args);
    });
    deps.metrics.sockets.inc();
    socket.on('disconnect', () => {
      deps.metrics.sockets.dec();
      this.#queue.close();
      this.throttle.uses(null);
      this.entered.leaveAll();
      this.#leaveClass();
    });
  }

  get connected(): boolean {
    return this.#socket.connected;
  }

  get peer(): Peer {
    return this.#socket.handshake;
  }

  /** Whether this is a program such as `play`. Like a page it names its `home`, but it is no browser. */
  get isProgram(): boolean {
    const { headers, query } = this.#socket.handshake;
    return 'home' in query && headers['user-agent']?.startsWith('Mozilla/') !== true;
  }

  get isIdle(): boolean {
    return this.entered.none && this.#class === null;
  }

  /** Null if the socket has entered no class, which is common. */
  get class(): EnteredClass | null {
    return this.#class;
  }

  /** Tests whether this socket teaches a student. Read it before any `await`, because the socket can change classes. */
  get sees(): (student: string) => boolean {
    const entry = this.#class;
    return (student) => {
      const teacher = entry?.classroom.team.find(entry.subscriber.teacher) ?? null;
      return teacher !== null && entry?.classroom.access.sees(teacher, student) === true;
    };
  }

  /** Signs a change that this socket's teacher makes now. Read this before any `await` too. */
  get author(): Authorship {
    const entry = this.#class;
    if (entry?.subscriber.teacher === undefined) throw new Error('only a teacher can be the author of a change');
    return { by: entry.subscriber.teacher, at: entry.classroom.now() };
  }

  /** The hash of the token with which this socket has entered its class. Read this before any `await` too. */
  get token(): string {
    if (this.#class === null) throw new Error('this socket has entered no class');
    return this.#class.subscriber.token;
  }

  subscribe(code: string, member: Member, deputy?: DeputyHost): RoomSocket {
    if (this.#class === null) this.throttle.uses(code);
    return new RoomSocket(this.#socket, code, member, this, deputy);
  }

  enterClass(classroom: Classroom, who: ClassViewerId, token: string, teacher?: TeacherId): ClassSubscriber {
    const { requestsAtOnce } = this.deps.limits;
    this.#leaveClass();
    const subscriber = classSubscriber(this.#socket, { who, teacher, token }, this, () => {
      if (this.#class?.subscriber === subscriber) this.#class = null;
    });
    this.#class = { classroom, subscriber };
    this.throttle.uses(classroom.code);
    classroom.presence.enter(subscriber);
    // Fills the bucket, because the instructor is about to enter many rooms.
    if (who === INSTRUCTOR && !this.#hasTaught) this.#bucket.tokens = requestsAtOnce * INSTRUCTOR_FACTOR;
    this.#hasTaught ||= who === INSTRUCTOR;
    return subscriber;
  }

  #leaveClass(): void {
    this.#class?.classroom.presence.leave(this.#class.subscriber);
    this.#class = null;
  }

  #receive(name: unknown, args: readonly unknown[]): void {
    const last = args.at(-1);
    const acknowledge = typeof last === 'function' ? (last as Acknowledge) : null;
    const request = String(name).slice(0, 40);
    if (!this.#takeTokens(COSTS[request] ?? 1)) {
      if (this.#bucket.refusedInARow > this.deps.limits.hastyRequests) this.#socket.disconnect(true);
      else this.#answer(request, acknowledge, refused('too-fast', { seconds: 1 }));
    } else if (!isRequest(this.deps.schemas, name))
      this.#answer(request, acknowledge, refused('unknown-request', { request }));
    else if (acknowledge === null) this.#answer(request, null, refused('no-answer', { request }));
    else if (!this.#queue.add(name, args, this.#limitFactor, () => this.#serve(name, args, acknowledge))) {
      // A malformed request must not be told to try again.
      const parsed = this.#parse(name, args);
      this.#answer(name, acknowledge, parsed.ok ? refused('too-fast', { seconds: 1 }) : parsed);
    }
  }

  get #limitFactor(): number {
    return this.#class?.subscriber.who === INSTRUCTOR ? INSTRUCTOR_FACTOR : 1;
  }

  /** Handles a request and charges the write quota: the growth of a room's log, or the size of a class's request. */
  #write<Name extends RequestName>(name: Name, payload: Requests[Name], respond: Acknowledge): void {
    const bucket = this.deps.rateLimits.writes.bucketFor(this.throttle.address, this.#writes, this.#limitFactor);
    if (bucket === null) {
      respond(refused('too-fast', { seconds: 1 }));
      return;
    }
    const isForRoom = name === 'act' || name === 'arrange';
    const room = isForRoom ? this.entered.in((payload as Requests['act' | 'arrange']).room)?.room : undefined;
    if (
      this.deps.disk.isFull &&
      room?.state.class === null &&
      !isClosingCommand(payload as Requests['act' | 'arrange'])
    ) {
      respond(refused('storage-full'));
      return;
    }
    const before = room?.gathered ?? 0;
    this.#handle(name, payload, respond);
    bucket.tokens -= room === undefined ? JSON.stringify(payload).length : room.gathered - before;
  }

  #takeTokens(cost: number): boolean {
    const { limits, clock } = this.deps;
    const factor = this.#limitFactor;
    const { requestsPerSecond, requestsAtOnce } = limits;
    return takeTokens(this.#bucket, cost, clock.now(), requestsPerSecond * factor, requestsAtOnce * factor);
  }

  #parse<Name extends RequestName>(
    name: Name,
    args: readonly unknown[],
  ): { readonly ok: true; readonly payload: Requests[Name] } | Refused {
    const schema: v.GenericSchema<unknown, Requests[Name]> = this.deps.schemas[name];
    const parsed = v.safeParse(schema, args[0], FIRST_FAULT);
    if (parsed.success && args.length === 2) return { ok: true, payload: parsed.output };
    const at = parsed.issues ? (v.getDotPath(parsed.issues[0]) ?? '') : '';
    return refused('bad-request', { request: name, at: at.slice(0, LONGEST_FIELD_PATH) });
  }

  #serve<Name extends RequestName>(name: Name, args: readonly unknown[], acknowledge: Acknowledge): void {
    const parsed = this.#parse(name, args);
    if (!parsed.ok) return this.#answer(name, acknowledge, parsed);
    const { payload } = parsed;
    const respond = this.#answer.bind(this, name, acknowledge);
    // A bug that one request triggers must not crash the server.
    try {
      if (WRITES.has(name)) this.#write(name, payload, respond);
      else this.#handle(name, payload, respond);
    } catch (error) {
      this.#fail(name, payload, respond, error);
    }
  }

  #handle<Name extends RequestName>(name: Name, payload: Requests[Name], respond: Acknowledge): void {
    const result = checkAccess(name, payload, this.#class) ?? this.deps.handlers[name](this, payload);
    const serving =
      result instanceof Promise ? result.then((late) => sendResult(late, respond)) : sendResult(result, respond);
    serving?.catch((error: unknown) => {
      this.#fail(name, payload, respond, error);
    });
  }

  #fail(name: RequestName, payload: object, respond: Acknowledge, error: unknown): void {
    if (error instanceof DamagedStream) respond(refused('damaged'));
    else if (error instanceof NewerStream) {
      void refuseNewerLogs(String(this.#socket.handshake.query['home']), payload, this.deps).then(() => {
        respond(refused('moved'));
        this.#socket.conn.close();
      });
    } else {
      this.deps.log.error({ error, request: name }, 'request failed');
      respond(refused('store-down'));
    }
  }

  #answer(request: string, acknowledge: Acknowledge | null, answer: HandlerReply<RequestName>): void {
    const refusal = answer instanceof RawJson || answer.ok ? null : answer;
    if (refusal !== null) this.deps.metrics.refusals.add(refusal.code);
    if (acknowledge !== null) this.outlet.respond(request, acknowledge, answer);
    else if (refusal !== null) this.outlet.send('refused', { request, code: refusal.code, params: refusal.params });
  }
}

function isRequest(schemas: RequestSchemas, name: unknown): name is RequestName {
  return typeof name === 'string' && Object.hasOwn(schemas, name);
}

/** Even when the disk budget is spent, people can end their game, get its record and leave. */
function isClosingCommand({ command }: Requests['act' | 'arrange']): boolean {
  return command.type === 'end' || command.type === 'release' || command.type === 'leave';
}

const MAX_HOMES = 10_000;

/**
 * Refuses further connections for a home whose logs a newer server version wrote, so the load balancer tries another
 * server. A client can name any `home`, so the log that the request hit must belong to that home.
 */
async function refuseNewerLogs(home: string, request: object, { classes, elsewhere }: SocketDeps): Promise<void> {
  const code = 'code' in request ? String(request.code) : null;
  if (code !== home && !(await isNewerClass(home, code, classes))) return;
  if (elsewhere.size >= MAX_HOMES) elsewhere.clear();
  elsewhere.add(home);
}

/** Whether the class's own log is newer, or the class owns the room with the newer log. */
async function isNewerClass(home: string, room: string | null, classes: SocketDeps['classes']): Promise<boolean> {
  try {
    const state = (await classes.find(home))?.state;
    return state !== undefined && room !== null && (state.rooms.includes(room) || state.attempts.has(room));
  } catch (error) {
    return error instanceof NewerStream;
  }
}
