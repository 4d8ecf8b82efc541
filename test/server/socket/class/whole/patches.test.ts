/** Two dashboards watch the same class: one is sent whole views, and the other patches. */
import { expect, test } from 'vitest';
import { InProcessServer, type Line } from '../../../../../tools/bench/support/in-process-server.ts';
import { newToken } from '#server/system/random-ids.ts';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { stageAfter } from '#shared/class/meetings/discussion/open-discussion.ts';
import { AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { SimulatedStudent, type StudentSocket } from '#shared/simulation/student.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { LastViews, type PatchFrame } from '#shared/wire/view-patches.ts';
import { PIN } from '../../../../support/by-name.ts';
import { PAXOS_QUESTIONS } from '../../../../support/class-state.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

const withoutTimes = (view: unknown): unknown =>
  JSON.parse(JSON.stringify(view, (name, value) => (name === 'elapsed' || name === 'awayFor' ? 0 : value)));

async function watchedClass(seed: string) {
  const server = new InProcessServer(seed);
  const token = newToken();
  const opened = await server.connect().ask('openClass', { token, plan: [...AGENDAS[20]] });
  if (!opened.ok) throw new Error(opened.code);
  const { code } = opened;

  async function dashboard(patches: boolean) {
    const line = server.connect();
    const entered = await line.ask('enterClass', { code, token, patches });
    if (!entered.ok) throw new Error(entered.code);
    const last = new LastViews(entered.class as DashboardView);
    /** The latest view of the class and of each room, and when it came. */
    const views = new Map<string, { view: unknown; at: number }>();
    const frames: PatchFrame[] = [];
    const show = (view: { code: string }) => views.set(view.code, { view, at: server.clock.now() });
    show(entered.class);
    line.on('class', show);
    line.on('room', (room) => {
      last.keepRoom(room);
      show(room);
    });
    line.on('patch', (frame) => {
      frames.push(frame);
      show(last.take(frame) ?? expect.fail('missed a patch'));
    });
    return { line, views, frames, last };
  }

  const whole = await dashboard(false);
  const thin = await dashboard(true);
  async function pass(milliseconds: number): Promise<void> {
    await server.settle();
    server.clock.advance(milliseconds);
    await server.settle();
  }
  return { server, code, token, whole, thin, pass };
}

test.each(seedsFrom(1, 20))(
  'a dashboard view built from patches equals the full view, whatever happens in a class: seed %i',
  async (seed) => {
    const dice = new Dice(`patches ${seed}`);
    const { server, code, token, whole, thin, pass } = await watchedClass(`patches ${seed}`);
    const people = Array.from({ length: 9 }, (_, i) => ({ name: `Student ${i}`, token: newToken() }));
    const pages = new Map<string, { line: Line; student: SimulatedStudent }>();
    const entered = new Set<string>();

    function comeOrGo(): void {
      const person = dice.pick(people);
      pages.get(person.name)?.line.close();
      if (dice.below(3) === 0 && pages.delete(person.name)) return;
      const line = server.connect();
      const options = { ...person, code, habit: 'guesser', seed: person.name, pace: () => [0, 2000] as const } as const;
      pages.set(person.name, {
        line,
        student: new SimulatedStudent(PROTOCOLS.filter(isTeachable), line as StudentSocket, options),
      });
    }

    function anyCommand({ agenda, students, rooms, discussion, meeting, locked }: DashboardView): ClassCommand {
      const student = dice.pick([...students.map((one) => one.student), 's1']);
      const stage = discussion && stageAfter(discussion.stage);
      if (discussion && stage) return { type: 'advance-discussion', discussion: discussion.number, stage };
      if (discussion === null && agenda.steps[agenda.at]?.kind === 'discuss') return { type: 'open-moment' };
      if (agenda.at === agenda.steps.length - 1) return { type: 'next-meeting', from: meeting };
      if (dice.below(2) === 0) return { type: 'go', from: agenda.at, to: agenda.at + 1 };
      return dice.pick<ClassCommand>([
        { type: 'seat', all: false },
        { type: 'move', student, place: null },
        { type: 'remove', student },
        { type: 'close', room: rooms[0] ?? code },
        { type: 'lock', on: !locked && dice.below(4) === 0 },
        { type: 'assign', task: PAXOS_QUESTIONS, title: null, until: null },
      ]);
    }

    for (let turn = 0; turn < 250; turn += 1) {
      const { desk } = thin.last;
      if (turn < 15 || dice.below(6) === 0) comeOrGo();
      else if (dice.below(8) === 0) void whole.line.ask('teach', { id: `command-${turn}`, command: anyCommand(desk) });
      for (const room of desk.rooms.filter((one) => !entered.has(one))) {
        entered.add(room);
        for (const { line } of [whole, thin])
          void line.ask('enter', { code: room, token, session: null, have: 0, beside: true });
      }
      for (const { student } of pages.values()) void student.tick(server.clock.now());
      await pass(dice.below(50) === 0 ? 300_000 : dice.below(4000));

      for (const [of, { view, at }] of whole.views) {
        const own = thin.views.get(of);
        if (own?.at === at) expect(own.view).toEqual(view);
        else expect(withoutTimes(own?.view)).toEqual(withoutTimes(view));
      }
    }
    expect(new Set(thin.frames.map(({ room }) => room === undefined))).toEqual(new Set([true, false]));
    expect(whole.frames).toEqual([]);
  },
);

test('offline students add nothing to a dashboard patch, and the passing of time alone sends no patch', async () => {
  const { server, code, whole, thin, pass } = await watchedClass('away');
  const lines = [];
  for (let i = 0; i < 20; i += 1) {
    const line = server.connect();
    const token = newToken();
    await line.ask('attend', { code, name: `Student ${i}`, token, newPin: PIN });
    await line.ask('enterClass', { code, token });
    await pass(330);
    lines.push(line);
  }
  await whole.line.ask('teach', { id: 'command-step', command: { type: 'go', from: 0, to: 1 } });
  for (const line of lines) line.close();
  await pass(5000);
  await whole.line.ask('teach', { id: 'command-slide', command: { type: 'slide', slide: 1 } });
  await pass(7500);
  thin.frames.length = 0;

  (await server.host.classes.find(code))?.presence.changed();
  await pass(2500);
  await whole.line.ask('teach', { id: 'command-lock', command: { type: 'lock', on: true } });
  await pass(100);
  const patch = { locked: true, agenda: { elapsed: 15_080 } };
  expect(thin.frames).toEqual([{ number: expect.any(Number), seconds: 10, patch }]);
});
