import type { Seat } from '#shared/engine/game/seats.ts';
import type { CampaignView, RoomView } from '#shared/wire/room-view.ts';
import { roomView } from './rooms.ts';

/** A campaign's lobby as `you` see it. Ada is the host, and each member's id is their name. */
export function friendsView(
  names: Partial<Record<Seat, string>>,
  you: string,
  campaign: Partial<CampaignView> = {},
  rest: Partial<RoomView> = {},
): RoomView {
  const view = roomView({ session: null, phase: 'lobby' });
  const seats = view.seats.map((one) => {
    const name = names[one.seat] ?? null;
    return { ...one, member: name, name, bot: false, here: name !== null };
  });
  const seat = seats.find(({ name }) => name === you)?.seat ?? null;
  return {
    ...view,
    protocol: 'paxos',
    host: 'Ada',
    seats,
    you: {
      ...view.you,
      member: you,
      name: you,
      host: you === 'Ada',
      seat,
      role: seat === null ? 'spectator' : 'player',
    },
    mission: { number: 1, finished: false, nextIn: null },
    campaign: {
      round: 1,
      night: 1,
      length: 5,
      nights: [],
      ready: [],
      reactions: {},
      next: null,
      sinceDawn: null,
      ...campaign,
    },
    ...rest,
  };
}
