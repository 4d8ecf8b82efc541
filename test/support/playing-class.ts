/** Students of a class, in as many rooms as they need. They act all the time, until they are told that it is enough. */
import { setTimeout } from 'node:timers/promises';
import { expect } from 'vitest';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { acceptorsOf, armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { expectEachOnce } from './each-once.ts';
import { LiveInstructor, studentsAt } from './live-class.ts';
import { AS_A_PAGE, ConnectionError } from './live-player.ts';
import { endAndRead } from './live-record.ts';
import { secondTab } from './live-return.ts';
import { PATIENCE_MS } from './patience.ts';
import { StubbornPlayer } from './stubborn-player.ts';

const ARMIES = 3;
/**
 * Between two acts of a player, in milliseconds, on a quiet machine. It has to be longer than a server takes to read a room and
 * write to it: see ADR 27 on a room that two servers have.
 */
const PACE = 400;
/** How long the balancer avoids a server that it took for dead. */
const BALANCER_MS = 2000;
/** So often somebody looks who has acted. */
const LOOK_MS = 20;

interface PlayedRoom {
  readonly code: string;
  readonly players: Map<Seat, StubbornPlayer>;
}

/** How long everybody took to act again, in milliseconds. */
export interface Return {
  readonly took: number;
  /** For so long of it this very program had to wait for the machine. */
  readonly late: number;
}

export class PlayingClass {
  readonly #origin: string;
  readonly #instructor: LiveInstructor;
  readonly #rooms: readonly PlayedRoom[];
  /** When the last act was begun that was acknowledged. */
  readonly #begun = new Map<StubbornPlayer, number>();
  #enough = false;
  readonly #over: Promise<unknown>;

  constructor(origin: string, instructor: LiveInstructor, rooms: readonly PlayedRoom[], pace: number) {
    this.#origin = origin;
    this.#instructor = instructor;
    this.#rooms = rooms;
    this.#over = Promise.all(rooms.flatMap(({ players }) => [...players].map((one) => this.#act(...one, pace))));
  }

  /** Resolves once each of them has begun and done something from now on. The time counts from `since`. */
  async allActAgain(since = performance.now()): Promise<Return> {
    const start = performance.now();
    const players = this.#rooms.flatMap((room) => [...room.players.values()]);
    const idle = () => players.filter((player) => (this.#begun.get(player) ?? 0) < start).map(({ name }) => name);
    let looks = 0;
    for (; idle().length > 0; looks += 1) {
      if (looks * LOOK_MS > PATIENCE_MS) throw new Error(`waited in vain for ${idle().join(', ')}`);
      // Whoever is refused for good ends the wait, and says why.
      await Promise.race([setTimeout(LOOK_MS), this.#over]);
    }
    const end = performance.now();
    return { took: Math.round(end - since), late: Math.round(end - start) - looks * LOOK_MS };
  }

  /** Ends the games. What was acknowledged is there once, the records are judged, and whoever comes anew sees what they see. */
  async endAndExpectAll(): Promise<void> {
    this.#enough = true;
    await this.#over;
    for (const { code, players } of this.#rooms) {
      const { token } = this.#instructor;
      const { text, events } = await despiteBrokenLines(async () => {
        const host = await secondTab(this.#origin, Object.assign(this.#instructor, { code, token }), 'host');
        return endAndRead(host).finally(() => {
          host.close();
        });
      });
      expectEachOnce(players, events);
      expect(judge(PROTOCOLS, readRecord(text)).ok).toBe(true);
      for (const [seat, player] of players) await this.#expectFresh(`${code} ${seat}`, player);
    }
  }

  async #expectFresh(who: string, player: StubbornPlayer): Promise<void> {
    await player.until(() => player.line.room?.phase === 'over', 'the end');
    const fresh = await despiteBrokenLines(() => secondTab(this.#origin, player.line, who));
    await player.until(() => player.log.length >= fresh.log.length, `all that ${who} may see`);
    const { line } = player;
    expect(line.log, who).toEqual(fresh.log);
    expect(line.view, who).toEqual(fresh.view);
    expect(line.gaps, who).toBe(0);
    line.close();
    fresh.close();
  }

  async #act(seat: Seat, player: StubbornPlayer, pace: number): Promise<void> {
    for (let k = 0; !this.#enough; k += 1) {
      const command = isAcceptor(seat)
        ? generalBot(player.line.view)
        : ({ type: 'prepare', to: acceptorsOf(ARMIES), n: k * ARMIES + armyOf(seat) } as const);
      const begun = performance.now();
      if (command !== null) {
        await player.do(command);
        this.#begun.set(player, begun);
      } else if (!player.line.socket.connected) await player.return();
      await setTimeout(pace);
    }
  }
}

/** On a busy machine a balancer may take a server for dead at any moment, so a connection error is reported and retried. */
export async function despiteBrokenLines<Result>(work: () => Promise<Result>, tries = 6): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (tries === 1 || !(error instanceof ConnectionError)) throw error;
    // Vitest hides the console of a test that passes.
    process.stderr.write(`Retrying after a connection error: ${error.message}\n`);
    await setTimeout(BALANCER_MS);
    return despiteBrokenLines(work, tries - 1);
  }
}

/** `at`: where those with this home are led. People are `slowness` times slower, as their servers are. */
export function playingClass(students: number, at: (home: string) => string, slowness: number): Promise<PlayingClass> {
  return despiteBrokenLines(() => beginClass(students, at, slowness));
}

/** For servers behind a proxy, which start no class without a password. */
export const CLASS_PASSWORD = 'school';

async function beginClass(students: number, at: (home: string) => string, slowness: number): Promise<PlayingClass> {
  const opener = new LiveInstructor(at('opening'), 'opener');
  const code = await opener.openClass(undefined, undefined, CLASS_PASSWORD);
  const { token } = opener;
  opener.close();
  const origin = at(code);
  const instructor = new LiveInstructor(origin, 'instructor');
  instructor.code = code;
  await instructor.enterClass(token);
  const all = await studentsAt({ origin }, code, students, AS_A_PAGE);
  await instructor.rule({ type: 'seat', all: false });
  const rooms = new Map<string, PlayedRoom>();
  for (const student of all) {
    await student.enterRoom();
    const { room = '', seat = null } = student.desk.place ?? {};
    if (seat === null) throw new Error('a student has no seat');
    const { players } = rooms.get(room) ?? { players: new Map<Seat, StubbornPlayer>() };
    players.set(seat, new StubbornPlayer(`${room}-${seat}`, student, Promise.resolve(origin)));
    rooms.set(room, { code: room, players });
  }
  for (const { code: room, players } of rooms.values()) {
    await instructor.begin(room);
    for (const player of players.values()) await player.return();
  }
  instructor.close();
  return new PlayingClass(origin, instructor, [...rooms.values()], PACE * slowness);
}
