// The JavaScript starter's proposer, finished from the handout. It retries as soon as it is rejected.
import { createInterface } from 'node:readline';

class Proposer {
  constructor(init) {
    this.init = init;
    this.next = init.stored?.next ?? init.first;
    this.round = null;
  }

  isMajority(set) {
    return set.size > this.init.acceptors.length / 2;
  }

  timeout() {
    const n = this.next;
    this.next += this.init.step;
    this.round = { n, promises: new Set(), votes: new Set(), best: { n: 0, value: this.init.value } };
    return { store: { next: this.next }, send: this.init.acceptors.map((to) => ({ to, type: 'prepare', n })) };
  }

  promise({ from, n, accepted }) {
    const { round } = this;
    if (round?.n !== n || this.isMajority(round.promises)) return {};
    round.promises.add(from);
    if (accepted !== null && accepted.n > round.best.n) round.best = accepted;
    if (!this.isMajority(round.promises)) return {};
    return { send: this.init.acceptors.map((to) => ({ to, type: 'accept', n, value: round.best.value })) };
  }

  accepted({ from, n, value }) {
    if (this.round?.n !== n) return {};
    return this.isMajority(this.round.votes.add(from)) ? { decide: { n, value } } : {};
  }

  reject({ n, promised }) {
    if (this.round?.n !== n) return {};
    while (this.next <= promised) this.next += this.init.step;
    return this.timeout();
  }
}

let proposer;
for await (const line of createInterface({ input: process.stdin.setEncoding('utf8') })) {
  const message = JSON.parse(line);
  let answer;
  // An init means a new game or a crash. Replacing the object forgets all that it held.
  if (message.type === 'init') proposer = new Proposer(message);
  else answer = proposer[message.type](message);
  // Exactly one line for each input line. Node flushes it for you.
  process.stdout.write(JSON.stringify(answer ?? {}) + '\n');
}
