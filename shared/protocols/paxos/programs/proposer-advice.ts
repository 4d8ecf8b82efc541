/**
 * Why a proposer broke a rule, as far as its exchanges show. The last exchange is the one that broke it. The game has
 * been shrunk, so a copy, a rejection or a crash is in it only if the failure needs it.
 */
import { quorumOf } from '#shared/engine/game/seats.ts';
import { samePair, type Pair } from '../letters.ts';
import type { RuleId } from '../rules.ts';
import type { Input } from './lines.ts';
import { json, listed } from '#shared/learning/lab/phrases.ts';
import { pair } from './phrases.ts';
import type { Exchange, Trial } from './trial.ts';

type Advice = readonly string[];
type Exchanges = readonly Exchange[];

export const inputsOfType = <T extends Input['type']>(exchanges: Exchanges, type: T): (Input & { type: T })[] =>
  exchanges.map(({ input }) => input).filter((input): input is Input & { type: T } => input.type === type);

const acceptsIn = ({ output }: Exchange): readonly Pair[] => output.send.filter((one) => one.type === 'accept');

const sends =
  (type: 'prepare' | 'accept', n: number) =>
  ({ output }: Exchange): boolean =>
    output.send.some((one) => one.type === type && one.n === n);

const senders = (replies: readonly { readonly from: string }[]): Set<string> =>
  new Set(replies.map(({ from }) => from));

/** Sentences that explain the cause. Empty if nothing is known beyond the rule's description. */
export function proposerAdvice(rule: RuleId, trial: Trial): Advice {
  const { exchanges, setup } = trial;
  const last = exchanges.at(-1);
  if (last === undefined) return [];
  if (rule === 'O6') return foreignNumber(exchanges, last);
  if (rule === 'O7') return last.output.decide === null ? [] : earlyDecision(trial, last.output.decide);
  const accept = acceptsIn(last).at(-1);
  if (accept === undefined) return [];
  if (rule === 'O1' || rule === 'O2') return earlyAccept(trial, accept.n);
  if (rule === 'O3' || rule === 'O4') return wrongValue(exchanges, accept);
  return rule === 'O5' ? secondValue(exchanges, accept, setup.restarts === true) : [];
}

function earlyAccept(trial: Trial, n: number): Advice {
  const { exchanges } = trial;
  const start = exchanges.findIndex(sends('prepare', n));
  if (start >= 0) return miscount(trial, 'promise', n, start);
  const prepared = exchanges.flatMap(({ output }) => output.send).findLast(({ type }) => type === 'prepare');
  return prepared === undefined || inputsOfType(exchanges, 'promise').length === 0
    ? [`It never sent prepare(${n}). Every number needs its own phase 1.`]
    : [`It prepared number ${prepared.n}, but its accept carries ${n}. Use the number that was promised.`];
}

function earlyDecision(trial: Trial, decided: Pair): Advice {
  const { exchanges, referee, setup } = trial;
  const votes = inputsOfType(exchanges, 'accepted');
  const won = votes.find((vote) => senders(votes.filter((one) => samePair(one, vote))).size >= referee.quorum);
  const proposals = exchanges.flatMap(acceptsIn);
  const proposed = proposals.find(({ n }) => n === decided.n);
  if (won?.value === decided.value) {
    return [`A majority accepted ${pair(won)}, but it decided number ${decided.n}. Use the number in the votes.`];
  }
  const meant = won ?? proposed;
  if (meant?.n === decided.n && meant.value !== decided.value) {
    const value = `${decided.value === setup.values[0] ? 'its own value ' : ''}${json(decided.value)}`;
    return [`It proposed ${pair(meant)}, but decided ${value}. Decide the value that it sent in the accept.`];
  }
  if (votes.length === 0 && exchanges.at(-1)?.input.type === 'promise') {
    return ['It decided on a promise, before any "accepted" had arrived. Wait for a majority of those.'];
  }
  if (proposed === undefined && votes.length === 0) return [`It never sent accept${pair(decided)}.`];
  return miscount(trial, 'accepted', decided.n, Math.max(0, exchanges.findIndex(sends('accept', decided.n))));
}

/** Explains what the proposer miscounted as a majority of replies to the request that it first sent in exchange `start`. */
function miscount({ exchanges, setup }: Trial, type: 'promise' | 'accepted', n: number, start: number): Advice {
  const { armies } = setup;
  const quorum = quorumOf(setup.armies);
  const noun = type === 'promise' ? 'promise' : 'vote';
  const since = exchanges.slice(start + 1);
  const replies = inputsOfType(since, type).filter((one) => one.n === n);
  const had = senders(replies);
  const copies = replies.filter((reply, i) => replies.findIndex(({ from }) => from === reply.from) < i);
  const rejects = inputsOfType(since, 'reject');
  const [kept = [], late = []] = [exchanges.slice(0, start + 1), since].map((part) =>
    inputsOfType(part, type).filter((one) => one.n !== n),
  );
  const promises = type === 'accepted' ? inputsOfType(since, 'promise') : [];
  const numbers = (stale: readonly { n: number }[]): string => listed(stale.map((one) => one.n));
  const suspects: readonly (readonly [readonly unknown[], string])[] = [
    [copies, `It counted a copy of the ${noun} from ${listed(senders(copies))}. Count distinct acceptors.`],
    [rejects, `It counted the reject from ${listed(senders(rejects))} as a ${noun}. Check each reply's type.`],
    [late, `It counted a late ${noun} for number ${numbers(late)}. Ignore replies whose n is not the current one.`],
    [promises, `It counted a promise from ${listed(senders(promises))} as a vote. Keep a count for each phase.`],
  ];
  const causes = suspects.filter(([extras]) => extras.length > 0);
  const counted = causes.reduce((sum, [extras]) => sum + extras.length, had.size);
  const advice = causes.map(([, words]) => words);
  // An earlier round's replies may only have been needed to reach this round. Blame them only if they complete the quorum.
  if (counted < quorum && counted + kept.length >= quorum) {
    advice.push(`It still counted ${noun}s from round ${numbers(kept)}. Start each round with none.`);
  }
  const from = had.size === 0 ? '' : ` (from ${listed(had)})`;
  const fact = `It had ${had.size} ${noun}${had.size === 1 ? '' : 's'} for number ${n}${from}, and needs ${quorum} of the ${armies} acceptors.`;
  if (advice.length > 0) return [fact, ...advice];
  const trigger = exchanges.at(-1)?.input.type;
  if (trigger === 'timeout') return [fact, 'It went ahead on a timeout. Start a new round instead.'];
  if (trigger !== type) return [fact];
  return had.size * 2 === armies
    ? [fact, 'Half is not a majority: two halves need not overlap. Use floor(N / 2) + 1, and not (N + 1) / 2.']
    : [fact, 'Its majority is too small. Use floor(N / 2) + 1, where N is the length of "acceptors" in init.'];
}

