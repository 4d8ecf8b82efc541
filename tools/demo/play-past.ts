/** Plays the demonstration's first two weeks on the real server's handlers, in simulated time. */
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import { blankFor, PAST_ENDS, type PastWords } from '#shared/host/class/base/past.ts';
import type { ServerStore } from '#shared/host/base/store.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { PAST_WEEKS, pastStudentToken } from '#shared/simulation/casts.ts';
import { SimulatedStudent, type StudentSocket } from '#shared/simulation/student.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { InProcessServer, type Line } from '../bench/support/in-process-server.ts';
import type { LessonText } from '../message-catalogue.ts';
import {
  CLASS_NAME,
  HOMEWORK,
  MAILBOXES,
  MEETINGS,
  NAMES,
  STUDENT_WEEKS,
  type StoryHomework,
  type StudentWeek,
} from './story.ts';

export interface PlayedPast {
  readonly store: ServerStore;
  readonly code: string;
  readonly words: PastWords;
}

/** What the ids of the class, its rooms and its games begin with. */
export const PLAYED_ID = 'PLAYED';

const WEEK_MS = 7 * DAY_MS;
const BEGINS = PAST_ENDS - PAST_WEEKS * WEEK_MS;
/** The clock's step, and how long a student takes for a move or an answer, in milliseconds. */
const STEP_MS = 2000;
const PACE = [6000, 16_000] as const;
const QUESTIONS_PER_DISCUSSION = 2;
/** The minutes that a student spends on homework at most. */
const HOMEWORK_MINUTES = { begun: 6, finished: 60 };
/** No battle begins in the last minutes of their step, so that few are cut short. */
const LAST_BATTLE_MINUTES = 4;
const OWNER_TOKEN = 'the-instructor-of-the-past-weeks';

interface Page {
  readonly line: Line;
  readonly student: SimulatedStudent;
}

class PastTerm {
  readonly words: LessonText[] = [];
  readonly server: InProcessServer;
  code = '';
  readonly #names = this.#blanksFor(NAMES);
  readonly #desk: Line;
  #pages: readonly Page[] = [];
  #count = 0;

  constructor() {
    // The ids are counted, so that every build tells the same story.
    const newId = (): string => `${PLAYED_ID}${1000 + this.#next()}`;
    const ids = { code: newId, session: newId };
    this.server = new InProcessServer('demo', undefined, { protocols: ALL_PROTOCOLS, begins: BEGINS - DAY_MS, ids });
    this.#desk = this.server.connect();
  }

