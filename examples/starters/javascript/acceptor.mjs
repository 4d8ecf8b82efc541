// A Paxos acceptor. LAB.md describes the task and the protocol.
//
// Test it with: three-armies check acceptor -- node acceptor.mjs
import { createInterface } from 'node:readline';

/** Use this instead of console.log(), because stdout is only for answers. */
const log = (...things) => console.error(...things);

/**
 * Each handler returns its answer: {} to do nothing, or any of these fields.
 *
 * "store": {"promised": NUMBER, "accepted": null or {"n": NUMBER, "value": VALUE}}
 * "send":  [{"to": SENDER, "type": "promise", "accepted" or "reject", ...}]
 */
class Acceptor {
  constructor(init) {
    this.id = init.id;
    // TODO: Set up your state from init.stored, which is your last "store", or null.
  }

  /** The message has from and n. */
  prepare(message) {
    // TODO: Decide whether to promise. What must you store, and what must you report?
    return {};
  }

  /** The message has from, n and value. */
  accept(message) {
    // TODO: Decide whether to accept. What must you store?
    return {};
  }
}

let acceptor;
for await (const line of createInterface({ input: process.stdin.setEncoding('utf8') })) {
  const message = JSON.parse(line);
  let answer;
  // A new game or a crash, perhaps in a new process. Only "stored" survives, so keep no state outside the object.
  if (message.type === 'init') acceptor = new Acceptor(message);
  else answer = acceptor[message.type](message);
  // Exactly one line for each input line. Node flushes it for you.
  process.stdout.write(JSON.stringify(answer ?? {}) + '\n');
}
