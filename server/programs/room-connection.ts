/** A program's connection to a live room. It joins, sits, follows the seat's log, and reconnects by itself. */
import { setTimeout as sleep } from 'node:timers/promises';
import { io, type Socket } from 'socket.io-client';
import type { Seat } from '#shared/engine/game/seats.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import { RETRY_CODES, type Refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { RequestName, Requests, WireCommand } from '#shared/wire/schemas.ts';
import { WIRE_VERSION, type Answer, type LogFrame, type EjectReason, type VerdictFrame } from '#shared/wire/wire.ts';
import { newToken } from '../system/random-ids.ts';
import { refusalCommentary } from './commentary.ts';

/** The seat can't be taken, or can't be played any longer. The message is ready to print. */
export class SeatError extends Error {}

export interface SeatAddress {
  /** The server's address, with its base path if it has one. */
  readonly server: URL;
  readonly code: string;
  readonly seat: Seat;
  readonly name: string;
}

export interface RoomListener {
  readonly room: (room: RoomView) => void;
  /** Frames come without gaps or repeats. A frame from 0 begins the log of the room's current game. */
  readonly log: (frame: LogFrame) => void;
  readonly verdict: (frame: VerdictFrame) => void;
  readonly say: (text: string) => void;
  /** The seat is lost for good. */
  readonly fail: (error: unknown) => void;
}

const CONNECT_MS = 10_000;
const RETRY_MS = 500;
const ADMISSION_POLL_MS = 1500;
const LEAVE_MS = 2000;

export class RoomConnection {
  readonly #to: SeatAddress;
  readonly #listener: RoomListener;
  readonly #socket: Socket;
  readonly #token = newToken();
  #commands = 0;
  /** The game whose log is followed, and how many of its events have been received. */
  #session: string | null = null;
  #have = 0;
  #state: 'joining' | 'joined' | 'seated' | 'closed' = 'joining';
  #isEntered = false;
  #isEntering = false;