  async open(): Promise<void> {
    const [first, ...later] = MEETINGS.map((one) => ({ ...one, topic: this.#blank(one.topic) }));
    if (first === undefined) throw new RangeError('the story has no meeting');
    this.code = (await this.#ask('openClass', { token: OWNER_TOKEN, plan: [...first.steps] })).code;
    await this.#ask('enterClass', { code: this.code, token: OWNER_TOKEN, patches: true });
    const mailboxes = this.#blanksFor(MAILBOXES);
    const students = this.#names.map((name, i) => {
      return { name, id: String(20_401 + i), email: `${mailboxes[i]}@example.edu`, username: null };
    });
    await this.#ask('roster', { students, only: false });
    await this.#teach({ type: 'name-class', name: this.#blank(CLASS_NAME) });
    await this.#teach({ type: 'set-topic', meeting: 1, topic: first.topic });
    const planned = later.map((one, i) => ({ ...one, id: `week-${i + 2}` }));
    for (const meeting of planned) await this.#teach({ type: 'add-meeting', ...meeting });
    const keys = [1, ...planned.map(({ id }) => id)];
    const dates = keys.map((meeting, i) => ({ meeting, section: null, at: BEGINS + i * WEEK_MS }));
    await this.#teach({ type: 'set-dates', dates });
  }

  /** `week` counts from 0. */
  async meet(week: number, { title, task, days }: StoryHomework): Promise<void> {
    await this.#waitUntil(BEGINS + week * WEEK_MS);
    this.#openPages(week, ({ isAbsent }) => !isAbsent, false);
    for (const [index, { kind, minutes }] of this.#state.agenda.steps.entries()) {
      if (index > 0) await this.#teach({ type: 'go', from: index - 1, to: index, tracksRules: true });
      if (kind === 'battles') await this.#fight(minutes ?? 0);
      else if (kind === 'discuss') await this.#discuss(minutes ?? 0);
      else await this.#pass(minutes ?? 0);
    }
    this.#closePages();
    const meeting = week + 1;
    const until = BEGINS + week * WEEK_MS + days * DAY_MS;
    await this.#teach({ type: 'assign', task, title: this.#blank(title), until, meeting });
    await this.#teach({ type: 'next-meeting', from: meeting });
    // Opening the replay stores its digests, which then needn't be computed for any visitor.
    await this.#ask('recap', { meeting });
  }

  /** Those who finish do so three days after the meeting, and those who only begin, two days later. */
  async doHomework(week: number): Promise<void> {
    for (const [day, progress] of [[3, 'finished'] as const, [5, 'begun'] as const]) {
      await this.#waitUntil(BEGINS + week * WEEK_MS + day * DAY_MS);
      this.#openPages(week, ({ homework = 'finished' }) => homework === progress, true);
      const isBusy = () => this.#pages.some(({ student }) => student.doing !== null);
      for (let minute = 0; minute < HOMEWORK_MINUTES[progress] && (minute === 0 || isBusy()); minute += 1)
        await this.#pass(1);
      this.#closePages();
    }
  }

  /** The instructor opens the dashboard before a meeting, which finds that nobody is there yet. */
  async callRoll(week: number): Promise<void> {
    await this.#waitUntil(BEGINS + week * WEEK_MS - DAY_MS);
    await this.#ask('enterClass', { code: this.code, token: OWNER_TOKEN, patches: true });
    await this.server.settle();
  }

  get #state(): ClassState {
    const state = this.server.host.classes.running(this.code)?.state;
    if (state === undefined) throw new Error('The class is not running.');
    return state;
  }

  #openPages(week: number, isThere: (story: StudentWeek) => boolean, doesHomework: boolean): void {
    this.#pages = this.#names.flatMap((name, i): Page | [] => {
      const story = STUDENT_WEEKS[i]?.[week];
      if (story === undefined || !isThere(story)) return [];
      const line = this.server.connect();
      const student = new SimulatedStudent(PROTOCOLS.filter(isTeachable), line as StudentSocket, {
        code: this.code,
        token: pastStudentToken(i),
        name,
        habit: story.habit,
        seed: `${name} ${this.#next()}`,
        pace: () => PACE,
        doesHomework: (assignment) => doesHomework && assignment === week + 1,
      });
      return { line, student };
    });
  }

  #closePages(): void {
    for (const { line } of this.#pages) line.close();
    this.#pages = [];
  }

  async #fight(minutes: number): Promise<void> {
    await this.#pass(minutes - LAST_BATTLE_MINUTES);
    await this.#teach({ type: 'hold-nights', on: true });
    await this.#pass(LAST_BATTLE_MINUTES);
  }

  async #discuss(minutes: number): Promise<void> {
    for (let question = 0; question < QUESTIONS_PER_DISCUSSION; question += 1) {
      await this.#teach({ type: 'discuss', after: this.#state.discussions.at(-1)?.number ?? 0 });
      const discussion = this.#state.discussions.at(-1)?.number ?? 0;
      for (const stage of STAGES) {
        await this.#teach({ type: 'advance-discussion', discussion, stage });
        await this.#pass(minutes / QUESTIONS_PER_DISCUSSION / STAGES.length);
      }
    }
  }

  async #pass(minutes: number): Promise<void> {
    const { server } = this;
    for (let left = 60_000 * minutes; left > 0; left -= STEP_MS) {
      // A request that a rate limit has queued is answered only after more time has passed, so none is awaited.
      for (const { student } of this.#pages) void student.tick(server.clock.now());
      await server.settle();
      server.clock.advance(STEP_MS);
      await server.settle();
    }
  }

  async #waitUntil(moment: number): Promise<void> {
    await this.server.settle();
    this.server.clock.advance(moment - this.server.wallTime());
    await this.server.settle();
  }

  async #teach(command: Requests['teach']['command']): Promise<void> {
    await this.#ask('teach', { id: `command-${this.#next()}`, command });
    await this.#pass(STEP_MS / 60_000);
  }

  async #ask<Name extends RequestName>(name: Name, request: Requests[Name]) {
    const answer = await this.#desk.ask(name, request);
    if (answer.ok) return answer as Extract<typeof answer, { ok: true }>;
    throw new Error(`${name} ${JSON.stringify(request).slice(0, 200)} was refused: ${answer.code}`);
  }

  #next(): number {
    return (this.#count += 1);
  }

  #blank(text: LessonText): string {
    return blankFor(this.words.push(text) - 1);
  }

  /** One blank for each word of a list. */
  #blanksFor({ en, zh }: LessonText): readonly string[] {
    return en.split(' ').map((word, i) => this.#blank({ en: word, zh: zh.split(' ')[i] ?? word }));
  }
}

export async function playPast(): Promise<PlayedPast> {
  const term = new PastTerm();
  await term.open();
  for (const [week, homework] of HOMEWORK.entries()) {
    await term.meet(week, homework);
    await term.doHomework(week);
    await term.callRoll(week + 1);
  }
  await term.server.host.stop();
  return { store: term.server.store, code: term.code, words: term.words };
}
