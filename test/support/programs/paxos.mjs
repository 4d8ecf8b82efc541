/**
 * node paxos.mjs [TRAIT…]: Basic Paxos for either role, written from docs/reference/programs.md. Without traits it is correct.
 * A trait is a bug or a harmless variation. `five` and `crashed` switch the other traits on only with five acceptors,
 * or only after a crash.
 */
import { createInterface } from 'node:readline';

export function paxos(...traits) {
  let life;
  let handle;
  const has = (trait) =>
    traits.includes(trait) &&
    (!traits.includes('five') || life.acceptors.length === 5) &&
    (!traits.includes('crashed') || life.stored !== null);
  return (input) => {
    if (input.type === 'init') {
      life = input;
      handle = (input.id.startsWith('A') ? acceptor : proposer)(input, has);
    }
    return handle(input) ?? {};
  };
}

function acceptor({ stored }, has) {
  const empty = { promised: 0, accepted: null };
  let { promised, accepted } = has('amnesia') ? empty : (stored ?? empty);
  if (has('forgets-promise')) promised = 0;
  if (has('forgets-vote')) accepted = null;
  let firstVote = accepted;

  function prepare(n) {
    if (has('promises-lower-harmlessly') && n < promised) return [{ type: 'promise', accepted }];
    if ((has('strict') ? n <= promised : n < promised) && !has('promises-lower')) return null;
    let report = accepted;
    if (has('hides-vote')) report = null;
    if (has('reports-first-vote')) report = firstVote;
    if (has('reports-promised-number')) report = accepted && { n: promised, value: accepted.value };
    if (has('invents-vote')) report ??= { n, value: 'none' };
    if (has('renumbers-vote')) accepted &&= { n, value: accepted.value };
    if (has('erases-vote')) accepted = null;
    promised = n;
    return [{ type: 'promise', accepted: report }, !has('promise-unstored')];
  }

  function accept(n, value) {
    if (has('never-accepts') || (has('exact') && n !== promised)) return null;
    if (has('accepts-only-higher') && n <= promised) return null;
    if (n < promised && !has('accepts-lower')) return null;
    if (!has('promise-not-raised')) promised = Math.max(promised, n);
    if (!has('vote-unstored') && !(has('keeps-first-vote') && accepted)) accepted = { n, value };
    firstVote ??= accepted;
    return [{ type: 'accepted', value }, true];
  }

  return ({ type, from, n, value }) => {
    if (type === 'init') return has('stores-at-init') ? { store: { promised, accepted } } : {};
    const granted = type === 'prepare' ? prepare(n) : accept(n, value);
    if (granted === null && has('silent')) return {};
    const [reply, isStored] = granted ?? [{ type: 'reject', promised }];
    return { ...(isStored && { store: { promised, accepted } }), send: [{ to: from, n, ...reply }] };
  };
}

function proposer({ acceptors, stored, value: own, first, step }, has) {
  const majority = Math.floor(acceptors.length / 2) + 1;
  const needs = (bug) => (has(`${bug}-one`) ? 1 : has(`${bug}-two`) ? 2 : majority);
  let n = has('forgets-number') ? 0 : (stored?.n ?? 0);
  let seen = 0;
  let promises = [];
  let votes = [];
  let proposed = has('resumes') ? (stored?.proposed ?? null) : null;
  let isOpen = has('resumes') || has('resumes-blindly');
  let isDecided = has('resumes') && stored?.isDecided === true;

  const store = () => ({ n, proposed, isDecided });
  const toAll = (message) => acceptors.map((to) => ({ to, ...message }));
  const count = (replies, bug) => (has(bug) ? replies.length : new Set(replies.map(({ from }) => from)).size);

  function start() {
    const above = Math.max(n, has('ignores-rejects') ? 0 : seen);
    if (has('counts-by-one')) n = n === 0 ? first : n + 1;
    else if (has('outbids-by-one') && seen > n) n = seen + 1;
    else if (has('starts-at-one') && n === 0) n = 1;
    else n = first + Math.max(0, Math.floor((above - first) / step) + 1 + (has('leaps') ? 1000 : 0)) * step;
    if (!has('keeps-promises')) promises = [];
    if (!has('keeps-votes')) votes = [];
    proposed = null;
    isOpen = true;
    const send = toAll({ type: 'prepare', n });
    return { store: store(), send: has('thrifty') && n === first ? send.slice(0, majority) : send };
  }

  function choose() {
    const reports = promises.flatMap(({ accepted }) => accepted ?? []);
    const best = (score) => reports.reduce((a, b) => (score(b) > score(a) ? b : a), reports[0])?.value ?? own;
    if (has('own-value')) return own;
    if (has('made-up-value')) return reports.length === 0 ? 'attack' : best((report) => report.n);
    if (has('first-report')) return best(() => 0);
    if (has('last-report')) return best((report) => reports.indexOf(report));
    if (has('lowest-report')) return best((report) => -report.n);
    if (has('highest-value')) return best((report) => report.value);
    if (has('numbers-as-text')) return best((report) => String(report.n));
    if (has('commonest-report')) {
      return best((report) => reports.filter(({ value }) => value === report.value).length * 1e6 + report.n);
    }
    return best((report) => report.n);
  }

  function promise(message) {
    if (!isOpen || (message.n !== n && !has('any-promise'))) return {};
    promises.push(message);
    if (count(promises, 'counts-promise-copies') < needs('promises')) return {};
    if (proposed !== null && !has('proposes-again') && !has('resends')) return {};
    proposed = has('resends') ? (proposed ?? choose()) : choose();
    return { store: store(), send: toAll({ type: 'accept', n, value: proposed }) };
  }

  function accepted(message) {
    if (proposed === null || (message.n !== n && !has('any-vote'))) return {};
    votes.push(message);
    if (count(votes, 'counts-vote-copies') < needs('votes') || has('never-decides')) return {};
    isDecided = true;
    return { store: store(), decide: { n, value: has('decides-own') ? own : proposed } };
  }

  return (message) => {
    if (message.type === 'promise') return promise(message);
    if (message.type === 'accepted') return accepted(message);
    if (message.type === 'reject') seen = Math.max(seen, message.promised);
    if (isDecided && !has('restless')) return {};
    if (message.type === 'timeout') return has('tries-once') && n > 0 ? {} : start();
    return has('eager') && (message.type === 'init' || message.type === 'reject') ? start() : {};
  };
}

if (import.meta.filename === process.argv[1]) {
  const answer = paxos(...process.argv.slice(2));
  for await (const line of createInterface({ input: process.stdin })) {
    console.log(JSON.stringify(answer(JSON.parse(line))));
  }
}
