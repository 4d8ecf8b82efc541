/** The socket of a dashboard or a projector. It asks the server for its lean form of traffic (ADR 34), and hands on the ordinary one. */
import { LastViews, type PatchFrame } from '#shared/wire/view-patches.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer, ResponseCallback } from '#shared/wire/wire.ts';
import { balancerKeyOf } from '../../platform/net/balancer-key.ts';
import { connectSocket, type ClientSocket, type SocketEvents } from '../../platform/net/socket-interface.ts';
import { unpacked } from './packed-response.ts';

export function openDashboardSocket(code: string): ClientSocket {
  return leanSocket(connectSocket(balancerKeyOf(code)));
}

/** Wraps a socket so that patches arrive as whole views, and bundles as their frames. It supports only one listener for each event. */
export function leanSocket(line: ClientSocket): ClientSocket {
  const listeners: Partial<SocketEvents> = {};
  let last: LastViews | null = null;
  let hasMissed = false;

  // Runs in order with the pushed frames, which code that awaits the response does not.
  function entered(answer: Answer<'enterClass'>): void {
    if (!answer.ok) return;
    last = answer.class.role === 'instructor' ? new LastViews(answer.class) : null;
    // The missed patch may have been for any room, so all rooms are entered again.
    if (hasMissed) for (const room of last?.desk.rooms ?? []) listeners.out?.('moved', room);
    hasMissed = false;
  }

  function patch(frame: PatchFrame): void {
    if (hasMissed) return;
    const view = last?.take(frame) ?? null;
    hasMissed = view === null;
    if (view === null) listeners.outOfClass?.('moved');
    else if ('role' in view) listeners.class?.(view);
    else listeners.room?.(view);
  }

  line.on('room', (view) => {
    last?.keepRoom(view);
    listeners.room?.(view);
  });
  line.on('patch', patch);
  line.on('bundle', (frames) => {
    for (const [name, frame] of frames) {
      if (name === 'patch') patch(frame);
      else listeners.log?.(frame);
    }
  });

  return {
    get connected() {
      return line.connected;
    },
    get active() {
      return line.active;
    },
    on: (event, listener) => {
      Object.assign(listeners, { [event]: listener });
      if (event !== 'room') line.on(event, listener);
    },
    emit: (name, request, answer) => {
      if (name !== 'enterClass') return line.emit(name, request, (response) => answer(unpacked(response)));
      line.emit('enterClass', { ...(request as Requests['enterClass']), lean: true }, (response) => {
        entered(response);
        (answer as ResponseCallback<'enterClass'>)(response);
      });
    },
    connect: () => line.connect(),
    disconnect: () => line.disconnect(),
  };
}
