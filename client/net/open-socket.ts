/** The line to a room or a class: to the server, or to this browser's own games. */
import { aloneLine } from './alone-worker-socket.ts';
import { isAlone } from './alone-room-code.ts';
import { homeOf } from './balancer-key.ts';
import { connectSocket, type ClientSocket } from './socket-interface.ts';

/** `brief`: for one request. */
export function lineTo(code: string, brief = false): ClientSocket {
  return isAlone(code) ? aloneLine() : connectSocket(homeOf(code), brief);
}
