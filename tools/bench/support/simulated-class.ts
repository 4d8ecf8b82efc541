/** Teaches one class of simulated students on the real server, over loopback sockets and in simulated time. */
import { compareStruggles } from '#shared/class/marks/standings/help-list.ts';
import { hash } from 'node:crypto';
import type { AddressInfo } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { pino } from 'pino';
import { io, type Socket } from 'socket.io-client';
import { isPlayed, isTeachable, type ClassProtocols } from '#shared/class/base/protocol.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { createApplication } from '#server/application.ts';
import { configFrom } from '#server/config.ts';
import { judgeDesignsInThread } from '#server/judge/judge-in-thread.ts';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import { BATTLE_AGENDAS, type StepKind } from '#shared/class/meetings/agenda/agenda.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { conceptOfRule, conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { masterySet } from '#shared/class/homework/task-presets.ts';
import type { Habit } from '#shared/simulation/habits.ts';
import { SimulatedStudent, type StudentOptions, type StudentSocket } from '#shared/simulation/student.ts';
import type { ClassView, DashboardView } from '#shared/wire/class-view.ts';
import type { EvidenceView, MarksView } from '#shared/wire/marks-view.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { WIRE_VERSION, type Answer } from '#shared/wire/wire.ts';
import { fakeClock } from './fake-clock.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import type { Standings } from '#shared/class/evidence/standing.ts';
import { answeredLetterId } from '#shared/class/evidence/evidence.ts';

/** The time that a student takes for a move or an answer, in milliseconds. */
const PACE = [8000, 25_000] as const;
const QUESTIONS_PER_DISCUSSION = 2;
/** Pings run in real time, and none is answered while the students, who share the server's thread, solve a puzzle. */
const PATIENT = JSON.stringify({ pongMs: 60 * 60_000 });

/** One who `leaves` plays correctly, and goes home after three answers in the exit ticket. */
export type Behaviour = Habit | 'leaves';

export interface StudentResult {
  readonly habit: Behaviour;
  /** The mark for the meeting. */
  readonly understanding: number;
  readonly incomplete: boolean;
  /** The mark that the first answers of the homework would earn as one attempt, and how many it took in all. */
  readonly homework: number;
  readonly questions: number;
  /** After the battles: whether their misconception concerned a move of theirs, and whether it led to a wrong one. */
  readonly wasTempted: boolean;
  readonly erred: boolean;
  /** The concepts in which the grid then shows a miss. */
  readonly missed: readonly Concept[];
  readonly standings: Readonly<Record<'afterHour' | 'afterHomework', Standings>>;
  /** The rank in the dashboard's list of who needs help, from 0, as each kind of step ends. -1 if not listed. */
  readonly helpRank: Readonly<Partial<Record<StepKind, number>>>;
  /** The longest stretch of the battles with nothing to do, and the longest with no move to make. */
  readonly idle: { readonly seconds: number; readonly withoutPredictions: number };
}

/** Measures the longest run of seconds for which something holds. */
class Stretch {
  longest = 0;
  #current = 0;

