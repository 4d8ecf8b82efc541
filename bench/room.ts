/**
 * npm run --silent bench -- room [--quick]
 *
 * Measures how many letters a second the server judges, stores and delivers, with latency and cost. Compares it with
 * bare relays of the same letters. Prints tables, then one line of JSON.
 */
import { buildIfStale } from '../tools/build.ts';
import { longGames, memoryPerConnection, speedOf, type Point, type Speed } from './support/measures.ts';
import { ours } from './support/our-board.ts';
import { socketIoRelay, wsRelay } from './support/relay-boards.ts';
import { serverCore } from './support/server-process.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const quick = process.argv.includes('--quick');
const POINTS: readonly Point[] = [
  { boards: 30, inFlight: 4 },
  { boards: 30, inFlight: 8 },
  { boards: 30, inFlight: 16 },
  { boards: 100, inFlight: 4 },
];
const PLAN = quick
  ? { points: POINTS.slice(0, 1), rate: 3000, seconds: 1.5, rounds: 1, connections: 1001, games: 2 }
  : { points: POINTS, rate: 3000, seconds: 2, rounds: 4, connections: 5005, games: 5 };

await buildIfStale();
const newFolder = temporaryFolders('bench-room-');

/** Contenders take turns, so that other work on the machine slows them equally. The best round of each counts. */
const speeds = new Map<string, Speed>();
for (let round = 1; round <= PLAN.rounds; round += 1) {
  for (const contender of [wsRelay, ours(newFolder()), socketIoRelay]) {
    console.error(`… speed of ${contender.name}, round ${round}`);
    const now = await speedOf(contender, PLAN);
    const { best, atRate } = speeds.get(contender.name) ?? now;
    speeds.set(contender.name, {
      best: now.best.perSecond > best.perSecond ? now.best : best,
      atRate: now.atRate.p99 < atRate.p99 ? now.atRate : atRate,
    });
  }
}
console.error('… memory of connections');
const memory = await memoryPerConnection(ours(newFolder()), PLAN.connections);
const bareMemory = await memoryPerConnection(socketIoRelay, PLAN.connections);
console.error('… long games');
const long = await longGames(ours(newFolder()), PLAN.games);

const rounded = <T extends object>(figures: T) =>
  Object.fromEntries(Object.entries(figures).map(([name, figure]) => [name, Math.round(Number(figure) * 100) / 100]));
const table = (figure: keyof Speed) =>
  Object.fromEntries([...speeds].map(([name, speed]) => [name, rounded(speed[figure])]));
const [relay = NaN, own = NaN, socketIo = NaN] = [...speeds.values()].map(({ best }) => best.perSecond);
const figures = rounded({
  perRelay: own / relay,
  perSocketIo: own / socketIo,
  p99At3000: [...speeds.values()][1]?.atRate.p99 ?? NaN,
  memoryKiB: memory,
  memoryPerSocketIo: memory / bareMemory,
  firstThousand: long.first,
  lastThousand: long.last,
  growth: long.growth,
});

console.log('As fast as it goes');
console.table(table('best'));
console.log(`At ${PLAN.rate} letters a second`);
console.table(table('atRate'));
console.table(figures);
const contenders = { best: table('best'), atRate: table('atRate') };
console.log(JSON.stringify({ bench: 'room', quick, pinned: serverCore !== null, ...figures, ...contenders }));
process.exit(0);
