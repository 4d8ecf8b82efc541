/** A loopback proxy between one device and the server, which a test can slow down, stall and cut. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

export class AccessPoint {
  origin = '';
  /** The delay in each direction, in milliseconds. */
  lag = 0;
  /** How many Socket.IO connections the device has opened, and how many WebSockets have got through. */
  handshakes = 0;
  upgrades = 0;
  #server;
  #flowing = Promise.resolve();
  #resume = () => undefined;
  #isCut = false;
  #near = new Set<Socket>();
  #far = new Set<Socket>();

  static async before(server: string, transport: 'polling' | 'websocket'): Promise<AccessPoint> {
    const point = new AccessPoint();
    point.#server = createServer((near) => point.#link(near, Number(new URL(server).port), transport));
    await once(point.#server.listen(0, '127.0.0.1').unref(), 'listening');
    point.origin = `http://127.0.0.1:${point.#server.address().port}`;
    return point;
  }

  /** Holds everything back, and tells nobody. */
  stall(): void {
    this.#flowing = new Promise((resolve) => (this.#resume = resolve));
  }

  /** Breaks every connection and refuses new ones. Only the device notices, as when it leaves an access point. */
  cut(): void {
    this.#isCut = true;
    for (const near of this.#near) near.destroy();
    this.#near.clear();
  }

  mend(): void {
    this.#isCut = false;
    this.#resume();
  }

  close(): void {
    this.#server.close();
    for (const end of [...this.#near, ...this.#far]) end.destroy();
  }

  #link(near: Socket, port: number, transport: string): void {
    if (this.#isCut) {
      near.destroy();
      return;
    }
    const far = connect(port, '127.0.0.1');
    this.#near.add(near);
    this.#far.add(far);
    near.on('data', (bytes) => {
      const request = /^GET \/socket\.io\/\S*/.exec(String(bytes))?.[0];
      if (request?.includes('sid=') === false) this.handshakes += 1;
      if (request?.includes('transport=websocket') !== true) return;
      if (transport === 'websocket') this.upgrades += 1;
      else for (const end of [near, far]) end.destroy();
    });
    this.#forward(near, far, () => this.#near.has(near));
    this.#forward(far, near, () => this.#near.has(near));
  }

  #forward(from: Socket, to: Socket, isWhole: () => boolean): void {
    let queue = Promise.resolve();
    const inTurn = (pass: () => unknown): void => {
      queue = Promise.all([queue, sleep(this.lag)])
        .then(() => this.#flowing)
        .then(() => void (isWhole() && pass()));
    };
    from.setNoDelay();
    from.on('data', (bytes) => inTurn(() => to.write(bytes)));
    from.on('close', () => inTurn(() => to.end()));
    from.on('error', () => undefined);
  }
}
