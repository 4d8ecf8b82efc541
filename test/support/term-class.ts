/** A class on a real server that runs exit tickets and homework, for tests about students' records and marks. */
import { pino } from 'pino';
import { expect } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import type { QuizView } from '#shared/class/evidence/quiz.ts';
import type { RecordCommand } from '#shared/class/people/records/records.ts';
import type { RosterEntry } from '#shared/class/people/roster/roster.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { attendByName } from './by-name.ts';
import { instructorAt, LiveStudent, type LiveInstructor } from './live-class.ts';
import { startServer, type LiveOptions, type LiveServer } from './live-server.ts';

export const DAY = 86_400_000;
export const STEPS = (['arrive', 'ticket', 'end'] as const).map((kind) => ({ kind, minutes: 3 }));
const LIMITS = { requestsAtOnce: 1e6, roomsPerConnection: 1e6, passphrasesPerAddress: 1e6 };

/** Who does a homework: the browser with the token `as`, or a new one in which somebody types a name. */
export type Said = { readonly as: string } | Pick<Requests['attend'], 'name' | 'identifier' | 'namesake'>;

export const entry = (name: string, id: string | null = null, email: string | null = null): RosterEntry => ({
  name,
  id,
  email,
  username: null,
});

export function accepted<Given extends { ok: boolean }>(answer: Given): Extract<Given, { ok: true }> {
  return answer.ok ? (answer as Extract<Given, { ok: true }>) : expect.fail(JSON.stringify(answer));
}

export class TermClass {
  now = 1000 * DAY;
  store: Store = memoryStore(() => this.now);
  /** What the server has logged. */
  readonly logged: Record<string, unknown>[] = [];
  code = '';
  #server?: LiveServer;
  #instructor?: LiveInstructor;
  #phone?: LiveStudent;
  /** They apply from the next restart. */
  options: LiveOptions = {};

  static async open(store?: Store): Promise<TermClass> {
    const term = new TermClass();
    if (store !== undefined) term.store = store;
    await term.#start();
    term.code = await term.instructor.openClass();
    await term.teach({ type: 'set-steps', steps: STEPS });
    return term;
  }

  get instructor(): LiveInstructor {
    return this.#instructor ?? expect.fail('not started');
  }

  get origin(): string {
    return this.#server?.origin ?? expect.fail('not started');
  }

  /** One connection that all students take turns with. */
  get phone(): LiveStudent {
    return this.#phone ?? expect.fail('not started');
  }

