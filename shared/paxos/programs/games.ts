/** The games that `check` plays: scenes that provoke one rule each, and random games. */
import {
  acceptorOf,
  acceptorsOf,
  isProposer,
  proposerOf,
  proposersOf,
  quorumOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '../../game/seats.ts';
import { Dice } from '../../game/dice.ts';
import type { Message, Setup, Step, Trial } from './trial.ts';

export const ROLES = ['acceptor', 'proposer'] as const;
export type Role = (typeof ROLES)[number];

export interface Game {
  readonly setup: Setup;
  readonly steps: (trial: Trial) => Iterable<Step>;
}

const VALUES = ['05:30', '06:00', '07:15', '08:45', '09:00'];
const CRASH: Step = { do: 'crash' };

type Steps = readonly Step[];

const timeout = (seat: Proposer, outbid = true): Step => ({ do: 'timeout', seat, outbid });
const requests = (from: Proposer, phase: 1 | 2, acceptors: readonly Acceptor[], back = 0): Steps =>
  acceptors.map((to) => ({ do: 'deliver', from, to, phase, back }));
const replies = (to: Proposer, phase: 1 | 2, acceptors: readonly Acceptor[], back = 0): Steps =>
  acceptors.map((from) => ({ do: 'deliver', from, to, phase, back }));

/** A new round, in which the prepare reaches these acceptors and their replies come back in this order. */
const phase1 = (seat: Proposer, acceptors: readonly Acceptor[], outbid = true): Steps => [
  timeout(seat, outbid),
  ...requests(seat, 1, acceptors),
  ...replies(seat, 1, acceptors),
];
const phase2 = (seat: Proposer, acceptors: readonly Acceptor[]): Steps => [
  ...requests(seat, 2, acceptors),
  ...replies(seat, 2, acceptors),
];

/** The simplest scenes come first, so that a bug is met in a game where it breaks only its own rule. */
function acceptorScenes(me: Acceptor, armies: number): readonly Steps[] {
  const others = acceptorsOf(armies).filter((one) => one !== me);
  const vote = (seat: Proposer): Steps => [...phase1(seat, [me, ...others]), ...phase2(seat, [me])];
  const voteUnprepared = (seat: Proposer): Steps => [...phase1(seat, others), ...phase2(seat, [me])];
  const prepare = (seat: Proposer): Steps => phase1(seat, [me]);
  return [
    // Each promise reports the latest vote.
    [...vote('P1'), ...prepare('P2'), ...prepare('P3')],
    [...vote('P1'), ...prepare('P2'), ...replies('P2', 1, others), ...vote('P3'), ...prepare('P1')],
    // A prepare, and then an accept, arrives after a higher promise.
    [timeout('P1'), ...prepare('P2'), ...requests('P1', 1, [me])],
    [...phase1('P1', others), ...prepare('P2'), ...phase2('P1', [me])],
    // An accept arrives without its prepare, and changes the value.
    [...vote('P1'), ...voteUnprepared('P2'), ...prepare('P3')],
    [...phase1('P1', others), ...voteUnprepared('P2'), ...phase2('P1', [me]), ...requests('P1', 1, [me])],
    // Every request arrives again, before and after a later round.
    [...vote('P1'), ...requests('P1', 1, [me]), ...phase2('P1', [me]), ...vote('P2'), ...phase2('P1', [me])],
  ];
}

/** The program is the last proposer, so its first number outbids the first number of every rival. */
function proposerScenes(me: Proposer, armies: number): readonly Steps[] {
  const all = acceptorsOf(armies);
  const quorum = quorumOf(armies);
  const [majority, minority, last] = [all.slice(0, quorum), all.slice(0, quorum - 1), all.slice(-quorum)];
  const rest = all.slice(quorum - 1);
  const rival = (seat: Proposer, voters: readonly Acceptor[]): Steps => [
    ...phase1(seat, last, false),
    ...requests(seat, 2, voters),
  ];
  const round = (acceptors: readonly Acceptor[]): Steps => [...phase1(me, acceptors), ...phase2(me, acceptors)];
  const copies = all.map((): Acceptor => 'A1');
  const rotations = [0, 1, 2].map((i) => [...majority.slice(i), ...majority.slice(0, i)]);
  const lateReport = [...rival('P1', last.slice(-1)), ...phase1(me, majority)];
  return [
    round(all),
    // One reply arrives again and again.
    [timeout(me), ...requests(me, 1, ['A1']), ...replies(me, 1, copies)],
    [...phase1(me, all), ...requests(me, 2, ['A1']), ...replies(me, 2, copies)],
    // Promises report one value, or an older and a newer one, in every order.
    ...rotations.map((order) => [...rival('P1', ['A1']), ...round(order)]),
    ...rotations.map((order) => [...rival('P1', minority), ...rival('P2', rest.slice(0, 1)), ...round(order)]),
    // A report arrives after the value is fixed.
    [...lateReport, ...requests(me, 1, last), ...replies(me, 1, last.toReversed())],
    // Promises, and then votes, of an earlier round are at hand or arrive late.
    [...phase1(me, minority), ...phase1(me, rest)],
    [timeout(me), ...requests(me, 1, all), timeout(me), ...replies(me, 1, all)],
    [...phase1(me, all), ...phase2(me, minority), ...phase1(me, all), ...phase2(me, rest)],
    [...phase1(me, all), ...requests(me, 2, all), ...phase1(me, all), ...replies(me, 2, all)],
    // A rival gets in first, in either phase.
    [timeout(me), ...phase1('P1', all), ...requests(me, 1, all), ...replies(me, 1, all), ...round(all)],
    [...phase1(me, all), ...phase1('P1', all), ...phase2(me, all), ...round(all)],
    // After a crash, other promises for the same number report another value.
    [...lateReport, CRASH, ...round(last.toReversed())],
    [...lateReport, ...requests(me, 1, last), CRASH, ...replies(me, 1, last.toReversed())],
  ];
}

/** One proposer gets a value decided, and nothing goes wrong. */
export function plainGames(role: Role): readonly Game[] {
  const setup = { seat: role === 'acceptor' ? 'A1' : 'P1', armies: 3, proposers: 3, values: VALUES } as const;
  return [{ setup, steps: () => [{ do: 'settle' }] }];
}

/** Each scene with and without crashes, with three and five acceptors, and with the values in both orders. */
export function scenes(role: Role): readonly Game[] {
  const variants = [false, true].flatMap((crashes) =>
    [3, 5].flatMap((armies) =>
      [VALUES, VALUES.toReversed()].map((values, i) => {
        const seat = role === 'acceptor' ? acceptorOf(i === 0 ? 1 : armies) : proposerOf(armies);
        const setup = { seat, armies, proposers: armies, values };
        const plots = isProposer(seat) ? proposerScenes(seat, armies) : acceptorScenes(seat, armies);
        return plots.map((plot): Game => ({ setup, steps: () => (crashes ? withCrashes(plot, seat) : plot) }));
      }),
    ),
  );
  return (variants[0] ?? []).flatMap((_, scene) => variants.flatMap((games) => games[scene] ?? []));
}

/** A proposer needs an unbroken round to do anything, so it crashes only beforehand. */
function withCrashes(plot: Steps, seat: Seat): Steps {
  if (isProposer(seat)) return [timeout(seat), CRASH, ...plot];
  return plot.flatMap((step) => (step.do === 'deliver' && step.to === seat ? [step, CRASH] : [step]));
}

/**
 * Rounds are limited, because each may raise the acceptors' promises by a whole step. A proposer that ignores
 * rejections must still be able to catch up within the timeouts that the test of progress allows.
 */
const MOST_ROUNDS = 16;

/** Each game draws its own rates of faults, in percent, because different bugs need different weather. */
export function randomGame(role: Role, seed: string): Game {
  const dice = new Dice(seed);
  const armies = dice.pick([3, 5]);
  const proposers = proposersOf(dice.pick([2, 3, armies]));
  const seat = dice.pick<Seat>(role === 'acceptor' ? acceptorsOf(armies) : proposers);
  const rates = {
    crash: dice.pick([0, 3, 10]),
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

  /**
   * A whole round on one of two sides, which share only one acceptor. That one never gets the accept, so the sides keep
   * different values, and their numbers leapfrog. Chance alone would rarely bring that about.
   */
  function rivalRound(side: number): Steps {
    const [rival, acceptors = []] = [dice.pick(rivals), sides[side % 2]];
    return [...phase1(rival, acceptors), ...requests(rival, 2, acceptors.slice(dice.below(acceptors.length - 1), -1))];
  }

  function* steps(trial: Trial): Iterable<Step> {
    const deliver = (message: Message): Step => {
      const { from, to, phase } = message;
      return { do: 'deliver', from, to, phase, back: trial.messagesOn(message).toReversed().indexOf(message) };
    };
    const lost = new Set<Message>();
    let rounds = dice.pick([0, 1, 2, 3, 4]);
    for (let i = 0; i < rounds; i += 1) yield* rivalRound(i);
    for (let left = dice.pick([5, 15]) * armies; left > 0 && rounds < MOST_ROUNDS; left -= 1) {
      const underWay = trial.messages.filter((one) => !one.isDelivered && !lost.has(one));
      let roll = dice.below(100);
      const happens = (rate: number): boolean => (roll -= rate) < 0;
      if (happens(rates.crash)) yield CRASH;
      else if (underWay.length === 0 || happens(rates.timeout)) {
        rounds += 1;
        yield timeout(dice.pick(restless), dice.below(3) > 0);
      } else if (happens(rates.rival)) {
        rounds += 1;
        yield* rivalRound(rounds);
      } else if (happens(rates.copy)) {
        const own = trial.messages.filter(({ from, to }) => from === seat || to === seat);
        if (own.length > 0) yield deliver(dice.pick(own.slice(-2 * window)));
      } else if (happens(rates.loss)) lost.add(dice.pick(underWay));
      else yield deliver(dice.pick(underWay.slice(-window)));
    }
    yield { do: 'settle' };
  }

  return { setup: { seat, armies, proposers: proposers.length, values: dice.shuffled(VALUES) }, steps };
}
