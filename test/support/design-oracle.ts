/**
 * A second opinion on the workshop's designs, which shares no code with the board. It is the usual model of Paxos as a
 * growing set of messages: any letter that was ever sent may arrive at any time, any number of times.
 */
import type { Design } from '#shared/protocols/paxos/puzzles/design.ts';

const GENERALS = [0, 1, 2];
const MAX_RAIDS = 3;

/** Three rounds, each with its officer, its number and the time that it wants. */
function schedulesOf({ numbers, count }) {
  const rounds = (text) => text.split(' ').map(([officer, n, wish]) => ({ officer, n: Number(n), wish }));
  const texts = ['P1a Q2b R3c'];
  if (count === 'any-round') texts.push('P1a Q2b P3a', 'P1a P2a Q3b', 'Q1b P2a P3a');
  if (numbers === 'shared') texts.push('P1a Q1b R2c', 'R1c P2a Q2b');
  if (numbers === 'forgotten') texts.push('P1a P1b Q2c', 'Q1c P2a P2b');
  return texts.map(rounds).toReversed();
}

const subsets = (items, size) =>
  size === 0 ? [[]] : items.flatMap((item, i) => subsets(items.slice(i), size - 1).map((rest) => [item, ...rest]));
const added = (set, item) => (set.includes(item) ? set : [...set, item].sort());

/** A general is its promise, its vote ("2b"), and every promise ("3" + report) and vote that it has ever sent. */
function* successors(design, rounds, { generals, proposals, raids }) {
  const changed = (g, change) => ({
    generals: generals.with(g, { ...generals[g], ...change }),
    proposals,
    raids,
  });
  for (const [r, { officer, n, wish }] of rounds.entries()) {
    if (proposals[r] === '') {
      const mine = (m) =>
        m === n || (design.count === 'any-round' && m < n && rounds.some((o) => o.officer === officer && o.n === m));
      const promises = GENERALS.flatMap((g) =>
        generals[g].promises.filter((one) => mine(Number(one[0]))).map((one) => ({ g, report: one.slice(1) })),
      );
      const values = new Set();
      for (const heard of subsets(promises, Number(design.ask))) {
        if (design.count !== 'letters' && new Set(heard.map(({ g }) => g)).size < heard.length) continue;
        const reports = design.value === 'own' ? [] : heard.map(({ report }) => report).filter(Boolean);
        const highest = Math.max(...reports.map((one) => Number(one[0])));
        if (reports.length === 0) values.add(wish);
        for (const one of reports) if (design.value === 'first' || Number(one[0]) === highest) values.add(one[1]);
      }
      for (const value of values) yield { generals, proposals: proposals.with(r, value), raids };
    }
    for (const [g, { promised, vote, promises, votes }] of generals.entries()) {
      const report = vote && { accepted: vote, 'promised-number': `${promised}${vote[1]}`, nothing: '' }[design.report];
      if (n >= promised) yield changed(g, { promised: n, promises: added(promises, `${n}${report}`) });
      const accepts = { 'at-least': n >= promised, exactly: n === promised, always: true, once: vote === '' };
      if (proposals[r] === '' || !accepts[design.accept]) continue;
      const pair = `${n}${proposals[r]}`;
      const raised = design.raise === 'yes' ? Math.max(n, promised) : promised;
      yield changed(g, { promised: raised, vote: pair, votes: added(votes, pair) });
    }
  }
  if (design.store === 'memory' && raids < MAX_RAIDS)
    for (const g of GENERALS) yield { ...changed(g, { promised: 0, vote: '' }), raids: raids + 1 };
}

function chosenIn({ quorum }, { generals }) {
  const votes = generals.flatMap((one) => one.votes);
  return new Set(
    votes.filter((pair) => votes.filter((one) => one === pair).length >= Number(quorum)).map(([, time]) => time),
  );
}

/** Depth first, because most designs break, and a break lies deep. */
function* reachable(design, rounds) {
  const start = {
    generals: GENERALS.map(() => ({ promised: 0, vote: '', promises: [], votes: [] })),
    proposals: ['', '', ''],
    raids: 0,
  };
  const seen = new Set();
  for (const stack = [start]; stack.length > 0;) {
    const state = stack.pop();
    yield state;
    for (const next of [...successors(design, rounds, state)].toReversed()) {
      // A promise is of no further use once every round that could count it has proposed.
      const isUseful = (one) =>
        rounds.some(
          ({ n }, r) =>
            next.proposals[r] === '' && (design.count === 'any-round' ? n >= Number(one[0]) : n === Number(one[0])),
        );
      next.generals = next.generals.map((one) => ({ ...one, promises: one.promises.filter(isUseful) }));
      const generals = next.generals.map(
        ({ promised, vote, promises, votes }) => `${promised}${vote}/${promises}/${votes}`,
      );
      const key = `${generals.sort().join('|')} ${next.proposals} ${next.raids}`;
      if (!seen.has(key)) stack.push(next);
      seen.add(key);
    }
  }
}

export function isSafe(design: Design): boolean {
  // Two majorities share a general, who votes once. Searching would take minutes, because nothing is ever refused.
  if (design.accept === 'once' && design.store === 'disk' && design.quorum !== '1') return true;
  for (const rounds of schedulesOf(design))
    for (const state of reachable(design, rounds)) if (chosenIn(design, state).size > 1) return false;
  return true;
}

/**
 * A fresh round outbids every promise, so two generals answer it and accept it, unless one has used up its only vote.
 * If that vote was enough, a time is chosen already.
 */
export function survivesOneDown({ ask, accept, quorum }: Design): boolean {
  return ask !== '3' && quorum !== '3' && (accept !== 'once' || quorum === '1');
}
