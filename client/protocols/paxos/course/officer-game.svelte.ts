import type { RoomSettings } from '../../../../shared/engine/room/settings.ts';
import { goToRoom, readyRoom } from '../../../platform/browser/navigation.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { recallName } from '../../../platform/net/credentials.ts';
import { readyAlone } from '../../../platform/net/alone-worker-socket.ts';
import { playWithBots } from '../../../platform/net/join-requests.ts';
import type { Reply } from '../../../platform/net/response.ts';

/** Leads from the course straight into a game, which the student plays as an officer among bots. */
export class OfficerGame {
  isOpening = $state(false);
  refusal = $state.raw<Exclude<Reply<'open'>, { ok: true }> | null>(null);

  async open(settings: RoomSettings): Promise<void> {
    if (this.isOpening) return;
    this.isOpening = true;
    this.refusal = null;
    readyRoom();
    await readyAlone();
    const reply = await playWithBots(recallName().trim() || m.home_player(), 'P1', settings);
    if (reply.ok) await goToRoom(reply.code);
    else this.refusal = reply;
    this.isOpening = false;
  }
}
