/** People and bots at a table of a host that runs in this very process: no server and no socket is between them. */
import { NO_METRICS } from '#shared/host/base/deps.ts';
import type { createHost, Host } from '#shared/host/host.ts';
import type { RawJson } from '#shared/host/base/json-text.ts';
import type { memoryStore } from '#shared/host/base/memory-store.ts';
import type { JudgedGame } from '#shared/host/base/judge-game.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { FakeClock } from '../../tools/bench/support/fake-clock.ts';
import type { Protocols } from '#shared/full-protocol.ts';

/** What the page or a test takes of shared/host. */
export interface HostModule {
  readonly PROTOCOLS: Protocols;
  readonly createHost: typeof createHost;
  readonly memoryStore: typeof memoryStore;
  readonly judgeGame: (protocols: Protocols, text: string) => JudgedGame;
  readonly sha256: (text: string) => string;
}

export interface HostTable {
  readonly view: (seat: Seat) => PlayerView;
  readonly act: (seat: Seat, command: PlayerCommand) => Promise<void>;
  readonly pass: (milliseconds: number) => Promise<void>;
  /** Ends the game: its record, line for line. */
  readonly end: () => Promise<string>;
}

const IDS = { code: () => 'K7Q4MX', session: () => 'the-session', tokenHash: (token: string) => `hash of ${token}` };
const LIMITS = { members: 80, students: 400, tailEvents: 128, idleMinutes: 15 };
const LOGS = { roomLog: 1e7, classLog: 1e7, logAtOnce: 1e6, logPerSecond: 1000 };
const DAYS = { unfinishedDays: 7, finishedDays: 30, longestDays: 365, classDays: 180, scheduledDays: 730 };
const nothing = (): undefined => undefined;

export function testHost(module: HostModule, clock: FakeClock, seed: string): Host {
  return module.createHost({
    protocols: module.PROTOCOLS,
    store: module.memoryStore(() => 0),
    clock,
    wallTime: () => 0,
    ids: { ...IDS, seed: () => seed, sha256: module.sha256 },
    chance: () => 0.5,
    judge: (text) => Promise.resolve(module.judgeGame(module.PROTOCOLS, text)),
    limits: { ...LIMITS, ...LOGS, ...DAYS },
    log: { error: nothing, warn: nothing },
    metrics: NO_METRICS,
    lan: () => [],
  });
}

/** Bots take the seats that aren't in `people`. */
export async function hostTable(
  module: HostModule,
  clock: FakeClock,
  seed: string,
  settings: RoomSettings,
  people = seatsOf(settings.armies),
): Promise<HostTable> {
  const host = testHost(module, clock, seed);
  const room = await host.rooms.open(settings);
  let commands = 0;
  const asked = (ask: (id: string, answer: (refusal: Refused | null) => void) => void): Promise<void> =>
    new Promise((resolve, reject) => {
      commands += 1;
      ask(`c${commands}`, (refusal) => {
        if (refusal === null) resolve();
        else reject(new Error(refusal.code));
      });
    });
  const join = (name: string): Promise<string> =>
    new Promise((resolve, reject) => {
      room.members.add(name, `hash of ${name}`, (member) => {
        if (typeof member === 'string') resolve(member);
        else reject(new Error(member.code));
      });
    });

  const leader = await join('host');
  const members = new Map<Seat, string>();
  const logs = new Map<Seat, PlayerEvent[]>();
  for (const seat of people) {
    const member = await join(`player ${seat}`);
    members.set(seat, member);
    await asked((id, answer) => {
      room.arrange(member, id, { type: 'sit', seat }, answer);
    });
  }
  for (const type of ['fill', 'start'] as const) {
    await asked((id, answer) => {
      room.arrange(leader, id, { type }, answer);
    });
  }
  for (const [seat, member] of members) {
    const log: PlayerEvent[] = [];
    logs.set(seat, log);
    const take = (frame: RawJson | Refused | null): void => {
      if (frame !== null && 'text' in frame)
        log.push(...((JSON.parse(frame.text) as LogFrame).events as PlayerEvent[]));
    };
    const subscriber = {
      member,
      atServer: false,
      log: take,
      room: nothing,
      verdict: nothing,
      led: nothing,
      followers: nothing,
      out: nothing,
    };
    room.presence.enter(subscriber);
    room.presence.follow(subscriber, null, 0, take);
  }
  /** Whoever comes in again is answered once all that was decided before is durable. */
  const settled = (): Promise<string> => join('host');
  return {
    view: (seat) => {
      const header = room.game?.view(seat).header;
      if (header === undefined) throw new Error('no game is on');
      const view = newView(header, seat);
      for (const event of logs.get(seat) ?? []) viewEvent(view, event);
      return view;
    },
    act: (seat, command) =>
      asked((id, answer) => {
        room.act(members.get(seat) ?? '', id, command, answer);
      }),
    pass: async (milliseconds) => {
      clock.advance(milliseconds);
      await settled();
    },
    end: async () => {
      if (room.playing)
        await asked((id, answer) => {
          room.act(leader, id, { type: 'end' }, answer);
        });
      await settled();
      return host.verdicts.record('the-session');
    },
  };
}
