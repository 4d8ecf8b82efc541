/** A class of simulated students with a dashboard and a projector, on a server process and in real time. */
import { setTimeout as wait } from 'node:timers/promises';
import { io, type Socket } from 'socket.io-client';
import { newToken } from '#server/system/random-ids.ts';
import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { habitOf, REHEARSAL_STUDENTS } from '#shared/simulation/casts.ts';
import { SIMULATED_PIN, SimulatedStudent } from '#shared/simulation/student.ts';
import type { StudentView } from '#shared/wire/class-view.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { RECONNECTION, type Answer, type ResponseCallback } from '#shared/wire/wire.ts';
import type { ServerProcess, StartedCheckout } from './server-process.ts';
import { SimulatedDashboard } from './simulated-dashboard.ts';
import { percentile, rounded } from './speed.ts';

const PACE = [3000, 8000] as const;
/** How often a student looks at their page. */
const TICK_MS = 200;
/** How often the instructor gives a command while the class moves on. */
const PROBE_MS = 1000;
/** A server that only answers pings stays below this. */
const REST = { ms: 1000, cpuMs: 100 };
/** One student in this many mistypes their PIN once. */
const TYPO = { every: 10, pin: '480561' };
const STUCK_MS = 180_000;

type Accepted<Name extends RequestName> = Extract<Answer<Name>, { ok: true }>;

async function until(holds: () => boolean): Promise<void> {
  for (const from = performance.now(); !holds(); await wait(20))
    if (performance.now() - from > STUCK_MS) throw new Error(`The class is stuck, waiting for ${String(holds)}`);
}

async function timed(work: Promise<unknown>): Promise<number> {
  const from = performance.now();
  await work;
  return Math.round(performance.now() - from);
}

/** One page's connection. It comes back by itself after a drop. */
class Page {
  readonly socket: Socket;
  readonly on: Socket['on'];
  unanswered = 0;
  /** Resolves once the page may send requests on its current connection. */
  ready: () => Promise<unknown> = () => until(() => this.socket.connected);
  readonly #hall: FullHall;

  constructor(hall: FullHall, isDashboard = false) {
    this.#hall = hall;
    this.socket = io(`http://127.0.0.1:${isDashboard ? hall.dashboardPort : hall.server.port}`, {
      auth: { version: hall.version },
      forceNew: true,
      transports: ['websocket'],
      ...RECONNECTION,
      // The dashboard of release 0.11.0 asks for compression, and Chromium then compresses every message, however short.
      ...(isDashboard && !hall.isLean && { query: { compress: 1 }, perMessageDeflate: { threshold: 0 } }),
    });
    this.on = this.socket.on.bind(this.socket);
    this.socket.io.on('open', () =>
      this.socket.io.engine.on('message', (text) => (hall.received += Buffer.byteLength(text as string))),
    );
    // The server tells a page that must enter again, and then ends its connection.
    let isMoving = false;
    this.on('outOfClass', (reason) => (isMoving = reason === 'moved'));
    this.on('connect', () => (isMoving = false));
    this.on('disconnect', (reason) => {
      this.unanswered = 0;
      if (reason === 'io client disconnect') return;
      if (!this.socket.active) this.socket.connect();
      if (isMoving) return;
      hall.drops += 1;
      console.error(`… ${isDashboard ? 'a dashboard' : 'a student'} dropped: ${reason}`);
    });
  }

  emit<Name extends RequestName>(name: Name, request: Requests[Name], take: ResponseCallback<Name>): void {
    const from = performance.now();
    this.unanswered += 1;
    this.socket.emit(String(name), request, (answer: Answer<Name>) => {
      this.unanswered -= 1;
      this.#hall.waits.push({ name, ms: performance.now() - from });
      take(answer);
    });
  }

  /** Sends the request again after a drop. */
  async send<Name extends RequestName>(name: Name, request: Requests[Name]): Promise<Answer<Name>> {
    await this.ready();
    const answer = (await this.socket.emitWithAck(String(name), request).catch(() => null)) as Answer<Name> | null;
    return answer ?? this.send(name, request);
  }

  /** Like `send`, but throws if the request is refused. */
  async ask<Name extends RequestName>(name: Name, request: Requests[Name]): Promise<Accepted<Name>> {
    const answer = await this.send(name, request);
    if (!answer.ok) throw new Error(`${name} was refused: ${answer.code}`);
    return answer;
  }
}

const nameOf = (student: number): string => `Student ${student + 1}`;

export class FullHall {
  readonly server: ServerProcess;
  /** The server's wire version. */
  readonly version: number;
  /** Whether the server knows lean pages. */
  readonly isLean: boolean;
  /** Where the dashboard and the projector connect. */
  dashboardPort: number;
  /** How many connections have ended that their pages neither closed nor were told to make again. */
  drops = 0;
  /** The bytes of all the messages that its pages have received. */
  received = 0;
  /** The pages' own requests since the last change of step. */
  readonly waits: { readonly name: RequestName; readonly ms: number }[] = [];
  readonly #pages: Page[] = [];
  readonly #students: { waiting: number; isPlaying: boolean; isAsked: boolean }[] = [];
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #plan: readonly MeetingStep[];
  #code = '';
  readonly #token = newToken();
  #projector!: Page;
  #desk!: { readonly page: Page; readonly dashboard: SimulatedDashboard };
  /** The students' time, which stands still while the class changes its step, so that those figures include no moves. */
  #thought = { ms: 0, since: null as number | null };

