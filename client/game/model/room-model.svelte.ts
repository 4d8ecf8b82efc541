/**
 * This browser's model of a room: the server's room view, and the fold of this member's own log. It enters the room. It
 * enters again with its log position after a reconnect, a missing frame, or a seat or role change.
 */
import { isEngineCommand } from '#shared/engine/game/commands.ts';
import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { PlayerHelp } from '#shared/engine/room/events.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { Requests, WireCommand } from '#shared/wire/schemas.ts';
import type { Answer, PendingEnding, LogFrame, VerdictFrame } from '#shared/wire/wire.ts';
import { library } from '../../replay/library/library.ts';
import { RoomGameSaver, type RoomProtocols } from '../../replay/library/room-games.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import { forgetVisit, noteVisit } from '../../accounts/recent-visits.ts';
import type { Connection, ConnectionStatus } from '../../platform/net/connection.svelte.ts';
import { Rejoin } from '../../platform/net/rejoin.ts';
import { Outbox } from '../../platform/net/outbox.svelte.ts';
import type { QueuedCommand } from '../../platform/net/queued-command.ts';
import type { Credential } from '../../platform/net/credentials.ts';
import type { Reply } from '../../platform/net/response.ts';
import { outboxStorage } from '../../platform/net/outbox-storage.ts';
import type { RedArmyGame } from './red-army-game.svelte.ts';
import { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
import { OwnLog } from './own-log.svelte.ts';
import type { HostView } from './host-view.svelte.ts';
import type { LivePlayerGame } from './live-player-game.svelte.ts';
import { lessonFromView } from './room-view.ts';

export type RoomAccessError = 'removed' | Refused;

/** `have`: how many events of the own log the player had seen when they chose the move. */
type RoomOrder = { readonly have?: number } & (
  | { readonly kind: 'act'; readonly command: WireCommand }
  | { readonly kind: 'arrange'; readonly command: RoomCommand }
);
type RoomParcel = RoomOrder & QueuedCommand;

/** Commands that are valid whenever they arrive. Any other applies only to the game, or the pause after it, that was on screen. */
const TIMELESS: ReadonlySet<RoomCommand['type']> = new Set(['sit', 'leave', 'remove', 'take-over', 'speed'] as const);
/** Stands for the session in a queued command, before the room's first game. */
const NO_GAME = '';

/** A page that hears of a battle's end later than this, in milliseconds, has missed the start of its dawn. */
const LATE_MS = 3000;

/** True if, between the two views, no game has begun or ended and the member has not been given a seat in a running one. */
export function isSameGamePhase(a: RoomView | null, b: RoomView | null): boolean {
  if (a?.game?.session !== b?.game?.session || a?.phase !== b?.phase) return false;
  return a?.phase !== 'playing' || a.you.role === b?.you.role;
}

export interface RoomProps {
  readonly model: RoomModel;
  readonly view: RoomView;
}

export class RoomModel {
  view = $state.raw<RoomView | null>(null);
  verdict = $state.raw<VerdictFrame | null>(null);
  /** The game's result, if this player has got it while its closing questions were still to be answered. */
  ending = $state.raw<PendingEnding | null>(null);
  trouble = $state.raw<RoomAccessError | null>(null);
  /** True if `trouble` is `removed` because another browser was admitted as this member. */
  elsewhere = $state(false);
  /** The player's last move was dropped, because their seat had changed before it arrived. */
  wasOvertaken = $state(false);
  /** The last room command's refusal, kept until the screen changes. Buttons have no space of their own to show it. */
  refusal = $state.raw<Refused | null>(null);
  /** The library's id for this player's log of the last game. Null until that log is saved. */
  ownSession = $state.raw<string | null>(null);
  /** The seats as they were while the last game was on, if this page saw it. They can change once it is over. */
  seated = $state.raw<RoomView['seats']>([]);
  /** When the last battle ended, on the clock of `performance.now()`. Null if this page learnt of that late. */
  dawnAt: number | null = null;
  /** The stored game whose replay covers the room's page, and the fort and event at which it opened. */
  replay = $state.raw<{ readonly id: string; readonly seq: number; readonly fort?: number } | null>(null);
  readonly debrief: DebriefFollower;
  readonly games: RoomGameSaver;
  readonly protocols: RoomProtocols;
  readonly #connection: Connection;
  readonly #credential: Credential;
  readonly #beside: boolean;
  readonly #outbox: Outbox<RoomOrder>;
  readonly #rejoin: Rejoin<'enter'>;
  readonly #stopListening: () => void;
  #log = $state.raw<OwnLog | null>(null);
  #needsLog: boolean;
  /** The log at the time of the last `enter` request. */
  #asked: OwnLog | null = null;
  /** Record requests in flight, by session. They are shared because the page and the library need a record at the same moment. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- No page reads it.
  readonly #records = new Map<string | undefined, Promise<Reply<'record'>>>();
  #seenAt = 0;
  /** When the connection was lost. The game's clock stands still from then on, because the server's may have stopped too. */
  #lostAt: number | null = null;
  /** Whether the home page lists a link back to this room. Null until the first room view. */
  #listed: boolean | null = null;

  /**
   * `beside`: another object owns the connection, and uses it for other rooms too. Without `needsLog`, the model has only the
   * room's views until `followLog` is called.
   */
  constructor(
    protocols: RoomProtocols,
    connection: Connection,
    credential: Credential,
    beside = false,
    needsLog = true,
  ) {
    this.#needsLog = needsLog;
    this.protocols = protocols;
    this.games = new RoomGameSaver(protocols, library, (session) => this.record(session));
    this.#connection = connection;
    this.#credential = credential;
    this.#beside = beside;
    this.#rejoin = new Rejoin(connection, 'enter', {
      payload: () => this.#entry(),
      entered: (answer) => this.#entered(answer),
      refused: (refusal) => this.#end(refusal),
    });
    this.debrief = new DebriefFollower(this.#rejoin.request, credential.code, beside);
    this.#outbox = new Outbox<RoomOrder>(outboxStorage(credential), {
      send: (queued) => this.#send(queued),
      enterAgain: () => this.#enterAgain(),
    });
    this.#stopListening = connection.listen({
      room: (room) => {
        if (room.code === credential.code && this.#show(room)) this.#enterAgain();
      },
      log: (frame) => this.#follow(frame),
      verdict: (frame) => this.#judge(frame),
      led: (frame) => this.debrief.take(frame),
      followers: (frame) => this.debrief.count(frame),
      out: (reason, room) => {
        if (room !== credential.code) return;
        if (reason === 'moved') this.#enterAgain();
        else {
          this.elsewhere = reason === 'elsewhere';
          this.#end('removed');
        }
      },
      offline: () => {
        this.#lostAt ??= performance.now();
        this.#outbox.close();
      },
      lagged: () => this.#rejoin.refresh(),
    });
    if (connection.status.state === 'online') this.#enterAgain();
  }

  get status(): ConnectionStatus {
    return this.#connection.status;
  }

  get isSlow(): boolean {
    return this.#connection.isSlow;
  }

  /** The lesson that the room is set to. Null without one, and until its protocol has loaded. */
  get lesson(): LessonForPlayers | null {
    return this.view && lessonFromView(protocolIn(this.protocols, this.view).live.value?.lessons, this.view.lesson);
  }

  /** The game state for a member with a seat. */
  get play(): LivePlayerGame | null {
    return this.#log?.play ?? null;
  }

  /** The game state for a host without a seat. */
  get watch(): HostView | null {
    return this.#log?.watch ?? null;
  }

  /** The game state for the commander of the red army. */
  get red(): RedArmyGame | null {
    return this.#log?.red ?? null;
  }

  /** Game time at which the last orders close; null until they are called for. */
  get ends(): number | null {
    return this.#log?.ends ?? null;
  }

  get pending(): readonly RoomParcel[] {
    return this.#outbox.waiting;
  }

  readonly act = (command: WireCommand): Promise<Refused | null> => {
    this.wasOvertaken = false;
    return this.#outbox.add({ kind: 'act', command, ...(!isEngineCommand(command) && this.#have) }, this.#session);
  };

  readonly arrange = (command: RoomCommand): Promise<Refused | null> =>
    this.#noting(this.#outbox.add({ kind: 'arrange', command }, TIMELESS.has(command.type) ? null : this.#session));

  /** Reports help that the player got. It is queued with the moves, so it arrives before the move it is about. */
  readonly report = (command: PlayerHelp): void =>
    void this.#outbox.add({ kind: 'arrange', command, ...(command.type === 'stopped' && this.#have) }, this.#session);

  /** A command of the host to the referee. */
  readonly rule = (command: WireCommand): Promise<Refused | null> => this.#noting(this.act(command));

  answerKnock(answer: { readonly claim: number; readonly admit: boolean }): Promise<Reply<'answerClaim'>> {
    return this.#rejoin.request('answerClaim', { ...answer, room: this.#credential.code });
  }

  /** The marks for this room's attempt at an assignment of this class. */
  attemptEvidence(code: string): Promise<Reply<'attemptEvidence'>> {
    const { code: room, token } = this.#credential;
    return this.#rejoin.request('attemptEvidence', { code, token, room });
  }

  /** The record of the last game, or of an earlier night. */
  record(session?: string): Promise<Reply<'record'>> {
    const key = session ?? this.view?.game?.session;
    const reply =
      this.#records.get(key) ??
      this.#rejoin
        .request('record', { ...this.#named, ...(session !== undefined && { session }) })
        .finally(() => this.#records.delete(key));
    this.#records.set(key, reply);
    return reply;
  }

  /** Sets `ending`, but only if closing questions are all that is left of the game. */
  async fetchEnding(): Promise<void> {
    const reply = await this.#rejoin.request('ending', this.#named);
    if (reply.ok && reply.session === this.view?.game?.session) this.ending = reply;
  }

  /** Game time, which goes on while the game runs. */
  readonly now = (): number => {
    const game = this.view?.game ?? null;
    if (game === null) return 0;
    return game.running ? game.now + ((this.#lostAt ?? performance.now()) - this.#seenAt) * game.speed : game.now;
  };

  /** When the next game starts, on the clock of `performance.now()`. Null without a countdown. */
  get nextAt(): number | null {
    const left = (this.view?.nextGame ?? this.view?.mission ?? this.view?.series)?.nextIn ?? null;
    return left === null ? null : this.#seenAt + left;
  }

  followLog(): void {
    if (this.#needsLog) return;
    this.#needsLog = true;
    this.#rejoin.refresh();
  }

  close(): void {
    this.#rejoin.close();
    this.#outbox.close();
    this.#stopListening();
    if (!this.#beside) this.#connection.close();
  }

  /** Names the room in a request, if the connection is in several rooms. */
  get #named(): { readonly room?: string } {
    return this.#beside ? { room: this.#credential.code } : {};
  }

  get #session(): string {
    return this.view?.game?.session ?? NO_GAME;
  }

  get #have(): { readonly have: number } {
    return { have: this.#log?.have ?? 0 };
  }

  async #noting(asked: Promise<Refused | null>): Promise<Refused | null> {
    const { view } = this;
    this.refusal = null;
    const refusal = await asked;
    if (isSameGamePhase(view, this.view)) this.refusal = refusal;
    return refusal;
  }

  #send({ id, kind, command, session, have }: RoomParcel): Promise<Reply<'act' | 'arrange'>> {
    const seen = { session: session === NO_GAME ? null : session, ...(have !== undefined && { have }) };
    const envelope = { id, ...this.#named, ...(session !== null && { seen }) };
    if (kind === 'arrange') return this.#connection.request('arrange', { ...envelope, command });
    return this.#connection.request('act', { ...envelope, command }, (reply) => {
      if (!reply.ok) this.wasOvertaken = reply.code === 'overtaken' && this.view?.phase === 'playing';
      else if (reply.log !== null) this.#follow(reply.log);
    });
  }

  /** Ignores frames of another room, or of a game that the room view does not show yet. */
  #follow(frame: LogFrame): void {
    if (frame.session === this.view?.game?.session && !this.#take(frame)) this.#enterAgain();
  }

  #enterAgain(): void {
    this.#outbox.close();
    this.#rejoin.again();
  }

  #entry(): Requests['enter'] {
    this.#asked = this.#log;
    const { session, have } = this.#log ?? { session: null, have: 0 };
    const beside = this.#beside ? { beside: true } : {};
    return { ...this.#credential, session, have, ...beside, ...(!this.#needsLog && { log: false }) };
  }

  #entered({ room, log, verdict, led }: Extract<Answer<'enter'>, { ok: true }>): void {
    const before = this.#asked;
    this.#show(room);
    if (verdict !== null) this.#judge(verdict);
    this.debrief.entered(led);
    if (this.#continues(log)) this.#outbox.open();
    // The request was for another seat, role or game. The next response starts from the beginning of the log.
    else if (this.#log !== before) this.#enterAgain();
    else this.#rejoin.soon();
  }

  #continues(log: LogFrame | null): boolean {
    if (log !== null) return this.#take(log);
    return this.#log === null || this.#log.ended;
  }

  #end(trouble: RoomAccessError): void {
    this.trouble = trouble;
    if (trouble === 'removed' || trouble.code === 'bad-token') forgetVisit(this.#credential.code);
    this.close();
  }

  /** Returns true if this member now has a new, empty log. */
  #show(room: RoomView): boolean {
    if (room.phase === 'playing') this.seated = room.seats;
    else if (room.game?.session !== this.view?.game?.session) this.seated = [];
    if (!isSameGamePhase(room, this.view)) {
      const sinceDawn = room.sinceDawn ?? Infinity;
      this.dawnAt = sinceDawn < LATE_MS ? performance.now() - sinceDawn : null;
      this.replay = null;
      this.refusal = null;
      this.wasOvertaken = false;
    }
    this.view = room;
    this.#load(room);
    this.#seenAt = performance.now();
    this.#lostAt = null;
    this.#list(room);
    const { game, you } = room;
    if (game?.session !== this.verdict?.session) this.verdict = null;
    if (game?.session !== this.ending?.session) this.ending = null;
    const isNew = this.#needsLog && game !== null && this.#log?.isOf(game, you) !== true;
    if (isNew) {
      this.#log = new OwnLog(this.#load(game.header), game, you);
      this.ownSession = null;
    }
    this.games.catchUp(room, this.seated, this.#log?.played ?? null);
    return isNew;
  }

  #load(named: Named): RoomProtocols[number]['live'] {
    const { live } = protocolIn(this.protocols, named);
    live.prefetch();
    return live;
  }

  /** Updates the home page's link to this room, or to its class. Solo games are listed only during a campaign. */
  #list({ code, class: ofClass, attempt, campaign, you }: RoomView): void {
    const isUnfinished = campaign !== null && campaign.nights.length < campaign.length;
    const listed = isSoloCode(code) ? isUnfinished : ofClass === null || (attempt === null && !you.host);
    if (listed === this.#listed) return;
    this.#listed = listed;
    if (listed) noteVisit(ofClass === null ? 'room' : 'class', ofClass ?? code);
    else forgetVisit(code);
  }

  #judge(frame: VerdictFrame): void {
    if (frame.session !== this.view?.game?.session) return;
    this.verdict = frame;
    void this.#keepOwn();
  }

  /** Returns false if the room has to be entered again. */
  #take(frame: LogFrame): boolean {
    const before = this.#log?.ended ?? false;
    const taken = this.#log?.take(frame) ?? false;
    if (!before) void this.#keepOwn();
    return taken;
  }

  /** Saves a finished game in the player's library at once, and again when its verdict arrives. */
  async #keepOwn(): Promise<void> {
    const log = this.#log;
    const finished = log?.finished ?? null;
    if (log === null || finished === null || this.view === null) return;
    const verdict = this.verdict?.session === log.session ? this.verdict : null;
    const id = await this.games.keepOwn(this.view, this.seated, finished, verdict);
    if (this.#log === log) this.ownSession = id;
  }
}
