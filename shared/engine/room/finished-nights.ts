import type { Outline } from '../game/outline.ts';
import type { FinishedNight } from './parts/campaign.ts';
import { isProposer } from '../game/seats.ts';
import { nightNumberOf, nightOf } from './campaign.ts';
import type { Member } from './events.ts';
import type { SeatOrRed } from './parts/members.ts';
import type { RoomState } from './state.ts';

/** The finished nights of the current or just ended campaign, including any that were replaced. */
export function nightsSoFar(outline: Outline, { settings, nights, intermission }: RoomState): readonly FinishedNight[] {
  const nightNumber = nightNumberOf(settings);
  const first = nightNumber - nightOf(outline, nightNumber).number + 1;
  let expected = intermission ? nightNumber : nightNumber - 1;
  const found: FinishedNight[] = [];
  for (const night of nights.toReversed()) {
    // The host may have set up another campaign since this was played.
    if (night.nightNumber < first || night.nightNumber !== (night.replaced ? expected + 1 : expected)) break;
    if (!night.replaced) expected -= 1;
    found.unshift(night);
  }
  return found;
}

/** Friends may repeat a night if agreement was broken. A class's rooms may not, because they are ranked on the same nights. */
export function mayRepeat(room: RoomState): boolean {
  return room.class === null && room.intermission && room.nights.at(-1)?.score?.progress?.split === true;
}

/** Whether a member may have the record of a night or a battle. Knowing the room's code and joining later is not enough. */
export function mayOpenGame(
  { nights, battles = [], withheld, host }: RoomState,
  member: Member,
  session: string,
): boolean {
  const game = [...nights, ...battles].find((one) => one.session === session);
  return game !== undefined && (member === host || (!withheld && game.witnesses.includes(member)));
}

/** Whether this seat has a role that the member has yet to play in the room's campaigns. */
export function isNewRole(
  outline: Outline,
  { seatsHeld }: RoomState,
  member: Member,
  place: SeatOrRed | null,
): boolean {
  if (outline.campaignOf === undefined || place === null || place === 'red') return false;
  return [...(seatsHeld?.get(member) ?? [])].every((seat) => isProposer(seat) !== isProposer(place));
}

export function redCommanderIn(night: FinishedNight | undefined): Member | null {
  return [...(night?.places ?? [])].find(([, place]) => place === 'red')?.[0] ?? null;
}
