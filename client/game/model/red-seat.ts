/** What the red army's seat in the lobby leads to. */
import { isContested } from '#shared/engine/game/mode.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';

/** Whether a commander would have a few moves and a deadline. Against a program, they have neither. */
const isLimited = (view: RoomView): boolean =>
  view.versus !== null && isContested(view) && !view.seats.some(({ program }) => program);

/** Whether the next game is a turn of a match: one person commands the red army, and another defends. */
export const isMatchNext = (view: RoomView): boolean =>
  isLimited(view) && view.red !== null && view.seats.some(({ member }) => member !== null);

/** What the seat is for. An empty one names the match even before friends have come. Null if the protocol's own goal applies. */
export function redSeatWords(view: RoomView): string | null {
  if (!isLimited(view)) return null;
  if (view.red === null && !isSoloCode(view.code)) return m.lobby_red_match();
  return m.lobby_red_versus();
}
