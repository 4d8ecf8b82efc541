/** The five nights of a campaign of Paxos. Times are milliseconds of game time; `bench -- campaign` measures their effect. */
import type { Dice } from '../../engine/game/dice.ts';
import { CALM_VALLEY, type LetterMatch, type ScriptLine } from '../../engine/game/network.ts';
import { acceptorsOf, isAcceptor, isProposer, proposersOf, quorumOf, type Seat } from '../../engine/game/seats.ts';
import type { DealtNight, NightSetup } from '../../engine/room/hosting.ts';
import { outline } from '../../protocols/paxos/outline.ts';
import type { BackOff } from './back-off.ts';

interface Stage extends NightSetup {
  readonly dice: Dice;
  /** One person plays with bots, and nobody commands the red army. */
  readonly isAlone: boolean;
  /** The officers who start a ballot, in order, and the first of them. */
  readonly rivals: readonly Seat[];
  readonly opener: Seat;
  /** The only general who receives a half-lost proposal. It is a person if possible, who then has a vote to report. */
  readonly keeper: Seat;
}

interface Plot {
  /** The first officer's head start. From about 25 s, its proposal arrives before the second officer's prepare. */
  readonly lead: number;
  readonly script: readonly ScriptLine[];
  readonly raid?: Seat;
}

/** An officer who starts this soon after another outbids it. */
const RIVALRY_MS = 15_000;
/** However many officers there are, the last one starts this long after the second at the latest. */
const OPENING_MS = 30_000;
/** With this head start, each officer could finish undisturbed, so only the red army's catches start a duel. */
const RED_LEAD_MS = 30_000;

const PLOTS: Readonly<Record<string, (stage: Stage) => Plot>> = {
  rivals: () => ({ lead: RIVALRY_MS, script: [] }),
  'lost-proposal': (stage) => ({ lead: 30_000, script: halfLost(stage, stage.opener) }),
  stragglers: (stage) => ({ lead: 22_000, script: stragglers(stage) }),
  raid: (stage) => ({
    lead: 33_000,
    script: halfLost(stage, stage.opener),
    raid: stage.people.includes(stage.keeper) ? stage.keeper : (stage.people[0] ?? stage.keeper),
  }),
  'red-army': (stage) => ({ lead: RED_LEAD_MS, script: stage.red ? [] : ambush(stage) }),
} satisfies Record<(typeof outline.nights)[number], (stage: Stage) => Plot>;

/** Long enough for two rivalries, with time to spare. */
const NIGHT_MS = 300_000;
const extraFor = (armies: number): number => 30_000 * Math.max(0, armies - 3);

/** The red army has enough catches to stop this many majorities. */
const MAJORITIES_STOPPED = 3;

export function dealNight(table: NightSetup, dice: Dice): DealtNight & Pick<Plot, 'raid'> & { wishes: string[] } {
  const { id, armies, people, red } = table;
  const generals = people.filter(isAcceptor);
  const keeper = dice.pick(generals.length > 0 ? generals : acceptorsOf(armies));
  const isAlone = people.length <= 1 && !red;
  const rivals = isAlone ? proposersOf(armies) : rivalsAmong(table);
  const stage = { ...table, dice, isAlone, keeper, rivals, opener: rivals[0] ?? 'P1' };
  const { lead, script, raid } = PLOTS[id]?.(stage) ?? { lead: 0, script: [] };
  return {
    wishes: dice.shuffled(outline.settings.wishes.default.slice(0, Math.max(5, armies))),
    valley: {
      ...CALM_VALLEY,
      ownCampAtOnce: false,
      // A commander needs time to see a messenger and tap it.
      walk: red ? [3500, 5000] : isAlone ? [800, 1600] : [1500, 3000],
      script: [...script, ...leaveItToPeople(stage)],
    },
    pace: isAlone ? [800, 1600] : [5000, 9000],
    night: red ? raceFor(stage) : NIGHT_MS + extraFor(armies),
    rules: { backOff: backOffFor(stage, red ? RED_LEAD_MS : lead) },
    ...(red && { catches: MAJORITIES_STOPPED * (armies - quorumOf(armies) + 1) }),
    ...(raid && { raid }),
  };
}

/** Nobody should wait for a bot's turn, so bots start ballots only if people alone would make no rivalry. */
function rivalsAmong({ armies, people }: NightSetup): readonly Seat[] {
  const officers = proposersOf(armies);
  const [person, ...others] = officers.filter((officer) => people.includes(officer));
  if (person === undefined) return officers;
  const bot = officers.find((officer) => officer !== person);
  return officers.filter((officer) => people.includes(officer) || (others.length === 0 && officer === bot));
}

