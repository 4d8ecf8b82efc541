import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { RoomModel } from '../model/room-model.svelte.ts';
import type { Playable } from '../../protocol.ts';

/** "(2) General 1 · Room K7Q 4MX", so that someone who plays two seats in two tabs sees where letters are waiting. */
export function tabTitle(
  protocols: readonly Playable[],
  room: Pick<RoomModel, 'view' | 'play'> | null,
  page: string,
): string {
  if (!room?.view?.you.seat) return page;
  const { view, play } = room;
  const { cast, live } = protocolIn(protocols, view);
  const waiting = view.phase === 'playing' && play !== null ? (live.value?.lettersWaiting?.(play.view) ?? 0) : 0;
  const seat = cast.label(room.view.you.seat).replace(/^./, (first) => first.toUpperCase());
  return `${waiting > 0 ? `(${waiting}) ` : ''}${seat} · ${page}`;
}
