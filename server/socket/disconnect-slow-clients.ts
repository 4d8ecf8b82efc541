/** Disconnects a client that has stopped reading, before its buffer fills the memory. It later resumes where it was. */
import type { Socket } from 'socket.io';

/** Whether more may be sent to this socket. Disconnects the socket if too much is buffered. */
export function canTakeMore(socket: Socket, mostWaiting: number): boolean {
  if (waitingBytes(socket) <= mostWaiting) return true;
  socket.disconnect(true);
  return false;
}

export function waitingBytes({ conn }: Pick<Socket, 'conn'>): number {
  // Neither is in Socket.IO's types; polling has no socket of its own.
  const { transport, writeBuffer } = conn as unknown as {
    readonly transport: { readonly socket?: { readonly bufferedAmount?: number } };
    readonly writeBuffer: readonly { readonly data?: { readonly length: number } }[];
  };
  let bytes = transport.socket?.bufferedAmount ?? 0;
  for (const { data } of writeBuffer) bytes += data?.length ?? 0;
  return bytes;
}
