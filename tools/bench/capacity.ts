/**
 * npm run --silent bench -- capacity [--classes N] [--seconds N] [--beside CHECKOUT]
 *
 * Finds how many full classes can play battles at once on one core, with no connection lost and 95% of the moves
 * answered within 100 ms. Each attempt has a new server. `--classes` makes only one attempt, with that many, and `--beside` then compares its costs.
 * Prints tables, then one line of JSON.
 */
import { cpus } from 'node:os';
import { parseArgs } from 'node:util';
import { LIMITS } from '#server/limits/limits.ts';
import { BATTLE_AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { buildIfStale } from '../build.ts';
import { ROOT } from '../command.ts';
import { FullHall } from './support/full-hall.ts';
import { requireBuilt, serverCore, startCheckout } from './support/server-process.ts';
import { percentile, rounded } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const { values } = parseArgs({
  options: { classes: { type: 'string' }, seconds: { type: 'string', default: '180' }, beside: { type: 'string' } },
});
const CLASSES = values.classes === undefined ? null : Number(values.classes);
const SECONDS = Number(values.seconds);
/** A slower answer than this no longer feels immediate. */
const PROMPT_MS = 100;
const FIRST_ATTEMPT = 8;

if (![CLASSES ?? 1, SECONDS].every((number) => Number.isInteger(number) && number >= 1)) {
  console.error('--classes and --seconds each take a whole number from 1.');
  process.exit(2);
}

/** The limits that docs/hosting/deployment.md says to raise. All of these students share one address, as on a campus. */
const limitsFor = (classes: number) => ({
  sockets: Math.max(LIMITS.sockets, 1000 * classes),
  socketsPerAddress: Math.max(LIMITS.socketsPerAddress, 1000 * classes),
  handshakesPerAddress: LIMITS.handshakesPerAddress * classes,
  addressLogAtOnce: LIMITS.addressLogAtOnce * classes,
  addressLogPerSecond: LIMITS.addressLogPerSecond * classes,
});

const newFolder = temporaryFolders('bench-capacity-');

async function attempt(checkout: string, classes: number) {
  const env = { DATA: newFolder(), LIMITS: JSON.stringify(limitsFor(classes)) };
  const started = await startCheckout(checkout, env);
  const { server } = started;
  const halls = Array.from({ length: classes }, () => new FullHall(started, BATTLE_AGENDAS.free));
  try {
    for (const hall of halls) await hall.join(LIMITS.students, 0);
    for (const hall of halls) await hall.begin();
    const before = { at: performance.now(), server: server.cpu(), load: process.cpuUsage() };
    await Promise.all(halls.map((hall) => hall.play(SECONDS)));
    const milliseconds = performance.now() - before.at;
    const { user, system } = process.cpuUsage(before.load);
    const moves = halls.flatMap((hall) => hall.moves);
    const drops = halls.reduce((sum, hall) => sum + hall.drops, 0);
    const p95MoveMs = percentile(moves, 0.95);
    return {
      classes,
      isCarried: drops === 0 && p95MoveMs <= PROMPT_MS,
      drops,
      p95MoveMs,
      movesPerSecond: Math.round(moves.length / SECONDS),
      peakMB: Math.round(server.memory('VmHWM') / 1024),
      serverCpuSeconds: rounded((server.cpu() - before.server) / 1000),
      serverBusy: rounded((server.cpu() - before.server) / milliseconds),
      loadBusy: rounded((user + system) / 1000 / milliseconds),
    };
  } finally {
    for (const hall of halls) hall.close();
    await server.stop();
  }
}

/** Adds half as many classes again until an attempt fails, and then bisects. */
async function capacityOf(checkout: string) {
  const attempts: Awaited<ReturnType<typeof attempt>>[] = [];
  let carried = 0;
  let failed = Infinity;
  let classes = CLASSES ?? FIRST_ATTEMPT;
  do {
    const figures = await attempt(checkout, classes);
    console.table({ [checkout]: figures });
    attempts.push(figures);
    if (figures.isCarried) carried = classes;
    else failed = classes;
    classes = failed === Infinity ? Math.ceil(1.5 * carried) : Math.floor((carried + failed) / 2);
  } while (CLASSES === null && classes > carried);
  const { peakMB = null } = attempts.find((one) => one.classes === carried) ?? {};
  return { studentsPerCore: carried * LIMITS.students, classes: carried, peakMB, attempts };
}

if (values.beside !== undefined) requireBuilt(values.beside);
await buildIfStale();
const ours = await capacityOf(ROOT);
const beside = values.beside === undefined ? undefined : await capacityOf(values.beside);
const perBeside = beside && rounded(ours.classes / beside.classes);
const [one, other] = CLASSES === null ? [] : [ours.attempts[0], beside?.attempts[0]];
const costs = one &&
  other && {
    cpuPerBeside: rounded(one.serverCpuSeconds / other.serverCpuSeconds),
    memoryPerBeside: rounded(one.peakMB / other.peakMB),
  };
const machine = { cpu: cpus()[0]?.model, node: process.version, pinned: serverCore !== null };
console.log(JSON.stringify({ bench: 'capacity', ...ours, ...machine, perBeside, ...costs, beside }));
process.exit(0);
