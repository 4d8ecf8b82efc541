/**
 * npm run --silent bench -- versus [GAMES] [SLOWNESS]
 *
 * Simulated friends take turns to command the red army, and the others play correctly. Each size of group plays this many games
 * against each tactic. Prints a table of the red army's wins, then one line of JSON.
 */
import { isParted, secondsOf } from './support/battle-figures.ts';
import { BattleTable } from './support/battle-table.ts';
import { Commander, TACTICS, type Tactic } from './support/commander.ts';

const [GAMES = 48, slowness = 1] = process.argv.slice(2).map(Number);
const GROUPS = [2, 3, 4, 6];
/** A room's friends sit down in this order. */
const SEATS = ['P1', 'A2', 'P3', 'A1', 'P2', 'A3'] as const;

async function gamesOf(size: number, tactic: Tactic) {
  let commander: Commander | undefined;
  const table = await BattleTable.open({
    seed: `versus ${size}`,
    seats: SEATS.slice(0, size),
    slowness,
    settings: { versus: true },
    command: (event, friend) => commander?.see(event, friend),
  });
  const games = [];
  for (let i = 0; i < GAMES; i += 1) {
    commander = new Commander(tactic, 3, table.world);
    const battle = await table.playVersus();
    const isRedsWin = table.room.state.versus?.winner === 'red';
    games.push({ size, tactic, isRedsWin, isParted: isParted(battle), seconds: secondsOf(battle) });
  }
  await table.world.host.stop();
  return games;
}

const games: Awaited<ReturnType<typeof gamesOf>> = [];
for (const size of GROUPS) for (const tactic of TACTICS) games.push(...(await gamesOf(size, tactic)));

const share = (values: readonly boolean[]): number =>
  Math.round((100 * values.filter(Boolean).length) / values.length) / 100;
const median = (values: readonly number[]): number =>
  Math.round(values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN);

function figuresOf(some: typeof games): Record<string, number> {
  const wins = TACTICS.map((tactic) => share(some.flatMap((one) => (one.tactic === tactic ? one.isRedsWin : []))));
  return {
    ...Object.fromEntries(TACTICS.map((tactic, i) => [tactic, wins[i] ?? NaN])),
    best: Math.max(...wins),
    parted: share(some.map((one) => one.isParted)),
    medianS: median(some.map(({ seconds }) => seconds)),
  };
}

const groups = Object.fromEntries(GROUPS.map((size) => [size, figuresOf(games.filter((one) => one.size === size))]));
console.table({ ...groups, all: figuresOf(games) });
console.log(JSON.stringify({ games: GAMES, ...figuresOf(games), groups }));
