/**
 * Plays on after a violation, to show the harm that it can do: two chosen values or, for O7, a chosen value that differs
 * from the decided one. The program still answers for its seat, and the bots stay honest.
 */
import { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, isProposer, proposersOf, type Acceptor, type Proposer } from '#shared/engine/game/seats.ts';
import { samePair, type AcceptLetter } from '../letters.ts';
import { generalIn, officerIn } from '../referee.ts';
import { brokenRules } from './broken-rules.ts';
import type { Output } from './lines.ts';
import { Trial, type TrialMessage, type TrialStep, type PaxosProgram } from './trial.ts';

const MAX_TRIES = 1500;
/** The first harmful game found may be needlessly long, so the search goes on for this many more tries. */
const EXTRA_TRIES = 25;
/** After this many tries, every second try also inserts a rival's round before the violation. */
const PLAIN_TRIES = 150;
const MAX_MOVES = 5;

/** Whether `longer` begins with the whole of the failed game. */
export const extendsGame = (longer: Trial, failed: Trial): boolean =>
  failed.steps.every((step, i) => step === longer.steps[i]);

const decisionsIn = ({ exchanges }: Trial): readonly string[] =>
  exchanges.flatMap(({ output }) => output.decide?.value ?? []);

/** A game in which the same mistake does harm. It continues the failed one if it can. Null if none was found. */
export async function playUntilHarm(
  failed: Trial,
  subject: PaxosProgram,
  isLate: () => boolean,
): Promise<Trial | null> {
  if (failed.violations.length === 0) return null;
  const rules = brokenRules(failed);
  const answers: Answers = { next: new Map() };
  const isHarmed = (trial: Trial): boolean => {
    const { chosenValues } = trial.referee;
    if (!rules.includes('O7')) return chosenValues.size > 1;
    return [...chosenValues].some((chosen) => decisionsIn(trial).some((decided) => decided !== chosen));
  };

  async function attempt(steps: (trial: Trial) => Iterable<TrialStep>): Promise<Trial | null> {
    const trial = await Trial.play(failed.setup, remembering(subject, answers), () => []);
    await trial.continue(steps(trial), () => isHarmed(trial) || isLate());
    // The harm must not come from another bug.
    return isHarmed(trial) && brokenRules(trial).every((rule) => rules.includes(rule)) ? trial : null;
  }

  let best: Trial | null = null;
  try {
    let end = MAX_TRIES;
    for (let tries = 0; tries < end && !isLate(); tries += 1) {
      const interrupts = tries >= PLAIN_TRIES && tries % 2 === 0;
      let found = await attempt((trial) => moves(trial, failed.steps, new Dice(`play on ${tries}`), interrupts));
      if (found === null) continue;
      end = Math.min(end, tries + EXTRA_TRIES);
      const kept = extendsGame(found, failed) ? failed.steps.length : 0;
      for (let i = found.steps.length - 1; i >= kept && !isLate(); i -= 1) {
        const shorter: readonly TrialStep[] = found.steps.toSpliced(i, 1);
        found = (await attempt(() => shorter)) ?? found;
      }
      if (best === null || found.steps.length < best.steps.length) best = found;
    }
  } catch {
    // A program may well crash or give invalid output once it has broken a rule. That must not change its result.
  }
  return best;
}

/** A cache of the program's answers, as a tree keyed by its successive inputs. */
interface Answers {
  readonly output?: Output;
  readonly next: Map<string, Answers>;
}

/** Caches the program's answers. Most tries differ only in what the bots do, so it is asked only for a new sequence of inputs. */
function remembering(subject: PaxosProgram, root: Answers): PaxosProgram {
  let known = root;
  const skipped: (() => Promise<void>)[] = [];
  return {
    restart() {
      skipped.push(() => subject.restart());
      return Promise.resolve();
    },
    async ask(input) {
      const key = JSON.stringify(input);
      const next = known.next.get(key);
      if (next?.output !== undefined) {
        skipped.push(async () => {
          const isSame = JSON.stringify(await subject.ask(input)) === JSON.stringify(next.output);
          if (!isSame) throw new Error('The program is not deterministic.');
        });
        known = next;
        return next.output;
      }
      for (const catchUp of skipped.splice(0)) await catchUp();
      const output = await subject.ask(input);
      const answers: Answers = { output, next: new Map() };
      known.next.set(key, answers);
      known = answers;
      return output;
    },
  };
}

