import type { Member } from '#shared/engine/room/events.ts';
import type { SeatOrRed } from '#shared/engine/room/parts/members.ts';
import type { NightPlayer, NightView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import type { PlayerConduct, NightConduct } from './conduct.ts';
import { sum } from './score.ts';

interface Turn extends NightPlayer, Pick<NightView, 'stars'> {
  /** Undefined without the record, and for the red army. */
  readonly conduct: PlayerConduct | undefined;
  readonly catches: number;
}

interface Award {
  /** Zero if the honour would not be true of this player. */
  readonly score: number;
  readonly title: string;
  readonly reason: string;
}

type Merit = (turns: readonly Turn[]) => Award;

function counting(
  title: () => string,
  reason: (of: { count: number }) => string,
  per: (turn: Turn) => boolean | number,
): Merit {
  return (turns) => {
    const count = sum(turns.map((turn) => Number(per(turn))));
    return { score: count, title: title(), reason: reason({ count }) };
  };
}

const isRed = ({ place }: Turn): boolean => place === 'red';
const did =
  (...types: readonly string[]) =>
  ({ conduct }: Turn): boolean =>
    conduct?.deeds.some((type) => types.includes(type)) === true;
/** In a march, a deed can be done many times in a night. */
const times =
  (...types: readonly string[]) =>
  ({ conduct }: Turn): number =>
    conduct?.deeds.filter((type) => types.includes(type)).length ?? 0;

/** Requires every night's record, because a missing one may hide a mistake. */
const neverSlipped: Merit = (turns) => {
  const isClean = turns.every((turn) => isRed(turn) || turn.conduct?.slip === null);
  return counting(m.honour_clean, m.honour_clean_why, ({ conduct }) => isClean && conduct?.moved === true)(turns);
};

/** The rarest come first. */
const MERITS: readonly Merit[] = [
  counting(m.honour_red, m.honour_red_why, (turn) => isRed(turn) && turn.stars?.agreed === false),
  counting(m.honour_broke, m.honour_broke_why, ({ conduct }) => conduct?.slip === 'broke'),
  counting(m.honour_betrayed, m.honour_betrayed_why, did('betrayed')),
  counting(m.honour_unmasked, m.honour_unmasked_why, did('unmasked')),
  counting(m.honour_took, m.honour_took_why, times('took')),
  counting(m.honour_citadel, m.honour_citadel_why, did('citadel')),
  counting(m.honour_rescued, m.honour_rescued_why, times('rescued')),
  counting(m.honour_led, m.honour_led_why, times('led')),
  counting(m.honour_reported, m.honour_saved_why, times('saved')),
  counting(m.honour_voted, m.honour_refused_why, times('refused')),
  counting(m.honour_general, m.honour_votes_why, times('voted')),
  counting(m.honour_proved, m.honour_proved_why, did('proved')),
  counting(m.honour_gave_up, m.honour_gave_up_why, did('gave-up')),
  counting(m.honour_reported, m.honour_reported_why, did('reported')),
  counting(m.honour_officer, m.honour_officer_why, did('proposed')),
  counting(m.honour_decided, m.honour_decided_why, did('commit', 'abort')),
  counting(m.honour_lucky, m.honour_lucky_why, ({ conduct }) => conduct?.slip === 'lucky'),
  counting(m.honour_general, m.honour_general_why, did('accepted')),
  counting(m.honour_announced, m.honour_announced_why, did('announced', 'relayed')),
  neverSlipped,
  counting(m.honour_foe, m.honour_foe_why, ({ catches }) => catches),
  counting(m.honour_voted, m.honour_voted_why, did('promised', 'vouched', 'yes', 'veto')),
];

/** These need no record. */
const wins = counting(m.honour_wins, m.honour_wins_why, (turn) => !isRed(turn) && turn.stars?.agreed === true);
const attendance = counting(m.honour_veteran, m.honour_veteran_why, () => true);

export interface Honour extends Omit<Award, 'score'> {
  readonly member: Member;
  readonly name: string | null;
  /** The player's most recent place. */
  readonly place: SeatOrRed;
}

/**
 * Awards an honour to each player. Each merit goes first to a player whom nobody beats at it, and otherwise to the best
 * of those who are left. Only then is a merit given twice. An honour's reason states a fact without claiming to be the
 * best, so it is true of whoever gets it. `records` are in the order of `nights`.
 */
export function honoursOf(nights: readonly NightView[], records: readonly (NightConduct | null)[]): readonly Honour[] {
  const turns = nights.flatMap(({ players, stars }, i) =>
    players.map((player): Turn => {
      const record = records[i];
      const { place } = player;
      return place === 'red'
        ? { ...player, stars, conduct: undefined, catches: record?.catches ?? 0 }
        : { ...player, stars, conduct: record?.seats.get(place), catches: 0 };
    }),
  );
  const players = new Map(turns.map((turn) => [turn.member, turn]));
  const turnsOf = (member: Member): readonly Turn[] => turns.filter((turn) => turn.member === member);
  const given = new Map<Member, Award>();
  const used = new Set<Merit>();

  function give(merit: Merit, isForBest: boolean): void {
    const ranked = [...players.keys()]
      .map((member) => ({ member, award: merit(turnsOf(member)) }))
      .filter(({ award }) => award.score > 0)
      .toSorted((a, b) => b.award.score - a.award.score);
    const next = ranked.find(({ member }) => !given.has(member));
    if (next === undefined || (isForBest && next.award.score !== ranked[0]?.award.score)) return;
    given.set(next.member, next.award);
    used.add(merit);
  }

  for (const merit of MERITS) give(merit, true);
  for (const merit of MERITS) if (!used.has(merit)) give(merit, false);
  for (const merit of [...players].flatMap(() => MERITS)) give(merit, false);
  return [...players.values()].map(({ member, name, place }) => {
    const shared = wins(turnsOf(member));
    const { title, reason } = given.get(member) ?? (shared.score > 0 ? shared : attendance(turnsOf(member)));
    return { member, name, place, title, reason };
  });
}
