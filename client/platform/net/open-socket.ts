import { soloSocket } from './solo-worker-socket.ts';
import { isSoloCode } from './solo-room-code.ts';
import { balancerKeyOf } from './balancer-key.ts';
import { connectSocket, type ClientSocket } from './socket-interface.ts';

/** `brief`: for one request. */
export function openSocket(code: string, brief = false): ClientSocket {
  return isSoloCode(code) ? soloSocket() : connectSocket(balancerKeyOf(code), { brief });
}
