/** The battles that a room has played, the score of its sets, and the series in which a class has it play them. */
import { isBattle, isContested } from '../../game/mode.ts';
import type { Seat } from '../../game/seats.ts';
import { NO_SET_STANDINGS, withResult, withVersusResult, type Sets, type VersusResult } from '../battle-set.ts';
import type { Member, Prediction } from '../events.ts';
import { GAMES_KEPT, type RoomPart } from './base.ts';
import { seatOf, type RoomWithMembers } from './members.ts';

export type SeatsByMember = ReadonlyMap<Member, ReadonlySet<Seat>>;

export interface RoomWithBattles extends RoomWithMembers {
  /** The room's last battles, oldest first. Absent before the first, and in a class outside a series. */
  readonly battles?: readonly { readonly session: string; readonly witnesses: readonly Member[] }[];
  /** Absent until a battle of a set has ended. */
  readonly sets?: Sets;
  /** The result of the last game against a friend. */
  readonly versus?: VersusResult;
  /** The seats that each member has held in battles with `cunning`. */
  readonly seatsFought?: SeatsByMember;
  /** The predictions in the current or last battle. Absent until somebody makes one. */
  readonly predictions?: readonly (Prediction & { readonly member: Member; readonly seat: Seat | null })[];
  /** In a class's series of battles, the number of the current, last or upcoming battle. */
  readonly series?: number | undefined;
  /** In this series, a bot that covers for a player follows them to their next seat. */
  readonly keepsBots?: true | undefined;
  /** In this battle of a series: the rules that each member has learnt, if their class tracks that. */
  readonly learnt?: Readonly<Record<Member, readonly string[]>> | undefined;
}

export const battlesPart: RoomPart<RoomWithBattles> = {
  'in-series': ({ sets }, { number, keepsBots, learnt, newSet }) => ({
    series: number,
    ...(keepsBots && { keepsBots }),
    ...(learnt && { learnt }),
    ...(newSet && sets && { sets: { ...sets, battles: [] } }),
  }),
  settled: ({ series, keepsBots, learnt }) => ({
    ...(series !== undefined && { series: undefined }),
    ...(keepsBots && { keepsBots: undefined }),
    ...(learnt && { learnt: undefined }),
  }),
  begun: ({ predictions }) => (predictions ? { predictions: [] } : {}),
  predicted: (room, { member, value, stands }) => ({
    predictions: [...(room.predictions ?? []), { member, seat: seatOf(room, member), value, stands }],
  }),
  over(room, { result, versus }) {
    const { settings, session, members, chairs, battles = [], sets = NO_SET_STANDINGS } = room;
    if (!isBattle(settings) || session === null || (room.class !== null && room.series === undefined)) return {};
    const people = [...chairs.values()].filter(({ member, bot }) => member !== null && !bot);
    const battle = result && { ...result, session, ...(people.length < 2 && { alone: true as const }) };
    return {
      ...(settings.cunning && isContested(settings) && { seatsFought: withPresentSeats(room, room.seatsFought) }),
      ...(battle && { sets: withResult(sets, battle, (one) => members.has(one)) }),
      ...(versus && { versus, sets: withVersusResult(sets, versus, room.red) }),
      battles: [...battles, { session, witnesses: [...members.keys()] }].slice(-GAMES_KEPT),
    };
  },
};

/** Adds the seats that the members have now to those that they had before. */
export function withPresentSeats(
  { members, chairs, keepsBots }: RoomWithBattles,
  before: SeatsByMember = new Map(),
): SeatsByMember {
  const seats = new Map([...before].filter(([member]) => members.has(member)));
  for (const [seat, { member, bot }] of chairs) {
    // Don't count a seat that a bot covered: the bot may have played the whole game, so its player still needs the coach.
    if (member !== null && !(keepsBots && bot)) seats.set(member, new Set(seats.get(member)).add(seat));
  }
  return seats;
}