  /** `plan` is one that the server's own pages send. */
  constructor({ server, version, isLean }: StartedCheckout, plan: readonly MeetingStep[]) {
    this.isLean = isLean;
    this.dashboardPort = server.port;
    this.#plan = plan;
    this.server = server;
    this.version = version;
  }

  /** How long each move since the last change of step waited for its answer. */
  get moves(): readonly number[] {
    return this.waits.flatMap(({ name, ms }) => (name === 'act' ? ms : []));
  }

  /** Opens the class, and the students join it at an even pace over `seconds`. */
  async join(students: number, seconds: number, hasRoster = false) {
    await this.#open(hasRoster ? students : 0);
    const cpu = this.server.cpu();
    const from = performance.now();
    const took = await Promise.all(
      Array.from({ length: students }, (_, i) =>
        wait((seconds * 1000 * i) / students).then(() => timed(this.#arrive(i))),
      ),
    );
    return {
      students,
      allInSeconds: rounded((performance.now() - from) / 1000),
      medianMs: percentile(took, 0.5),
      slowestMs: percentile(took, 1),
      serverCpuMs: Math.round(this.server.cpu() - cpu),
    };
  }

  /** Like `join`, but lasts until every student's page has counted the whole class. Returns the bytes sent to all pages. */
  async bytesToJoin(students: number, seconds: number): Promise<number> {
    await this.join(students, seconds);
    await until(() => this.#students.every(({ waiting }) => waiting === students));
    return this.received;
  }

  /** The server's CPU time for a class that joins at once, from rest to rest. It includes the views that follow the last answer. */
  async cpuToJoin(students: number, hasRoster: boolean): Promise<number> {
    await this.#open(hasRoster ? students : 0);
    await this.#serverRests();
    const { serverCpuMs } = await this.#measure(async () => {
      await Promise.all(Array.from({ length: students }, (_, i) => this.#arrive(i)));
      await until(() => this.#students.every(({ waiting }) => waiting === students));
      await this.#serverRests();
      return {};
    });
    return serverCpuMs;
  }

  /** Everybody opens the class on a second device at once, and types their name and then their PIN. */
  async comeBack() {
    await this.#serverRests();
    return this.#measure(async () => {
      const from = performance.now();
      const areIn = await Promise.all(this.#students.map((_, i) => this.#comeBack(i)));
      const allInSeconds = rounded((performance.now() - from) / 1000);
      await this.#serverRests();
      return { allInSeconds, keptOut: areIn.filter((isIn) => !isIn).length };
    });
  }

  /** Measures `begin` on a server that has come to rest. */
  async start() {
    await this.#serverRests();
    return this.#measure(() => this.begin());
  }

  /** Lasts until everybody has their first battle. */
  async begin() {
    const nextMs = await timed(this.#teach({ type: 'go', from: 0, to: 1 }));
    await until(() => this.#students.every(({ isPlaying }) => isPlaying));
    return { nextMs };
  }

  play(seconds: number) {
    return this.#measure(async () => {
      await this.#think(wait(1000 * seconds));
      const { moves } = this;
      return { moves: moves.length, medianMoveMs: percentile(moves, 0.5), p95MoveMs: percentile(moves, 0.95) };
    });
  }

  /** Reloads the dashboard and the projector at once, while the students play on. Lasts until both have every room. */
  reload() {
    const pages = (): readonly Page[] => [this.#desk.page, this.#projector];
    const comeBack = async (): Promise<void> => {
      for (const { socket } of pages()) socket.disconnect();
      await this.#openDashboards();
      await until(() => pages().every(({ unanswered }) => unanswered === 0));
    };
    return this.#measure(async () => {
      await this.#think(comeBack());
      return {};
    });
  }

  /** Ends and marks every game, and lasts until the dashboard has the shortlist. */
  discuss() {
    return this.#measure(async () => {
      const nextMs = await timed(this.#teach({ type: 'go', from: 1, to: 2 }));
      const probes: Promise<number>[] = [];
      const probe = (): void => void probes.push(timed(this.#teach({ type: 'hold-wall', scene: null })));
      const probing = setInterval(probe, PROBE_MS);
      probe();
      const shortlistMs = await timed(this.#desk.page.ask('shortlist', {}));
      clearInterval(probing);
      await this.#serverRests();
      return { nextMs, commandMs: percentile(await Promise.all(probes), 1), shortlistMs };
    });
  }

  /** Lasts until everybody has the shortlist's first question. */
  ask() {
    return this.#measure(async () => {
      const nextMs = await timed(this.#teach({ type: 'open-moment' }));
      await this.#teach({ type: 'show-shot', discussion: 1, shot: null });
      await until(() => this.#students.every(({ isAsked }) => isAsked));
      return { nextMs };
    });
  }

  vote() {
    return this.#measure(async () => {
      await this.#think(until(() => this.#desk.dashboard.view.discussion?.voted.first === this.#students.length));
      return {};
    });
  }

  close(): void {
    for (const timer of this.#timers) clearInterval(timer);
    for (const { socket } of this.#pages) socket.disconnect();
  }

  async #measure<Figures>(stage: () => Promise<Figures>) {
    const cpu = this.server.cpu();
    const from = performance.now();
    this.waits.length = 0;
    const figures = await stage();
    await until(() => this.#pages.every(({ unanswered }) => unanswered === 0));
    return {
      seconds: rounded((performance.now() - from) / 1000),
      serverCpuMs: Math.round(this.server.cpu() - cpu),
      slowestMs: Math.round(this.waits.reduce((most, { ms }) => Math.max(most, ms), 0)),
      ...figures,
    };
  }

  /** Node goes on compiling and collecting for a while after the work that caused it. */
  async #serverRests(): Promise<void> {
    for (let cpu = -Infinity; this.server.cpu() - cpu > REST.cpuMs; await wait(REST.ms)) cpu = this.server.cpu();
  }

  async #think(meanwhile: Promise<unknown>): Promise<void> {
    this.#thought.since = performance.now();
    await meanwhile;
    this.#thought = { ms: this.#now(), since: null };
  }

  #now(): number {
    const { ms, since } = this.#thought;
    return since === null ? ms : ms + performance.now() - since;
  }

  /** `listed`: the number of names on the roster, if it is to have one. */
  async #open(listed: number): Promise<void> {
    const opener = new Page(this);
    this.#code = (await opener.ask('openClass', { token: this.#token, plan: [...this.#plan] })).code;
    opener.socket.disconnect();
    await this.#openDashboards();
    if (listed === 0) return;
    const students = Array.from({ length: listed }, (_, i) => ({
      name: nameOf(i),
      id: String(20_270_000 + i),
      email: `student${i}@students.example.edu`,
      username: `student${i}`,
    }));
    await this.#desk.page.ask('roster', { students, only: true });
  }

