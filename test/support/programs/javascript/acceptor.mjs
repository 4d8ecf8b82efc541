// The JavaScript starter's acceptor, finished from the handout. It stays silent instead of rejecting.
import { createInterface } from 'node:readline';

class Acceptor {
  constructor(init) {
    this.state = init.stored ?? { promised: 0, accepted: null };
  }

  prepare({ from, n }) {
    if (n <= this.state.promised) return {};
    this.state.promised = n;
    return { store: this.state, send: [{ to: from, type: 'promise', n, accepted: this.state.accepted }] };
  }

  accept({ from, n, value }) {
    if (n < this.state.promised) return {};
    this.state = { promised: n, accepted: { n, value } };
    return { store: this.state, send: [{ to: from, type: 'accepted', n, value }] };
  }
}

let acceptor;
for await (const line of createInterface({ input: process.stdin.setEncoding('utf8') })) {
  const message = JSON.parse(line);
  let answer;
  // An init means a new game or a crash. Replacing the object forgets all that it held.
  if (message.type === 'init') acceptor = new Acceptor(message);
  else answer = acceptor[message.type](message);
  // Exactly one line for each input line. Node flushes it for you.
  process.stdout.write(JSON.stringify(answer ?? {}) + '\n');
}
