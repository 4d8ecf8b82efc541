/** Steps that depend on what the program does. They are ordinary steps, so a game can be replayed and shrunk without this file. */
import { acceptorsOf, isProposer, type Proposer } from '#shared/engine/game/seats.ts';
import type { PromiseLetter } from '../letters.ts';
import { valueSent } from '../proposer-state.ts';
import { officerIn } from '../referee.ts';
import { stepReachesSeat, timeoutStep } from './test-cases.ts';
import { MAX_TIMEOUTS, type TrialMessage, type TrialStep, type Trial } from './trial.ts';

export const programMessagesSince = (trial: Trial, start: number): readonly TrialMessage[] =>
  trial.messages.slice(start).filter(({ from }) => from === trial.setup.seat);

/**
 * Repeats a step until the program acts on it, so that it can't pass a scene by doing nothing. This applies to every
 * timeout of a proposer, and to an acceptor's requests until it has granted one of that phase since its last crash. A
 * program that waits longer than this fails the test of progress.
 */
export function* repeatUntilActedOn(trial: Trial, steps: Iterable<TrialStep>): Iterable<TrialStep> {
  const { seat } = trial.setup;
  const granted = new Set<1 | 2>();
  let isMute = false;
  for (const step of steps) {
    if (step.do === 'crash') granted.clear();
    const start = trial.messages.length;
    const exchanges = trial.exchanges.length;
    yield step;
    if (isMute || !stepReachesSeat(step, seat) || trial.exchanges.length === exchanges) continue;
    if (step.do === 'deliver' && (isProposer(seat) || granted.has(step.phase))) continue;
    const hasActed = (): boolean =>
      trial.hasDecided || programMessagesSince(trial, start).some(({ letter }) => letter.kind !== 'reject');
    // An acceptor gets twice as many tries, because each timeout may send it a prepare and an accept.
    for (let left = (isProposer(seat) ? 1 : 2) * MAX_TIMEOUTS; left > 0 && !hasActed(); left -= 1) yield step;
    if (step.do === 'timeout') isMute = !hasActed();
    else if (step.do === 'deliver' && hasActed()) granted.add(step.phase);
  }
}

/** Whenever a proposer reuses a number under which it has already sent a value, delivers promises that call for another value. */
export function* punishNumberReuse(trial: Trial, steps: Iterable<TrialStep>): Iterable<TrialStep> {
  const { seat } = trial.setup;
  if (!isProposer(seat)) {
    yield* steps;
    return;
  }
  const { accepts } = officerIn(trial.referee, seat).proposer;
  for (const step of steps) {
    const start = trial.messages.length;
    const used = accepts.size;
    yield step;
    const n = programMessagesSince(trial, start).at(-1)?.letter.n;
    if (n !== undefined && [...accepts.keys()].slice(0, used).includes(n)) yield* otherPromises(trial, seat, n);
  }
}

/**
 * After a crash, a proposer gets other promises for its last proposal, in case it has silently resumed that round. Then
 * it gets timeouts until its numbers have passed every proposal, in case it has fallen back to a lower one.
 */
export function* probeProposerMemory(trial: Trial): Iterable<TrialStep> {
  const { seat } = trial.setup;
  if (!isProposer(seat)) return;
  const highest = Math.max(0, ...officerIn(trial.referee, seat).proposer.accepts.keys());
  yield* otherPromises(trial, seat, highest);
  let reached = 0;
  for (let left = MAX_TIMEOUTS; reached < highest && left > 0; left -= 1) {
    const start = trial.messages.length;
    yield timeoutStep(seat);
    const n = programMessagesSince(trial, start)[0]?.letter.n ?? 0;
    if (n <= reached) return;
    reached = n;
  }
}

/** Delivers promises for n from a majority that calls for another value than the one sent under n, if there is one. */
function* otherPromises(trial: Trial, seat: Proposer, n: number): Iterable<TrialStep> {
  const { referee, setup } = trial;
  const sent = valueSent(officerIn(referee, seat).proposer, n);
  if (sent === null) return;
  const promises: { message: TrialMessage; report: PromiseLetter['accepted'] }[] = [];
  for (const acceptor of acceptorsOf(setup.armies)) {
    const isForN = ({ letter }: TrialMessage): boolean => letter.n === n && letter.kind !== 'reject';
    const promise = (): TrialMessage | undefined =>
      trial.messagesOn({ from: acceptor, to: seat, phase: 1 }).find(isForN);
    const prepare = trial.messagesOn({ from: seat, to: acceptor, phase: 1 }).find(isForN);
    if (prepare !== undefined && promise() === undefined) yield trial.deliveryOf(prepare);
    const message = promise();
    if (message?.letter.kind === 'promise') promises.push({ message, report: message.letter.accepted });
  }
  promises.sort((a, b) => (a.report?.n ?? 0) - (b.report?.n ?? 0));
  const top = promises.findIndex(
    ({ report }, i) => i >= referee.quorum - 1 && (report?.value ?? setup.values[0]) !== sent,
  );
  if (top === -1) return;
  for (const { message } of promises.slice(top + 1 - referee.quorum, top + 1)) yield trial.deliveryOf(message);
}
