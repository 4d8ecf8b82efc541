/** The games that `check` plays: each scene under many conditions, tests of progress, and random games. */
import {
  acceptorOf,
  acceptorsOf,
  isProposer,
  proposerOf,
  proposersOf,
  quorumOf,
  type Acceptor,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { withTests, type TestGame as LabGame } from '#shared/learning/lab/role.ts';
import { repeatUntilActedOn, probeProposerMemory, punishNumberReuse, programMessagesSince } from './adversary.ts';
import {
  CRASH,
  hiddenVoteCase,
  phase1,
  stepReachesSeat,
  requests,
  restartCasesFor,
  testCasesFor,
  timeoutStep,
  type TrialSteps,
} from './test-cases.ts';
import { MAX_TIMEOUTS, type TrialMessage, type Setup, type TrialStep, type Trial } from './trial.ts';
import { subsets } from '../tally.ts';

export type PaxosLabRole = 'acceptor' | 'proposer';

type Game = LabGame<Trial>;

const SIZES = [3, 5, 4, 2, 6, 7];
const TIMES = ['05:30', '06:00', '07:15', '08:45', '09:00'];
/** Values that a loose comparison treats as false, as null or as equal to each other. The record format has no empty value. */
const LOOKALIKES = ['false', '0', 'null', '00', '0.0'];
/**
 * First ballot numbers, chosen to soon overflow a digit, a byte, two bytes and a float's precision. They stay far below
 * 2³¹, so any integer type works, and so does a loop that counts up to a rival's number.
 */
const LOWEST = [9, 99, 255, 65_535, 2 ** 24];

const settle = (down: readonly Acceptor[] = []): TrialStep => ({ do: 'settle', down });

function setupOf(role: PaxosLabRole, armies: number): Setup {
  return { seat: role === 'acceptor' ? 'A1' : proposerOf(armies), armies, proposers: armies, values: TIMES };
}

/** A setup that varies everything a program might hard-code: seat, values, numbers and acceptor order. */
function oddSetupOf(role: PaxosLabRole, armies: number, lowest: number, values = LOOKALIKES): Setup {
  const seat = role === 'acceptor' ? acceptorOf(armies) : proposerOf(armies);
  return { ...setupOf(role, armies), seat, values, lowest, step: 10, acceptors: acceptorsOf(armies).toReversed() };
}

/** One proposer gets a value decided, and nothing goes wrong. */
export function plainGames(role: PaxosLabRole): readonly Game[] {
  const seats: readonly Seat[] = role === 'acceptor' ? ['A1', 'A3'] : ['P1', 'P3'];
  return seats.map((seat) => ({ setup: { ...setupOf(role, 3), seat }, steps: () => [settle()] }));
}

/** The games that are the same for every seed, with the simplest first. */
export function testCaseGames(role: PaxosLabRole): readonly Game[] {
  const three = setupOf(role, 3);
  const five = setupOf(role, 5);
  const reversed = TIMES.toReversed();
  const odd = [oddSetupOf(role, 3, 9), oddSetupOf(role, 5, 99, reversed), oddSetupOf(role, 3, 2 ** 24)];
  const each = (setup: Setup, play: (setup: Setup, testCase: TrialSteps) => Game | readonly Game[]): readonly Game[] =>
    testCasesFor(setup).flatMap((testCase) => play(setup, testCase));
  // Repeat an acceptor's requests (`repeatUntilActedOn`) only with five armies, because correctly refused ones are repeated too.
  const unhurried = (setup: Setup, testCase: TrialSteps): Game =>
    gameOf(setup, testCase, role === 'proposer' || setup.armies === 5);
  const crashing = (setup: Setup, testCase: TrialSteps): Game => unhurried(setup, withCrashes(testCase, setup.seat));
  const variants = [
    ...[...SIZES.map((armies) => setupOf(role, armies)), ...odd].map((setup) =>
      withTests(['rivals', 'network'], each(setup, unhurried)),
    ),
    // The round before the crash uses up one step, so the rivals' numbers are 99 and 100.
    ...[three, five, oddSetupOf(role, 5, 89, reversed)].map((setup) => withTests(['crashes'], each(setup, crashing))),
  ];
  return [
    ...testCasesFor(three).flatMap((_, testCase) => variants.flatMap((games) => games[testCase] ?? [])),
    ...withTests(['progress'], progressGames(role)),
    ...[three, five].flatMap((setup) => withTests(['crashes'], each(setup, withEachCrash))),
    ...withTests(
      ['crashes'],
      restartCasesFor(three).map((testCase) => gameOf({ ...three, restarts: true }, testCase, true)),
    ),
    ...each(three, (setup, testCase) => gameOf(setup, [...warmUp(setup), ...testCase])),
  ];
}

/** A scene in which reuse of a number is punished. If it ends with a crash, the program's memory is then probed. */
function gameOf(setup: Setup, testCase: TrialSteps, insists = false): Game {
  return { setup, steps: (trial) => playing(trial, testCase, insists) };
}

function playing(trial: Trial, testCase: TrialSteps, insists: boolean): Iterable<TrialStep> {
  function* steps(): Iterable<TrialStep> {
    yield* testCase;
    if (testCase.at(-1) === CRASH) yield* probeProposerMemory(trial);
  }
  return punishNumberReuse(trial, insists ? repeatUntilActedOn(trial, steps()) : steps());
}

/** Adds crashes to a scene. A proposer crashes only beforehand, because most of its bugs need an unbroken round to show. */
function withCrashes(testCase: TrialSteps, seat: Seat): TrialSteps {
  if (isProposer(seat)) return [timeoutStep(seat), CRASH, ...testCase];
  return testCase.flatMap((step) => (stepReachesSeat(step, seat) ? [step, CRASH] : [step]));
}

/**
 * A crash after each of the program's inputs in turn. The scene then goes on, and a value must still be decided. In a
 * second game, a proposer's memory is probed at once, while a hidden vote makes any reuse of a number harmful.
 */
function withEachCrash(setup: Setup, testCase: TrialSteps): readonly Game[] {
  const { seat, armies } = setup;
  return testCase.flatMap((step, i) => {
    if (!stepReachesSeat(step, seat)) return [];
    const before = [...testCase.slice(0, i + 1), CRASH];
    if (armies === 3) return gameOf(setup, [...before, ...testCase.slice(i + 1), settle()]);
    return gameOf(setup, isProposer(seat) ? [...hiddenVoteCase(seat, armies), ...before] : [...before, ...testCase]);
  });
}

/** A prelude with more inputs than a program can get in a test of progress. Nothing is chosen in it, so any scene can follow. */
function warmUp({ seat, armies }: Setup): TrialSteps {
  const round = isProposer(seat)
    ? phase1(seat, acceptorsOf(armies))
    : [...phase1('P1', acceptorsOf(armies)), ...requests('P1', 2, [seat])];
  return Array.from({ length: MAX_TIMEOUTS * 1.3 }, () => round).flat();
}

/** Tests of progress with each largest set of acceptors down. An acceptor can't tell those apart, so it gets one per size. */
function progressGames(role: PaxosLabRole): readonly Game[] {
  return SIZES.flatMap((armies) => {
    const setup = setupOf(role, armies);
    const others = acceptorsOf(armies).filter((one) => one !== setup.seat);
    const minorities = subsets(others, armies - quorumOf(armies)).slice(role === 'acceptor' ? -1 : 0);
    return minorities.map((down): Game => ({ setup, steps: () => [settle(down)] }));
  });
}

/** A third of the random games are scenes in a random setup, which catches a program that is correct only in its first games. */
export function randomGame(role: PaxosLabRole, seed: string): Game {
  const dice = new Dice(seed);
  const armies = dice.pick([3, 3, 5, ...SIZES]);
  const setup: Setup = {
    ...setupOf(role, armies),
    values: dice.shuffled(dice.pick([TIMES, LOOKALIKES])),
    acceptors: dice.shuffled(acceptorsOf(armies)),
    ...(dice.below(2) === 0 && { lowest: dice.pick(LOWEST), step: dice.pick([armies, 10, 100]) }),
  };
  if (dice.below(3) === 0) {
    const testCase = dice.pick(testCasesFor(setup));
    const crashAt = dice.below(2 * testCase.length);
    return gameOf(
      setup,
      crashAt < testCase.length ? testCase.toSpliced(crashAt, 0, CRASH) : testCase,
      role === 'proposer',
    );
  }
  const proposers = Math.min(armies, dice.pick([2, 3, armies]));
  const seat = dice.pick<Seat>(role === 'acceptor' ? acceptorsOf(armies) : proposersOf(proposers));
  return {
    setup: { ...setup, seat, proposers },
    tests: ['progress'],
    steps: (trial) => punishNumberReuse(trial, storm(trial, dice)),
  };
}

/**
 * Rounds are limited, because each may raise the acceptors' promises by a whole step. A proposer that ignores
 * rejections must still be able to catch up within the timeouts that the test of progress allows.
 */
const MAX_ROUNDS = 16;

/** Faults, a test of progress, and more faults. Each game draws its own percentages, to catch different bugs. */
function* storm(trial: Trial, dice: Dice): Iterable<TrialStep> {
  const { seat, armies } = trial.setup;
  const proposers = proposersOf(trial.setup.proposers);
  const rates = {
    crash: dice.pick([0, 3, 10]),
    /** A crash straight after the program has sent something. */
    ambush: dice.pick([0, 0, 25]),
    copy: dice.pick([0, 10, 25]),
    loss: dice.pick([0, 10, 30]),
    timeout: dice.pick([4, 10]),
    rival: dice.pick([0, 5]),
  };
  const window = dice.pick([armies, 1000]);
  const rivals = proposers.filter((one) => one !== seat);
  const restless = isProposer(seat) ? dice.pick([[seat], [seat, ...proposers]]) : proposers;
  const order = dice.shuffled(acceptorsOf(armies));
  const sides = [order, order.toReversed()].map((side) => side.slice(0, quorumOf(armies)));
  const lost = new Set<TrialMessage>();
  let rounds = 0;

  /**
   * A whole round on one of two sides. The acceptors that they share never get the accept, so the sides keep
   * different values, and their numbers leapfrog. Chance alone would rarely bring that about.
   */
  function rivalRound(): TrialSteps {
    rounds += 1;
    const rival = dice.pick(rivals);
    const side = sides[rounds % 2] ?? [];
    const unshared = side.slice(0, armies - side.length);
    return [...phase1(rival, side), ...requests(rival, 2, unshared.slice(dice.below(unshared.length)))];
  }

  function nextSteps(): TrialSteps {
    const underWay = trial.messages.filter((one) => !one.isDelivered && !lost.has(one));
    let roll = dice.below(100);
    const happens = (rate: number): boolean => (roll -= rate) < 0;
    if (happens(rates.crash)) return [CRASH];
    if (underWay.length === 0 || happens(rates.timeout)) {
      rounds += 1;
      return [timeoutStep(dice.pick(restless), dice.below(3) > 0)];
    }
    if (happens(rates.rival)) return rivalRound();
    if (happens(rates.copy)) {
      const own = trial.messages.filter(({ from, to }) => from === seat || to === seat);
      return own.length === 0 ? [] : [trial.deliveryOf(dice.pick(own.slice(-2 * window)))];
    }
    if (!happens(rates.loss)) return [trial.deliveryOf(dice.pick(underWay.slice(-window)))];
    lost.add(dice.pick(underWay));
    return [];
  }

  function* faults(count: number): Iterable<TrialStep> {
    for (let left = count; left > 0 && rounds < MAX_ROUNDS; left -= 1) {
      const start = trial.messages.length;
      yield* nextSteps();
      if (programMessagesSince(trial, start).length > 0 && dice.below(100) < rates.ambush) yield CRASH;
    }
  }

  for (let left = dice.below(5); left > 0; left -= 1) yield* rivalRound();
  yield* faults(dice.pick([5, 15]) * armies);
  const others = dice.shuffled(acceptorsOf(armies)).filter((one) => one !== seat);
  yield settle(others.slice(0, dice.below(armies - quorumOf(armies) + 1)).toSorted());
  rounds = 0;
  yield* faults(4 * armies);
}
