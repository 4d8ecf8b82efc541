/**
 * npm run --silent bench -- versus [GAMES] [SLOWNESS]
 *
 * Simulated friends take turns to command the red army, and the others play correctly. Each size of group plays this many games
 * against each tactic, and then matches between a good commander and random ones. Prints a table of the red army's wins, then one line of JSON.
 *
 * A commander needs 1.5 s to react. A defender needs 3 to 8 s for a move, and 25 s for one in twenty. Officers resend a
 * request once the desk lets them, and an announcement after 12 s. Four tactics strike at the reply that would complete a
 * majority, and the fifth moves at random. `repeated` counts turns that are played again, although nobody cheats. `spentSeconds` is the
 * median time for which a turn goes on once its commander has no move left.
 */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { isParted, majoritiesIn, secondsOf, secondsWithoutMoves } from './support/battle-figures.ts';
import { BattleTable } from './support/battle-table.ts';
import { Commander, TACTICS, type Tactic } from './support/commander.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  best: {
    least: 0.3,
    most: 0.5,
    about: 'The red army’s share of the wins with its best tactic. Five seconds on a deadline can move it by 0.2.',
  },
  random: { most: 0.15, about: 'The same with random moves.' },
  parted: { most: 0, about: 'Games in which armies attack at different times.' },
  personInMajority: {
    least: 0.85,
    about: 'Officers’ majorities that include a person’s reply, in the group where that is rarest.',
  },
  beatsRandom: { least: 0.8, about: 'Matches in which a good commander finishes above a given random one.' },
  turnSeconds: {
    most: 78,
    about: 'The median turn. Everyone waits through one for each friend, so it should be short.',
  },
  defenderIdle: {
    most: 0.6,
    about: 'The share of a turn in which a defender has no move to make. Letters have to walk, so it can’t be small.',
  },
};

const [GAMES = 48, slowness = 1] = process.argv.slice(2).map(Number);
const GROUPS = [2, 3, 4, 5, 6];
/** A room's friends sit down in this order. */
const SEATS = ['P1', 'A2', 'P3', 'A1', 'P2', 'A3'] as const;

/** A room of friends, and a function that plays its next turn with the tactic of whoever commands. */
async function openRoom(seed: string, size: number, tacticOf: (member: string) => Tactic) {
  let commander: Commander | undefined;
  const table = await BattleTable.open({
    seed,
    seats: SEATS.slice(0, size),
    slowness,
    settings: { versus: true },
    command: (event, friend) => commander?.see(event, friend),
  });
  async function playTurn() {
    await table.world.settle();
    commander = new Commander(tacticOf(table.friends[0]?.view?.versus?.next ?? ''), 3, table.world);
    return table.playVersus();
  }
  return { table, playTurn };
}

async function gamesOf(size: number, tactic: Tactic) {
  const { table, playTurn } = await openRoom(`versus ${size}`, size, () => tactic);
  const games = [];
  for (let i = 0; i < GAMES; i += 1) {
    const battle = await playTurn();
    const { versus, match, chairs } = table.room.state;
    const hasGeneral = [...chairs].some(([seat, { member }]) => isAcceptor(seat) && member !== null);
    const defenders = table.friends.filter(({ play }) => play !== null);
    games.push({
      size,
      tactic,
      isRedsWin: versus?.winner === 'red',
      isParted: isParted(battle),
      isRepeated: match?.turns.at(-1)?.counts === false,
      majorities: hasGeneral ? majoritiesIn(battle) : [],
      seconds: secondsOf(battle),
      idle: defenders.map(({ busy }) => 1 - busy / 1000 / secondsOf(battle)),
      spent: secondsWithoutMoves(battle),
    });
  }
  await table.world.host.stop();
  return games;
}

/** For each match: whether the commander with this tactic finished above the next player, who moves at random like the rest. */
async function matchesOf(size: number, tactic: Tactic): Promise<boolean[]> {
  const { table, playTurn } = await openRoom(`match ${size}`, size, (member) => (member === 'm1' ? tactic : 'random'));
  const results = [];
  while (results.length < GAMES / 2) {
    await playTurn();
    const { ladder = [], isOver = false } = table.friends[0]?.view?.versus?.match ?? {};
    const rankOf = (member: string): number => ladder.find((rung) => rung.member === member)?.place ?? NaN;
    if (isOver) results.push(rankOf('m1') < rankOf('m2'));
  }
  await table.world.host.stop();
  return results;
}

const games: Awaited<ReturnType<typeof gamesOf>> = [];
for (const size of GROUPS) for (const tactic of TACTICS) games.push(...(await gamesOf(size, tactic)));

const mean = (values: readonly number[]): number =>
  Math.round((100 * values.reduce((sum, value) => sum + value, 0)) / values.length) / 100;
const share = (values: readonly boolean[]): number => mean(values.map(Number));
const median = (values: readonly number[]): number =>
  Math.round(values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN);

function figuresOf(some: typeof games): Record<string, number> {
  const wins = TACTICS.map((tactic) => share(some.flatMap((one) => (one.tactic === tactic ? one.isRedsWin : []))));
  return {
    ...Object.fromEntries(TACTICS.map((tactic, i) => [tactic, wins[i] ?? NaN])),
    best: Math.max(...wins),
    parted: share(some.map((one) => one.isParted)),
    repeated: share(some.map((one) => one.isRepeated)),
    personInMajority: share(some.flatMap((one) => one.majorities)),
    turnSeconds: median(some.map(({ seconds }) => seconds)),
    defenderIdle: mean(some.flatMap(({ idle }) => idle)),
    spentSeconds: median(some.flatMap(({ spent }) => spent ?? [])),
  };
}

const overall = figuresOf(games);
const bestTactic = TACTICS.find((tactic) => overall[tactic] === overall['best']) ?? TACTICS[0];
const groups: Record<number, Record<string, number>> = {};
const matches: boolean[] = [];
for (const size of GROUPS) {
  const played = await matchesOf(size, bestTactic);
  matches.push(...played);
  groups[size] = { ...figuresOf(games.filter((one) => one.size === size)), beatsRandom: share(played) };
}

// Two people have no general, and so no figure.
const inMajority = Object.values(groups).map((group) => group['personInMajority'] ?? NaN);
const all = { ...overall, personInMajority: Math.min(...inMajority.filter(isFinite)), beatsRandom: share(matches) };
console.table({ ...groups, all });
report({ games: GAMES, ...all, groups }, TARGETS);
