/** One running game: its log, its game time, and each viewer's stream. */
import { sessionStream } from '../base/stream-names.ts';
import type { Sha256 } from '../../engine/game/chance.ts';
import type { Actor, Command } from '../../engine/game/commands.ts';
import { decide } from '../../engine/game/decide.ts';
import { nextDeadline } from '../../engine/game/delivery.ts';
import { seatChangedBy, type GameEvent } from '../../engine/game/events.ts';
import { evolve, newGame, newRedactor } from '../../engine/game/evolve.ts';
import { PROTOCOL_RECORD_FORMAT, RECORD_FORMAT, type GameHeader } from '../../engine/game/header.ts';
import type { Viewer } from '../../engine/game/redact.ts';
import type { Refusal } from '../../engine/game/refusal.ts';
import { directScene, playPrologue } from '../../engine/game/scene/director.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { hasEnded, type GameState } from '../../engine/game/state.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import type { HostedGame, LessonPartViews } from '../../engine/room/hosting.ts';
import type { SeatOccupant, SeatOrRed } from '../../engine/room/parts/members.ts';
import type { GameView } from '../../wire/room-view.ts';
import type { Clock } from '../base/clock.ts';
import { DamagedStream, type Append, type StoredChunk } from '../base/store.ts';
import { EventStream, type StreamLength } from '../base/event-stream.ts';
import { inSteps } from '../base/time-slicing.ts';
import { ViewerStream } from './viewer-stream.ts';
import type { FullProtocol, Protocols } from '../../full-protocol.ts';

type ViewerKey = SeatOrRed | 'spectator' | 'instructor';

/** The game state that everyone is shown besides the log. */
interface Shown {
  readonly running: boolean;
  readonly over: boolean;
  readonly parts: LessonPartViews;
}

export interface GameOptions {
  readonly protocol: FullProtocol;
  readonly header: GameHeader;
  readonly clock: Clock;
  readonly sha256: Sha256;
  /** How many events of each viewer's stream stay in memory. */
  readonly keep: number;
  readonly speed: number;
  /** Whether the red army may have a commander: it has one already, or a class may assign one later. */
  readonly red: boolean;
}

const NO_PARTS: LessonPartViews = new Map();

export class RunningGame {
  readonly header: GameHeader;
  readonly viewers: ReadonlyMap<ViewerKey, ViewerStream>;
  readonly protocol: FullProtocol;
  readonly hosted: HostedGame;
  readonly #clock: Clock;
  readonly #state: GameState;
  readonly #stream: EventStream<GameState, GameEvent, Shown>;
  /** Always reads the current state. */
  readonly #redact: ReturnType<typeof newRedactor>;
  /** The length of each seat's own log just after the seat last changed. */
  readonly #changedAt = new Map<Seat, number>();
  /** Game time was `#base` when the clock showed `#since`. While running, it advances from there at `#speed`. */
  #base = 0;
  #since: number;
  #speed: number;
  #heldAt: number | null = null;

