/** A class on default settings whose clients speak different wire versions, in simulated time. */
import { InProcessServer } from '../../../bench/support/in-process-server.ts';
import { newToken } from '../../../server/system/random-ids.ts';
import { isTeachable } from '../../../shared/class/protocol.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';
import { SimulatedStudent, type StudentSocket } from '../../../shared/simulation/student.ts';
import type { DashboardView } from '../../../shared/wire/class-view.ts';
import { WIRE_VERSION } from '../../../shared/wire/wire.ts';
import { Client, OlderStudent } from './clients.ts';

export async function openMixedClass(plan: readonly object[] | undefined, version = WIRE_VERSION) {
  const server = new InProcessServer('mixed');
  const teacher = new Client(server, version);
  const opened = await teacher.ask('openClass', { token: teacher.token, plan });
  if (!opened.ok) throw new Error(opened.code);
  const { code } = opened;
  const students: { tick: (now: number) => Promise<void> }[] = [];

  async function desk(): Promise<DashboardView> {
    const entered = await teacher.ask('enterClass', { code, token: teacher.token });
    if (!entered.ok) throw new Error(entered.code);
    return entered.class as DashboardView;
  }

  async function pass(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 1) {
      await server.settle();
      server.clock.advance(1000);
      await server.settle();
      for (const student of students) await student.tick(server.clock.now());
    }
  }

  async function teach(command: object): Promise<void> {
    const answer = await teacher.command('teach', command);
    if (!answer.ok) throw new Error(`${JSON.stringify(command)}: ${answer.code}`);
    await pass(2);
  }

  async function goTo(kind: string, type = 'go'): Promise<void> {
    const { steps, at } = (await desk()).agenda;
    await teach({ type, from: at, to: steps.findIndex((step) => step.kind === kind) });
  }

  async function addOlder(name: string, wire: number): Promise<OlderStudent> {
    const student = await new OlderStudent(server, wire).attend(code, name);
    students.push(student);
    return student;
  }

  /** Students who know the march. */
  async function addMarchers(count: number, wire = WIRE_VERSION): Promise<void> {
    for (let i = 0; i < count; i += 1) {
      const name = `Student ${students.length + 1}`;
      const pace = () => [2000, 4000] as const;
      const options = { code, name, token: newToken(), habit: 'correct', seed: name, pace } as const;
      students.push(
        new SimulatedStudent(PROTOCOLS.filter(isTeachable), server.connect(wire) as StudentSocket, options),
      );
    }
    await pass(1);
  }

  /** What each room plays. */
  async function games(): Promise<readonly string[]> {
    return (await desk()).rooms.map((room) => {
      const { protocol, campaign } = server.host.rooms.running(room)?.state.settings ?? {};
      return protocol ?? (campaign ? 'campaign' : 'ladder');
    });
  }

  /** Whether this student has credit for each of their games in a meeting. */
  async function credits(who: string, meeting: number): Promise<readonly boolean[]> {
    const reader = new Client(server, WIRE_VERSION);
    await reader.ask('enterClass', { code, token: teacher.token });
    const work = await reader.ask('evidence', { scope: { meeting }, who });
    reader.line.close();
    if (!work.ok) throw new Error(work.code);
    return (work.activities ?? []).filter(({ kind }) => kind === 'game').map(({ done }) => done);
  }

  await desk();
  return { server, teacher, code, students, desk, pass, teach, goTo, addOlder, addMarchers, games, credits };
}