  constructor(to: SeatAddress, listener: RoomListener) {
    this.#to = to;
    this.#listener = listener;
    this.#socket = io(to.server.origin, {
      path: `${to.server.pathname.replace(/\/$/, '')}/socket.io`,
      // A load balancer routes by `home`.
      query: { home: to.code, version: WIRE_VERSION },
      auth: { version: WIRE_VERSION },
      transports: ['websocket', 'polling'],
      tryAllTransports: true,
      forceNew: true,
      timeout: CONNECT_MS,
      reconnectionDelay: RETRY_MS,
      reconnectionDelayMax: 2000,
    });
  }

  /** Whether the room and the log are up to date. */
  get isLive(): boolean {
    return this.#state === 'seated' && this.#isEntered;
  }

  async open(): Promise<void> {
    await this.#connect();
    await this.#checkRoom();
    await this.#join();
    if (this.#state === 'closed') return;
    this.#state = 'joined';
    await this.#enter();
    const { seat } = this.#to;
    const id = this.#newId();
    const sat = await this.#persist(async () => {
      await this.#enter();
      return this.#request('arrange', { id, command: { type: 'sit', seat, program: true } });
    });
    if (!sat.ok) throw this.#errorFor(sat);
    this.#state = 'seated';
    this.#listener.say(`Seated as ${seat} in room ${this.#to.code}. Press Ctrl+C to leave.`);
    this.#enterAgain();
  }

  /**
   * Makes a move, and returns its refusal if there is one. The move keeps its id through pauses and reconnections, so
   * it takes effect once. It is given up as soon as `isCurrent` is false.
   */
  async act(command: WireCommand, isCurrent: () => boolean): Promise<Refused | null> {
    const id = this.#newId();
    while (this.#state !== 'closed' && isCurrent()) {
      const answer = this.isLive
        ? await this.#request('act', { id, command }, (done) => done.ok && done.log !== null && this.#seeLog(done.log))
        : null;
      if (answer?.ok === true) return null;
      if (answer !== null && !RETRY_CODES.has(answer.code) && answer.code !== 'paused') return answer;
      if (answer?.code === 'moved' || answer?.code === 'not-entered') this.#enterAgain();
      await sleep(waitAfter(answer));
    }
    return null;
  }

  /** Frees the seat, if the server can be reached. During a game, a bot takes it over. */
  async close(): Promise<void> {
    const isMember = this.#state === 'joined' || this.#state === 'seated';
    this.#state = 'closed';
    if (isMember) {
      const left = this.#request('arrange', { id: this.#newId(), command: { type: 'leave' } });
      await Promise.race([left, sleep(LEAVE_MS, null, { ref: false })]);
    }
    this.#socket.disconnect();
  }

  async #connect(): Promise<void> {
    const socket = this.#socket;
    const { server } = this.#to;
    await new Promise<void>((resolve, reject) => {
      socket.once('connect', resolve).once('connect_error', ({ message }) => {
        const unreachable = `Can't reach a Three Armies server at ${server.href}. Check the address, and that the server is running.`;
        reject(new SeatError(message === 'old-version' ? OTHER_VERSION : unreachable));
      });
    });
    socket.on('room', (room: RoomView) => this.#seeRoom(room));
    socket.on('log', (frame: LogFrame) => this.#seeLog(frame));
    socket.on('verdict', this.#listener.verdict);
    socket.on('out', (reason: EjectReason) => {
      if (reason === 'moved') this.#enterAgain();
      else this.#fail(new SeatError(reason === 'removed' ? REMOVED : 'Somebody else has taken over this seat.'));
    });
    socket.on('disconnect', (reason) => {
      this.#isEntered = false;
      if (this.#state === 'closed') return;
      this.#listener.say('The connection was lost. Reconnecting…');
      // Socket.IO reconnects by itself in every other case.
      if (reason === 'io server disconnect') socket.connect();
    });
    socket.on('connect', () => {
      this.#listener.say('Reconnected.');
      this.#enterAgain();
    });
    socket.on('connect_error', ({ message }) => {
      if (message === 'old-version') this.#fail(new SeatError(OTHER_VERSION));
    });
  }

  async #checkRoom(): Promise<void> {
    const { code, seat } = this.#to;
    const card = await this.#persist(() => this.#request('look', { code }));
    if (!card.ok) throw this.#errorFor(card);
    if (!('room' in card) || card.home !== code) throw new SeatError(IN_CLASS);
    if (protocolIdOf(card.room) !== outline.id) throw new SeatError(OTHER_PROTOCOL_ERROR);
    const { armies } = card.room;
    if (Number(seat.slice(1)) > armies) {
      throw new SeatError(`Room ${code} has no seat ${seat}. Its seats are A1 to A${armies} and P1 to P${armies}.`);
    }
  }

  async #join(): Promise<void> {
    const { code, name } = this.#to;
    const request = { code, name, token: this.#token };
    let joined = await this.#persist(() => this.#request('join', request));
    if (!joined.ok && joined.code === 'name-taken') {
      joined = await this.#persist(() => this.#request('join', { ...request, namesake: true }));
    }
    if (joined.ok) return;
    if (joined.code !== 'ask-host') throw this.#errorFor(joined);
    this.#listener.say('Waiting for the host to let the program in…');
    const claim = { ...request, name: String(joined.params['name'] ?? name) };
    for (let again = false; this.#state !== 'closed'; again = true) {
      const answer = await this.#persist(() => this.#request('claim', { ...claim, again }));
      // The game has ended meanwhile, so the room is open again.
      if (!answer.ok && answer.code === 'unknown-member') return this.#join();
      if (!answer.ok) throw this.#errorFor(answer);
      if (answer.in) return;
      await sleep(ADMISSION_POLL_MS);
    }
  }

  async #enter(): Promise<void> {
    if (this.#isEntered) return;
    const answer = await this.#persist(() => {
      const request = { code: this.#to.code, token: this.#token, session: this.#session, have: this.#have };
      return this.#request('enter', request, (entered) => {
        if (!entered.ok) return;
        this.#isEntered = true;
        if (this.#state !== 'seated') return;
        this.#listener.room(entered.room);
        if (entered.log !== null) {
          if (entered.log.from === 0) {
            this.#session = entered.log.session;
            this.#have = 0;
          }
          this.#seeLog(entered.log);
        }
        if (entered.verdict !== null) this.#listener.verdict(entered.verdict);
        this.#enterNewGame(entered.room);
      });
    });
    if (!answer.ok) throw this.#errorFor(answer);
  }

  #enterAgain(): void {
    this.#isEntered = false;
    if (this.#state !== 'seated' || this.#isEntering) return;
    this.#isEntering = true;
    const catchUp = async (): Promise<void> => {
      while (this.#state === 'seated' && !this.#isEntered) await this.#enter();
      this.#isEntering = false;
    };
    catchUp().catch((error: unknown) => this.#fail(error));
  }

  #seeRoom(room: RoomView): void {
    if (!this.isLive) return;
    this.#listener.room(room);
    this.#enterNewGame(room);
  }

  #enterNewGame({ phase, game, you }: RoomView): void {
    if (phase === 'playing' && you.seat !== null && game?.session !== this.#session) this.#enterAgain();
  }

  #seeLog(frame: LogFrame): void {
    if (!this.isLive) return;
    if (frame.session !== this.#session || frame.from !== this.#have) return this.#enterAgain();
    this.#have += frame.events.length;
    this.#listener.log(frame);
  }

  #fail(error: unknown): void {
    if (this.#state !== 'closed') this.#listener.fail(error);
  }

  async #persist<Ok extends { ok: true }>(send: () => Promise<Ok | Refused | null>): Promise<Ok | Refused> {
    while (this.#state !== 'closed') {
      const answer = await send();
      if (answer !== null && (answer.ok || !RETRY_CODES.has(answer.code))) return answer;
      await sleep(waitAfter(answer));
    }
    throw new SeatError('The connection is closed.');
  }

  /** Null if the connection is lost. `take` gets the answer in order with the frames, which an `await` would not. */
  #request<Name extends RequestName>(
    name: Name,
    request: Requests[Name],
    take?: (answer: Answer<Name>) => unknown,
  ): Promise<Answer<Name> | null> {
    const socket = this.#socket;
    if (!socket.connected) return Promise.resolve(null);
    return new Promise((resolve) => {
      const lost = (): void => resolve(null);
      socket.once('disconnect', lost).emit<string>(name, request, (answer: Answer<Name>) => {
        socket.off('disconnect', lost);
        take?.(answer);
        resolve(answer);
      });
    });
  }

  #newId(): string {
    return `program-${(this.#commands += 1)}`;
  }

  #errorFor(refusal: Refused): SeatError {
    const { code, seat, server } = this.#to;
    const words: Partial<Record<Refused['code'], string>> = {
      'unknown-room': `There is no room ${code} at ${server.href}. Check the code with the host.`,
      'class-seats': IN_CLASS,
      'seat-taken': `Seat ${seat} is taken. Choose another seat, or ask the host to remove its player.`,
      'claim-over': "The host didn't let the program in.",
      'bad-token': 'The room has been deleted, or the program was removed from it.',
    };
    return new SeatError(words[refusal.code] ?? refusalCommentary(refusal));
  }
}

const OTHER_VERSION = 'The server runs an incompatible version of Three Armies. Install the same version on both.';
export const OTHER_PROTOCOL_ERROR =
  'This room plays the march or another protocol, and programs play only Paxos, one instance at a time. Ask the host to choose "One battle", with "Paxos" under Settings.';
const REMOVED = 'The host removed the program from the room.';
const IN_CLASS =
  'This code belongs to a class, which assigns its own seats. Create a room on the home page, and use its code.';

function waitAfter(refusal: Refused | null): number {
  return refusal?.code === 'too-fast' ? Number(refusal.params['seconds']) * 1000 : RETRY_MS;
}
