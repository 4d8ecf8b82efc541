/**
 * A page's socket to a server in this process, over a line that is slow, stalls and is cut. Like long polling, it hands on
 * all that has piled up in one go, with no turn for promises in between. It runs on the test's clock.
 */
import { PING_MS } from '#shared/wire/wire.ts';
import { LIMITS } from '#server/limits/limits.ts';

const FRAMES = [
  'room',
  'log',
  'verdict',
  'out',
  'class',
  'patch',
  'bundle',
  'outOfClass',
  'nudged',
  'led',
  'followers',
];
/** After this much silence, each end gives the connection up. */
const SILENCE_MS = PING_MS + LIMITS.pongMs;

export class PoorLine {
  connected = false;
  active = true;
  /** The time between two packets. */
  lag = 0;
  #server;
  #far = null;
  #listeners = new Map();
  #up = [];
  #down = [];
  #stalledUntil = { up: 0, down: 0 };
  #packetAt = 0;
  #pingAt = 0;
  #heardAt = 0;

  constructor(server) {
    this.#server = server;
  }

  on(event, listener) {
    this.#listeners.set(event, listener);
  }

  emit(name, request, answer) {
    const down = this.#down;
    this.#up.push(() => this.#far.emit(name, request, (reply) => down.push(() => answer(reply))));
  }

  connect() {
    this.active = true;
  }

  disconnect() {
    this.active = false;
    this.cut(0);
  }

  /** Nothing gets through, and nobody is told. With `down`, requests still arrive. */
  stall(milliseconds, ways = ['up', 'down']) {
    for (const way of ways) this.#stalledUntil[way] = performance.now() + milliseconds;
  }

  /** Whatever is under way is lost. */
  cut(milliseconds) {
    this.stall(milliseconds);
    this.#drop();
  }

  mend() {
    this.lag = 0;
    this.stall(0);
  }

  tick() {
    const now = performance.now();
    const isUp = now >= this.#stalledUntil.up;
    const isDown = now >= this.#stalledUntil.down;
    if (isUp && isDown) this.#heardAt = now;
    else if (now - this.#heardAt > SILENCE_MS) this.#drop();
    if (now < this.#packetAt + this.lag) return;
    this.#packetAt = now;
    if (this.active && !this.connected && isUp && isDown) this.#open();
    if (this.connected && isDown && now >= this.#pingAt + PING_MS) {
      this.#pingAt = now;
      this.#down.push(() => this.#listeners.get('ping')?.());
    }
    if (isDown) for (const deliver of this.#down.splice(0)) deliver();
    if (isUp) for (const deliver of this.#up.splice(0)) deliver();
  }

  #open() {
    const down = this.#down;
    this.#far = this.#server.connect();
    for (const name of FRAMES) this.#far.on(name, (...frame) => down.push(() => this.#listeners.get(name)?.(...frame)));
    this.connected = true;
    this.#pingAt = performance.now();
    this.#listeners.get('connect')();
  }

  #drop() {
    if (!this.connected) return;
    this.connected = false;
    this.#up = [];
    this.#down = [];
    this.#far.close();
    this.#listeners.get('disconnect')('transport close');
  }
}
