/** A class with homework on the real handlers, whose server is stopped, put to sleep and given wrong clocks in simulated time. */
import { InProcessServer, type Line } from '../../tools/bench/support/in-process-server.ts';
import { newToken } from '#server/system/random-ids.ts';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import { PIN } from './by-name.ts';
import { mortalStore } from './mortal-store.ts';
import { accepted, entry } from './term-class.ts';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
export const YEAR = 365 * DAY;

const HEARTBEAT_MS = 2000;
const TASK = { kind: 'own', sealed: true, questions: [{ text: 'Which?', options: ['This', 'That'], answer: 0 }] };
const SECTIONS = { Ana: 'Mon', Ben: 'Tue', Cai: 'Tue' };

export class ClockedClass {
  token = newToken();
  /** The token of each student's browser, by name. */
  #browsers = new Map();
  #assigned = 0;

  static async open() {
    const one = new ClockedClass();
    one.store = mortalStore(() => one.now);
    one.server = new InProcessServer('clocks', one.store);
    one.began = one.now;
    await one.server.settle();
    await one.openClass();
    return one;
  }

  async openClass() {
    this.token = newToken();
    this.#browsers.clear();
    this.code = (await this.#ask('openClass', { token: this.token })).code;
    const students = Object.entries(SECTIONS).map(([name, section]) => ({ ...entry(name), section }));
    await this.asInstructor('roster', { students, only: false, mode: 'replace' });
  }

  /** What the server's clock shows. */
  get now() {
    return this.server.wallTime();
  }

  /** The server stops, and its clock has moved by this much when it starts again. `meanwhile` runs before it reads its store. */
  async restart(jump = 0, meanwhile: () => unknown = () => undefined) {
    const { heartbeat } = this.store;
    const { last } = heartbeat;
    heartbeat.last = async () => {
      heartbeat.last = last;
      await last();
      await meanwhile();
      return last();
    };
    await this.server.restart(jump);
    await this.server.settle();
  }

  /** The clock moves by this much while the class stays in memory. `meanwhile` runs before the server's next heartbeat. */
  async jump(by, meanwhile: () => unknown = () => undefined) {
    await this.server.sleep(by - HEARTBEAT_MS, false);
    await meanwhile();
    this.server.clock.advance(HEARTBEAT_MS);
    await this.server.settle();
  }

  /** Time passes, and the heartbeat goes on. */
  run(time) {
    return this.jump(time, () => this.store.setHeartbeat(this.now + HEARTBEAT_MS));
  }

  async #ask(name, request, line?: Line) {
    const own = line ?? this.server.connect();
    const answer = await own.ask(name, request);
    if (line === undefined) own.close();
    return accepted(answer);
  }

  async asInstructor(name, request = {}) {
    const line = this.server.connect();
    const entered = await this.#ask('enterClass', { code: this.code, token: this.token }, line);
    const answer = name === 'enterClass' ? entered : await this.#ask(name, request, line);
    line.close();
    return answer;
  }

  teach(command) {
    return this.asInstructor('teach', { id: newToken(), command });
  }

  /** Assigns a sealed question, and returns the assignment's number. */
  async assign(until) {
    await this.teach({ type: 'assign', task: TASK, title: null, until });
    this.#assigned += 1;
    return this.#assigned;
  }

  async extend(name, assignment, until) {
    const { record } = (await this.book()).rows.find((row) => row.name === name);
    const command = { type: 'adjust', record, columns: [`homework_${assignment}`], adjustment: { until } };
    await this.asInstructor('records', { command });
  }

  /** The student gives the right answer. */
  async answer(name, assignment) {
    const sheet = { code: this.code, assignment, token: await this.#browserOf(name) };
    await this.#ask('beginWorksheet', sheet);
    const { worksheet } = await this.#ask('worksheet', { ...sheet, command: { type: 'pose' } });
    const command = { type: 'pick', question: worksheet.quiz.current.id, option: 'a' };
    await this.#ask('worksheet', { ...sheet, command });
  }

  async #browserOf(name) {
    const token = this.#browsers.getOrInsert(name, newToken());
    await this.#ask('attend', { code: this.code, token, name, newPin: PIN, fromHome: true });
    return token;
  }

  /** What a student who has answered is shown: whether they could still work, and whether they see the key. */
  async seenBy(name, assignment) {
    const token = this.#browsers.get(name);
    const { worksheet, deadline } = await this.#ask('worksheet', { code: this.code, assignment, token });
    return { open: deadline.open, keys: worksheet.quiz.right !== null };
  }

  async homework() {
    return (await this.asInstructor('enterClass')).class.assignments;
  }

  async book() {
    return (await this.asInstructor('gradebook')).gradebook;
  }

  /** Each student's cell: its mark, or else its state. */
  async cells(assignment) {
    const book = await this.book();
    const column = book.columns.findIndex(({ id }) => id === `homework_${assignment}`);
    const cells = book.rows.map((row) => [row.name, cellOf(book, row, column, 'understanding')]);
    return Object.fromEntries(cells.map(([name, { state, grade }]) => [name, state === 'marked' ? grade : state]));
  }

  /** For each assignment: the class's deadline, the sections' and the students'. */
  async deadlines() {
    const { columns, rows } = await this.book();
    return columns.map(({ id, until, deadlines = [] }) => ({
      class: until,
      ...Object.fromEntries(deadlines.map((one) => [one.section, one.until])),
      ...Object.fromEntries(
        rows.flatMap(({ name, adjusted }) => (adjusted?.[id] ? [[name, adjusted[id].adjustment.until]] : [])),
      ),
    }));
  }

  /** Writes to a log as another release or an earlier visit did. */
  async write(stream, ...events) {
    const after = (await this.store.lengths([stream])).get(stream) ?? 0;
    await this.store.commit([{ stream, after, lines: events.map((event) => JSON.stringify(event)), commands: [] }]);
  }
}
