/** Programs that depart from the textbook, safely or not. Each option replaces one decision of a correct program. */
import { subjectOf } from './subject.ts';

export const highest = (pairs) => pairs.reduce((best, one) => (best === null || one.n > best.n ? one : best), null);

/**
 * Stores all that it learns, and keeps proposing after it has decided.
 * - `pick(state)`: the pair whose value it proposes once it has a majority, or null for its own value.
 * - `skip(state)`: a value to propose without waiting for a majority, or nothing.
 * - `counts(message, state)`: whether a promise or a rejection counts towards the majority.
 */
export function proposerWith({
  pick = ({ fresh }): unknown => highest(fresh),
  skip = (_): unknown => null,
  counts = ({ type, n }, state): boolean => type === 'promise' && n === state.n,
  forgets = false,
}) {
  let init, state;
  const toAll = (message) => init.acceptors.map((to) => ({ to, n: state.n, ...message }));
  const isMajority = (seats) => new Set(seats).size > init.acceptors.length / 2;

  function propose() {
    if (state.n === 0 || state.value !== null) return [];
    const view = { ...init, ...state, own: init.value };
    const picked = () => (pick(view) as { value: string } | null)?.value ?? init.value;
    state.value = skip(view) || (isMajority(state.promisers) ? picked() : null);
    if (state.value === null) return [];
    state.proposed.push({ n: state.n, value: state.value });
    return toAll({ type: 'accept', value: state.value });
  }

  function start() {
    const { first, step } = init;
    const n = first + Math.max(0, Math.floor((Math.max(state.n, state.outbid) - first) / step) + 1) * step;
    Object.assign(state, { n, value: null, promisers: [], fresh: [], voters: [] });
    const accepts = propose();
    return accepts.length > 0 ? accepts : toAll({ type: 'prepare' });
  }

  function answer(input) {
    const { type, from, n, accepted, promised } = input;
    if (type === 'timeout') return { send: start() };
    if (type === 'accepted') {
      if (n !== state.n) return {};
      state.voters.push(from);
      return isMajority(state.voters) ? { decide: (state.chosen = { n, value: state.value }) } : {};
    }
    if (type === 'reject') state.outbid = Math.max(state.outbid, promised);
    if (accepted) state.seen.push(accepted);
    if (counts(input, state)) {
      state.promisers.push(from);
      if (accepted) state.fresh.push(accepted);
    }
    return { send: propose() };
  }

  return subjectOf(() => (input) => {
    if (input.type !== 'init') return { ...answer(input), ...(!(forgets && state.n <= 1) && { store: state }) };
    init = input;
    state = input.stored ?? { n: 0, outbid: 0, seen: [], proposed: [], promisers: [], fresh: [], voters: [] };
    return {};
  });
}

/**
 * Stores every vote and every answer beside the two usual fields.
 * - `replay(request, answers)`: an earlier answer, as {request, reply, notebook}, whose reply it sends again.
 * - `report(n, votes)`: the vote that a promise reports.
 * - `confirms(request, votes)`: whether it replies `accepted` to an accept below its promise.
 */
export function acceptorWith({
  replay = (_request, _answers): unknown => undefined,
  report = (_n, votes): unknown => highest(votes),
  confirms = (_request, _votes): boolean => false,
  replaysStore = false,
}) {
  let state;

  function replyTo(request) {
    const { type, n, value } = request;
    if (n < state.promised) {
      const isConfirmed = type === 'accept' && confirms(request, state.votes);
      return isConfirmed ? { type: 'accepted', value } : { type: 'reject', promised: state.promised };
    }
    state.promised = n;
    if (type === 'prepare') return { type: 'promise', accepted: report(n, state.votes) };
    state.votes.push((state.accepted = { n, value }));
    return { type: 'accepted', value };
  }

  return subjectOf(() => (input) => {
    if (input.type === 'init') {
      state = input.stored ?? { promised: 0, accepted: null, votes: [], answers: [] };
      return {};
    }
    const earlier = replay(input, state.answers) as { reply: object; notebook: object } | undefined;
    const reply = earlier?.reply ?? replyTo(input);
    const { promised, accepted } = state;
    if (earlier === undefined) state.answers.push({ request: input, reply, notebook: { promised, accepted } });
    else if (replaysStore) Object.assign(state, earlier.notebook);
    return { store: state, send: [{ ...reply, to: input.from, n: input.n }] };
  });
}
