/**
 * A room's decided state, which runs ahead of the durable state: its members and their game. The room log and the game
 * log have one owner, so all commands are decided in one order.
 */
import { roomStream } from '../base/stream-names.ts';
import type { Move } from '../../engine/game/commands.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { evolveRoom, NO_ROOM } from '../../engine/room/evolve.ts';
import { needsLossless } from '../../engine/room/programs.ts';
import type { InternalRoomCommand } from '../../engine/room/commands.ts';
import { decideRoomInternal } from '../../engine/room/decide.ts';
import type { Member, RoomEvent } from '../../engine/room/events.ts';
import type { TurnResult } from '../../engine/room/match.ts';
import { sightsIn } from '../../engine/room/parts/members.ts';
import type { RoomState } from '../../engine/room/state.ts';
import type { HostDeps } from '../base/deps.ts';
import type { Append } from '../base/store.ts';
import { EventStream, type StreamLength } from '../base/event-stream.ts';
import { Bots } from './bots.ts';
import { nextHeader } from './next-header.ts';
import { RunningGame } from './game.ts';
import type { FullProtocol } from '../../full-protocol.ts';
import { protocolIn } from '../../engine/game/protocol-id.ts';

export interface LoadedRoom {
  readonly state: RoomState;
  /** Lines of its log. */
  readonly length: number;
  /** The size of its log and all its games' logs, in characters. */
  readonly size: number;
  /** Ids of all commands that the room and its games have executed. */
  readonly commands: ReadonlySet<string>;
  readonly names: ReadonlyMap<Member, string>;
  readonly game: RunningGame | null;
}

export const EMPTY_LOADED_ROOM: LoadedRoom = {
  state: NO_ROOM,
  length: 0,
  size: 0,
  commands: new Set(),
  names: new Map(),
  game: null,
};

export interface DurableRoom {
  readonly state: RoomState;
  readonly game: RunningGame | null;
}

interface UncommittedCallbacks {
  readonly isOnHold: () => boolean;
  readonly changed: () => void;
}

export class UncommittedRoom {
  readonly bots: Bots;
  /** Schedules a commit. */
  readonly changed: () => void;
  readonly #code: string;
  readonly #deps: HostDeps;
  readonly #stream: EventStream<RoomState, RoomEvent, DurableRoom>;
  #game: RunningGame | null;

