/**
 * npm run --silent bench -- room [--quick] [--beside CHECKOUT]
 *
 * Measures how many letters a second the server judges, stores and delivers, with latency and cost. Compares it with
 * bare relays of the same letters, and with the server of another, built checkout. Prints tables, then one line of JSON.
 */
import { globSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { buildIfStale } from '../build.ts';
import { longGames, memoryPerConnection } from './support/measures.ts';
import { NAME, ours } from './support/our-board.ts';
import { DURABLE, durableRelay, socketIoRelay, wsRelay } from './support/relay-boards.ts';
import { importFrom, serverCore } from './support/server-process.ts';
import { mediansOf, ratioOf, rounded, speedsOf, STEADY, steadyP99, type Speed } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  oneInFlightPerSocketIo: {
    least: 1,
    about: 'Throughput with one request in flight, as in real play, relative to a bare Socket.IO relay.',
  },
  memoryKiB: {
    most: 25,
    about: 'Memory for an idle connection with its game, so that the default limit of 10,000 fits in 256 MiB.',
  },
  growth: { most: 0.1, about: 'How a letter’s CPU time grows over a game of 10,000 letters.' },
};

const { quick, beside } = parseArgs({
  options: { quick: { type: 'boolean', default: false }, beside: { type: 'string' } },
}).values;
const PLAN = quick ? { trials: 1, games: 2 } : { trials: 3, games: 5 };
const CONNECTIONS = 5005;
const BESIDE = 'beside';

/** A checkout's own module knows its wire version and its limits. */
async function serverIn(checkout: string): Promise<typeof ours> {
  const [file = ''] = globSync('{,tools/}bench/support/our-board.ts', { cwd: checkout });
  const other = await importFrom<{ readonly ours: typeof ours }>(checkout, file);
  return (data) => ({ ...other.ours(data), name: BESIDE });
}

const servers = beside === undefined ? [ours] : [await serverIn(beside), ours];
await buildIfStale();
const newFolder = temporaryFolders('bench-room-');

const speeds = await speedsOf(
  // A server that has just become idle collects garbage for a while, which would add to a later relay's latency.
  () => [wsRelay, socketIoRelay, durableRelay(newFolder()), ...servers.map((server) => server(newFolder()))],
  PLAN.trials,
);
console.error('… memory of connections');
const memory = await memoryPerConnection(ours(newFolder()), CONNECTIONS);
const bareMemory = await memoryPerConnection(socketIoRelay, CONNECTIONS);
console.error('… long games');
const long = await longGames(ours(newFolder()), PLAN.games);

const [own, other, socketIo, durable] = [NAME, BESIDE, socketIoRelay.name, DURABLE].map((name) => speeds.get(name));
const spread = {
  perRelay: ratioOf('perSecond', own, speeds.get(wsRelay.name)),
  perSocketIo: ratioOf('perSecond', own, socketIo),
  perDurable: ratioOf('perSecond', own, durable),
  oneInFlightPerSocketIo: ratioOf('perSecond', own, socketIo, 'oneInFlight'),
  oneInFlightPerDurable: ratioOf('perSecond', own, durable, 'oneInFlight'),
  p99At3000: steadyP99(own),
  durableP99At3000: steadyP99(durable),
  ...(other && {
    besidePerSocketIo: ratioOf('perSecond', other, socketIo),
    perBeside: ratioOf('perSecond', own, other),
    oneInFlightPerBeside: ratioOf('perSecond', own, other, 'oneInFlight'),
    cpuPerBeside: ratioOf('cpuPerLetter', own, other),
  }),
};
const medians = Object.fromEntries(Object.entries(spread).map(([name, { median }]) => [name, median]));
const costs = {
  p99PerSocketIo: rounded(spread.p99At3000.median / steadyP99(socketIo).median),
  p99PerDurable: rounded(spread.p99At3000.median / spread.durableP99At3000.median),
  memoryKiB: rounded(memory),
  memoryPerSocketIo: rounded(memory / bareMemory),
  firstThousand: rounded(long.first),
  lastThousand: rounded(long.last),
  growth: rounded(long.growth),
};
const table = (load: keyof Speed) =>
  Object.fromEntries([...speeds].map(([name, speed]) => [name, mediansOf(speed[load])]));
const best = table('fullSpeed');
const oneInFlight = table('oneInFlight');
const atRate = table('atRate');

console.log('As fast as it goes, with 16 requests in flight for each officer');
console.table(best);
console.log('The same with one request in flight');
console.table(oneInFlight);
console.log(`At ${STEADY.rate} letters a second`);
console.table(atRate);
console.table(spread);
console.table(costs);
report(
  {
    bench: 'room',
    quick,
    pinned: serverCore !== null,
    ...medians,
    ...costs,
    spread,
    best,
    oneInFlight,
    atRate,
  },
  TARGETS,
);
process.exit(0);