  #teach(command: Requests['teach']['command']): Promise<unknown> {
    return this.#desk.page.ask('teach', { id: newToken(), command });
  }

  async #openDashboards(): Promise<void> {
    const [desk, projector] = await Promise.all([this.#openDashboard(false), this.#openDashboard(true)]);
    this.#desk = desk;
    this.#projector = projector.page;
  }

  async #openDashboard(isProjector: boolean) {
    const page = new Page(this, true);
    const dashboard = new SimulatedDashboard(
      page,
      { code: this.#code, token: this.#token },
      { isProjector, isLean: this.isLean },
    );
    let isIn = false;
    page.on('connect', () => void dashboard.enter().then(() => (isIn = true)));
    page.on('disconnect', () => (isIn = false));
    page.ready = () => until(() => isIn);
    this.#pages.push(page);
    await page.ready();
    return { page, dashboard };
  }

  async #comeBack(i: number): Promise<boolean> {
    const credential = { code: this.#code, token: newToken() };
    const named = { ...credential, name: nameOf(i) };
    const page = new Page(this);
    this.#pages.push(page);
    await page.ask('look', { code: this.#code });
    await page.send('attend', named);
    if (i % TYPO.every === 0) await page.send('attend', { ...named, pin: TYPO.pin });
    await page.send('attend', { ...named, pin: SIMULATED_PIN });
    const entered = await page.send('enterClass', credential);
    return entered.ok && entered.class.role === 'student' && entered.class.name === named.name;
  }

  async #arrive(i: number): Promise<void> {
    const code = this.#code;
    const name = nameOf(i);
    const token = newToken();
    const page = new Page(this);
    const seen = { waiting: 0, isPlaying: false, isAsked: false };
    this.#pages.push(page);
    await page.ask('look', { code });
    const named = await page.send('attend', { code, name, token });
    if (!named.ok) await page.ask('attend', { code, name, token, newPin: SIMULATED_PIN });
    const habit = habitOf(REHEARSAL_STUDENTS[i % REHEARSAL_STUDENTS.length] ?? { habit: 'correct' }, CONCEPTS);
    const options = { code, name, token, habit, seed: name, pace: () => PACE };
    const student = new SimulatedStudent(PROTOCOLS.filter(isTeachable), page, options);
    const look = (): void => void (page.socket.connected && student.tick(this.#now()));
    page.socket.once('class', () => this.#timers.push(setInterval(look, TICK_MS)));
    page.on('class', ({ waiting, discussion }: StudentView) => {
      seen.waiting = waiting;
      seen.isAsked = discussion !== null;
    });
    const saved = new Set<string>();
    page.on('room', ({ game, record }: RoomView) => {
      seen.isPlaying ||= game !== null;
      // The page saves each game in its library as soon as it may.
      if (game === null || !record || saved.has(game.session)) return;
      saved.add(game.session);
      page.emit('record', { session: game.session }, () => undefined);
    });
    this.#students.push(seen);
    await page.ask('enterClass', { code, token });
  }
}
