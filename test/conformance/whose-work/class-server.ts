/** A class on the server's real handlers, in simulated time. */
import { InProcessServer, type Line } from '../../../tools/bench/support/in-process-server.ts';
import { newToken } from '#server/system/random-ids.ts';
import { mortalStore } from '../../support/mortal-store.ts';
import { accepted } from '../../support/term-class.ts';

const HEARTBEAT_MS = 2000;

export class ClassServer {
  code = '';
  readonly #token = newToken();
  readonly store = mortalStore(() => this.now);
  readonly #server = new InProcessServer('whose work', this.store);
  #lines: Line[] = [];
  #desk?: Line;

  static async open(): Promise<ClassServer> {
    const server = new ClassServer();
    await server.#server.settle();
    server.code = accepted(await server.connect().ask('openClass', { token: server.#token })).code;
    return server;
  }

  get now(): number {
    return this.#server.wallTime();
  }

  get credential(): { code: string; token: string } {
    return { code: this.code, token: this.#token };
  }

  connect(): Line {
    const line = this.#server.connect();
    this.#lines.push(line);
    return line;
  }

  hangUp(): void {
    for (const line of this.#lines.splice(0)) line.close();
    this.#desk = undefined;
  }

  async desk(): Promise<Line> {
    if (this.#desk !== undefined) return this.#desk;
    this.#desk = this.connect();
    accepted(await this.#desk.ask('enterClass', this.credential));
    return this.#desk;
  }

  /** Sends a request of the instructor's that must succeed. */
  async request(name: string, payload = {}) {
    const desk = await this.desk();
    return accepted(await desk.ask(name, payload));
  }

  async teach(command: object): Promise<void> {
    await this.request('teach', { id: newToken(), command });
  }

  async book() {
    return (await this.request('gradebook')).gradebook;
  }

  /** A short time passes, in which every timer rings. */
  async wait(time: number): Promise<void> {
    this.#server.clock.advance(time);
    await this.#server.settle();
  }

  /** A long time passes while the server runs. Only its last heartbeats are simulated. */
  async run(time: number): Promise<void> {
    await this.#server.sleep(time - HEARTBEAT_MS, false);
    this.store.setHeartbeat(this.now + HEARTBEAT_MS);
    await this.wait(HEARTBEAT_MS);
  }

  async restart(): Promise<void> {
    this.hangUp();
    await this.#server.restart();
    await this.#server.settle();
  }

  close(): Promise<void> {
    this.hangUp();
    return this.#server.host.stop();
  }
}
