/** A campaign's score, the team's rank, and an honour for each player. */
import { isAcceptor, isProposer } from '../../../shared/game/seats.ts';
import { countStars } from '../../../shared/game/verdict.ts';
import type { Member } from '../../../shared/room/events.ts';
import type { Sight } from '../../../shared/room/state.ts';
import type { NightView } from '../../../shared/wire/room-view.ts';
import { m } from '../../i18n/generated/messages.js';

export const STARS_A_NIGHT = 3;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

export function totalStars(nights: readonly Pick<NightView, 'stars'>[]): number {
  return sum(nights.map(({ stars }) => (stars === null ? 0 : countStars(stars))));
}

/** The least share of the stars for each rank. */
const RANKS = [
  [1, m.campaign_rank_perfect],
  [0.8, m.campaign_rank_great],
  [0.55, m.campaign_rank_good],
  [0.3, m.campaign_rank_fair],
] as const;

/** The team's title, and the stars that the next one needs. */
export function rankOf(stars: number, most: number): { readonly title: string; readonly next: number | null } {
  const needed = RANKS.map(([share]) => Math.ceil(share * most));
  const title = RANKS[needed.findIndex((least) => stars >= least)]?.[1] ?? m.campaign_rank_poor;
  return { title: title(), next: needed.findLast((least) => least > stars) ?? null };
}

/** One person's night. */
type Turn = NightView['players'][number] & Pick<NightView, 'stars'>;

interface Merit {
  /** Zero if the honour would not be true of this player. */
  readonly score: number;
  readonly title: string;
  readonly reason: string;
}

const isRed = ({ place }: Turn): boolean => place === 'red';
const starsAs = (turns: readonly Turn[], hasRole: (seat: string) => boolean): number =>
  totalStars(turns.filter(({ place }) => hasRole(place)));

/** The rarest come first. */
const MERITS: readonly ((turns: readonly Turn[]) => Merit)[] = [
  (turns) => {
    const count = turns.filter((turn) => isRed(turn) && turn.stars?.agreed === false).length;
    return { score: count, title: m.honour_red(), reason: m.honour_red_why({ count }) };
  },
  (turns) => {
    const right = sum(turns.map(({ hunches }) => hunches.right));
    const of = sum(turns.map(({ hunches }) => hunches.of));
    // Guessing gets half of them right.
    return { score: right - (of - right), title: m.honour_hunch(), reason: m.honour_hunch_why({ right, of }) };
  },
  (turns) => {
    const count = starsAs(turns, isProposer);
    return { score: count, title: m.honour_officer(), reason: m.honour_officer_why({ count }) };
  },
  (turns) => {
    const count = starsAs(turns, isAcceptor);
    return { score: count, title: m.honour_general(), reason: m.honour_general_why({ count }) };
  },
  (turns) => {
    const count = turns.filter((turn) => !isRed(turn) && turn.stars?.agreed === true && turn.stars.clean).length;
    return { score: count, title: m.honour_clean(), reason: m.honour_clean_why({ count }) };
  },
  (turns) => {
    const count = turns.filter(isRed).length;
    return { score: count, title: m.honour_foe(), reason: m.honour_foe_why({ count }) };
  },
  (turns) => {
    const count = turns.filter((turn) => !isRed(turn) && turn.stars?.agreed === true).length;
    return { score: count, title: m.honour_wins(), reason: m.honour_wins_why({ count }) };
  },
];

export interface Honour extends Omit<Merit, 'score'> {
  readonly member: Member;
  readonly name: string | null;
  /** Where they played last. */
  readonly place: Sight;
}

/**
 * Each merit goes to the best of the players who have no honour yet, and the list is gone through again for the rest.
 * A reason states a fact and claims no record, so it is true whoever gets it.
 */
export function honoursOf(nights: readonly NightView[]): readonly Honour[] {
  const turns = nights.flatMap(({ players, stars }) => players.map((player): Turn => ({ ...player, stars })));
  const players = new Map(turns.map((turn) => [turn.member, turn]));
  const turnsOf = (member: Member): readonly Turn[] => turns.filter((turn) => turn.member === member);
  const given = new Map<Member, Merit>();
  for (const merit of [...players].flatMap(() => MERITS)) {
    const [best] = [...players.keys()]
      .filter((member) => !given.has(member))
      .map((member) => [member, merit(turnsOf(member))] as const)
      .toSorted(([, a], [, b]) => b.score - a.score);
    if (best !== undefined && best[1].score > 0) given.set(...best);
  }
  return [...players.values()].map(({ member, name, place }) => {
    const veteran = { title: m.honour_veteran(), reason: m.honour_veteran_why({ count: turnsOf(member).length }) };
    const { title, reason } = given.get(member) ?? veteran;
    return { member, name, place, title, reason };
  });
}
