/** A home is the load balancer's routing key. A class and its rooms share one home, and so one server. */
import { recall, remember } from '../browser/storage.ts';
import { newId } from './new-id.ts';

/** The home for rooms and classes that are not opened yet. It is fixed, so a retry goes to the same server. */
export const NEW_BALANCER_KEY = newId();

export const balancerKeyOf = (code: string): string => recall(`home/${code}`) ?? code;

export function rememberBalancerKey(room: string, home: string): void {
  if (home !== room) remember(`home/${room}`, home);
}