/** How long a quick team's night lasts, a new team's, and how much longer a good red army makes it. */
const QUICK_MS = 130_000;
const UNTRIED_MS = 150_000;
const SETBACK_MS = 45_000;

/**
 * A red army can only delay Paxos, so its night is a race against the clock. The clock follows the team's own earlier
 * nights. Otherwise slow teams would always lose, and quick ones never.
 */
function raceFor({ id, armies, earlier, dice }: Stage): number {
  const lengths = earlier.map(({ length, red }) => length - (red ? SETBACK_MS : 0)).sort((a, b) => a - b);
  const usual = lengths[lengths.length >> 1] ?? UNTRIED_MS + extraFor(armies);
  // Nights other than `red-army` get a larger margin, because their plot costs the team time too.
  const margin = (id === 'red-army' ? -5000 : 15_000) + 10_000 * dice.below(3);
  const race = Math.max(usual, QUICK_MS + extraFor(armies)) + margin;
  return Math.min(NIGHT_MS + extraFor(armies), Math.round(race / 5000) * 5000);
}

/** The waits protect other people's turns, so they are short where there is nobody to protect. */
function backOffFor({ armies, people, isAlone, rivals }: Stage, lead: number): BackOff {
  const gap = Math.min(RIVALRY_MS, OPENING_MS / Math.max(1, rivals.length - 2));
  const starts = proposersOf(armies).map((officer) => {
    const place = rivals.indexOf(officer);
    return place === -1 ? null : Math.round((place === 0 ? 0 : lead + gap * (place - 1)) / (isAlone ? 4 : 1));
  });
  if (isAlone) return { starts, turn: 4000, resend: 8000 };
  return { starts, turn: people.filter(isProposer).length === 1 ? 15_000 : 45_000, resend: 25_000 };
}

const caught = (match: LetterMatch): ScriptLine => ({ match: { ...match, nth: 1 }, do: 'capture' });

/** An officer's first proposal reaches only one general, so the next ballot meets a half-accepted time. */
function halfLost({ armies, keeper }: Stage, from: Seat): readonly ScriptLine[] {
  return acceptorsOf(armies).flatMap((to) => (to === keeper ? [] : [caught({ from, to, kind: 'accept' })]));
}

/** The first proposal arrives after higher promises, and one general's replies arrive twice while another's are late. */
function stragglers({ armies, isAlone, dice, keeper, opener }: Stage): readonly ScriptLine[] {
  const late = (by: number): number => (isAlone ? by / 3 : by) * (1 + dice.below(3) / 4);
  const others = dice.shuffled(acceptorsOf(armies).filter((general) => general !== keeper));
  const slow = others.slice(0, armies - quorumOf(armies));
  return [
    ...others.map((to): ScriptLine => ({
      match: { from: opener, to, kind: 'accept', nth: 1 },
      do: 'delay',
      by: late(24_000),
    })),
    ...['promise', 'accepted'].flatMap((kind): readonly ScriptLine[] => [
      { match: { from: keeper, kind }, do: 'copy', after: 1500 },
      ...slow.map((from): ScriptLine => ({ match: { from, kind }, do: 'delay', by: late(12_000) })),
    ]),
  ];
}

/** A red army without a commander: it twice catches just enough letters to keep an officer from a majority. */
function ambush({ armies, people, dice, rivals, opener }: Stage): readonly ScriptLine[] {
  const officer = people.findLast(isProposer) ?? rivals.at(-1) ?? opener;
  return [dice.pick(['prepare', 'promise']), dice.pick(['accept', 'accepted'])].flatMap((kind) => {
    const generals = dice.shuffled(acceptorsOf(armies)).slice(0, armies - quorumOf(armies) + 1);
    const isRequest = kind === 'prepare' || kind === 'accept';
    return generals.map((one) =>
      caught(isRequest ? { from: officer, to: one, kind } : { from: one, to: officer, kind }),
    );
  });
}

/**
 * Bots could agree among themselves before a person has made a move. So the bot officers' first proposals go astray,
 * and a general who plays alone is in every majority.
 */
function leaveItToPeople(stage: Stage): readonly ScriptLine[] {
  const { armies, people, isAlone, dice, rivals } = stage;
  const bots = rivals.filter((officer) => !people.includes(officer));
  if (people.some(isProposer)) return bots.flatMap((officer) => halfLost(stage, officer));
  if (!isAlone || people.length === 0) return [];
  return bots.flatMap((from) =>
    dice
      .shuffled(acceptorsOf(armies).filter((general) => !people.includes(general)))
      .slice(quorumOf(armies) - 1)
      .map((to): ScriptLine => ({ match: { from, to }, do: 'capture' })),
  );
}
