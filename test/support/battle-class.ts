/** A class at a step of battles, on the real handlers and in simulated time. Its students come, go and play as a test says. */
import { InProcessServer, type Line, type Message } from '../../tools/bench/support/in-process-server.ts';
import { SimulatedDashboard } from '../../tools/bench/support/simulated-dashboard.ts';
import { newToken } from '#server/system/random-ids.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { SimulatedStudent } from '#shared/simulation/student.ts';
import { mortalStore } from './mortal-store.ts';

const untimed = (kind) => ({ kind, minutes: null, id: kind });

interface Person {
  student: string;
  name: string;
  token: string;
  page?: SimulatedStudent | null;
  line?: Line;
  received?: Message[];
}

export class BattleClass {
  /** In order of arrival, so the first is `s1`. */
  people: Person[] = [];
  token = newToken();

  static async open(seed, step = {}, settings = undefined) {
    const one = new BattleClass();
    one.seed = seed;
    const store = mortalStore(() => one.server.wallTime());
    one.server = new InProcessServer(seed, store, {
      protocols: PROTOCOLS,
      maySleep: true,
    });
    const plan = [untimed('arrive'), { ...untimed('battles'), ...step }, ...['discuss', 'ticket', 'end'].map(untimed)];
    one.code = (await one.server.connect().ask('openClass', { token: one.token, plan, settings })).code;
    await one.openDesk();
    return one;
  }

  async openDesk() {
    this.desk = new SimulatedDashboard(this.server.connect(), { code: this.code, token: this.token });
    await this.desk.enter();
  }

  get classroom() {
    return this.server.host.classes.running(this.code);
  }

  get rooms() {
    return this.classroom.state.rooms.map((code) => this.server.host.rooms.running(code));
  }

  placeOf({ student }) {
    return this.classroom.state.students.get(student).place;
  }

  async teach(command) {
    await this.desk.ask('teach', { id: newToken(), command });
    await this.pass(1);
  }

  next() {
    const { at } = this.classroom.state.plan;
    return this.teach({ type: 'go', from: at, to: at + 1 });
  }

  async arrive(count, habit = 'correct', { pace = [2000, 6000] } = {}) {
    const come = Array.from({ length: count }, () => {
      const student = `s${this.people.length + 1}`;
      const person = { student, name: `Student ${student}`, token: newToken(), habit, pace };
      this.people.push(person);
      this.connect(person);
      return person;
    });
    await this.pass(2);
    return come;
  }

  connect(person) {
    const { name, token, habit, student, pace } = person;
    const options = {
      code: this.code,
      token,
      name,
      habit,
      seed: `${this.seed} ${student}`,
      pace: () => pace,
      reasons: ['Because'],
    };
    person.line = this.server.connect();
    person.line.received = person.received ??= [];
    person.page = new SimulatedStudent(PROTOCOLS.filter(isTeachable), person.line, options);
  }

  disconnect(person) {
    person.line.close();
    person.page = null;
  }

  /** Those who were connected come back at once. */
  async restart() {
    await this.server.restart();
    await this.openDesk();
    for (const one of this.people) if (one.page) this.connect(one);
  }

  /** Stops early once `isDone`, and returns whether it did. */
  async pass(seconds, isDone = () => false) {
    for (let second = 0; second < seconds; second += 1) {
      for (const { page } of this.people) void page?.tick(this.server.clock.now());
      await this.server.settle();
      this.server.clock.advance(1000);
      await this.server.settle();
      if (isDone()) return true;
    }
    return false;
  }

  /** Until every room that has people has finished this many battles. */
  play(battles, seconds = 400 * battles) {
    const isDone = ({ state }) => state.members.size === 1 || (state.battles?.length ?? 0) >= battles;
    return this.pass(seconds, () => this.rooms.every(isDone));
  }

  async activitiesOf({ student }) {
    const { activities } = await this.desk.ask('evidence', { scope: { meeting: 1 }, who: student });
    return activities.map(({ kind, done }) => `${kind} ${done}`);
  }
}
