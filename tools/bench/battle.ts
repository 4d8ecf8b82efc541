/**
 * npm run --silent bench -- battle [SETS] [SLOWNESS] [PATIENCE_SECONDS]
 *
 * Simulated people play a room's first set, with help off. Each size of group plays this many correct sets, and as many in which
 * one person has a misconception. A quarter of the correct groups play on, for the later sets. Prints tables, then one line of JSON.
 *
 * People take 3–8 s a move, and 25 s one time in twenty. Officers skip numbers, resend after 30 s, ask again when their desk
 * advises it, and back off at random. Six moments teach the rules: an officer adopts another's time, sees their own chosen, and
 * chooses between two reports, and a general refuses a late proposal, reports an acceptance, and replaces an accepted time.
 * `unchosen` counts correct battles in which an officer follows a report that wasn't chosen, `silenceP90S` is a player's longest
 * wait for a letter, and `later.firstWins` counts battles in which the first time proposed is chosen.
 */
import { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, isAcceptor, isProposer, proposersOf } from '#shared/engine/game/seats.ts';
import { TRICKS } from '#shared/engine/room/battle-set.ts';
import { featsOf, firstLetterAt, followsUnchosen, gameIn, isParted, longestSilence } from './support/battle-figures.ts';
import { MOMENTS, predictionsIn, refutedFor, secondsOf, SHORTCUTS } from './support/battle-figures.ts';
import { BattleTable, MISCONCEPTIONS, type Company, type Misconception } from './support/battle-table.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  'groups.*.allSix': {
    least: 0.9,
    about: 'People who meet all six moments that teach the rules, for each size of group.',
  },
  'groups.*.shortcuts': {
    least: 0.9,
    about: 'Sets with a move at which a shortcut, such as “my own time” or “the left button”, is wrong.',
  },
  'groups.*.partedInSet': {
    least: 0.9,
    about: 'Sets in which a misconception makes armies attack at different times.',
  },
  partedInFirst: {
    least: 0.75,
    about: 'The same for first battles, if the misconception concerns its holder’s role in them.',
  },
  partedIfCorrect: { most: 0, about: 'The same for correct battles.' },
  'groups.*.inFourMinutes': { least: 0.95, about: 'Correct battles that end within four minutes.' },
  'groups.*.officersWait': { most: 0.7, about: 'The share of the time in which an officer has no move.' },
  firstLetterP90S: { most: 12, about: 'Seconds until a general gets a first letter, in the worst size of group.' },
  generalWaitP90S: { most: 25, about: 'A general’s longest time without a move, in the worst size of group.' },
  'later.*.bestRule': {
    most: 0.7,
    about: 'Later battles that the best rule about the hour or the order of proposals predicts.',
  },
  'later.*.bestRuleByPlace': { most: 0.7, about: 'The same, with a rule for each place in the set.' },
};

const [SETS = 40, slowness = 1, patience] = process.argv.slice(2).map(Number);
const LATER_SETS = 4;
const GROUPS = [1, 2, 3, 4, 6];

async function play(company: Company, sets: number): ReturnType<BattleTable['playSet']> {
  const table = await BattleTable.open(company);
  const battles = [];
  for (let set = 0; set < sets; set += 1) battles.push(...(await table.playSet()));
  await table.world.host.stop();
  return battles;
}

async function trialOf(size: number, number: number) {
  const seed = `${size} ${number}`;
  const dice = new Dice(`${seed} seats`);
  const officers = Math.floor((size + (number % 2)) / 2);
  const seats = [
    ...dice.shuffled(proposersOf(3)).slice(0, officers),
    ...dice.shuffled(acceptorsOf(3)).slice(0, size - officers),
  ];
  const company: Company = {
    seed,
    seats,
    slowness,
    sets: true,
    settings: { drawn: true },
    ...(patience !== undefined && { patience: patience * 1000 }),
  };
  // Half of the misconceptions are about the role that their holder takes in the second battle.
  const culprit = dice.pick(seats);
  const isAtOnce = number % 4 < 2;
  const belief = dice.pick<Misconception>(MISCONCEPTIONS[isAcceptor(culprit) === isAtOnce ? 'general' : 'officer']);
  const mistaken = await play({ ...company, mistaken: { [culprit]: belief } }, 1);
  const exposed = mistaken
    .filter((_, i) => (i % 2 === 0) === isAtOnce)
    .map((one) => ({ trick: one.header.ambush?.trick, isParted: isParted(one) }));
  // Three officers can't all have their own time chosen in the two battles that one set gives them.
  const teaching = size > 4 ? 2 : 1;
  const later = number % 8 < 2 ? LATER_SETS : 0;
  const all = (await play(company, teaching + later)).map((battle) => {
    const game = gameIn(battle);
    const people = battle.people.map(({ seat, busy, longestWait }) => ({
      seat,
      feats: featsOf(game, seat),
      refuted: refutedFor(game, seat),
      waits: 1 - busy / 1000 / secondsOf(battle),
      silence: longestSilence(battle, seat),
      firstLetter: firstLetterAt(battle, seat),
      longestWait: longestWait / 1000,
    }));
    return {
      trick: battle.header.ambush?.trick,
      people,
      seconds: secondsOf(battle),
      isParted: isParted(battle),
      isUnchosen: followsUnchosen(game),
      predictions: predictionsIn(game),
    };
  });
  const hasMetAll = (battles: typeof all): boolean =>
    seats.every((_, i) => MOMENTS.every((moment) => battles.some(({ people }) => people[i]?.feats.includes(moment))));
  const drawn = all.flatMap((battle, i) =>
    i >= TRICKS.length && hasMetAll(all.slice(0, i)) ? { ...battle, place: i % TRICKS.length } : [],
  );
  return { size, seats, exposed, correct: all.slice(0, teaching * TRICKS.length), drawn };
}

