/** Finds the credential with which this browser may request a link. It is for the game's class or room. */
import { isAlone } from '../../net/alone-room-code.ts';
import { classCredentials } from '../../net/student-credentials.ts';
import { recallOwnClass } from '../../net/instructor-credentials.ts';
import { recallPlace, type Credential } from '../../net/credentials.ts';

/**
 * Null for a game that ran only in this browser, because no server has it. `codes`: the room's code, then the class's.
 * A student may have moved to another room, but is still in the class.
 */
export function placeFor(codes: readonly string[]): Credential | null {
  for (const code of [...codes].reverse()) {
    if (isAlone(code)) continue;
    const place = recallOwnClass(code) ?? classCredentials.recall(code) ?? recallPlace(code);
    if (place !== null) return place;
  }
  return null;
}
