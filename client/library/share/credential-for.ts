/** As whom this browser may ask for a link: the places that it has in the class or the room of a game. */
import { isAlone } from '../../net/alone-room-code.ts';
import { classCredentials } from '../../net/student-credentials.ts';
import { recallOwnClass } from '../../net/instructor-credentials.ts';
import { recallPlace, type Credential } from '../../net/credentials.ts';

/** Null for a game of this browser alone: no server has it. `codes`: of the room, and then of its class. A student may sit in another room by now, and is in the class still. */
export function placeFor(codes: readonly string[]): Credential | null {
  for (const code of [...codes].reverse()) {
    if (isAlone(code)) continue;
    const place = recallOwnClass(code) ?? classCredentials.recall(code) ?? recallPlace(code);
    if (place !== null) return place;
  }
  return null;
}