  constructor(code: string, deps: HostDeps, { state, length, game }: LoadedRoom, room: UncommittedCallbacks) {
    this.bots = new Bots(code, deps, { isOnHold: room.isOnHold, act: this.#actForBot.bind(this) });
    this.changed = room.changed;
    this.#code = code;
    this.#deps = deps;
    this.#game = game;
    this.#stream = new EventStream<RoomState, RoomEvent, DurableRoom>({
      name: roomStream(code),
      state,
      length,
      evolve: (before, event) => evolveRoom(deps.protocols, before, event),
      show: (now) => ({ state: now, game: this.#game }),
    });
  }

  get state(): RoomState {
    return this.#stream.pending;
  }

  /** The protocol that the settings name. After a game, it may differ from the game's. */
  get protocol(): FullProtocol {
    return protocolIn(this.#deps.protocols, this.state.settings);
  }

  get game(): RunningGame | null {
    return this.#game;
  }

  get durable(): DurableRoom {
    return this.#stream.durable;
  }

  get playing(): boolean {
    return this.state.phase === 'playing';
  }

  /** `id` identifies the command that caused the events. A command without events is not recorded. */
  add(events: readonly RoomEvent[], id: string | null): void {
    for (const event of events) this.#stream.add(event);
    if (id !== null && events.length > 0) this.#stream.note(id);
  }

  /** Returns true if the command changed something. */
  runInternal(command: InternalRoomCommand): boolean {
    const decision = decideRoomInternal(this.state, command, this.#deps.limits.members);
    if (!decision.ok || decision.events.length === 0) return false;
    this.add(decision.events, null);
    this.changed();
    return true;
  }

  begin(session: string): void {
    const { clock, limits, ids } = this.#deps;
    const { speed, class: ofClass, chairs, red } = this.state;
    const { protocol } = this;
    const seed = ids.seed();
    const header = nextHeader(this, session, seed);
    const options = { protocol, header, clock, sha256: ids.sha256, keep: limits.tailEvents, speed };
    this.#game = RunningGame.begin({ ...options, red: ofClass !== null || red !== null }, chairs);
    this.bots.stopAll();
    this.fillBots();
  }

  /** Closes the room's finished game. A battle of a set is scored in the same event. */
  close(): void {
    const played = this.#game?.hosted.result?.() ?? null;
    const parts = Object.entries(played?.parts ?? {}).map(
      ([part, seats]) => [part, seats.flatMap((seat) => this.state.chairs.get(seat)?.member ?? [])] as const,
    );
    const result = played && { ...played, parts: Object.fromEntries(parts) };
    const versus = this.#game?.hosted.versusResult?.();
    const turn = this.#turnResult();
    this.runInternal({ type: 'close', ...(result && { result }), ...(versus && { versus }), ...(turn && { turn }) });
  }

  /** Names a foul by its member. Somebody who has given up the seat since is still the one who had it. */
  #turnResult(): TurnResult | undefined {
    const played = this.#game?.hosted.turnResult?.();
    if (played?.foul === undefined) return played;
    const { foul } = played;
    const [by = ''] = [...sightsIn(this.state)].find(([, sight]) => sight === foul.by) ?? [];
    return { ...played, foul: { ...foul, by } };
  }

  /** Records seat changes in the game's log too. */
  seatInGame(before: RoomState): void {
    const game = this.#game;
    if (game === null || !this.playing) return;
    this.arrive();
    for (const [seat, { member, ...playedBy }] of this.state.chairs) {
      const was = before.chairs.get(seat);
      if (was?.member === member && was.bot === playedBy.bot && was.program === playedBy.program) continue;
      game.act({ type: 'seat', seat, player: member, ...playedBy }, { role: 'room' }, null);
    }
    this.fillBots();
  }

  /** Brings the server's own players, the bots and the red army, into line with the seats. */
  fillBots(): void {
    if (this.#game === null || !this.playing) return;
    this.bots.fill(this.#game, this.state);
    this.#game.hosted.setLossless?.(needsLossless(this.state));
  }

  /** A bot has a seat but no membership. Returns false if the command is refused. */
  #actForBot(game: RunningGame, seat: Seat, command: Move): boolean {
    if (game !== this.#game) return false;
    this.arrive();
    // A raid or the deadline may have struck so recently that the bot hasn't been told.
    const { down, ended } = game.state.referee.messages;
    if (ended || down.has(seat)) return false;
    const refusal = game.act(command, { role: 'player', seat }, null);
    if (refusal === null) {
      this.#deps.metrics.commands.add(command.type);
      this.changed();
    } else this.#deps.log.warn({ room: this.#code, seat, command, refusal }, 'a bot command was refused');
    return refusal === null;
  }

  /** Delivers the due messengers before anything else happens. Returns true if any arrived. */
  arrive(): boolean {
    const arrived = this.#game?.arrive() === true;
    if (arrived) this.changed();
    return arrived;
  }

  /** Removes the game from the room because its record is deleted. */
  clear(): void {
    this.#game = null;
    this.runInternal({ type: 'clear' });
  }

  get held(): readonly StreamLength[] {
    return [this.#stream.held, ...(this.#game === null ? [] : [this.#game.held])];
  }

  /** Characters added since the last commit. */
  get gathered(): number {
    return this.#stream.gathered + (this.#game?.gathered ?? 0);
  }

  take(): readonly Append[] {
    return [...(this.#game?.take() ?? []), ...this.#stream.take()];
  }

  /** Marks the events just committed as durable, and publishes them to the viewers' streams and to the bots. */
  publish(): void {
    this.#stream.publish();
    const { game } = this.#stream.durable;
    if (game === null) return;
    game.publish();
    for (const stream of game.viewers.values()) {
      const news = stream.publish();
      if (news.length > 0 && stream.viewer.role === 'player') this.bots.tell(game, stream.viewer.seat, news);
    }
  }
}
