/**
 * A room as this browser holds it: what the server shows of it, and the fold of this place's own log. It enters the
 * room, and enters again with what it has whenever the connection comes back, a frame is missing, or the place changes.
 */
import type { RoomCommand } from '../../shared/room/commands.ts';
import type { Refused } from '../../shared/wire/refusal.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import type { WireCommand } from '../../shared/wire/schemas.ts';
import type { Answer, LogFrame, VerdictFrame } from '../../shared/wire/wire.ts';
import { keepOwn } from '../library/store-session.ts';
import { library } from '../library/library.ts';
import type { Connection, Status } from '../net/connection.svelte.ts';
import { Rejoin } from '../net/rejoin.ts';
import { Outbox } from '../net/outbox.svelte.ts';
import type { QueuedCommand } from '../net/queued-command.ts';
import type { Credential } from '../net/credentials.ts';
import type { Reply } from '../net/response.ts';
import { outboxStorage } from '../net/outbox-storage.ts';
import type { LivePlayerGame } from './player-game.svelte.ts';
import type { RedGame } from './red-army-game.svelte.ts';
import { DebriefFollow } from '../net/debrief-follow.svelte.ts';
import { OwnLog } from './own-log.svelte.ts';
import type { HostView } from './host-view.svelte.ts';

/** Why this browser has no place in the room, or none any more. */
export type Trouble = 'removed' | Refused;

type RoomOrder =
  | { readonly kind: 'act'; readonly command: WireCommand }
  | { readonly kind: 'arrange'; readonly command: RoomCommand };
type RoomParcel = RoomOrder & QueuedCommand;

export class RoomModel {
  view = $state.raw<RoomView | null>(null);
  verdict = $state.raw<VerdictFrame | null>(null);
  trouble = $state.raw<Trouble | null>(null);
  /** Another browser was let in to this place: that is why it was `removed` here. */
  elsewhere = $state(false);
  /** Why what was last asked of the room was not done: buttons have no place of their own to say it. */
  refusal = $state.raw<Refused | null>(null);
  /** Under which name the library keeps what this player saw of the last game; null while it does not. */
  ownSession = $state.raw<string | null>(null);
  /** The debrief of this room. */
  readonly debrief: DebriefFollow;
  readonly #connection: Connection;
  readonly #place: Credential;
  readonly #beside: boolean;
  readonly #outbox: Outbox<RoomOrder>;
  readonly #rejoin: Rejoin<'enter'>;
  readonly #stopListening: () => void;
  #log = $state.raw<OwnLog | null>(null);
  /** The log as it was when the room was last asked to let this place in. */
  #asked: OwnLog | null = null;
  #seenAt = 0;