type Trial = Awaited<ReturnType<typeof trialOf>>;
type Figures = Record<string, number>;

const trials: Trial[] = [];
for (const size of GROUPS) for (let number = 0; number < SETS; number += 1) trials.push(await trialOf(size, number));

const mean = (values: readonly (number | boolean)[]): number =>
  Math.round((100 * values.map(Number).reduce((sum, one) => sum + one, 0)) / values.length) / 100;
const quantile = (values: readonly number[], q: number): number =>
  Math.round(values.toSorted((a, b) => a - b)[Math.ceil(q * values.length) - 1] ?? NaN);

function ofBattles(battles: Trial['correct']): Figures {
  const people = battles.flatMap((one) => one.people);
  const generals = people.filter(({ seat }) => isAcceptor(seat));
  const lengths = battles.map(({ seconds }) => seconds);
  return {
    partedIfCorrect: mean(battles.map((one) => one.isParted)),
    unchosen: mean(battles.map((one) => one.isUnchosen)),
    inFourMinutes: mean(lengths.map((seconds) => seconds <= 240)),
    medianS: quantile(lengths, 0.5),
    officersWait: mean(people.flatMap(({ seat, waits }) => (isProposer(seat) ? waits : []))),
    silenceP90S: quantile(
      people.map(({ silence }) => silence),
      0.9,
    ),
    firstLetterP90S: quantile(
      generals.map(({ firstLetter }) => firstLetter),
      0.9,
    ),
    generalWaitP90S: quantile(
      generals.map(({ longestWait }) => longestWait),
      0.9,
    ),
  };
}

/** How often the best rule names the chosen time: one rule for all of these battles, or one for each place in a set. */
function ofLaterSets(battles: Trial['drawn']): Figures {
  const bestFor = (some: typeof battles): number =>
    Math.max(
      ...Object.keys(some[0]?.predictions ?? {}).map((rule) => mean(some.map((one) => one.predictions[rule] ?? 0))),
    );
  const byPlace = [...TRICKS.keys()].map((place) => bestFor(battles.filter((one) => one.place === place)));
  const { partedIfCorrect = NaN, medianS = NaN, inFourMinutes = NaN } = ofBattles(battles);
  return {
    battles: battles.length,
    firstWins: mean(battles.map(({ predictions }) => predictions['first'] ?? 0)),
    bestRule: bestFor(battles),
    bestRuleByPlace: mean(byPlace),
    partedIfCorrect,
    medianS,
    inFourMinutes,
  };
}

function ofSets(some: readonly Trial[]): Figures {
  const met = some.flatMap(({ seats, correct }) =>
    seats.map((_, i) => correct.flatMap(({ people }) => people[i]?.feats ?? [])),
  );
  const refuted = some.map(({ correct }) => correct.flatMap(({ people }) => people.flatMap((one) => one.refuted)));
  return {
    allSix: mean(met.map((feats) => MOMENTS.every((moment) => feats.includes(moment)))),
    shortcuts: Math.min(...SHORTCUTS.map((shortcut) => mean(refuted.map((all) => all.includes(shortcut))))),
    partedInSet: mean(some.map(({ exposed }) => exposed.some((one) => one.isParted))),
    partedInFirst: partedIn(some, 'delay'),
    ...ofBattles(some.flatMap(({ correct }) => correct)),
  };
}

const partedIn = (some: readonly Trial[], trick: string): number =>
  mean(some.flatMap(({ exposed }) => exposed.flatMap((one) => (one.trick === trick ? one.isParted : []))));

const groups = Object.fromEntries(GROUPS.map((size) => [size, ofSets(trials.filter((one) => one.size === size))]));
const tricks = Object.fromEntries(
  TRICKS.map((trick) => [
    trick,
    {
      parted: partedIn(trials, trick),
      ...ofBattles(trials.flatMap(({ correct }) => correct.filter((one) => one.trick === trick))),
    },
  ]),
);
console.table({ ...groups, all: ofSets(trials) });
console.table(tricks);
const laterOf = (some: readonly Trial[]): Figures => ofLaterSets(some.flatMap(({ drawn }) => drawn));
const later = {
  ...Object.fromEntries(GROUPS.map((size) => [size, laterOf(trials.filter((one) => one.size === size))])),
  all: laterOf(trials),
};
console.table(later);
const worst = (figure: string): number => Math.max(...Object.values(groups).map((one) => one[figure] ?? NaN));
const waits = { firstLetterP90S: worst('firstLetterP90S'), generalWaitP90S: worst('generalWaitP90S') };
report({ sets: SETS, ...ofSets(trials), ...waits, groups, tricks, later }, TARGETS);
