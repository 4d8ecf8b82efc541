import { memoryStore } from '#shared/host/base/memory-store.ts';

const WRITES = ['setName', 'setNames', 'forgetName', 'remove', 'setDue'];

/** A store in memory with a heartbeat. After `crash`, it drops every write until the next server reads the heartbeat. */
export function mortalStore(now) {
  const memory = memoryStore(now);
  const state = { beat: null, isDead: false };
  const unlessDead =
    (write) =>
    (...args) =>
      state.isDead ? Promise.resolve() : write(...args);
  return {
    ...memory,
    ...Object.fromEntries(WRITES.map((name) => [name, unlessDead(memory[name])])),
    commit: (appends) => (state.isDead ? Promise.resolve(appends.map(() => 'kept')) : memory.commit(appends)),
    heartbeat: {
      last: () => {
        state.isDead = false;
        return Promise.resolve(state.beat);
      },
      beat: unlessDead((at) => {
        state.beat = at;
        return Promise.resolve();
      }),
    },
    crash: () => (state.isDead = true),
    /** Null is what an earlier release leaves. */
    setHeartbeat: (beat) => (state.beat = beat),
  };
}
