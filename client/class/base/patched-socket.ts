/** The socket of a dashboard or a projector. It asks the server for patches, and hands on whole views. */
import { LastViews } from '#shared/wire/view-patches.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer, ResponseCallback } from '#shared/wire/wire.ts';
import { balancerKeyOf } from '../../platform/net/balancer-key.ts';
import { connectSocket, type ClientSocket, type SocketEvents } from '../../platform/net/socket-interface.ts';

export function openDashboardSocket(code: string): ClientSocket {
  return withPatches(connectSocket(balancerKeyOf(code), { compress: true }));
}

/** Wraps a socket so that patches arrive as whole views. It supports only one listener for each event. */
export function withPatches(line: ClientSocket): ClientSocket {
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

  line.on('room', (view) => {
    last?.keepRoom(view);
    listeners.room?.(view);
  });
  line.on('patch', (frame) => {
    if (hasMissed) return;
    const view = last?.take(frame) ?? null;
    hasMissed = view === null;
    if (view === null) listeners.outOfClass?.('moved');
    else if ('role' in view) listeners.class?.(view);
    else listeners.room?.(view);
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
      if (name !== 'enterClass') return line.emit(name, request, answer);
      line.emit('enterClass', { ...(request as Requests['enterClass']), patches: true }, (response) => {
        entered(response);
        (answer as ResponseCallback<'enterClass'>)(response);
      });
    },
    connect: () => line.connect(),
    disconnect: () => line.disconnect(),
  };
}