  /** `length`: how many lines the store has. */
  private constructor({ protocol, header, clock, sha256, keep, speed, red }: GameOptions, length: number) {
    this.header = header;
    this.#clock = clock;
    this.protocol = protocol;
    this.#state = newGame(protocol, header, sha256);
    this.#redact = newRedactor(protocol, this.#state.referee);
    this.hosted = protocol.hosting.forGame(this.#state);
    this.#stream = new EventStream({
      name: sessionStream(header.id),
      state: this.#state,
      length,
      evolve: (state, event) => {
        this.#apply(event);
        return state;
      },
      show: () => ({
        running: !this.still,
        over: this.ended,
        parts: this.hosted.parts?.() ?? NO_PARTS,
      }),
    });
    this.#since = clock.now();
    this.#speed = speed;
    this.viewers = new Map(
      viewersOf(protocol.outline.seats(header.armies), red).map(([key, viewer]) => [
        key,
        new ViewerStream(viewer, keep),
      ]),
    );
  }

  /** A new session: its header is the first line to append. The players are seated after any prologue. */
  static begin(options: GameOptions, chairs: ReadonlyMap<Seat, SeatOccupant>): RunningGame {
    const game = new RunningGame(options, 0);
    game.#stream.begin(options.header);
    playPrologue(game.protocol, game.#state, game.#add);
    if (game.protocol.nextHappening(game.#state)?.at === 0) game.#decide({ type: 'arrive' }, { role: 'clock' }, 0);
    game.#setTime(game.#state.at);
    for (const [seat, { member, ...playedBy }] of chairs) {
      game.#decide({ type: 'seat', seat, player: member, ...playedBy }, { role: 'room' }, game.now());
    }
    directScene(game.protocol, game.#state, game.now(), game.#add);
    return game;
  }

  /** Resumes a stored session. Game time continues from its last event. */
  static async resume(
    protocols: Protocols,
    chunks: readonly StoredChunk[],
    options: Omit<GameOptions, 'protocol' | 'header'>,
  ): Promise<RunningGame> {
    const [first = '', ...lines] = chunks.flatMap((chunk) => chunk.lines);
    const header = JSON.parse(first) as GameHeader;
    const format: string = header.format;
    const protocol = findProtocol(protocols, header);
    if (format !== (header.protocol === undefined ? RECORD_FORMAT : PROTOCOL_RECORD_FORMAT) || protocol === undefined) {
      throw new DamagedStream(sessionStream(header.id), `unknown format: ${header.protocol ?? format}`);
    }
    const game = new RunningGame({ protocol, header, ...options }, lines.length + 1);
    const logs = new Map<ViewerKey, string[]>([...game.viewers.keys()].map((key) => [key, []]));
    await inSteps(lines, options.clock, (line) => {
      const event = JSON.parse(line) as GameEvent;
      for (const [key, { viewer }] of game.viewers) {
        const seen = game.#redact(event, viewer);
        if (seen !== null) game.#noteSeen(event, viewer, logs.get(key)?.push(JSON.stringify(seen)) ?? 0);
      }
      game.#apply(event);
    });
    for (const [key, log] of logs) game.viewers.get(key)?.restore(log);
    game.#setTime(game.#state.at);
    game.take();
    game.publish();
    return game;
  }

  get session(): string {
    return this.header.id;
  }

  /** Stops game time without a pause event, because the store cannot write or the room is dormant. */
  hold(): void {
    this.#heldAt ??= this.now();
  }

  release(): void {
    if (this.#heldAt === null) return;
    this.#setTime(this.#heldAt);
    this.#heldAt = null;
  }

  get speed(): number {
    return this.#speed;
  }

  /** Sets how many times as fast as the clock game time runs from this moment on. */
  setSpeed(speed: number): void {
    if (speed === this.#speed) return;
    this.#setTime(this.now());
    this.#speed = speed;
  }

  /** Milliseconds of game time. */
  now(): number {
    if (this.#heldAt !== null) return Math.max(this.#state.at, this.#heldAt);
    return this.still
      ? this.#state.at
      : Math.max(this.#state.at, Math.floor(this.#base + (this.#clock.now() - this.#since) * this.#speed));
  }

  /** Game time is stopped: the game is paused or has ended. */
  get still(): boolean {
    return this.#state.paused || hasEnded(this.#state);
  }

  get ended(): boolean {
    return hasEnded(this.#state);
  }

  /** The end is durable. */
  get over(): boolean {
    return this.#stream.durable.over;
  }

  /** Whether game time is running, according to the durable state. */
  get running(): boolean {
    return this.#stream.durable.running && this.#heldAt === null;
  }

  /** The progress of each lesson part, according to the durable state. */
  get shownParts(): LessonPartViews {
    return this.#stream.durable.parts;
  }

  get seq(): number {
    return this.#state.seq;
  }

  /** The decided state, which changes in place. */
  get state(): GameState {
    return this.#state;
  }

  /** A seat's view before its first event. */
  newView(seat: Seat): PlayerView {
    return this.protocol.newView(this.protocol.playerHeader(this.header, seat), seat);
  }

  /** Whether the seat has changed after the first `have` events of its own log. Only that log counts, so nothing is revealed. */
  hasChangedSince(seat: Seat, have: number): boolean {
    return (this.#changedAt.get(seat) ?? 0) > have;
  }

  /** How long until the next messenger arrives, in milliseconds of game time. Null if none is due. */
  untilArrival(): number | null {
    if (this.still) return null;
    const next = Math.min(
      nextDeadline(this.#state) ?? Infinity,
      this.protocol.nextHappening(this.#state)?.at ?? Infinity,
    );
    return next === Infinity ? null : next - this.now();
  }

  /** Executes a command and any arrivals that become due at once. Returns the refusal, or null. */
  act(command: Command, actor: Actor, id: string | null): Refusal | null {
    const refusal = this.#decide(command, actor, this.now());
    if (refusal !== null) return refusal;
    if (id !== null) this.#stream.note(id);
    if (command.type === 'resume') this.#setTime(this.#state.at);
    directScene(this.protocol, this.#state, this.#state.at, this.#add);
    this.arrive();
    return null;
  }

  /** Delivers all due messengers. A held messenger may become due only now. Returns true if any arrived. */
  arrive(): boolean {
    let arrived = false;
    for (let due = this.untilArrival(); due !== null && due <= 0; due = this.untilArrival()) {
      // Uses the due time, not the current time. The later time would leak what else happened in between.
      if (this.#decide({ type: 'arrive' }, { role: 'clock' }, this.now() + due) !== null) break;
      directScene(this.protocol, this.#state, this.#state.at, this.#add);
      arrived = true;
    }
    return arrived;
  }

  get held(): StreamLength {
    return this.#stream.held;
  }

  /** Characters added since the last commit. */
  get gathered(): number {
    return this.#stream.gathered;
  }

  take(): readonly Append[] {
    for (const viewer of this.viewers.values()) viewer.take();
    return this.#stream.take();
  }

  /** Marks the events just committed as durable. The caller publishes each viewer's stream separately. */
  publish(): void {
    this.#stream.publish();
  }

  view(seat: Seat | null): GameView {
    return {
      session: this.session,
      header: this.protocol.playerHeader(this.header, seat),
      now: this.now(),
      running: this.running,
      speed: this.#speed,
    };
  }

  #decide(command: Command, actor: Actor, now: number): Refusal | null {
    const decision = decide(this.protocol, this.#state, command, actor, now);
    if (decision.ok) decision.events.forEach(this.#add);
    return decision.ok ? null : decision.refusal;
  }

  readonly #add = (event: GameEvent): void => {
    const line = JSON.stringify(event);
    // Redacts before the event is applied, so redaction uses the state before the event.
    for (const viewer of this.viewers.values()) {
      const seen = this.#redact(event, viewer.viewer);
      // A viewer who sees everything gets the record's line itself.
      if (seen !== null) this.#noteSeen(event, viewer.viewer, viewer.add(seen === event ? line : seen));
    }
    this.#stream.add(event, line);
  };

  #noteSeen(event: GameEvent, viewer: Viewer, length: number): void {
    if (viewer.role === 'player' && viewer.seat === seatChangedBy(event)) this.#changedAt.set(viewer.seat, length);
  }

  #apply(event: GameEvent): void {
    evolve(this.protocol, this.#state, event);
    this.hosted.follow?.(event);
  }

  #setTime(base: number): void {
    this.#base = base;
    this.#since = this.#clock.now();
  }
}

function viewersOf(seats: readonly Seat[], red: boolean): readonly (readonly [ViewerKey, Viewer])[] {
  return [
    ...seats.map((seat) => [seat, { role: 'player', seat }] as const),
    ...(red ? [['red', { role: 'red' }] as const] : []),
    ['spectator', { role: 'spectator' }],
    ['instructor', { role: 'instructor' }],
  ];
}
