/** One class of simulated students, week after week: a 50-minute meeting for each section, and a homework. */
import { hash } from 'node:crypto';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { masterySet } from '#shared/class/homework/task-presets.ts';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import { BATTLE_AGENDAS, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import type { PlayerEvent } from '#shared/engine/game/redact.ts';
import { classStream } from '#shared/host/base/stream-names.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import type { Habit } from '#shared/simulation/habits.ts';
import { SIMULATED_PIN, SimulatedStudent, type StudentSocket } from '#shared/simulation/student.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import { frozenClass, type FrozenClass } from './frozen-class.ts';
import { InProcessServer, type Message } from './in-process-server.ts';
import { photo } from './photo.ts';
import { SimulatedDashboard } from './simulated-dashboard.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { ServerStore } from '#shared/host/base/store.ts';

interface Rhythm {
  /** The clock's step, in milliseconds. */
  readonly step: number;
  /** Each student looks at their page once in this many steps. */
  readonly every: number;
  /** They look at different steps, instead of all at once. */
  readonly isSpread: boolean;
  /** Milliseconds of thought for a move or an answer. With the wait for the next look, it takes about 18 seconds. */
  readonly pace: readonly [number, number];
}

/** `fine` causes about as many views as a real class. `coarse` causes the same log with fewer views, so it is faster. */
const RHYTHMS = {
  fine: { step: 100, every: 10, isSpread: true, pace: [8000, 25_000] },
  coarse: { step: 1000, every: 5, isSpread: false, pace: [2000, 19_000] },
} as const satisfies Record<string, Rhythm>;
/** Half of the students understand, and the others have one misconception each. Nobody is idle. */
const HABITS: readonly Habit[] = CONCEPTS.flatMap((concept) => ['correct', concept] as const);
/** Each meeting has new pictures, one on each slide. They take their minutes from the briefing. */
const SLIDES = { pictures: 10, minutes: 3 };
const QUESTIONS_PER_DISCUSSION = 2;
/** Every fifth homework is a lesson, which opens a room for each student. */
const LESSON = { every: 5, id: 'one-officer', role: 'P1' } as const;
const DAY_MS = 24 * 60 * 60_000;
/** Work that isn't finished after this many simulated seconds is stuck. */
const HOMEWORK_SECONDS = 3600;

/** A student's page. */
interface Page {
  readonly tick: (now: number) => Promise<void>;
}

export class SimulatedTerm {
  readonly server: InProcessServer;
  /** What the last dashboard has been sent. */
  received: Message[] = [];
  readonly #seed: string;
  readonly #names: readonly string[];
  readonly #rhythm: Rhythm;
  /** Null stands for the whole class. */
  readonly #sections: readonly (string | null)[];
  #code = '';
  #desk: SimulatedDashboard | null = null;
  #pages: Page[] = [];
  #commands = 0;
  #steps = 0;

  constructor(students: number, rhythm: keyof typeof RHYTHMS, sections = 1, store?: ServerStore) {
    this.#seed = `term of ${students}`;
    this.#rhythm = RHYTHMS[rhythm];
    this.#names = Array.from({ length: students }, (_, i) => `Simulated Student ${i + 1}`);
    this.#sections = sections === 1 ? [null] : Array.from({ length: sections }, (_, i) => `Section ${i + 1}`);
    this.server = new InProcessServer(this.#seed, store);
  }

  get desk(): SimulatedDashboard {
    if (this.#desk === null) throw new Error('The dashboard is closed.');
    return this.#desk;
  }

  /** Opens the class and uploads its roster. */
  async open(): Promise<void> {
    const opened = await this.server
      .connect()
      .ask('openClass', { token: this.credential.token, plan: [...BATTLE_AGENDAS[50]] });
    if (!opened.ok) throw new Error(`The class could not be opened: ${opened.code}`);
    this.#code = opened.code;
    await this.openDashboard();
    const students = this.#names.map((name, i) => ({
      name,
      id: `2027${String(i).padStart(5, '0')}`,
      email: `student${i}@students.example.edu`,
      username: `student${i}`,
      section: this.#sectionOf(i) ?? '',
    }));
    await this.desk.ask('roster', { students, only: true });
  }

  async openDashboard(): Promise<void> {
    const line = this.server.connect();
    line.received = this.received = [];
    this.#desk = new SimulatedDashboard(line, this.credential);
    await this.#desk.enter();
  }

  /** Holds the week's meeting for each section, with a day and a restart between them. */
  async meet(): Promise<void> {
    await this.openDashboard();
    const { meeting } = this.desk.view;
    for (const [i, section] of this.#sections.entries()) {
      if (i > 0) await this.#rest(1);
      await this.#prepare(meeting, section);
      if (i === 0) await this.#addSlides(meeting);
      await this.#takeSteps(section);
    }
  }

  /** Sets the week's homework, which everybody does within the same hour. */
  async doHomework(): Promise<void> {
    await this.openDashboard();
    const assignment = this.desk.view.assignments.length + 1;
    const terms = { type: 'assign', title: `Week ${assignment}`, until: this.server.wallTime() + DAY_MS } as const;
    const isLesson = assignment % LESSON.every === 0;
    await this.#teach(
      isLesson
        ? { ...terms, lesson: LESSON.id, own: false }
        : { ...terms, task: masterySet(conceptsOf(paxos.outline)) },
    );
    if (isLesson) this.#pages = this.#names.map((name) => this.#lessonPage(name, assignment));
    else this.#attend(`homework ${assignment}`, 60);
    const isDone = () => this.desk.view.assignments.at(-1)?.scored === this.#names.length;
    for (let seconds = 0; seconds < HOMEWORK_SECONDS && !isDone(); seconds += 10) await this.#pass(10, false);
  }

  /** The rest of the week passes, and the next meeting is prepared. */
  async nextWeek(): Promise<void> {
    await this.#rest(8 - this.#sections.length);
    await this.#prepare(this.desk.view.meeting + 1, this.#sectionOf(0));
  }

  /** Restarts the server, and keeps the class as it is stored now. */
  async freeze(): Promise<FrozenClass> {
    await this.#restart();
    return frozenClass(this.server.store, this.credential);
  }

  /** Characters in the class's log. */
  async logSize(): Promise<number> {
    const stretches = await this.server.store.read(classStream(this.#code));
    return stretches.flatMap(({ lines }) => lines).reduce((sum, { length }) => sum + length, 0);
  }

  get credential(): { readonly code: string; readonly token: string } {
    return { code: this.#code, token: this.#tokenOf('instructor') };
  }

  #tokenOf(who: string): string {
    return hash('sha256', `${this.#seed} ${who}`).slice(0, 32);
  }

  async #restart(): Promise<void> {
    this.#pages = [];
    this.#desk = null;
    await this.server.restart();
  }

  /** Days pass, in which the server restarts and deletes what has expired. */
  async #rest(days: number): Promise<void> {
    await this.#restart();
    this.server.clock.advance(days * DAY_MS);
    await this.server.host.deleteOld();
    await this.openDashboard();
  }

  #sectionOf(student: number): string | null {
    return this.#sections[Math.floor((student * this.#sections.length) / this.#names.length)] ?? null;
  }

  #prepare(meeting: number, section: string | null): Promise<void> {
    const { view } = this.desk;
    return this.#teach({ type: 'hold-meeting', from: view.sittings?.length ?? view.meeting, meeting, section });
  }

  async #addSlides(meeting: number): Promise<void> {
    const slides: string[] = [];
    for (let i = 1; i <= SLIDES.pictures; i += 1) {
      const id = await this.server.addPicture(this.credential, photo(`${meeting} ${i}`));
      slides.push(`![Figure ${i}](picture:${id})`);
    }
    const own = { kind: 'slides', minutes: SLIDES.minutes, slides, rich: true } as const;
    const steps = BATTLE_AGENDAS[50].flatMap((step): MeetingStep[] =>
      step.kind === 'brief' ? [{ ...step, minutes: (step.minutes ?? 0) - own.minutes }, own] : [step],
    );
    await this.#teach({ type: 'set-steps', steps: steps.map((step) => ({ ...step, id: step.kind })) });
  }

  /** The section's students arrive one by one during the first step. */
  async #takeSteps(section: string | null): Promise<void> {
    const { agenda, meeting } = this.desk.view;
    for (const [index, { kind, minutes }] of agenda.steps.entries()) {
      const seconds = 60 * (minutes ?? 0);
      if (index === 0) this.#attend(`meeting ${meeting}`, seconds - 10, section);
      else await this.#teach({ type: 'go', from: index - 1, to: index });
      if (kind === 'slides') await this.#showSlides(seconds);
      else await (kind === 'discuss' ? this.#discuss(seconds) : this.#pass(seconds));
    }
  }

  async #showSlides(seconds: number): Promise<void> {
    for (let slide = 0; slide < SLIDES.pictures; slide += 1) {
      await this.#teach({ type: 'slide', slide });
      await this.#pass(seconds / SLIDES.pictures);
    }
  }

  async #teach(command: Requests['teach']['command']): Promise<void> {
    this.#commands += 1;
    await this.desk.ask('teach', { id: `command-${this.#commands}`, command });
    await this.server.settle();
    await this.#pass(1);
  }

  /** Each student opens the class at some time within these seconds. */
  #attend(occasion: string, seconds: number, section: string | null = null): void {
    const dice = new Dice(`${this.#seed} ${occasion}`);
    this.#pages = this.#names.flatMap((name, i): Page | [] => {
      if (section !== null && section !== this.#sectionOf(i)) return [];
      const from = this.server.clock.now() + dice.below(1000 * seconds);
      const student = new SimulatedStudent(PROTOCOLS.filter(isTeachable), this.server.connect() as StudentSocket, {
        code: this.#code,
        name,
        token: this.#tokenOf(name),
        habit: HABITS[i % HABITS.length] ?? 'correct',
        seed: `${this.#seed} ${occasion} ${name}`,
        pace: () => this.#rhythm.pace,
      });
      return { tick: async (now) => (now < from ? undefined : student.tick(now)) };
    });
  }

  /** Plays the lesson without a mistake. */
  #lessonPage(name: string, assignment: number): Page {
    const line = this.server.connect();
    const token = this.#tokenOf(name);
    const dice = new Dice(this.#tokenOf(`${name} ${assignment}`));
    const [least, most] = this.#rhythm.pace;
    let view: PlayerView | null = null;
    let due = this.server.clock.now() + dice.below(60_000);
    const see = (frame: LogFrame | null): void => {
      for (const event of frame?.events ?? []) if (view) paxos.viewEvent(view, event as PlayerEvent);
    };
    line.on('log', see);
    const begin = async (): Promise<void> => {
      // A student who has missed every meeting so far hasn't joined yet.
      await line.ask('attend', { code: this.#code, name, token, newPin: SIMULATED_PIN, fromHome: true });
      const begun = await line.ask('attempt', { code: this.#code, assignment, role: LESSON.role, token });
      if (!begun.ok) return;
      line.emit('enter', { code: begun.code, token, session: null, have: 0 }, (answer) => {
        const header = answer.ok ? answer.room.game?.header : undefined;
        if (!answer.ok || header === undefined) return;
        view = paxos.newView(header, LESSON.role) as PlayerView;
        see(answer.log);
      });
    };
    const tick = async (now: number): Promise<void> => {
      if (now < due || view?.ended === true) return;
      due = now + least + dice.below(most - least);
      if (view === null) return begin();
      const { cue } = view;
      const option = cuedQuestion(protocolIn(PROTOCOLS, view.header), view)?.key;
      const command = cue && option ? ({ type: 'choose', step: cue.step, option } as const) : promptedMove(view);
      if (command !== null)
        line.emit('act', { id: `move-at-${now}`, command }, (answer) => answer.ok && see(answer.log));
    };
    return { tick };
  }

  async #discuss(seconds: number): Promise<void> {
    const number = (): number => this.desk.view.discussion?.number ?? 0;
    for (let question = 0; question < QUESTIONS_PER_DISCUSSION; question += 1) {
      await this.#teach({ type: 'discuss', after: number() });
      for (const stage of STAGES) {
        await this.#teach({ type: 'advance-discussion', discussion: number(), stage });
        await this.#pass(seconds / QUESTIONS_PER_DISCUSSION / STAGES.length);
      }
    }
  }

  async #pass(seconds: number, isWatched = true): Promise<void> {
    const { clock } = this.server;
    const { step, every, isSpread } = this.#rhythm;
    for (let left = 1000 * seconds; left > 0; left -= step) {
      clock.advance(step);
      await this.server.settle();
      this.#steps += 1;
      const looking = this.#pages.filter((_, i) => (this.#steps + (isSpread ? i : 0)) % every === 0);
      // A request that a rate limit has queued is answered only after more time has passed, so none is awaited.
      for (const page of looking) void page.tick(clock.now());
      if (looking.length > 0) await this.server.settle();
      if (isWatched) await this.desk.refetch(clock.now());
    }
  }
}