  count(holds: boolean): void {
    this.#current = holds ? this.#current + 1 : 0;
    this.longest = Math.max(this.longest, this.#current);
  }
}

/** The concepts whose rules a student could have broken in a move that they made, and those whose rules they did break. */
interface MoveNotes {
  readonly tempted: Set<Concept>;
  readonly broken: Set<Concept>;
  /** The wrong forms of the move that they are about to make, as JSON. */
  wrong: { readonly concept: Concept; readonly moves: readonly string[] } | null;
}

/** The protocols, which now note the wrong moves that a student considers. */
function noting(notes: MoveNotes): ClassProtocols {
  return ALL_PROTOCOLS.filter(isTeachable).map((protocol) => {
    if (!isPlayed(protocol)) return protocol;
    const { playing } = protocol.teaching;
    const variantsOf: typeof playing.variantsOf = (view, move) => {
      const variants = playing.variantsOf(view, move);
      const tested = protocol.teaching.splitting ? undefined : protocol.teaching.marking.testOf(view, move)?.concept;
      const answered = view.received.get(answeredLetterId(move) ?? '')?.letter.kind;
      const wrong = variants.filter((one) => {
        const rule = playing.warningOn(view, one);
        return rule !== null && conceptOfRule([protocol], rule, answered) === tested;
      });
      notes.wrong = tested === undefined ? null : { concept: tested, moves: wrong.map((one) => JSON.stringify(one)) };
      if (tested !== undefined && wrong.length > 0) notes.tempted.add(tested);
      return variants;
    };
    return { ...protocol, teaching: { ...protocol.teaching, playing: { ...playing, variantsOf } } };
  });
}

async function startServer(seed: string) {
  const clock = fakeClock();
  const dice = new Dice(`${seed} server`);
  const store = memoryStore(clock.now);
  const errors: string[] = [];
  async function listen(port: number) {
    const write = (line: string) => errors.push(line) && process.stderr.write(line);
    const application = createApplication({
      protocols: ALL_PROTOCOLS,
      page: '/nowhere',
      config: configFrom({ HOST: '127.0.0.1', LIMITS: PATIENT }, '/'),
      store,
      judgeDesign: judgeDesignsInThread(),
      judge: (text) => Promise.resolve(judgeGame(PROTOCOLS, text)),
      log: pino({ level: 'error' }, { write }),
      clock,
      wallTime: clock.now,
      chance: () => dice.below(1000) / 1000,
      ids: { seed: () => `${seed} game ${dice.below(1e9)}` },
    });
    await new Promise<void>((resolve) => application.http.listen(port, '127.0.0.1', resolve));
    return application;
  }
  let running = await listen(0);
  const portOf = (): number => (running.http.address() as AddressInfo).port;
  const origin = `http://127.0.0.1:${portOf()}`;
  const sockets: Socket[] = [];
  /** A student whose connection drops would wait for an answer for ever, so the run fails instead. */
  const { promise: dropped, reject: onDrop } = Promise.withResolvers<never>();
  const connect = (): Socket => {
    const socket = io(origin, { auth: { version: WIRE_VERSION }, forceNew: true, transports: ['websocket'] });
    socket.on('disconnect', (reason) => {
      if (reason !== 'io client disconnect') onDrop(new Error(`a connection was dropped: ${reason}`));
    });
    sockets.push(socket);
    return socket;
  };
  const stop = (): Promise<void> => {
    for (const socket of sockets) socket.disconnect();
    return running.close();
  };
  /** Starts a new server on the same store. Everyone who was connected connects again. */
  async function restart(): Promise<void> {
    const port = portOf();
    const connected = sockets.filter(({ active }) => active);
    await stop();
    running = await listen(port);
    for (const socket of connected) socket.connect();
  }
  return { clock, connect, dropped, stop, restart, errors };
}

/** Opens a class with one simulated student for each habit. They arrive once time passes. */
export async function openSimulatedClass(all: readonly Behaviour[], seed: string, minutes: 20 | 50) {
  const { clock, connect, dropped, stop, restart, errors } = await startServer(seed);
  const tokenOf = (who: string): string => hash('sha256', `${seed} ${who}`).slice(0, 32);
  const desk = connect();
  async function ask<Name extends RequestName>(name: Name, request: Requests[Name]) {
    const answer = (await desk.emitWithAck(String(name), request)) as Answer<Name>;
    if (!answer.ok) throw new Error(`${JSON.stringify(request)} was refused: ${answer.code}`);
    return answer as Extract<Answer<Name>, { ok: true }>;
  }
  let commands = 0;
  const teach = (command: Requests['teach']['command']) => ask('teach', { id: `command-${(commands += 1)}`, command });

  const token = tokenOf('instructor');
  const { code } = await ask('openClass', { token, plan: [...BATTLE_AGENDAS[minutes]] });
  const view = async (): Promise<DashboardView> => (await ask('enterClass', { code, token })).class as DashboardView;
  await view();
  const students = new Dice(seed).shuffled(all).map((habit, i) => {
    const name = `Student ${i + 1}`;
    const options: { habit: Habit } & StudentOptions = {
      code,
      name,
      habit: habit === 'leaves' ? 'correct' : habit,
      token: tokenOf(name),
      seed: `${seed} ${name}`,
      pace: () => PACE,
    };
    const socket = connect();
    const notes: MoveNotes = { tempted: new Set(), broken: new Set(), wrong: null };
    socket.onAnyOutgoing((_name: string, request: object) => {
      const { wrong } = notes;
      if (wrong?.moves.some((move) => JSON.stringify(request).includes(move))) notes.broken.add(wrong.concept);
    });
    return {
      notes,
      name,
      habit,
      /** Its `habit` may be changed, as when the student learns. */
      options,
      socket,
      student: new SimulatedStudent(noting(notes), socket as StudentSocket, options),
      idle: new Stretch(),
      moveless: new Stretch(),
    };
  });

  const gone = new Set<(typeof students)[number]>();
  for (const one of students.filter(({ habit }) => habit === 'leaves')) {
    one.socket.on('class', (own: ClassView) => {
      if (own.role === 'student' && own.quiz?.answered === 3) gone.add(one);
    });
  }

  async function pass(seconds: number, isMeasured = false): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      clock.advance(1000);
      // A commit, its frames and their delivery each take a turn of the event loop.
      for (let i = 0; i < 6; i += 1) await turn();
      const ticks = students.filter((one) => !gone.has(one)).map(({ student }) => student.tick(clock.now()));
      await Promise.race([Promise.all(ticks), dropped]);
      for (const { habit, socket } of gone) if (habit === 'leaves') socket.disconnect();
      for (const { student, idle, moveless } of isMeasured ? students : []) {
        idle.count(student.doing === null);
        moveless.count(student.doing !== 'move');
      }
    }
  }

  async function discuss(seconds: number): Promise<void> {
    for (let question = 0; question < QUESTIONS_PER_DISCUSSION; question += 1) {
      await teach({ type: 'discuss', after: (await view()).discussion?.number ?? 0 });
      const discussion = (await view()).discussion?.number ?? 0;
      for (const stage of STAGES) {
        await teach({ type: 'advance-discussion', discussion, stage });
        await pass(seconds / QUESTIONS_PER_DISCUSSION / STAGES.length);
      }
    }
  }

  /** Takes every step of the meeting's plan, and spends its minutes there. */
  async function followPlan(afterStep?: (kind: StepKind) => Promise<void>): Promise<void> {
    for (const [index, { kind, minutes: length }] of (await view()).agenda.steps.entries()) {
      if (index > 0) await teach({ type: 'go', from: index - 1, to: index, tracksRules: true });
      const seconds = 60 * (length ?? 0);
      await (kind === 'discuss' ? discuss(seconds) : pass(seconds, kind === 'battles'));
      await afterStep?.(kind);
    }
  }

  return { ask, teach, view, pass, followPlan, students, gone, stop, restart, errors };
}

