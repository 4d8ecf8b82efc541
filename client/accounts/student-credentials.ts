/** This browser's student credentials for classes. A token serves for its class, that class's rooms and its homework. */
import { forget, keysUnder, recall, remember, tabStorage } from '../platform/browser/storage.ts';
import { balancerKeyOf, rememberBalancerKey } from '../platform/net/balancer-key.ts';
import { credentialsIn, roomCredentials, type Credential } from '../platform/net/credentials.ts';
import { forgetOutboxes } from '../platform/net/outbox-storage.ts';

export const classCredentials = credentialsIn('class');

/** The credential that a link, an account or a launch has signed in. A browser has at most one for a class. */
export function recallVouched(code: string): Credential | null {
  const token = recall(`link/${code}`);
  return token === null ? null : { code, token };
}

export function rememberVouched(credential: Credential, name: string): void {
  remember(`link/${credential.code}`, credential.token);
  classCredentials.remember(credential, name);
}

/** Lets the page of an attempt's room enter it as this student. */
export function rememberAttemptRoom({ code, token }: Credential, room: string): void {
  roomCredentials.remember({ code: room, token });
  rememberBalancerKey(room, code);
}

/** Deletes what this browser holds of the student, including their unsent answers. The server isn't told. */
export function forgetStudent(credential: Credential): void {
  const { code, token } = credential;
  if (recallVouched(code)?.token === token) for (const key of ['link', 'class-launch']) forget(`${key}/${code}`);
  forgetHomework(code);
  forgetOutboxes(token);
  forget('name');
  classCredentials.drop(credential);
  // Otherwise this tab would continue as somebody else who has used the browser.
  if (classCredentials.all(code).length > 0) classCredentials.release(code);
}

/** Earlier releases gave each attempt a token of its own, so the rooms are found by their home, the load balancer's key. */
function forgetHomework(code: string): void {
  const rooms = keysUnder('room/')
    .map((key) => key.slice('room/'.length))
    .filter((room) => balancerKeyOf(room) === code);
  for (const room of rooms.flatMap(roomCredentials.all)) roomCredentials.drop(room);
  for (const key of keysUnder(`worksheet/${code}/`)) tabStorage.forget(key);
  // Earlier releases stored the name under which homework was begun.
  forget(`person/${code}`);
}
