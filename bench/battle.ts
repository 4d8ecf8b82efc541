/**
 * npm run --silent bench -- battle [BATTLES] [SLOWNESS] [PATIENCE_SECONDS]
 *
 * Simulated people play a room's first battle, with help off. Each seating plays this many correct battles, and as many in which
 * one person has a misconception. Prints tables, then one line of JSON.
 */
import { Dice } from '../shared/engine/game/dice.ts';
import { acceptorsOf, isAcceptor, isProposer, proposersOf, type Seat } from '../shared/engine/game/seats.ts';
import { deedsOf, isParted, longestSilence, secondsOf } from './support/battle-figures.ts';
import { MISCONCEPTIONS, playBattle, type Misconception, type PlayedBattle } from './support/battle-table.ts';

const [BATTLES = 100, slowness = 1, patience] = process.argv.slice(2).map(Number);
/** How many officers and generals are people. */
const SEATINGS = { officer: [1, 0], general: [0, 1], pair: [1, 1], four: [2, 2], six: [3, 3] } as const;

interface Trial {
  readonly seating: string;
  readonly seats: readonly Seat[];
  readonly belief: Misconception;
  readonly correct: PlayedBattle;
  readonly parted: boolean;
}

const trials: Trial[] = [];
for (const [seating, [officers, generals]] of Object.entries(SEATINGS)) {
  for (let i = 0; i < BATTLES; i += 1) {
    const seed = `${seating} ${i}`;
    const dice = new Dice(`${seed} seats`);
    const seats = [
      ...dice.shuffled(proposersOf(3)).slice(0, officers),
      ...dice.shuffled(acceptorsOf(3)).slice(0, generals),
    ];
    const culprit = dice.pick(seats);
    const belief = dice.pick<Misconception>(MISCONCEPTIONS[isAcceptor(culprit) ? 'general' : 'officer']);
    const company = { seed, seats, slowness, ...(patience !== undefined && { patience: patience * 1000 }) };
    const parted = isParted(await playBattle({ ...company, mistaken: { [culprit]: belief } }));
    trials.push({ seating, seats, belief, parted, correct: await playBattle(company) });
  }
}

const share = (facts: readonly boolean[]): number | null =>
  facts.length === 0 ? null : Math.round((100 * facts.filter(Boolean).length) / facts.length) / 100;
const quantile = (values: readonly number[], q: number): number =>
  Math.round(values.toSorted((a, b) => a - b)[Math.ceil(q * values.length) - 1] ?? NaN);

function figuresOf(some: readonly Trial[]): Record<string, number | null> {
  const deeds = (inRole: (seat: Seat) => boolean, deed: keyof ReturnType<typeof deedsOf>): number | null =>
    share(some.flatMap(({ seats, correct }) => seats.filter(inRole).map((seat) => deedsOf(correct, seat)[deed])));
  const lengths = some.map(({ correct }) => secondsOf(correct));
  const silences = some.flatMap(({ seats, correct }) => seats.map((seat) => longestSilence(correct, seat)));
  return {
    refuse: deeds(isAcceptor, 'refuses'),
    report: deeds(isAcceptor, 'reports'),
    propose: deeds(isProposer, 'proposes'),
    adopt: deeds(isProposer, 'adopts'),
    parted: share(some.map(({ parted }) => parted)),
    partedIfCorrect: share(some.map(({ correct }) => isParted(correct))),
    inFourMinutes: share(lengths.map((seconds) => seconds <= 240)),
    medianS: quantile(lengths, 0.5),
    silenceP90S: quantile(silences, 0.9),
    silenceMaxS: quantile(silences, 1),
  };
}

const bySeating = <T>(read: (some: readonly Trial[]) => T): Record<string, T> =>
  Object.fromEntries(
    Object.keys(SEATINGS).map((name) => [name, read(trials.filter(({ seating }) => seating === name))]),
  );
const partedBy = (belief: Misconception): Record<string, number | null> =>
  bySeating((some) => share(some.filter((one) => one.belief === belief).map(({ parted }) => parted)));

const [seatings, all] = [bySeating(figuresOf), figuresOf(trials)];
console.table({ ...seatings, all });
console.table(
  Object.fromEntries(
    Object.values(MISCONCEPTIONS)
      .flat()
      .map((belief) => [belief, partedBy(belief)]),
  ),
);
console.log(JSON.stringify({ battles: BATTLES, ...all, seatings }));
