/** Opens the socket for a room or a class: to the server, or to this browser's local games. */
import { aloneSocket } from './alone-worker-socket.ts';
import { isAlone } from './alone-room-code.ts';
import { homeOf } from './balancer-key.ts';
import { connectSocket, type ClientSocket } from './socket-interface.ts';

/** `brief`: for one request. */
export function openSocket(code: string, brief = false): ClientSocket {
  return isAlone(code) ? aloneSocket() : connectSocket(homeOf(code), { brief });
}
