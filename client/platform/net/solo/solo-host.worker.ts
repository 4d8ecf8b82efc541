/** A worker that runs the server's host code in the browser, for solo games. No data leaves the browser. */
import '../../browser/older-browsers.ts';
import { sha256 } from '#shared/engine/game/chance.ts';
import { NO_METRICS, type HostDeps } from '#shared/host/base/deps.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { hosted as paxos } from '#shared/protocols/paxos/hosted.ts';
import { hosted as twoPhaseCommit } from '#shared/protocols/two-phase-commit/hosted.ts';
import { newToken } from '../new-token.ts';
import { fallbackStore } from './fallback-store.ts';
import { browserStore } from './indexeddb-store.ts';
import { newSoloRoomCode } from '../solo-room-code.ts';
import type { WorkerConnect, WorkerUnsaved } from '../solo-worker-messages.ts';
import { SoloCaller, type SoloDeps } from './solo-request-handlers.ts';
import { createRoomHost, type RoomHost } from '#shared/host/room-host.ts';
import type { Store } from '#shared/host/base/store.ts';
import { hosted as march } from '#shared/protocols/paxos/march/hosted.ts';

const PROTOCOLS = [paxos, twoPhaseCommit, march];

const SWEEP_MS = 60_000;
/** Delays the deletion of old games, so that the page loads first. */
const DELETE_OLD_MS = 30_000;
const DAY_MS = 86_400_000;
const MEGA = 1024 * 1024;

const LIMITS = {
  members: 1,
  students: 0,
  tailEvents: 128,
  idleMinutes: 15,
  roomLog: 16 * MEGA,
  classLog: 0,
  logAtOnce: 16 * MEGA,
  logPerSecond: MEGA,
  unfinishedDays: 30,
  finishedDays: 30,
  longestDays: 30,
  classDays: 30,
  scheduledDays: 30,
};

const nothing = (): void => undefined;
const tokenHash = (token: string): string => btoa(sha256(token));

const tellUnsaved = (stream: string): void => self.postMessage({ stream } satisfies WorkerUnsaved);

/** A browser keeps every room and game for the same time. */
async function deleteOld(store: Store, { rooms }: RoomHost): Promise<void> {
  for (const stream of await store.idleSince(Date.now() - LIMITS.finishedDays * DAY_MS)) {
    if (!rooms.streams().includes(stream)) await store.remove(stream);
  }
}

async function start(): Promise<SoloDeps> {
  const store = await fallbackStore(browserStore(Date.now), Date.now, tellUnsaved);
  const deps: HostDeps = {
    protocols: PROTOCOLS,
    store,
    clock: {
      now: () => performance.now(),
      after: (milliseconds, ring) => {
        const timer = setTimeout(ring, Math.max(0, milliseconds));
        return () => clearTimeout(timer);
      },
      soon: (run) => setTimeout(run, 0),
    },
    wallTime: Date.now,
    ids: { code: newSoloRoomCode, session: newToken, seed: newToken, tokenHash, sha256 },
    chance: Math.random,
    judge: (text) => Promise.resolve({ judged: judgeText(PROTOCOLS, text), summary: null }),
    limits: LIMITS,
    log: { error: (facts, sentence) => console.error(sentence, facts), warn: nothing },
    metrics: NO_METRICS,
    lan: () => [],
  };
  const host = createRoomHost(deps);
  setInterval(() => host.rooms.sweep(LIMITS.idleMinutes), SWEEP_MS);
  setTimeout(() => void deleteOld(store, host).catch(nothing), DELETE_OLD_MS);
  return { host, tokenHash };
}

const started = start();
self.onmessage = ({ data }: MessageEvent<WorkerConnect>) => {
  void started.then((deps) => new SoloCaller(data.port, deps));
};
