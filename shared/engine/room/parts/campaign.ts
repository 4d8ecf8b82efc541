/** The nights that a room has played, and their scores. */
import { modeOf } from '../../game/mode.ts';
import { protocolIn } from '../../game/protocol-id.ts';
import { countStars } from '../../game/verdict.ts';
import { bestRun, type BestRun } from '../best-run.ts';
import { nightNumberOf } from '../campaign.ts';
import type { Member, Score, SpectatorGuess } from '../events.ts';
import { GAMES_KEPT, type RoomPart } from './base.ts';
import { withPresentSeats, type RoomWithBattles, type SeatsByMember } from './battles.ts';
import { sightsIn, type SeatOrRed } from './members.ts';

export interface FinishedNight {
  readonly session: string;
  readonly nightNumber: number;
  readonly places: ReadonlyMap<Member, SeatOrRed>;
  /** Everyone who was in the room at dawn, watchers included. */
  readonly witnesses: readonly Member[];
  readonly hunches: readonly SpectatorGuess[];
  /** Null until the game is judged. */
  readonly score: Score | null;
  /** The night was played again, and this game no longer counts. */
  readonly replaced?: true;
}

export interface CampaignTotal {
  readonly taken: number;
  readonly stars: number;
  readonly seconds: number;
}

export interface RoomWithCampaign extends RoomWithBattles {
  /** The last nights of the room's campaigns, oldest first. */
  readonly nights: readonly FinishedNight[];
  /** The total score of all the room's nights, by which a class ranks its rooms. */
  readonly total?: CampaignTotal;
  /** The room's best campaign run, which outlasts `nights`. Absent until the room has finished a campaign. */
  readonly best?: BestRun | undefined;
  /** What `best` was before the last night, in case that night is replaced. */
  readonly bestBefore?: BestRun | undefined;
  /** The seats that each member has held at a dawn of a campaign. Watching as a partner doesn't count. */
  readonly seatsHeld?: SeatsByMember;
  /** The hunches of the current or last night. */
  readonly hunches: readonly SpectatorGuess[];
}

export const campaignPart: RoomPart<RoomWithCampaign> = {
  begun: (room, { again }) => ({ ...(again && withLastNightReplaced(room)), hunches: [] }),
  guessed: ({ hunches }, { member, yes, right }) => ({ hunches: [...hunches, { member, yes, right }] }),
  over(room, _, protocols) {
    const tracksRoles = protocolIn(protocols, room.settings).outline.campaignOf !== undefined;
    return { ...(tracksRoles && { seatsHeld: withPresentSeats(room, room.seatsHeld) }), nights: withTonight(room) };
  },
  scored(room, { session, score }, protocols) {
    const nights = room.nights.map((night) => (night.session === session ? { ...night, score } : night));
    const counted = nights.filter(({ replaced }) => !replaced);
    const best = bestRun(room.best, counted, protocolIn(protocols, room.settings).outline.nights?.length ?? 0);
    return { ...totalWith(room, score), nights, ...(best && { best, bestBefore: room.best }) };
  },
};

function withTonight(room: RoomWithCampaign): readonly FinishedNight[] {
  const { settings, session, members, hunches, nights } = room;
  if (modeOf(settings) !== 'campaign' || session === null) return nights;
  const nightNumber = nightNumberOf(settings);
  const tonight = {
    session,
    nightNumber,
    places: sightsIn(room),
    witnesses: [...members.keys()],
    hunches,
    score: null,
  };
  return [...nights, tonight].slice(-GAMES_KEPT);
}

function withLastNightReplaced(room: RoomWithCampaign): Partial<RoomWithCampaign> {
  const last = room.nights.at(-1);
  if (!last?.score) return {};
  const nights = [...room.nights.slice(0, -1), { ...last, replaced: true } as const];
  return { ...totalWith(room, last.score, -1), nights, best: room.bestBefore };
}

function totalWith(room: RoomWithCampaign, score: Score, sign: 1 | -1 = 1): Pick<RoomWithCampaign, 'total'> {
  if (score.progress === undefined) return {};
  const { taken = 0, stars = 0, seconds = 0 } = room.total ?? {};
  const total = {
    taken: taken + sign * score.progress.taken,
    stars: stars + sign * countStars(score.stars),
    seconds: seconds + sign * Math.round(score.length / 1000),
  };
  return { total };
}
