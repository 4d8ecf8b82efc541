/** Generates the cunning red army's secret plot for a battle's header. trap.ts defines the parts that players have in it. */
import type { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, isProposer, proposersOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { drawSet, nextTrick, setSoFar, type Trick } from '#shared/engine/room/battle-set.ts';
import type { BattleSetup } from '#shared/engine/room/hosting.ts';
import { TEACHING_FEATS, type TeachingFeat } from '../account/feats.ts';
import type { RedArmyPlot, GameHeader } from '../play/header.ts';
import { areDefaultWishes, SETTINGS, type PaxosSettings } from '../settings.ts';

/** How an opening differs from the basic one, `later-report`. */
export interface Twists {
  /** The report of the chosen time arrives before the outdated one. */
  readonly rightReportFirst?: true;
  /**
   * The part that a lone human officer plays, if not the decoy. A winner gets no reports, and their own time is chosen. A
   * follower finds two other officers' times in the reports.
   */
  readonly lonePart?: 'winner' | 'follower';
  /** The promises of the minority (the few) arrive twice. */
  readonly copiedPromise?: true;
  /** A promise for the decoy's round arrives during that officer's next round. */
  readonly stalePromise?: true;
  /** The decoy's proposal reaches the majority (the many) only after they have voted for the winner's. */
  readonly lateAfterVote?: true;
  /** The decoy's prepare reaches one general of the majority after the winner's prepare. */
  readonly latePrepare?: true;
}

export const OPENINGS: Readonly<Record<RedArmyPlot['opening'], Twists>> = {
  'later-report': {},
  'earlier-report': { lonePart: 'follower', rightReportFirst: true, lateAfterVote: true },
  'own-time': { lonePart: 'winner', latePrepare: true },
  'copied-promise': { lonePart: 'follower', copiedPromise: true, latePrepare: true, lateAfterVote: true },
  'stale-promise': { stalePromise: true },
};

const OPENING_OF: Readonly<Record<Trick, RedArmyPlot['opening']>> = {
  delay: 'later-report',
  copy: 'copied-promise',
  capture: 'own-time',
  raid: 'earlier-report',
};

type Dealt = Pick<GameHeader, 'valley' | 'ambush'> & Partial<Pick<PaxosSettings, 'wishes'>>;
/** `wishes` is left out if the usual ones will do. */
type Plot = RedArmyPlot & Partial<Pick<PaxosSettings, 'wishes'>>;

const USUAL_WISHES: readonly string[] = SETTINGS.wishes.default;

/** Null if the cunning red army doesn't play: a person or a script controls the network, or there aren't 3 to 5 armies. */
export function generatePlot(table: BattleSetup, dice: Dice): Dealt | null {
  const { settings, red, sets } = table;
  const { armies, valley } = settings;
  if (!settings.cunning || red || valley.script.length > 0 || armies < 3 || armies > 5) return null;
  const { wishes, ...ambush } = sets === null ? singlePlot(table, dice) : plotInSet(table, sets, dice);
  // Vary the attack times, so that nobody can win by remembering the last verdict. Times that the host has set are kept.
  const isUsual = areDefaultWishes((settings as typeof settings & PaxosSettings).wishes);
  return { valley: { ...valley, ownCampAtOnce: false }, ...(isUsual && wishes && { wishes }), ambush };
}

/** Splits the generals into a minority and a quorum. People come last in the quorum, where their answers matter most. */
function divide(
  { settings: { armies }, people }: BattleSetup,
  few: readonly Seat[],
  dice: Dice,
): Pick<RedArmyPlot, 'few' | 'many'> {
  const rank = (seat: Seat): number => (few.includes(seat) ? -1 : Number(people.includes(seat)));
  const generals = dice.shuffled(acceptorsOf(armies)).sort((a, b) => rank(a) - rank(b));
  return { few: generals.slice(0, -quorumOf(armies)), many: generals.slice(-quorumOf(armies)) };
}

function singlePlot(table: BattleSetup, dice: Dice): Plot {
  const { settings, isVaried, previous } = table;
  const [first, ...others] = Object.keys(OPENINGS) as [RedArmyPlot['opening'], ...RedArmyPlot['opening'][]];
  const officers = proposersOf(settings.armies);
  if (!isVaried) return { opening: first, ...divide(table, [], dice), officers };
  const last = (previous as GameHeader | null)?.ambush?.opening;
  // The first battle without a coach must feel new, and still give the officer two reports to compare.
  const isFit = (one: RedArmyPlot['opening']): boolean =>
    last === first ? OPENINGS[one].lonePart === 'follower' : one !== last;
  return {
    opening: dice.pick(others.filter(isFit)),
    ...divide(table, [], dice),
    officers: dice.shuffled(officers),
    wishes: dice.shuffled(USUAL_WISHES),
  };
}

/** Up to this set, a missing teaching moment rules out a `comeback`. One idle player mustn't prevent it for ever. */
const LAST_TEACHING_SET = 3;

/** Rotates two parts: the hero, an officer whose own time wins, and the few, generals who must replace their time. */
function plotInSet(table: BattleSetup, sets: NonNullable<BattleSetup['sets']>, dice: Dice): Plot {
  const { settings, people, isLossless } = table;
  const { members, turns } = sets;
  const before = setSoFar(sets);
  const set = settings.drawn && drawSet(sets, dice);
  const trick = nextTrick(sets, [...members.keys()].some(isProposer), isLossless, set);
  const isTeaching = set !== undefined && set.number <= LAST_TEACHING_SET;
  /** Whether this seat has a person who hasn't had this teaching moment. False outside the teaching sets after the first. */
  const lacks = (seat: Seat, moment: TeachingFeat): boolean =>
    isTeaching && members.has(seat) && turns[moment]?.includes(members.get(seat) ?? '') !== true;

  /** The people in these seats, beginning with the one who has gone longest without the part. */
  function queueFor<S extends Seat>(part: string, seats: readonly S[], earliest: number): readonly S[] {
    const memberAt = (seat: S): string => members.get(seat) ?? '';
    const turn = (seat: S): number => (turns[part] ?? []).indexOf(memberAt(seat));
    const queue = seats.filter((seat) => members.has(seat)).sort((a, b) => turn(a) - turn(b));
    // Someone who is alone in a role takes turns with the bots: they get the part once, after `earliest` battles.
    const isDue = (seat: S): boolean =>
      before.length >= earliest && !before.some(({ parts }) => parts[part]?.includes(memberAt(seat)));
    return queue.length > 1 ? queue : queue.filter(isDue);
  }

  const officers = proposersOf(settings.armies);
  // The hero has to outbid a rival, which takes no extra round if the hero's first number is the higher one.
  const rival = officers.find((seat) => people.includes(seat)) ?? 'P1';
  const bots = officers.filter((seat) => !people.includes(seat));
  const [hero = 'P2'] = [
    ...officers.toReversed().filter((seat) => lacks(seat, 'won')),
    ...queueFor('hero', officers.toReversed(), 2),
    ...bots.filter((bot) => bot > rival),
    ...bots.toReversed(),
  ];
  const shuffled = dice.shuffled(acceptorsOf(settings.armies));
  // The few never get to refuse the late proposal, so a person who lacks only that moment is kept out of them.
  const need = (seat: Seat): number => (lacks(seat, 'replaced') ? 1 : lacks(seat, 'refused') ? -1 : 0);
  const generals = [...new Set([...shuffled.filter((seat) => need(seat) > 0), ...queueFor('few', shuffled, 1)])].filter(
    (seat) => need(seat) >= 0,
  );
  const fewCount = Math.min(settings.armies - quorumOf(settings.armies), Math.ceil(generals.length / 2));

  // In the first set, the right time is the earliest in two battles and the latest in the others.
  const times = (sets.battles.length === 0 ? USUAL_WISHES : dice.shuffled(USUAL_WISHES))
    .slice(0, settings.armies)
    .sort();
  const [winning = '', ...losing] = set ? dice.shuffled(times) : before.length % 3 === 0 ? times : times.toReversed();
  // A comeback has fewer teaching moments, so it is skipped while anyone still lacks one.
  const isNeeded = people.some((seat) =>
    TEACHING_FEATS[isProposer(seat) ? 'officer' : 'general'].some((one) => lacks(seat, one)),
  );
  const comeback = set !== undefined && !isNeeded && dice.below(2) === 0;
  return {
    opening: OPENING_OF[trick],
    ...divide(table, generals.slice(0, fewCount), dice),
    officers,
    trick,
    hero,
    ...(set && { set }),
    ...(comeback && { comeback }),
    wishes: losing.toSpliced(officers.indexOf(hero), 0, winning),
  };
}
