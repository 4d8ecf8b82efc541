/** The bots of a room, one for each bot seat. A bot acts only once it has read its seat's log. */
import type { Move } from '../../engine/game/commands.ts';
import { modeOf } from '../../engine/game/mode.ts';
import type { PlayerEvent } from '../../engine/game/redact.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import { isAcceptor, type Seat } from '../../engine/game/seats.ts';
import type { RoomState } from '../../engine/room/state.ts';
import type { HostDeps } from '../base/deps.ts';
import { Bot } from './bot.ts';
import { withViewerLog } from './catch-up.ts';
import type { RunningGame } from './game.ts';
import { eventsIn, type ViewerLogEntry } from './viewer-stream.ts';

type BotsDeps = Pick<HostDeps, 'clock' | 'chance' | 'store' | 'log'>;

interface BotsCallbacks {
  /** No bot may act at the moment. */
  readonly isOnHold: () => boolean;
  /** Returns false if the command is refused. */
  readonly act: (game: RunningGame, seat: Seat, move: Move) => boolean;
}

type Timing = Pick<RoomState['settings'], 'valley' | 'pace'>;

export class Bots {
  readonly #code: string;
  readonly #deps: BotsDeps;
  readonly #room: BotsCallbacks;
  readonly #all = new Map<Seat, Bot>();
  /** The bots that have read their log. */
  readonly #ready = new Map<Seat, { readonly bot: Bot; readonly view: PlayerView }>();
  #people: readonly Seat[] = [];
  /** The recent letters of a general who plays alone. Null in a lesson, which sets its own timing. */
  #solo: PlayerView | null = null;

  /** In a class's battle or a match, the views of the people's seats, which say whose move it is. Null until the log has been read. */
  readonly #watched = new Map<Seat, PlayerView | null>();

  constructor(code: string, deps: BotsDeps, room: BotsCallbacks) {
    this.#code = code;
    this.#deps = deps;
    this.#room = room;
  }

  /** Starts and stops bots, so that exactly the bots' seats have one. */
  fill(game: RunningGame, { chairs, settings, series }: RoomState): void {
    const people = [...chairs].filter(([, { member, bot }]) => member !== null && !bot).map(([seat]) => seat);
    this.#people = people;
    const solo = people.length > 1 || settings.lesson !== undefined ? undefined : people.find(isAcceptor);
    if (solo !== this.#solo?.seat) this.#solo = solo === undefined ? null : game.newView(solo);
    for (const seat of series !== undefined || modeOf(game.header) === 'match' ? people : [])
      if (!this.#watched.has(seat)) this.#watch(game, seat);
    // A campaign's night has its own timing, so read it from the header. The oldest headers have no pace.
    const { valley, pace = settings.pace } = game.header as Pick<Timing, 'valley'> & Partial<Timing>;
    const timing = { valley, pace };
    for (const [seat, { bot }] of chairs) {
      // In a scene, the director makes the bots' moves.
      if (!bot || game.header.scene !== undefined) this.#stop(seat);
      else if (!this.#all.has(seat)) this.#start(game, seat, timing);
    }
  }

  stopAll(): void {
    for (const seat of this.#all.keys()) this.#stop(seat);
    this.#solo = null;
    this.#watched.clear();
  }

  viewOf(seat: Seat): PlayerView | null {
    return this.#watched.get(seat) ?? null;
  }

  /** Passes a seat's new events to its bot, if it has one. */
  tell({ protocol }: RunningGame, seat: Seat, news: readonly ViewerLogEntry[]): void {
    const view = this.#ready.get(seat)?.view ?? (seat === this.#solo?.seat ? this.#solo : null);
    for (const one of [view, this.viewOf(seat)])
      if (one !== null) for (const event of news) protocol.viewEvent(one, event as PlayerEvent);
  }

  wake(): void {
    for (const { bot } of this.#ready.values()) bot.wake();
  }

  #stop(seat: Seat): void {
    this.#all.get(seat)?.stop();
    this.#all.delete(seat);
    this.#ready.delete(seat);
  }

  #watch(game: RunningGame, seat: Seat): void {
    const stream = game.viewers.get(seat);
    if (stream === undefined) return;
    this.#watched.set(seat, null);
    withViewerLog(game, stream, 0, this.#deps, (texts) => {
      if (game.ended) return;
      const view = game.newView(seat);
      for (const event of eventsIn(texts)) game.protocol.viewEvent(view, event as PlayerEvent);
      this.#watched.set(seat, view);
    }).catch((error: unknown) => {
      this.#deps.log.error({ error, room: this.#code, seat }, "failed to read a seat's log");
    });
  }

  #start(game: RunningGame, seat: Seat, settings: Timing): void {
    const { clock, chance, log } = this.#deps;
    const stream = game.viewers.get(seat);
    if (stream === undefined) return;
    const view = game.newView(seat);
    const bot = new Bot({
      view,
      policy: game.hosted.newBot(view, { settings, people: () => this.#people, soloView: () => this.#solo }),
      pace: settings.pace,
      after: (milliseconds, callback) => clock.after(milliseconds / game.speed, callback),
      chance,
      now: () => game.now(),
      running: () => !this.#room.isOnHold() && !game.still,
      act: (move) => this.#room.act(game, seat, move),
    });
    this.#all.set(seat, bot);
    withViewerLog(game, stream, 0, this.#deps, (texts) => {
      // Meanwhile somebody may have taken the seat.
      if (this.#all.get(seat) !== bot) return;
      this.#ready.set(seat, { bot, view });
      for (const event of eventsIn(texts)) game.protocol.viewEvent(view, event as PlayerEvent);
      bot.wake();
    }).catch((error: unknown) => {
      log.error({ error, room: this.#code, seat }, 'a bot failed to read its log');
    });
  }
}
