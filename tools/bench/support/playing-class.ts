/** A simulated class. Each student acts now and then, and the response times are measured. */
import { setTimeout as wait } from 'node:timers/promises';
import { newToken } from '#server/system/random-ids.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { SIMULATED_PIN } from '#shared/simulation/student.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { SocketIoClient } from './socket-io-client.ts';

interface Student {
  readonly line: SocketIoClient;
  readonly seat: Seat;
}

async function ask(line: SocketIoClient, name: string, payload: object): Promise<unknown> {
  const text = await line.ask(name, payload);
  if (!text.startsWith('{"ok":true')) throw new Error(`${name}: ${text.slice(0, 200)}`);
  return JSON.parse(text);
}

export class PlayingClass {
  readonly code: string;
  /** The response time of each act, in milliseconds. */
  readonly waits: number[] = [];
  readonly refusals: string[] = [];
  readonly #instructor: SocketIoClient;
  readonly #students: readonly Student[];

  private constructor(code: string, instructor: SocketIoClient, students: readonly Student[]) {
    this.code = code;
    this.#instructor = instructor;
    this.#students = students;
  }

  static async begin(port: number, size: number): Promise<PlayingClass> {
    let rooms: readonly string[] = [];
    const connect = (onClass: (view: unknown) => void) =>
      SocketIoClient.open(port, { version: WIRE_VERSION }, (packet) => {
        if (packet.startsWith('2["class",')) onClass((JSON.parse(packet.slice(1)) as readonly unknown[])[1]);
      });
    const instructor = await connect((view) => ({ rooms } = view as { readonly rooms: readonly string[] }));
    const token = newToken();
    const { code } = (await ask(instructor, 'openClass', { token })) as { readonly code: string };
    await ask(instructor, 'enterClass', { code, token });
    const assign = { type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null };
    await ask(instructor, 'teach', { id: 'hand-out-homework', command: assign });
    const arrivals = Array.from({ length: size }, async (_, i) => {
      const own = newToken();
      let place: { readonly room: string } | null = null;
      const line = await connect((view) => ({ place } = view as { readonly place: typeof place }));
      await ask(line, 'attend', { code, name: `Student ${i + 1}`, token: own, newPin: SIMULATED_PIN });
      await ask(line, 'enterClass', { code, token: own });
      const room = async (): Promise<string> => {
        while (place === null) await wait(20);
        return place.room;
      };
      return { line, room, own };
    });
    const arrived = await Promise.all(arrivals);
    await ask(instructor, 'teach', { id: 'seat-everybody', command: { type: 'seat', all: true } });
    const places = await Promise.all(arrived.map(async (one) => ({ ...one, room: await one.room() })));
    for (const room of new Set([...rooms, ...places.map((one) => one.room)])) {
      await ask(instructor, 'enter', { code: room, token, session: null, have: 0, beside: true });
      for (const type of ['fill', 'start'])
        await ask(instructor, 'arrange', { id: `${room}-${type}`, command: { type }, room });
    }
    const students = places.map(async ({ line, room, own }) => {
      const entered = await ask(line, 'enter', { code: room, token: own, session: null, have: 0 });
      const { you } = (entered as { readonly room: { readonly you: { readonly seat: Seat } } }).room;
      return { line, seat: you.seat };
    });
    return new PlayingClass(code, instructor, await Promise.all(students));
  }

  /** Each student acts `acts` times, with a pause of about `pauseMs` milliseconds in between. */
  async play(acts: number, pauseMs: number): Promise<void> {
    const playOne = async ({ line, seat }: Student, i: number): Promise<void> => {
      await wait((pauseMs * i) / this.#students.length);
      for (let act = 0; act < acts; act += 1) {
        const n = this.waits.length + 1;
        const command = isAcceptor(seat)
          ? { type: 'write', entry: { promised: n } }
          : { type: 'prepare', to: ['A1'], n };
        const from = performance.now();
        const answer = await line.ask('act', { id: newToken(), command });
        this.waits.push(performance.now() - from);
        if (!answer.startsWith('{"ok":true')) this.refusals.push(answer);
        await wait(pauseMs);
      }
    };
    await Promise.all(this.#students.map(playOne));
  }

  close(): void {
    for (const line of [this.#instructor, ...this.#students.map((student) => student.line)]) line.close();
  }
}