/** Replays the violation, and then random phases. They favour majorities that don't know the chosen or decided value. */
function* moves(trial: Trial, violation: readonly TrialStep[], dice: Dice, interrupts: boolean): Iterable<TrialStep> {
  const { setup, referee, messages } = trial;
  const { seat } = setup;
  const proposers = proposersOf(setup.proposers);
  const duty = (one: Acceptor) => generalIn(referee, one).acceptor;

  /** Picks a quorum, lowest ranks first. Bots that would refuse number `n` are left out, but the program may grant anything. */
  function majority(n: number, rank: (one: Acceptor) => number, isIn: (one: Acceptor) => boolean): Acceptor[] {
    const willing = acceptorsOf(setup.armies).filter((one) => one === seat || isIn(one) || duty(one).promised <= n);
    const shuffled = dice.shuffled(willing);
    const ranked = dice.below(5) === 0 ? shuffled : shuffled.toSorted((a, b) => rank(a) - rank(b));
    return ranked.slice(0, referee.quorum);
  }

  function* phase1(proposer: Proposer): Iterable<TrialStep> {
    const n = officerIn(referee, proposer).proposer.highest;
    const promiseOf = (one: Acceptor): TrialMessage | undefined =>
      messages.findLast(({ letter }) => letter.kind === 'promise' && letter.from === one && letter.n === n);
    const settled = [...referee.chosenValues, ...decisionsIn(trial)];
    const own = settled.length > 0 ? dice.pick([0, 0, 0, Number.MAX_VALUE]) : dice.pick([0, Number.MAX_VALUE]);
    const rank = (one: Acceptor): number => {
      const { accepted } = duty(one);
      if (one === seat) return own;
      if (accepted === null) return 1;
      if (settled.includes(accepted.value)) return 2 + accepted.n;
      return settled.length > 0 ? 0.5 : 2;
    };
    const asked = majority(n, rank, (each) => promiseOf(each) !== undefined);
    for (const one of dice.below(4) === 0 ? dice.shuffled(asked) : asked) {
      if (promiseOf(one) === undefined) yield { do: 'deliver', from: proposer, to: one, phase: 1, back: 0 };
      const promise = promiseOf(one);
      if (promise !== undefined) yield trial.deliveryOf(promise);
    }
  }

  function* phase2(accept: AcceptLetter, count: number): Iterable<TrialStep> {
    const hasVoted = (one: Acceptor): boolean => duty(one).votes.get(accept.n)?.has(accept.value) === true;
    const own = dice.pick([1, 1, 2.5]);
    const rank = (one: Acceptor): number => {
      if (duty(one).votes.has(accept.n)) return hasVoted(one) ? 0 : 4;
      if (duty(one).promised === accept.n) return 2;
      return one === seat ? own : 3;
    };
    const voters = majority(accept.n, rank, hasVoted).filter((one) => !hasVoted(one));
    for (const one of voters.slice(0, count)) {
      const copy = messages.find(
        ({ to, letter }) => to === one && letter.kind === 'accept' && samePair(letter, accept),
      );
      if (copy !== undefined) yield trial.deliveryOf(copy);
    }
  }

  const openAccepts = (): readonly AcceptLetter[] =>
    messages.flatMap(({ letter }) =>
      letter.kind === 'accept' && !referee.chosen.some((pair) => samePair(pair, letter)) ? [letter] : [],
    );
  const crashes = dice.pick(isProposer(seat) ? [0, 0, 0, 4] : [0, 4, 8]);
  function* maybeCrash(): Iterable<TrialStep> {
    if (dice.below(10) < crashes) yield { do: 'crash' };
  }

  /** Takes the proposer's current round as far as `votes` votes. */
  function* finish(proposer: Proposer, votes: number): Iterable<TrialStep> {
    yield* phase1(proposer);
    const accept = openAccepts().findLast(({ from }) => from === proposer);
    yield* maybeCrash();
    if (accept !== undefined) yield* phase2(accept, votes);
  }
  function* round(proposer: Proposer, votes: number): Iterable<TrialStep> {
    yield { do: 'timeout', seat: proposer, outbid: dice.below(3) > 0 };
    yield* finish(proposer, votes);
  }

  const cut = interrupts ? dice.below(violation.length) : 0;
  yield* violation.slice(0, cut);
  if (interrupts) yield* round(dice.pick(proposers.filter((one) => one !== seat)), dice.pick([1, referee.quorum]));
  yield* violation.slice(cut);

  // Two values under one number: one gets a single vote, and the other a majority.
  const second = openAccepts().at(-1);
  const twin = openAccepts().find(({ n, value }) => n === second?.n && value !== second.value);
  if (second && twin && dice.below(3) > 0) {
    const [few = twin, many = second] = dice.shuffled([twin, second]);
    yield* phase2(few, 1);
    yield* phase2(many, referee.quorum);
  }

  for (let left = MAX_MOVES; left > 0; left -= 1) {
    const accepts = openAccepts();
    const unfinished = proposers.filter((one) => {
      const { highest, accepts: sent } = officerIn(referee, one).proposer;
      return highest > 0 && !sent.has(highest);
    });
    // A first proposal that is held back leaves room for a lower number.
    const holdsBack = accepts.length === 0 && referee.chosen.length === 0 && dice.below(2) === 0;
    const votes = holdsBack ? 0 : dice.pick([0, 1, ...Array<number>(4).fill(referee.quorum)]);
    const roll = dice.below(12);
    yield* maybeCrash();
    // The first violation often comes when nothing is at stake yet, so the program gets the chance to repeat it.
    if (roll === 0) yield* violation;
    else if (roll < 5 && accepts.length > 0) yield* phase2(dice.pick(accepts), Math.max(1, votes));
    else if (roll < 8 && unfinished.length > 0) yield* finish(dice.pick(unfinished), votes);
    else yield* round(dice.pick(proposers), votes);
  }
}
