/** Prefetches the code that is needed after a join form. It loads while the visitor types, and the form doesn't wait for it. */
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { Playable } from '../protocol.ts';
import { Lazy } from '../platform/browser/lazy.svelte.ts';

export const lazyRoomPage = new Lazy(() => import('./InRoom.svelte'));
export const lazyClassPage = new Lazy(() => import('./InClass.svelte'));
const studentPages = new Lazy(() => import('./StudentPages.svelte'));

const PARTS = { room: [lazyRoomPage], class: [lazyClassPage, studentPages] };

/** The server names the protocol only later, so this prefetches the default one. */
export function prefetchAfterJoining(of: 'room' | 'class', protocols: readonly Playable[]): void {
  for (const part of [protocolIn(protocols, {}).live, ...PARTS[of]]) part.prefetch();
}
