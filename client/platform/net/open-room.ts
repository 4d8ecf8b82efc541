/** Opens a new room, on the server or in this browser. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { askOnce } from './ask-once.ts';
import { rememberName, rememberRoomCredential, type Credential } from './credentials.ts';
import { newId } from './new-id.ts';
import type { Reply } from './response.ts';
import { soloSocket } from './solo-worker-socket.ts';
import { wantSeat } from './wanted-seat.ts';

export async function openRoom(
  name: string,
  settings: RoomSettings,
  where: 'server' | 'browser' = 'server',
): Promise<Reply<'open'>> {
  const line = where === 'browser' ? soloSocket() : undefined;
  const reply = await askOnce((connection) => connection.request('open', { name, settings }), line);
  if (!reply.ok) return reply;
  rememberJoinedRoom(reply, name);
  wantSeat(reply.code);
  return reply;
}

/**
 * Opens a local room, fills all other seats with bots, and starts the game. A player without a seat sees everything,
 * and may play the red army. If only the opening succeeds, the player can do the rest in the lobby.
 */
export function playWithBots(name: string, seat: Seat | null, settings: RoomSettings): Promise<Reply<'open'>> {
  return askOnce(async (connection) => {
    const reply = await connection.request('open', { name, settings });
    if (!reply.ok) return reply;
    rememberJoinedRoom(reply, name);
    const { code, token } = reply;
    const entered = await connection.request('enter', { code, token, session: null, have: 0 });
    const steps: readonly RoomCommand[] = [
      ...(seat === null ? [] : [{ type: 'sit', seat } as const]),
      { type: 'fill' },
      { type: 'start' },
    ];
    // The commands are sent together, and carried out in this order.
    if (entered.ok) await Promise.all(steps.map((command) => connection.request('arrange', { id: newId(), command })));
    return reply;
  }, soloSocket());
}

function rememberJoinedRoom({ code, token }: Credential, name: string): void {
  rememberRoomCredential({ code, token }, name.trim());
  rememberName(name);
}
