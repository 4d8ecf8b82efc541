/** The rules of Raft under any plan. A letter can be delivered any number of times, and its reply is immediate. */
import { gameOf } from '../../learning/puzzles/part.ts';
import type { Plan } from './design.ts';
import {
  GENERALS,
  lastTermOf,
  moveId,
  termAt,
  type Challenge,
  type Delivery,
  type Each,
  type General,
  type Id,
  type Log,
  type Move,
  type RaftPosition,
  type RefusalReason,
  type VoteRequest,
} from './position.ts';

const RECRUIT: General = {
  term: 0,
  role: 'follower',
  votedFor: null,
  log: [],
  route: [],
  votes: [],
  matchIndex: [0, 0, 0],
  requests: [],
  reigns: [],
};

const OPENING: RaftPosition = {
  generals: [RECRUIT, RECRUIT, RECRUIT],
  orders: [],
  last: null,
  refusal: null,
  isIdle: false,
};

function legalMoves(challenge: Challenge, position: RaftPosition): readonly Move[] {
  const { terms, orders = Infinity, entries = Infinity, raids = false, cutOff } = challenge;
  const moves: Move[] = [];
  for (const from of GENERALS) {
    const general = position.generals[from];
    if (general.role !== 'leader') {
      if (general.term < terms) moves.push({ kind: 'timeout', at: from });
    } else if (position.orders.length < orders && general.log.length < entries) moves.push({ kind: 'order', at: from });
    for (const to of GENERALS) {
      if (to === from || to === cutOff || from === cutOff) continue;
      for (const { term } of general.requests) moves.push({ kind: 'request', from, to, term, step: 0 });
      for (const { term, log, marches } of general.reigns) {
        for (const { step } of log) moves.push({ kind: 'append', from, to, term, step });
        for (const step of marches) moves.push({ kind: 'march', from, to, term, step });
      }
    }
    if (raids) moves.push({ kind: 'raid', at: from });
  }
  return moves;
}

/** Each rule returns the same general object if nothing changes, which lets the search skip the move. */
function play(challenge: Challenge, position: RaftPosition, move: Move): RaftPosition {
  let { generals, orders } = position;
  let refusal = null;
  if ('from' in move) {
    const exchange = deliver(challenge, generals[move.from], generals[move.to], move);
    generals = replaced(replaced(generals, move.from, exchange.sender), move.to, exchange.receiver);
    refusal = exchange.refusal;
  } else {
    let general = generals[move.at];
    if (move.kind === 'timeout') general = timeOut(challenge, general, move.at);
    else if (move.kind === 'raid') general = restart(challenge, general);
    else {
      const { term, log } = general;
      const step = log.length + 1;
      const twins = orders.filter((one) => one.term === term && one.step === step).length;
      const entry = { term, step, place: orders.length, twins };
      orders = [...orders, entry];
      general = lead(challenge.plan, changed(general, { log: [...log, entry] }));
    }
    generals = replaced(generals, move.at, general);
  }
  return { generals, orders, last: move, refusal, isIdle: generals === position.generals };
}

function replaced<T>(all: Each<T>, id: Id, one: T): Each<T> {
  return all[id] === one ? all : [id === 0 ? one : all[0], id === 1 ? one : all[1], id === 2 ? one : all[2]];
}

/** Copies the fields one by one, because a spread here would take a third of the search's time. */
function changed(old: General, changes: Partial<General>): General {
  const { term = old.term, role = old.role, votedFor = old.votedFor, log = old.log, route = old.route } = changes;
  const { votes = old.votes, matchIndex = old.matchIndex, requests = old.requests, reigns = old.reigns } = changes;
  return { term, role, votedFor, log, route, votes, matchIndex, requests, reigns };
}

/** A change of role ends a candidacy, and forgets what a leader had counted. */
function become({ keepsRequests }: Challenge, general: General, role: General['role']): General {
  const { votes, matchIndex, requests } = RECRUIT;
  return changed(general, { role, votes, matchIndex, requests: keepsRequests ? general.requests : requests });
}

function stepDown(challenge: Challenge, general: General): General {
  return general.role === 'follower' ? general : become(challenge, general, 'follower');
}