  /** `beside`: the connection is somebody else's, and other places are entered on it as well. */
  constructor(connection: Connection, place: Credential, beside = false) {
    this.#connection = connection;
    this.#place = place;
    this.#beside = beside;
    this.debrief = new DebriefFollow((name, request) => connection.request(name, request), place.code, beside);
    this.#rejoin = new Rejoin(connection, {
      ask: () => this.#ask(),
      entered: (answer) => this.#entered(answer),
      refused: (refusal) => this.#end(refusal),
    });
    this.#outbox = new Outbox<RoomOrder>(outboxStorage(place), {
      send: (queued) => this.#send(queued),
      enterAgain: () => this.#enterAgain(),
      late: 'no-game',
    });
    this.#stopListening = connection.listen({
      room: (room) => {
        if (room.code === place.code && this.#show(room)) this.#enterAgain();
      },
      log: (frame) => {
        // Of another room, or of a game that the next view of this one is yet to tell of.
        if (frame.session === this.view?.game?.session && !this.#take(frame)) this.#enterAgain();
      },
      verdict: (frame) => this.#judge(frame),
      led: (frame) => this.debrief.take(frame),
      followers: (frame) => this.debrief.count(frame),
      out: (reason, room) => {
        if (room !== place.code) return;
        if (reason === 'moved') this.#enterAgain();
        else {
          this.elsewhere = reason === 'elsewhere';
          this.#end('removed');
        }
      },
      online: () => this.#enterAgain(),
      offline: () => this.#outbox.close(),
    });
    if (connection.status.state === 'online') this.#enterAgain();
  }

  get status(): Status {
    return this.#connection.status;
  }

  /** Of whoever has a seat. */
  get play(): LivePlayerGame | null {
    return this.#log?.play ?? null;
  }

  /** Of a host without one. */
  get watch(): HostView | null {
    return this.#log?.watch ?? null;
  }

  /** Of whoever commands the red army. */
  get red(): RedGame | null {
    return this.#log?.red ?? null;
  }

  /** Game time at which the last orders close; null until they are called for. */
  get ends(): number | null {
    return this.#log?.ends ?? null;
  }

  /** Commands that wait to be acknowledged. */
  get pending(): readonly RoomParcel[] {
    return this.#outbox.waiting;
  }

  readonly act = (command: WireCommand): Promise<Refused | null> =>
    this.#outbox.add({ kind: 'act', command }, this.view?.game?.session ?? null);

  readonly arrange = (command: RoomCommand): Promise<Refused | null> =>
    this.#noting(this.#outbox.add({ kind: 'arrange', command }, null));

  /** A command of the host to the referee. */
  readonly rule = (command: WireCommand): Promise<Refused | null> => this.#noting(this.act(command));

  /** Whoever waits at the door is let in, or turned down. */
  answerKnock(answer: { readonly claim: number; readonly admit: boolean }): Promise<Reply<'answerClaim'>> {
    return this.#connection.request('answerClaim', { ...answer, room: this.#place.code });
  }

  record(): Promise<Reply<'record'>> {
    return this.#connection.request('record', this.#named);
  }

  /** Game time, which goes on while the game runs. */
  readonly now = (): number => {
    const game = this.view?.game ?? null;
    if (game === null) return 0;
    return game.running ? game.now + (performance.now() - this.#seenAt) * game.speed : game.now;
  };

  close(): void {
    this.#rejoin.close();
    this.#outbox.close();
    this.#stopListening();
    if (!this.#beside) this.#connection.close();
  }

  /** Which room a request is meant for, where the connection is in several. */
  get #named(): { readonly room?: string } {
    return this.#beside ? { room: this.#place.code } : {};
  }

  async #noting(asked: Promise<Refused | null>): Promise<Refused | null> {
    this.refusal = null;
    const refusal = await asked;
    this.refusal = refusal;
    return refusal;
  }

  async #send(queued: RoomParcel): Promise<Reply<'act' | 'arrange'>> {
    const { id } = queued;
    if (queued.kind === 'arrange') {
      return this.#connection.request('arrange', { id, command: queued.command, ...this.#named });
    }
    const reply = await this.#connection.request('act', { id, command: queued.command, ...this.#named });
    // What the act has brought about stands here before whoever acted is told.
    if (reply.ok && reply.log !== null && !this.#take(reply.log)) this.#enterAgain();
    return reply;
  }

  #enterAgain(): void {
    this.#outbox.close();
    this.#rejoin.again();
  }

  #ask(): Promise<Reply<'enter'>> {
    this.#asked = this.#log;
    const { session, have } = this.#log ?? { session: null, have: 0 };
    const beside = this.#beside ? { beside: true } : {};
    return this.#connection.request('enter', { ...this.#place, session, have, ...beside });
  }

  #entered({ room, log, verdict, led }: Extract<Answer<'enter'>, { ok: true }>): void {
    const before = this.#asked;
    this.#show(room);
    if (verdict !== null) this.#judge(verdict);
    this.debrief.entered(led);
    if (this.#continues(log)) this.#outbox.open(room.game?.session ?? null);
    // What was asked for belonged to another place or game; the next answer starts from nothing.
    else if (this.#log !== before) this.#enterAgain();
    else this.#rejoin.soon();
  }

  #continues(log: LogFrame | null): boolean {
    if (log !== null) return this.#take(log);
    return this.#log === null || this.#log.ended;
  }

  #end(trouble: Trouble): void {
    this.trouble = trouble;
    this.close();
  }

  /** True where this place's log is another one now, of which nothing is held yet. */
  #show(room: RoomView): boolean {
    this.view = room;
    this.#seenAt = performance.now();
    const { game, you } = room;
    if (game?.session !== this.verdict?.session) this.verdict = null;
    if (game === null || this.#log?.isOf(game, you) === true) return false;
    this.#log = new OwnLog(game, you);
    this.ownSession = null;
    return true;
  }

  #judge(frame: VerdictFrame): void {
    if (frame.session !== this.view?.game?.session) return;
    this.verdict = frame;
    void this.#keepOwn();
  }

  /** False where the room has to be entered again. */
  #take(frame: LogFrame): boolean {
    // What comes before the answer to `enter` is in that answer.
    if (this.#rejoin.entering) return true;
    const before = this.#log?.ended ?? false;
    const taken = this.#log?.take(frame) ?? false;
    if (!before) void this.#keepOwn();
    return taken;
  }

  /** A game that is over stays with whoever played it: at once, and with its verdict as soon as there is one. */
  async #keepOwn(): Promise<void> {
    const log = this.#log;
    const finished = log?.finished ?? null;
    if (log === null || finished === null || this.view === null) return;
    const verdict = this.verdict?.session === log.session ? this.verdict : null;
    const { code, class: ofClass } = this.view;
    const id = await keepOwn(library, finished, verdict, {
      origin: ofClass === null ? 'room' : 'class',
      name: code,
      codes: ofClass === null ? [code] : [code, ofClass],
    });
    if (this.#log === log) this.ownSession = id;
  }
}
