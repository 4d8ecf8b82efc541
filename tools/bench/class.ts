/**
 * npm run --silent bench -- class [--students N] [--seconds N] [--busy] [--arrivals] [--slow-line] [--beside CHECKOUT]
 *
 * A class joins from one address, plays battles and goes on to a discussion, under the server's default limits. Prints
 * tables, then one line of JSON.
 *
 * The stages last until everyone has joined (`atOnce`), has a battle (`start`), has played for `--seconds` (`play`), until the
 * dashboard has the shortlist (`discuss`), and until everyone has the first question (`ask`) and has voted (`vote`). `small` has the
 * same for a class of 40. `--busy` puts five busy processes on the server's core. `--arrivals` measures only a class that joins at
 * once, with a name and then a PIN, and one that comes back on second devices, each with and without a roster.
 * `--slow-line` measures only a dashboard and a projector that share 2 Mbit/s, and are reloaded after `--seconds`.
 */
import { parseArgs } from 'node:util';
import { LIMITS } from '#server/limits/limits.ts';
import { BATTLE_AGENDAS } from '#shared/class/meetings/agenda/agenda.ts';
import { buildIfStale } from '../build.ts';
import { ROOT } from '../command.ts';
import { FullHall } from './support/full-hall.ts';
import { keepCoreBusy, requireBuilt, startCheckout } from './support/server-process.ts';
import { slowLineTo } from './support/slow-line.ts';
import { percentile, rounded } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';
import { report, type Targets } from './support/targets.ts';

const TARGETS: Targets = {
  'atOnce.allInSeconds': {
    most: 10,
    about: 'Until everyone has joined. After ten seconds, a student would reload the page.',
  },
  'start.seconds': {
    most: 5,
    about: 'Until everyone has a battle. An instructor needs about five seconds to say what comes next.',
  },
  'discuss.shortlistMs': {
    most: 5000,
    about: 'Until every game is marked and the dashboard has the shortlist, for the same reason.',
  },
  joinGrowth: {
    most: 5,
    about: 'The bytes sent while 400 join gradually, relative to 100. In step with the class, it would be 4.',
  },
  'joining.*.perBeside': {
    most: 1.25,
    about: 'The CPU time for 400 students who join at once, relative to the other checkout.',
  },
  'secondDevices.*.keptOut': {
    most: 0,
    about: 'The students, of 400 on second devices, who aren’t let in. One in ten mistypes their PIN once.',
  },
  'secondDevices.*.growth': {
    most: 5,
    about: 'The CPU time for those 400, relative to 100. In step with the class, it would be 4.',
  },
  'reload.seconds': {
    most: 10,
    about: 'Until a dashboard and a projector on one slow line have every room again.',
  },
  drops: { most: 0, about: 'Connections that were lost, also with --busy.' },
  peakMB: { most: 400, about: 'The server’s highest resident memory.' },
};

const { values } = parseArgs({
  options: {
    students: { type: 'string' },
    seconds: { type: 'string', default: '180' },
    busy: { type: 'boolean', default: false },
    arrivals: { type: 'boolean', default: false },
    'slow-line': { type: 'boolean', default: false },
    beside: { type: 'string' },
  },
});
const STUDENTS = Number(values.students ?? LIMITS.students);
const SECONDS = Number(values.seconds);
const SMALL_CLASS = 40;
/** Each has a new server, and the median counts. */
const JOIN_TRIALS = 5;
const BUSY_PROCESSES = 5;
const SLOW_LINE_BITS = 2e6;
/** In a gradual join, this many students arrive in a second. */
const ARRIVALS = 400 / 30;

if (![STUDENTS, SECONDS].every((number) => Number.isInteger(number) && number >= 1) || STUDENTS > LIMITS.students) {
  console.error(`--students takes a whole number from 1 to ${LIMITS.students}, and --seconds one from 1.`);
  process.exit(2);
}

const newFolder = temporaryFolders('bench-class-');

/** Returns a function that runs `use` on a new server of this checkout. */
function hallsIn(checkout: string) {
  return async <Figures>(use: (hall: FullHall) => Promise<Figures>): Promise<Figures> => {
    const started = await startCheckout(checkout, { DATA: newFolder() });
    const stopBusy = keepCoreBusy(values.busy ? BUSY_PROCESSES : 0);
    const hall = new FullHall(started, BATTLE_AGENDAS.free);
    try {
      return await use(hall);
    } finally {
      stopBusy();
      hall.close();
      await started.server.stop();
    }
  };
}

type InHall = ReturnType<typeof hallsIn>;

/** Prints a stage's figures as soon as it is over. */
async function shown<Figures>(name: string, stage: Promise<Figures>): Promise<Figures> {
  const figures = await stage;
  console.table({ [name]: figures });
  return figures;
}

