// A Paxos proposer. LAB.md describes the task and the protocol.
//
// Test it with: three-armies check proposer -- node proposer.mjs
import { createInterface } from 'node:readline';

/** Use this instead of console.log(), because stdout is only for answers. */
const log = (...things) => console.error(...things);

/**
 * Each handler returns its answer: {} to do nothing, or any of these fields.
 *
 * "store":  any JSON that must survive a crash. Leave it out to keep the last one, because null erases it
 * "send":   [{"to": ACCEPTOR, "type": "prepare" or "accept", ...}, ...]
 * "decide": {"n": NUMBER, "value": VALUE}
 */
class Proposer {
  constructor(init) {
    this.id = init.id;
    this.acceptors = init.acceptors;
    this.value = init.value;
    this.first = init.first;
    this.step = init.step;
    // TODO: Set up your state from init.stored, which is your last "store", or null.
  }

  timeout(message) {
    // TODO: Start a new round. Your numbers are first, first + step, first + 2 * step, ...
    return {};
  }

  /** The message has from, n and accepted, which is null or {"n": NUMBER, "value": VALUE}. */
  promise(message) {
    // TODO: When may you send accept, and with which value?
    // The number of acceptors may be even, and any minority of them may be down.
    return {};
  }

  /** The message has from, n and value. */
  accepted(message) {
    // TODO: When do you know that a value is chosen?
    return {};
  }

  /** The message has from, n and promised. */
  reject(message) {
    // TODO: What does this tell you about your next number?
    return {};
  }
}

let proposer;
for await (const line of createInterface({ input: process.stdin.setEncoding('utf8') })) {
  const message = JSON.parse(line);
  let answer;
  // A new game or a crash, perhaps in a new process. Only "stored" survives, so keep no state outside the object.
  if (message.type === 'init') proposer = new Proposer(message);
  else answer = proposer[message.type](message);
  // Exactly one line for each input line. Node flushes it for you.
  process.stdout.write(JSON.stringify(answer ?? {}) + '\n');
}
