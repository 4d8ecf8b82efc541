/** A correct acceptor and a correct proposer, without options. mutants.ts reads this file as text and changes it. */
export function acceptor() {
  let promised = 0;
  let accepted = null;
  return ({ type, stored, from, n, value }) => {
    if (type === 'init') {
      promised = stored?.promised ?? 0;
      accepted = stored?.accepted ?? null;
      return {};
    }
    const reject = { send: [{ to: from, type: 'reject', n, promised }] };
    if (type === 'prepare') {
      if (n < promised) return reject;
      promised = n;
      return { store: { promised, accepted }, send: [{ to: from, type: 'promise', n, accepted }] };
    }
    if (promised > n) return reject;
    promised = Math.max(promised, n);
    accepted = { n, value };
    return { store: { promised, accepted }, send: [{ to: from, type: 'accepted', n, value }] };
  };
}

export function proposer() {
  let setup, n, phase, best;
  const promises = new Set();
  const votes = new Set();
  const toAll = (message) => setup.acceptors.map((to) => ({ to, ...message }));

  function prepareAbove(number) {
    n = setup.first + Math.max(0, Math.floor((number - setup.first) / setup.step) + 1) * setup.step;
    phase = 'preparing';
    best = { n: 0, value: setup.value };
    promises.clear();
    votes.clear();
    return toAll({ type: 'prepare', n });
  }

  function onPromise({ from, accepted }) {
    promises.add(from);
    if (accepted !== null && accepted.n > best.n) best = accepted;
    if (promises.size <= setup.acceptors.length / 2) return {};
    phase = 'proposing';
    return { send: toAll({ type: 'accept', n, value: best.value }) };
  }

  function onAccepted({ from }) {
    votes.add(from);
    if (votes.size <= setup.acceptors.length / 2) return {};
    phase = 'done';
    return { decide: { n, value: best.value } };
  }

  return (input) => {
    if (input.type === 'init') {
      setup = input;
      n = input.stored ?? 0;
      phase = 'idle';
      return {};
    }
    if (phase === 'done') return {};
    if (input.type === 'timeout') return { send: prepareAbove(n), store: n };
    if (input.n !== n) return {};
    if (input.type === 'reject') return { send: prepareAbove(input.promised), store: n };
    if (input.type === 'promise' && phase === 'preparing') return onPromise(input);
    if (input.type === 'accepted' && phase === 'proposing') return onAccepted(input);
    return {};
  };
}
