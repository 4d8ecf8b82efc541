/** What a browser would take of the host, as one file. */
export { sha256 } from '#shared/engine/game/chance.ts';
export { createHost } from '#shared/host/host.ts';
export { memoryStore } from '#shared/host/base/memory-store.ts';
export { judgeGame } from '#shared/host/base/judge-game.ts';
export { PROTOCOLS } from '#shared/protocols/registry.ts';