export function voteRequestOf({ term, log }: Pick<General, 'term' | 'log'>): VoteRequest {
  return { term, length: log.length, lastTerm: lastTermOf(log) };
}

function timeOut(challenge: Challenge, general: General, id: Id): General {
  const term = general.term + 1;
  const candidate = become(challenge, general, 'candidate');
  const requests = [...candidate.requests, voteRequestOf({ term, log: general.log })];
  return countVote(challenge, changed(candidate, { term, votedFor: id, requests }), id);
}

function restart(challenge: Challenge, general: General): General {
  const follower = stepDown(challenge, general);
  const { store } = challenge.plan;
  if (store === 'lose-vote' && follower.votedFor !== null) return changed(follower, { votedFor: null });
  if (store === 'marched' && follower.log.length > follower.route.length)
    return changed(follower, { log: follower.route });
  return store === 'lose-log' && follower.log.length > 0 ? changed(follower, { log: [] }) : follower;
}

function countVote(challenge: Challenge, candidate: General, voter: Id): General {
  if (candidate.role !== 'candidate' || candidate.votes.includes(voter)) return candidate;
  const votes = [...candidate.votes, voter];
  if (votes.length < Number(challenge.plan.need)) return changed(candidate, { votes });
  return lead(challenge.plan, become(challenge, candidate, 'leader'));
}

/** How many generals a leader knows to hold a step, itself included. */
export const holdersOf = ({ matchIndex }: General, step: number): number =>
  matchIndex.reduce((count, index) => count + Number(index >= step), 1);

function mayCommit({ quorum, commit }: Plan, leader: General, step: number): boolean {
  const holders = holdersOf(leader, step);
  if (holders < Number(quorum)) return false;
  const term = termAt(leader.log, step);
  if (commit === 'any' || term === leader.term) return true;
  if (commit === 'own-orders') return leader.reigns.some((reign) => reign.term === term);
  if (commit === 'after-own') return lastTermOf(leader.log) === leader.term;
  return commit === 'or-all' && holders === GENERALS.length;
}

/** A leader sends its whole log, and commits and applies ("marches to") as much of it as the plan allows. */
function lead(plan: Plan, leader: General): General {
  const { term, log, route, reigns } = leader;
  const goal = log.findLast(({ step }) => step > route.length && mayCommit(plan, leader, step))?.step;
  const marches = reigns.find((one) => one.term === term)?.marches ?? [];
  const reign = { term, log, marches: goal === undefined ? marches : [...marches, goal] };
  return marchTo(changed(leader, { reigns: [...reigns.filter((one) => one.term < term), reign] }), goal ?? 0);
}

function marchTo(general: General, step: number): General {
  const { log, route } = general;
  if (Math.min(step, log.length) <= route.length) return general;
  return changed(general, { route: [...route, ...log.slice(route.length, step)] });
}

interface Exchange {
  readonly sender: General;
  readonly receiver: General;
  readonly refusal: RefusalReason | null;
}

function deliver(challenge: Challenge, sender: General, addressee: General, letter: Delivery): Exchange {
  const { plan } = challenge;
  const { kind, term } = letter;
  const isStale = term < addressee.term;
  if (isStale && (kind === 'request' || refusesStale(plan, addressee, term)))
    return { sender, receiver: addressee, refusal: 'stale' };
  const isNewer = term > addressee.term;
  let receiver = isNewer ? changed(stepDown(challenge, addressee), { term, votedFor: null }) : addressee;
  if (kind === 'request') return requestVote(challenge, sender, receiver, letter, isNewer);

  receiver = stepDown(challenge, receiver);
  if (!isStale && clearsVote(plan, receiver, letter)) receiver = changed(receiver, { votedFor: null });
  const { log } = findByTerm(sender.reigns, term);
  if (kind === 'append') return appendEntry(plan, sender, receiver, letter, log);
  const held = termAt(receiver.log, letter.step);
  return plan.follow === 'blind' || (plan.follow === 'length' ? held > 0 : held === termAt(log, letter.step))
    ? { sender, receiver: marchTo(receiver, letter.step), refusal: null }
    : { sender, receiver, refusal: 'mismatch' };
}

