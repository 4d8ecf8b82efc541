import { roomStream, sessionStream } from '../base/stream-names.ts';
import type { RoomEvent } from '../../engine/room/events.ts';
import { evolveRoom, NO_ROOM } from '../../engine/room/evolve.ts';
import { defaultSettings, type RoomSettings } from '../../engine/room/settings.ts';
import type { RoomState } from '../../engine/room/state.ts';
import { chunksSize, DamagedStream } from '../base/store.ts';
import { inSteps } from '../base/time-slicing.ts';
import { Registry } from '../base/registry.ts';
import { RunningGame } from './game.ts';
import { EMPTY_LOADED_ROOM } from './uncommitted-room.ts';
import { Room, type OwningClass, type RegistryDeps } from './room.ts';

export class Rooms extends Registry<Room> {
  readonly #deps: RegistryDeps;
  /** Games that cannot be resumed. Each is logged once. */
  readonly #unresumable = new Set<string>();

  constructor(deps: Omit<RegistryDeps, 'drop'>) {
    super(
      (code) => this.#load(code),
      (count) => {
        deps.metrics.rooms.set(count);
      },
    );
    this.#deps = {
      ...deps,
      drop: (room) => {
        deps.metrics.outdated.inc();
        this.drop(room, 'moved');
      },
    };
    deps.commit.onStall(() => {
      for (const room of this) room.storeChanged();
    });
  }

  /** A new room under a code of its own. By default it plays the host's first protocol. */
  async open(settings?: RoomSettings, ofClass: OwningClass | null = null): Promise<Room> {
    const [first] = this.#deps.protocols;
    if (first === undefined) throw new RangeError('a host needs a protocol');
    const code = await this.#deps.freeCode();
    const room = this.add(new Room(code, this.#deps, EMPTY_LOADED_ROOM));
    room.open(settings ?? defaultSettings(first.outline), ofClass);
    return room;
  }

  ofClass(code: string): readonly Room[] {
    return [...this].filter(({ state }) => state.class === code);
  }

  /** The streams of the rooms in memory. They may be written to at any moment. */
  streams(): readonly string[] {
    return [...this].flatMap(({ code, state }) => [roomStream(code), sessionStream(state.session ?? '')]);
  }

  async #load(code: string): Promise<Room | null> {
    const { protocols, store, clock, limits, ids, log, tellClass } = this.#deps;
    const chunks = await store.read(roomStream(code));
    if (chunks.length === 0) return null;
    const commands = new Set(chunks.flatMap((chunk) => chunk.commands));
    const lines = chunks.flatMap((chunk) => chunk.lines);
    const sessions: string[] = [];
    let state: RoomState = NO_ROOM;
    await inSteps(lines, clock, (line) => {
      const event = JSON.parse(line) as RoomEvent;
      if (event.type === 'begun') sessions.push(event.session);
      state = evolveRoom(protocols, state, event);
    });
    let game: RunningGame | null = null;
    let size = chunksSize(chunks);
    for (const session of sessions) {
      // Earlier games contribute only their command ids, so that those commands never run again.
      const isLast = session === state.session;
      const played = await store.read(sessionStream(session)).catch((error: unknown) => {
        // A damaged earlier game is skipped, and the room continues without it.
        if (isLast || !(error instanceof DamagedStream)) throw error;
        return [];
      });
      size += chunksSize(played);
      for (const chunk of played) for (const command of chunk.commands) commands.add(command);
      if (!isLast) continue;
      // The game's record was deleted, so the room returns to its state before the game.
      if (played.length === 0) {
        state = evolveRoom(protocols, state, { type: 'cleared' });
        continue;
      }
      game = await RunningGame.resume(protocols, played, {
        clock,
        sha256: ids.sha256,
        keep: limits.tailEvents,
        speed: state.speed,
        red: state.class !== null || state.red !== null,
      }).catch((error: unknown) => {
        const stream = sessionStream(session);
        if (!this.#unresumable.has(stream)) log.error({ error, stream }, 'failed to resume a game; skipping it');
        this.#unresumable.add(stream);
        throw error;
      });
    }
    const names = await store.names(roomStream(code));
    const room = new Room(code, this.#deps, { state, length: lines.length, size, commands, names, game });
    if (state.class !== null) tellClass(room);
    return room;
  }
}
