/** This browser's student credentials for classes. Each is a device to the server, and a personal link's secret is one too. */
import { isNamesake } from '#shared/engine/room/names.ts';
import { forget, keysUnder, recall, remember, tabStorage } from '../platform/browser/storage.ts';
import { balancerKeyOf } from '../platform/net/balancer-key.ts';
import {
  credentialsIn,
  recallRoomCredential,
  rememberName,
  roomCredentials,
  type Credential,
  type NamedCredential,
} from '../platform/net/credentials.ts';

export const classCredentials = credentialsIn('class');

export function isPersonalLink({ code, token }: Credential): boolean {
  return recall(`link/${code}`) === token;
}

/** The credentials of those who have used this name in this browser. */
export function credentialsNamed(code: string, name: string): readonly NamedCredential[] {
  return classCredentials
    .all(code)
    .filter((credential) => credential.name !== null && isNamesake(credential.name, name.trim()));
}

/**
 * Stores a personal link as this browser's credential, and deletes any earlier link. Students who joined by name keep
 * their credentials, which may be their only way to their work.
 */
export function keepPersonalLink(credential: Credential): void {
  const { code, token } = credential;
  const earlier = recall(`link/${code}`);
  remember(`link/${code}`, token);
  if (earlier !== token) forgetHomework(code);
  if (earlier !== null && earlier !== token) classCredentials.drop({ code, token: earlier });
  classCredentials.resume({ ...credential, name: null, namesake: false });
}

/** Deletes what this browser holds of the student. The server isn't told. */
export function signOut(credential: Credential): void {
  const { code } = credential;
  if (isPersonalLink(credential)) forget(`link/${code}`);
  forgetHomework(code);
  forget('name');
  classCredentials.drop(credential);
  // Otherwise this tab would continue as somebody else who has used the browser.
  if (classCredentials.all(code).length > 0) classCredentials.release(code);
}

/** Passes the name typed to join a class on to its homework, so that it doesn't continue as an earlier user of this browser. */
export function carryNameToHomework(code: string, name: string): void {
  rememberName(name);
  if (classCredentials.recall(code) !== null) classCredentials.release(code);
}

/** Enough of a token to tell this browser's students apart. */
const OWNER_LENGTH = 6;

/** The room of this browser's last attempt, unless another student began it. Earlier releases didn't store who did. */
export function recallAttempt(code: string, assignment: number): string | null {
  const [room, owner = ''] = recall(`attempt/${code}/${assignment}`)?.split(' ') ?? [];
  const isOwn = (classCredentials.recall(code)?.token ?? '').startsWith(owner);
  return room !== undefined && isOwn && recallRoomCredential(room) !== null ? room : null;
}

export function rememberAttempt(code: string, assignment: number, room: string): void {
  const owner = classCredentials.recall(code)?.token.slice(0, OWNER_LENGTH) ?? '';
  remember(`attempt/${code}/${assignment}`, `${room} ${owner}`);
}

/** Deletes a student's worksheets and attempts from this browser, so that the next student can't open them. */
function forgetHomework(code: string): void {
  const latest = keysUnder(`attempt/${code}/`);
  // Only the last attempt at each homework is listed. Earlier ones are found by their home, the load balancer's key.
  const earlier = keysUnder('room/')
    .map((key) => key.slice('room/'.length))
    .filter((room) => balancerKeyOf(room) === code);
  const rooms = [...latest.map((key) => recall(key)?.split(' ')[0] ?? ''), ...earlier];
  for (const room of rooms.flatMap(roomCredentials.all)) roomCredentials.drop(room);
  for (const key of latest) forget(key);
  for (const key of keysUnder(`worksheet/${code}/`)) tabStorage.forget(key);
  // Earlier releases stored the name under which homework was begun.
  forget(`person/${code}`);
}
