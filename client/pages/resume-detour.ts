import { ClassModel } from '../class/base/class-model.svelte.ts';
import { RoomModel } from '../game/model/room-model.svelte.ts';
import { recallRoomCredential } from '../platform/net/credentials.ts';
import { notedDetour } from '../platform/net/detour-note.ts';
import { connectTo } from '../platform/net/kept-connections.ts';
import { classCredentials } from '../accounts/student-credentials.ts';
import { isPlayableProtocol, type Offered } from '../protocol.ts';
import { beginDetour } from './detour.svelte.ts';

/** Enters the room or class again, after a reload during a detour. */
export function resumeDetour(protocols: readonly Offered[]): void {
  const from = notedDetour();
  if (from === null) return;
  const credential = from.kind === 'class' ? classCredentials.recall(from.code) : recallRoomCredential(from.code);
  const Model = from.kind === 'class' ? ClassModel : RoomModel;
  if (credential !== null)
    beginDetour(credential, new Model(protocols.filter(isPlayableProtocol), connectTo(credential.code), credential));
}