export async function teachClass(
  all: readonly Behaviour[],
  seed: string,
  minutes: 20 | 50,
): Promise<readonly StudentResult[]> {
  const { ask, teach, view, pass, followPlan, students, stop } = await openSimulatedClass(all, seed, minutes);
  const nameIn = (marks: MarksView['marks'], names: readonly (readonly [string, string | null])[]) =>
    new Map(names.map(([who, name]) => [name, marks[who]]));

  const helpLists = new Map<StepKind, readonly (string | null)[]>();
  const grid = new Map<string | null, Pick<StudentResult, 'wasTempted' | 'erred' | 'missed'>>();
  await followPlan(async (kind) => {
    // The discussion has ended the last battles, and its votes are left out.
    for (const { student: who, name } of kind === 'discuss' ? (await view()).students : []) {
      const { evidence } = await ask('evidence', { scope: { meeting: 1 }, who });
      const misses = evidence.filter(({ source, outcome }) => source.kind === 'move' && outcome !== 'right');
      const did = (what: 'tempted' | 'broken'): boolean =>
        students.some((one) => one.name === name && one.notes[what].has(one.habit));
      grid.set(name, {
        wasTempted: did('tempted'),
        erred: did('broken'),
        missed: misses.flatMap(({ concept }) => concept ?? []),
      });
    }
    const weak = (await view()).students.flatMap(({ name, struggle }) => (struggle ? [{ name, ...struggle }] : []));
    helpLists.set(
      kind,
      weak.sort(compareStruggles).map(({ name }) => name),
    );
  });
  const meeting = await ask('marks', { scope: { meeting: 1 } });
  const afterHour = nameIn(
    meeting.marks,
    (await view()).students.map(({ student, name }) => [student, name]),
  );
  async function standingsByName(): Promise<ReadonlyMap<string | null, Standings | undefined>> {
    const { standings } = await ask('standings', { scope: { meeting: 1 } });
    return new Map((await view()).students.map(({ record, name }) => [name, standings[record]]));
  }
  const standingsAfterHour = await standingsByName();

  const task = masterySet(conceptsOf(paxos.outline));
  await teach({ type: 'assign', task, title: null, until: null });
  await pass(60);
  while (students.some(({ student, habit }) => habit !== 'leaves' && student.doing !== null)) await pass(60);
  const { worksheets = [] } = await ask('results', { assignment: 1 });
  const answers = new Map<string | null, readonly EvidenceView[]>();
  for (const { person: who, name } of worksheets)
    answers.set(name, (await ask('evidence', { scope: { assignment: 1 }, who })).evidence);
  const standingsAfterHomework = await standingsByName();
  await stop();

  function firstMark(all: readonly EvidenceView[] = []): number {
    const first = task.concepts.flatMap((concept) =>
      all.filter((one) => one.concept === concept).slice(0, task.inARow),
    );
    const right = first.filter(({ outcome }) => outcome === 'right').length;
    return Math.max(0, (100 * (right - (first.length - right) / 3)) / task.count);
  }

  return students.map(({ name, habit, idle, moveless }) => ({
    habit,
    understanding: afterHour.get(name)?.understanding ?? 0,
    incomplete: afterHour.get(name)?.incomplete === true,
    homework: firstMark(answers.get(name)),
    questions: answers.get(name)?.length ?? 0,
    ...(grid.get(name) ?? { wasTempted: false, erred: false, missed: [] }),
    standings: {
      afterHour: standingsAfterHour.get(name) ?? {},
      afterHomework: standingsAfterHomework.get(name) ?? {},
    },
    helpRank: Object.fromEntries([...helpLists].map(([kind, names]) => [kind, names.indexOf(name)])),
    idle: { seconds: idle.longest, withoutPredictions: moveless.longest },
  }));
}