const meeting = (title: string, students: number) => async (hall: FullHall) => {
  console.log(`${title}, ${students} students`);
  return {
    atOnce: await shown('atOnce', hall.join(students, 0)),
    start: await shown('start', hall.start()),
    play: await shown('play', hall.play(SECONDS)),
    discuss: await shown('discuss', hall.discuss()),
    ask: await shown('ask', hall.ask()),
    vote: await shown('vote', hall.vote()),
    drops: hall.drops,
    peakMB: Math.round(hall.server.memory('VmHWM') / 1024),
  };
};

/** The bytes that are sent while 400 students join gradually, relative to 100 who come at the same pace. */
async function joinGrowthIn(inHall: InHall) {
  const bytesFor = (students: number) => inHall((hall) => hall.bytesToJoin(students, students / ARRIVALS));
  const few = await bytesFor(100);
  const many = await bytesFor(400);
  return { joinMB: { 100: rounded(few / 1e6), 400: rounded(many / 1e6) }, joinGrowth: rounded(many / few) };
}

/** The CPU time for a class that joins at once. The checkouts take turns, so that a machine whose speed drifts slows them equally. */
async function joiningIn(inHall: InHall, inBeside: InHall | null, hasRoster: boolean) {
  const cpuIn = (one: InHall) => one((hall) => hall.cpuToJoin(STUDENTS, hasRoster));
  const ours: number[] = [];
  const beside: number[] = [];
  for (let trial = 0; trial < JOIN_TRIALS; trial += 1) {
    ours.push(await cpuIn(inHall));
    if (inBeside !== null) beside.push(await cpuIn(inBeside));
  }
  const cpuMs = percentile(ours, 0.5);
  const besideCpuMs = percentile(beside, 0.5);
  return { cpuMs, ...(inBeside && { besideCpuMs, perBeside: rounded(cpuMs / besideCpuMs) }) };
}

/** The class comes back on second devices, and so does one that is a quarter of its size. */
async function secondDevicesIn(inHall: InHall, hasRoster: boolean) {
  const stageFor = (students: number) =>
    inHall(async (hall) => {
      await hall.join(students, 0, hasRoster);
      return hall.comeBack();
    });
  const few = await stageFor(Math.ceil(STUDENTS / 4));
  const { keptOut, allInSeconds, serverCpuMs } = await stageFor(STUDENTS);
  return { keptOut, allInSeconds, cpuMs: serverCpuMs, growth: rounded(serverCpuMs / few.serverCpuMs) };
}

async function withAndWithoutRoster<Figures>(title: string, measure: (hasRoster: boolean) => Promise<Figures>) {
  const figures = { noRoster: await measure(false), roster: await measure(true) };
  console.log(title);
  console.table(figures);
  return figures;
}

async function arrivalsIn(inHall: InHall, inBeside: InHall | null) {
  return {
    joining: await withAndWithoutRoster('Joining', (hasRoster) => joiningIn(inHall, inBeside, hasRoster)),
    secondDevices: await withAndWithoutRoster('Second devices', (hasRoster) => secondDevicesIn(inHall, hasRoster)),
  };
}

async function reloadOnSlowLine(hall: FullHall) {
  hall.dashboardPort = await slowLineTo(hall.server.port, SLOW_LINE_BITS);
  await hall.join(STUDENTS, 0);
  await hall.start();
  await hall.play(SECONDS);
  const reload = await shown('reload', hall.reload());
  // A ping that was held up behind the reload would time out in these seconds.
  await hall.play(15);
  return { reload, drops: hall.drops };
}

if (values.beside !== undefined) requireBuilt(values.beside);
const inOther = values.beside === undefined ? null : hallsIn(values.beside);
await buildIfStale();
const inOurs = hallsIn(ROOT);

if (values.arrivals) {
  report(await arrivalsIn(inOurs, inOther), TARGETS);
  process.exit(0);
}

if (values['slow-line']) {
  report({ ...(await inOurs(reloadOnSlowLine)), beside: await inOther?.(reloadOnSlowLine) }, TARGETS);
  process.exit(0);
}

const others = values.students === undefined && {
  overHalfAMinute: await inOurs((hall) => shown('overHalfAMinute', hall.join(STUDENTS, 30))),
  ...(await shown('joinGrowth', joinGrowthIn(inOurs))),
  ...(await arrivalsIn(inOurs, inOther)),
  small: await inOurs(meeting('This checkout', SMALL_CLASS)),
};
const ours = await inOurs(meeting('This checkout', STUDENTS));
const beside = await inOther?.(meeting('Beside it', STUDENTS));
const ratios = beside && {
  joinPerBeside: rounded(ours.atOnce.serverCpuMs / beside.atOnce.serverCpuMs),
  startPerBeside: rounded(ours.start.serverCpuMs / beside.start.serverCpuMs),
  playPerBeside: rounded(ours.play.serverCpuMs / beside.play.serverCpuMs),
  discussPerBeside: rounded(ours.discuss.serverCpuMs / beside.discuss.serverCpuMs),
};
report({ busy: values.busy, ...ours, ...ratios, ...others, beside }, TARGETS);
process.exit(0);
