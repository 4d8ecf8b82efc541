/** Where there are several servers, all that has the same home is at the same one: a class, and its rooms with it. */
import { recall, remember } from '../browser/storage.ts';
import { newId } from './new-id.ts';

/** For what is yet to be opened. What is asked again goes to the same server. */
export const HERE = newId();

export const homeOf = (code: string): string => recall(`home/${code}`) ?? code;

/** A room that is at home in a class. */
export function rememberHome(room: string, home: string): void {
  if (home !== room) remember(`home/${room}`, home);
}
