/** How far each room has come in the current step's campaign, and whether it is time to move on. */
import type { Outline } from '#shared/engine/game/outline.ts';
import type { CampaignTotal } from '#shared/engine/room/parts/campaign.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { NightView, RoomView } from '#shared/wire/room-view.ts';
import { awaitsFirstNight } from '#client/game/model/room-view.ts';

/** After this many nights, a room has seen the main idea, and everyone has changed seats. */
const ENOUGH = 2;

export interface RoomProgress {
  readonly room: number;
  readonly protocol: string;
  /** The number of its current or last night. */
  readonly nightNumber: number;
  /** How many nights it has finished in this step. */
  readonly finished: number;
  /** The nights of its campaign that have their stars. */
  readonly nights: readonly NightView[];
  readonly total?: CampaignTotal | undefined;
}

/** Leaves out rooms that haven't begun, such as those without students. */
export function campaignProgress(
  { rooms, played }: Pick<DashboardView, 'rooms' | 'played'>,
  viewOf: (code: string) => Pick<RoomView, 'protocol' | 'mission' | 'campaign' | 'game' | 'phase'> | null,
): readonly RoomProgress[] {
  return rooms.flatMap((code, i) => {
    const view = viewOf(code);
    if (view === null || view.mission === null) return [];
    const running = view.phase === 'playing' ? view.game?.session : undefined;
    const own = played.filter(({ room }) => room === code);
    // The games of one step share a round.
    const games = awaitsFirstNight(view)
      ? []
      : own.filter(({ round, session }) => round === own.at(-1)?.round && session !== running);
    const nights = view.campaign?.nights.filter(({ stars }) => stars !== null) ?? [];
    return [
      {
        room: i + 1,
        protocol: view.protocol,
        nightNumber: view.mission.number,
        finished: games.length,
        nights,
        total: view.campaign?.total,
      },
    ];
  });
}

/** The rank of each room that has finished a night of the march, by room number. Forts count first, then stars, then time. */
export function roomRanksOf(progress: readonly Pick<RoomProgress, 'room' | 'total'>[]): ReadonlyMap<number, number> {
  const totals = progress.flatMap(({ room, total }) => (total === undefined ? [] : [{ room, ...total }]));
  const lead = (a: CampaignTotal, b: CampaignTotal) => a.taken - b.taken || a.stars - b.stars || b.seconds - a.seconds;
  return new Map(totals.map((own) => [own.room, 1 + totals.filter((other) => lead(other, own) > 0).length]));
}

export type CampaignAdvice =
  /** `behind`: the numbers of the rooms that have not played enough yet. */
  { readonly kind: 'wait'; readonly behind: readonly number[] } | { readonly kind: 'may' | 'time' | 'done' };

/** `left`: milliseconds left in the step, or null if it has no time limit. */
export function campaignAdvice(
  { nights = [] }: Outline,
  progress: readonly RoomProgress[],
  left: number | null,
  firstNight = 1,
): CampaignAdvice {
  if (left !== null && left <= 0) return { kind: 'time' };
  const behind = progress.filter(({ finished }) => finished < ENOUGH).map(({ room }) => room);
  if (behind.length > 0) return { kind: 'wait', behind };
  const isDone = progress.every((room) => room.finished > nights.length - firstNight);
  return { kind: isDone ? 'done' : 'may' };
}