function wrongValue(exchanges: Exchanges, { n, value }: Pair): Advice {
  const reports = inputsOfType(exchanges, 'promise').flatMap(({ from, accepted, n: promised }) =>
    promised === n && accepted !== null ? [{ from, ...accepted }] : [],
  );
  const [highest] = reports.toSorted((a, b) => b.n - a.n);
  if (highest === undefined) return [];
  const taken = reports.find((report) => report.value === value);
  const all = listed(reports.map((report) => `${report.from} reported ${pair(report)}`));
  return [
    `${all}, so it had to propose ${json(highest.value)}, but it proposed ${json(value)}.`,
    ...(taken !== undefined && String(taken.n) > String(highest.n)
      ? [`As text, "${taken.n}" sorts after "${highest.n}", so make sure that you compare them as numbers.`]
      : []),
  ];
}

function secondValue(exchanges: Exchanges, { n, value }: Pair, restarts: boolean): Advice {
  const isOther = (one: Pair): boolean => one.n === n && one.value !== value;
  const start = exchanges.findIndex((one) => acceptsIn(one).some(isOther));
  const first = exchanges.flatMap(acceptsIn).find(isOther);
  if (first === undefined) return [];
  const fact = `It sent accept${pair(first)}, and then accept${pair({ n, value })}.`;
  if (start === exchanges.length - 1) return [fact, 'Pick one value, and send it to every acceptor.'];
  const crash = exchanges.findLastIndex(({ input }) => input.type === 'init');
  const isPreparedSince = (index: number): boolean => exchanges.slice(index).some(sends('prepare', n));
  const begun = exchanges.findIndex(sends('prepare', n));
  if (crash > begun && begun >= 0 && isPreparedSince(crash)) return [fact, reuse(exchanges, n, begun, crash, restarts)];
  if (crash > start) {
    return [
      fact,
      `After the restart it resumed round ${n}, and picked a value again. Store the value too, or ignore promises until it has started a new round.`,
    ];
  }
  if (isPreparedSince(start + 1)) return [fact, `It started another round with ${n}. Take a higher number each time.`];
  if (exchanges.at(-1)?.input.type !== 'promise') return [fact];
  return [fact, 'A late promise made it pick again. The first accept fixes the value for that number.'];
}

/** Why number `n`, first prepared in exchange `begun`, did not survive the crash. */
function reuse(exchanges: Exchanges, n: number, begun: number, crash: number, restarts: boolean): string {
  const stores = (end: number): unknown[] =>
    exchanges.slice(0, end).flatMap(({ output }) => ('store' in output ? [output.store] : []));
  const stored = stores(crash).at(-1) ?? null;
  const again = `It used number ${n} again after the crash`;
  const store = 'Store each number in the answer that first sends it.';
  if (stored === null && stores(crash).some((one) => one !== null)) {
    return `${again}, because "store": null had erased its storage. Leave "store" out to keep what is stored.`;
  }
  if (stored === null) {
    const memory = restarts ? ' The process really restarted, so what it kept only in memory was lost.' : '';
    return `${again}, because it had stored nothing.${memory} ${store}`;
  }
  if (JSON.stringify(stored) === JSON.stringify(stores(begun).at(-1))) {
    const trigger = exchanges[begun]?.input.type;
    return `${again}. It had started that round on ${trigger === 'init' ? 'init' : `a ${trigger}`} without storing the number, so the storage still held ${json(stored)}. ${store}`;
  }
  return `${again}, although init gave it ${json(stored)}. Work out from "stored" a number above all that it has used.`;
}

function foreignNumber(exchanges: Exchanges, last: Exchange): Advice {
  const [{ first = 1, step = 1 } = {}] = inputsOfType(exchanges, 'init');
  const n = last.output.send.find((one) => (one.n - first) % step !== 0)?.n;
  if (n === undefined) return [];
  const fact = `It used ${n}, but its numbers are ${first}, ${first + step}, ${first + 2 * step} and so on.`;
  const before = exchanges.slice(0, -1).flatMap(({ output }) => output.send);
  if (inputsOfType(exchanges, 'reject').some(({ promised }) => promised + 1 === n)) {
    return [fact, 'It added 1 to the number in a reject. Take the next number of its own above that one.'];
  }
  if (before.at(-1)?.n === n - 1) return [fact, 'It added 1 to its last number. Add "step" instead.'];
  return before.length === 0 ? [fact, 'Start with "first" from init.'] : [fact];
}
