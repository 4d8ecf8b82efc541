/** Why a program failed the test of progress, as far as its exchanges show. */
import { isProposer, type Acceptor } from '#shared/engine/game/seats.ts';
import type { RuleId } from '../rules.ts';
import { listed } from '#shared/learning/lab/phrases.ts';
import { pair } from './phrases.ts';
import { inputsOfType } from './proposer-advice.ts';
import type { Exchange, Trial } from './trial.ts';

export interface StallDiagnosis {
  readonly advice: readonly string[];
  /** The exchange that shows the cause, if a single one does. */
  readonly shownBy?: Exchange | undefined;
  readonly rule?: RuleId;
}

export const downAcceptors = ({ steps }: Trial): readonly Acceptor[] =>
  steps.flatMap((step) => (step.do === 'settle' ? step.down : []));

export const sentNothing = (exchanges: readonly Exchange[]): boolean =>
  exchanges.every(({ output }) => output.reply === null && output.send.length === 0);

export function diagnoseStall(trial: Trial): StallDiagnosis {
  const { exchanges, setup, stalledAt } = trial;
  const calm = exchanges.slice(stalledAt ?? exchanges.length);
  if (!sentNothing(exchanges)) return isProposer(setup.seat) ? proposerStall(trial, calm) : acceptorStall(trial, calm);
  const duty = isProposer(setup.seat) ? 'Send prepare to the acceptors at a timeout.' : 'Reply to prepare and accept.';
  return { advice: [`The program never sent a message. ${duty} Messages go in the list "send".`] };
}

function acceptorStall({ exchanges }: Trial, calm: readonly Exchange[]): StallDiagnosis {
  let highest = 0;
  let promised = 0;
  for (const exchange of exchanges) {
    const { input, output } = exchange;
    if (input.type !== 'prepare' && input.type !== 'accept') continue;
    const { n } = input;
    const kind = output.reply?.kind;
    const isDue = input.type === 'accept' ? n === promised && n >= highest : n > highest;
    highest = Math.max(highest, n);
    if (kind === 'promise') promised = n;
    if (kind === 'promise' || kind === 'accepted' || !isDue || !calm.includes(exchange)) continue;
    const refused = kind === 'reject' ? 'rejected' : 'did not answer';
    const advice =
      input.type === 'accept'
        ? `It promised ${n}, and then ${refused} the accept for that very number. Accept if n >= promised, and not only if n > promised.`
        : `It ${refused} prepare(${n}), although it had seen no number as high. Promise if n > promised.`;
    return { advice: [advice], shownBy: exchange, ...(kind === 'reject' && { rule: 'L1' }) };
  }
  return { advice: [] };
}

function proposerStall(trial: Trial, calm: readonly Exchange[]): StallDiagnosis {
  const { quorum } = trial.referee;
  const down = downAcceptors(trial);
  const majority = `${quorum} of the ${trial.setup.armies} acceptors`;
  const sent = calm.flatMap(({ output }) => output.send);
  if (sent.length === 0) {
    return {
      advice: ['It sent nothing more, however many timeouts came. Start a new round at each, until it decides.'],
    };
  }

  /** The first reply that completed a majority, although the program never acted on it. */
  function unused(type: 'promise' | 'accepted'): { shownBy: Exchange; who: string } | null {
    const byNumber = new Map<number, Set<string>>();
    for (const shownBy of calm) {
      const { input } = shownBy;
      if (input.type !== type) continue;
      const from = (byNumber.get(input.n) ?? new Set<string>()).add(input.from);
      byNumber.set(input.n, from);
      if (from.size >= quorum) return { shownBy, who: listed(from) };
    }
    return null;
  }
  const enough = down.length === 0 ? '' : ` Don't wait for every acceptor: ${listed(down)} could not answer.`;
  const votes = unused('accepted');
  if (votes?.shownBy.input.type === 'accepted') {
    const fact = `${votes.who} accepted ${pair(votes.shownBy.input)}, but it never decided.`;
    return { ...votes, advice: [fact, `Write "decide" as soon as ${majority} have accepted.${enough}`] };
  }
  const promises = unused('promise');
  if (promises !== null && sent.every(({ type }) => type === 'prepare')) {
    const fact = `${promises.who} promised, but it never sent an accept.`;
    return { ...promises, advice: [fact, `Send it as soon as ${majority} have promised.${enough}`] };
  }

  const type = promises === null ? 'prepare' : 'accept';
  const addressees = [...new Set(sent.filter((one) => one.type === type).map(({ to }) => to))];
  if (addressees.length > 0 && addressees.filter((one) => !down.includes(one)).length < quorum) {
    const dead = addressees.filter((one) => down.includes(one));
    const lost = dead.length === 0 ? '' : `, of which ${listed(dead)} could not answer`;
    return { advice: [`It sent ${type} only to ${listed(addressees)}${lost}. It needs ${majority}, so write to all.`] };
  }

  const shownBy = calm.find(({ input }) => input.type === 'reject');
  const bar = Math.max(0, ...inputsOfType(calm, 'reject').map(({ promised }) => promised));
  const numbers = sent.map(({ n }) => n);
  const highest = Math.max(...numbers);
  if (bar <= highest) return { advice: [] };
  const fact = numbers.every((n) => n === highest)
    ? `never raised its number from ${highest}`
    : `only got to ${highest}`;
  return { shownBy, advice: [`It ${fact}, although a reject said that ${bar} was promised. Retry above that.`] };
}