  async #start(): Promise<void> {
    const log = pino({ level: 'warn' }, { write: (line) => this.logged.push(JSON.parse(line)) });
    this.#server = await startServer({
      log,
      store: this.store,
      wallTime: () => this.now,
      limits: LIMITS,
      ...this.options,
    });
    this.#instructor = instructorAt(this.#server);
    this.reconnectPhone();
  }

  /** Signing a browser out closes a connection that has entered with its token. */
  reconnectPhone(): void {
    this.#phone?.close();
    this.#phone = new LiveStudent(this.origin, `phone-${newToken().slice(0, 8)}`);
  }

  async close(): Promise<void> {
    for (const one of [this.instructor, this.phone]) one.close();
    await this.#server?.close();
  }

  /** `reopen` runs while the server is stopped. */
  async restart(reopen?: () => Promise<Store>): Promise<void> {
    const { token } = this.instructor;
    await this.close();
    if (reopen !== undefined) this.store = await reopen();
    await this.#start();
    this.instructor.code = this.code;
    accepted(await this.instructor.enterClass(token));
  }

  async teach(command: ClassCommand): Promise<void> {
    accepted(await this.instructor.teach(command, newToken()));
  }

  async desk() {
    accepted(await this.instructor.enterClass(this.instructor.token));
    return this.instructor.desk;
  }

  /** Goes to this step, after long enough at the current one for it to count. */
  async step(kind: (typeof STEPS)[number]['kind']): Promise<void> {
    this.now += SHORTEST_ACTIVITY_MS;
    await this.teach({
      type: 'go',
      from: (await this.desk()).agenda.at,
      to: STEPS.findIndex((one) => one.kind === kind),
    });
  }

  /** Ends the meeting, after long enough at its current step for that to count. */
  async nextMeeting(): Promise<void> {
    this.now += SHORTEST_ACTIVITY_MS;
    await this.teach({ type: 'next-meeting', from: (await this.desk()).meeting });
    await this.teach({ type: 'set-steps', steps: STEPS });
  }

  async hold(meeting: number, section: string | null): Promise<void> {
    const desk = await this.desk();
    await this.teach({ type: 'hold-meeting', from: desk.sittings?.length ?? desk.meeting, meeting, section });
  }

  assign(until: number | null = null): Promise<void> {
    return this.teach({
      type: 'assign',
      task: { kind: 'questions', concepts: ['promising'], count: 3 },
      title: null,
      until,
    });
  }

  async upload(students: readonly RosterEntry[], mode: 'add' | 'replace' = 'replace'): Promise<void> {
    accepted(await this.instructor.request('roster', { students: [...students], only: false, mode }));
  }

  async records(command?: RecordCommand) {
    return accepted(await this.instructor.request('records', command ? { command } : {})).records;
  }

  /** Returns the column's id. */
  async uploads(command: Requests['uploads']['command']): Promise<string> {
    return accepted(await this.instructor.request('uploads', { command })).column;
  }

  /** The record of the student who is called this, on the roster or anywhere else. */
  async recordOf(name: string): Promise<string> {
    const found = (await this.records()).find(
      (one) => one.name === name || one.aliases.some((alias) => alias.name === name),
    );
    return found?.record ?? expect.fail(`nobody is called ${name}`);
  }

  async linkOf(record: string): Promise<string> {
    const { links } = accepted(await this.instructor.request('links', {}));
    return links.find((one) => one.record === record)?.link ?? expect.fail('no link');
  }

  async book() {
    return accepted(await this.instructor.request('gradebook', {})).gradebook;
  }

  /** Each row's name and cells: the grade where it was simply marked, and otherwise the state. */
  async table(): Promise<readonly (readonly unknown[])[]> {
    const book = await this.book();
    return book.rows.map((row) => [
      row.name,
      ...book.columns
        .map((_, i) => cellOf(book, row, i, 'understanding'))
        .map(({ state, grade }) => (state === 'marked' ? grade : state)),
    ]);
  }

  /** Joins by name, or comes back in a new browser, and enters the class. Returns that browser's token. */
  async attend(name: string): Promise<string> {
    return accepted(await this.phone.attend(this.code, name)).token;
  }

  /** Signs a new browser in with a student's personal link, and returns its token. `mine`: the work under their name is theirs. */
  async signIn(record: string, mine = true, token = newToken()): Promise<string> {
    const by = { kind: 'link', secret: await this.linkOf(record) } as const;
    accepted(await this.phone.request('signIn', { code: this.code, token, by, mine }));
    return token;
  }

  /** The browser in which somebody does homework. One that is new signs in from home. */
  async browserOf(said: Said) {
    if ('as' in said) return { ok: true, token: said.as } as const;
    const request = { code: this.code, token: newToken(), fromHome: true, ...said };
    return attendByName((one) => this.phone.request('attend', one), request);
  }

  /** What this browser is shown of its student's row in the gradebook. */
  async ownTerm(token: string) {
    await this.enter(token);
    return accepted(await this.phone.request('ownTerm', {})).gradebook;
  }

  async enter(token: string) {
    accepted(await this.phone.enterClass(this.code, token));
    return this.phone.desk;
  }

  async study(token: string, command: Requests['study']['command']): Promise<void> {
    await this.enter(token);
    accepted(await this.phone.request('study', { id: newToken(), command }));
  }

  /** Gives these answers in the exit ticket: true for a right one. */
  async ticket(token: string, answers: readonly boolean[]): Promise<void> {
    for (const isRight of answers) {
      await this.study(token, { type: 'pose' });
      const command = pick((await this.enter(token)).quiz, isRight);
      if (command !== null) await this.study(token, command);
    }
  }

  /** Begins a worksheet, or goes on with it. Returns the browser's token, or the first refusal. */
  async begin(assignment: number, said: Said) {
    const browser = await this.browserOf(said);
    if (!browser.ok) return browser;
    const begun = await this.phone.request('beginWorksheet', { code: this.code, assignment, token: browser.token });
    return begun.ok ? browser : begun;
  }

  /** Gives these answers on a worksheet, and returns the browser's token. */
  async homework(assignment: number, said: Said, answers: readonly boolean[]): Promise<string> {
    const { token } = accepted(await this.begin(assignment, said));
    const sheet = { code: this.code, assignment, token };
    for (const isRight of answers) {
      const { worksheet } = accepted(await this.phone.request('worksheet', { ...sheet, command: { type: 'pose' } }));
      const command = pick(worksheet.quiz, isRight);
      if (command !== null) accepted(await this.phone.request('worksheet', { ...sheet, command }));
    }
    return token;
  }
}

/** Null if no question is open. */
export function pick(quiz: QuizView | null, isRight: boolean) {
  if (quiz?.current?.answer !== null) return null;
  const { id, question } = quiz.current;
  const key = protocolIn(PROTOCOLS, {}).questions.solve(question);
  const option = question.options.find((one) => (one.id === key) === isRight)?.id ?? '';
  return { type: 'pick', question: id, option } as const;
}