function refusesStale({ stale }: Plan, { role, log }: General, term: number): boolean {
  return (
    stale === 'refuse' || (stale === 'leaders' && role === 'leader') || (stale === 'by-log' && lastTermOf(log) > term)
  );
}

function clearsVote({ clear }: Plan, { votedFor }: General, { kind, from }: Delivery): boolean {
  return votedFor !== null && (clear === 'any-letter' || clear === kind || (clear === 'winner' && votedFor === from));
}

export function findByTerm<T extends { readonly term: number }>(sent: readonly T[], term: number): T {
  const found = sent.find((one) => one.term === term);
  if (found === undefined) throw new RangeError(`no such letter was sent in term ${term}`);
  return found;
}

function requestVote(
  challenge: Challenge,
  sender: General,
  receiver: General,
  { from, to, term }: Delivery,
  isNewer: boolean,
): Exchange {
  const { votes, whom, count } = challenge.plan;
  const mayVote =
    votes === 'once'
      ? (receiver.votedFor ?? from) === from
      : votes === 'many' || isNewer || (votes === 'followers' && receiver.role === 'follower');
  if (!mayVote) return { sender, receiver, refusal: 'voted' };
  if (!isEligible(whom, findByTerm(sender.requests, term), receiver)) return { sender, receiver, refusal: 'behind' };
  const counts = count === 'any-term' || sender.term - term <= Number(count === 'recent');
  return {
    sender: counts ? countVote(challenge, sender, to) : sender,
    receiver: receiver.votedFor === from ? receiver : changed(receiver, { votedFor: from }),
    refusal: null,
  };
}

/** Raft's election restriction: whether the candidate's log is up to date enough to get the vote. */
export function isEligible(
  whom: Plan['whom'],
  request: VoteRequest,
  { log, route }: Pick<General, 'log' | 'route'>,
): boolean {
  const byTerm = request.lastTerm - lastTermOf(log);
  const byLength = request.length - log.length;
  switch (whom) {
    case 'up-to-date':
      return (byTerm === 0 ? byLength : byTerm) >= 0;
    case 'longest':
      return byLength >= 0;
    case 'last-term':
      return byTerm >= 0;
    case 'either':
      return byTerm > 0 || byLength >= 0;
    case 'not-empty':
      return request.length > 0 || log.length === 0;
    case 'marched':
      return request.length >= route.length;
    case 'anyone':
      return true;
  }
}

/** The consistency check of an append, on the log step just before it. */
function fits({ check }: Plan, log: Log, sent: Log, before: number): boolean {
  if (before === 0) return true;
  if (check === 'term') return termAt(log, before) === termAt(sent, before);
  if (check === 'exact') return log.length === before;
  return log.length >= before && (check === 'length' || termAt(log, before) <= termAt(sent, before));
}

/** Whether an append that fits leaves the log as it is. */
function keepsLog({ write }: Plan, { log, route }: General, sent: Log, step: number): boolean {
  if (write === 'conflict') return termAt(log, step) === termAt(sent, step);
  if (write === 'keep') return log.length >= step;
  return (write === 'unmarched' && route.length >= step) || log.at(-1)?.place === sent[step - 1]?.place;
}

function appendEntry(
  plan: Plan,
  sender: General,
  receiver: General,
  { to, term, step }: Delivery,
  sent: Log,
): Exchange {
  const { log } = receiver;
  const before = step - 1;
  if (!fits(plan, log, sent, before)) return { sender, receiver, refusal: 'mismatch' };
  const stays = keepsLog(plan, receiver, sent, step);
  const counts = sender.role === 'leader' && sender.term === term && sender.matchIndex[to] < step;
  return {
    sender: counts ? lead(plan, changed(sender, { matchIndex: replaced(sender.matchIndex, to, step) })) : sender,
    receiver: stays ? receiver : changed(receiver, { log: [...log.slice(0, before), ...sent.slice(before, step)] }),
    refusal: null,
  };
}

export const game = gameOf<Challenge, RaftPosition, Move>({ opening: () => OPENING, legalMoves, play, moveId });
