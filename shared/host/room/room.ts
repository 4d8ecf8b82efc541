/** A room. It decides each command, but answers and shows the result only once that is durable. */
import { isEngineCommand } from '../../engine/game/commands.ts';
import { modeOf } from '../../engine/game/mode.ts';
import type { Member } from '../../engine/room/events.ts';
import type { RoomSettings } from '../../engine/room/settings.ts';
import { memberWith, seatOf } from '../../engine/room/parts/members.ts';
import type { RoomState } from '../../engine/room/state.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { RoomView } from '../../wire/room-view.ts';
import type { LastSeen, WireCommand } from '../../wire/schemas.ts';
import type { HostDowntime } from '../base/clock.ts';
import type { StreamLength } from '../base/event-stream.ts';
import { LogBudget } from '../base/log-budget.ts';
import type { RegistryItem } from '../base/registry.ts';
import type { Append } from '../base/store.ts';
import { StreamWriter, type OnCommit } from '../base/stream-writer.ts';
import { actorFor, faultInMove, redactRefusal } from './authorize.ts';
import { ClassControl } from './class-control.ts';
import { BotCover } from './bot-cover.ts';
import { Countdown } from './countdown.ts';
import { GameChecks } from './game-checks.ts';
import { RoomMembers } from './room-members.ts';
import type { RoomDeps } from './deps.ts';
import type { RunningGame } from './game.ts';
import { RefusedPrograms } from './turned-away.ts';
import { UncommittedRoom, type LoadedRoom } from './uncommitted-room.ts';
import { RoomPresence } from './room-presence.ts';
import { roomViewFor, type RoomViewer } from './room-view.ts';
import type { Hosting } from '../../engine/room/hosting.ts';
import type { RoomCommand } from '../../engine/room/commands.ts';
import { decideRoom } from '../../engine/room/decide.ts';

/** The class that a room belongs to, and the hash of its instructor's token. */
export interface OwningClass {
  readonly code: string;
  readonly link: string;
  /** The assignment number, if this room is a solo attempt. Null for a room that the class seats. */
  readonly attempt: number | null;
}

/** What a room asks of the registry that holds it. */
export interface RegistryDeps extends RoomDeps {
  /** Evicts a room from memory after another writer has appended to its log. */
  readonly drop: (room: Room) => void;
  /** Notifies the class that one of its rooms was loaded, or that a game began or ended there. */
  readonly tellClass: (room: Room) => void;
}

export class Room implements RegistryItem {
  readonly code: string;
  readonly presence: RoomPresence;
  readonly classControl: ClassControl;
  readonly members: RoomMembers;
  readonly countdown: Countdown;
  readonly turnedAway = new RefusedPrograms(() => this.presence.changed());
  readonly #deps: RegistryDeps;
  readonly #pending: UncommittedRoom;
  readonly #writer: StreamWriter;
  readonly #cover: BotCover;
  readonly #checks: GameChecks;
  #cancelArrival: (() => void) | null = null;
  /** The game whose verdict was sent to everyone. */
  #announced: string | null = null;
  #dormant = true;
  readonly held = (): readonly StreamLength[] => this.#pending.held;
  readonly outdated = (): void => this.#deps.drop(this);
  readonly idleFor = (): number => this.presence.emptyFor();
  readonly size = (): number => this.#writer.size;
  readonly settled = (): Promise<void> => this.#writer.settled();

  constructor(code: string, deps: RegistryDeps, past: LoadedRoom) {
    this.code = code;
    this.#deps = deps;
    const isStalled = () => this.#writer.stalled;
    const isOnHold = () => this.#isOnHold;
    const arrange = this.arrange.bind(this);
    const pending = new UncommittedRoom(code, deps, past, { isOnHold, changed: () => this.#writer.changed() });
    this.#pending = pending;

    const { roomLog: most, members: capacity } = deps.limits;
    const budget = new LogBudget(deps, { most, size: past.size, people: () => pending.state.members, capacity });
    const streams = {
      get gathered() {
        return pending.gathered;
      },
      take: () => this.#take(),
      publish: () => this.#publish(),
      outdated: this.outdated,
    };
    this.#writer = new StreamWriter(streams, deps, budget, past.commands);

    this.presence = new RoomPresence(code, deps, {
      durable: () => pending.durable,
      viewFor: (viewer) => this.viewFor(viewer),
      entered: () => this.wake(),
      arrived: (member) => this.#cover.noteActivity(member, 'entry'),
      left: () => this.#updateTimers(),
    });
    this.members = new RoomMembers(deps, { code, pending, writer: this.#writer, presence: this.presence }, past.names);
    const tellClass = () => deps.tellClass(this);
    this.countdown = new Countdown(deps.clock, pending, this.presence, { isOnHold, arrange, tellClass });
    this.#cover = new BotCover(pending, this.presence, isStalled);
    this.#checks = new GameChecks(deps.clock, pending, this.#cover, isOnHold);
    this.classControl = new ClassControl(deps, pending, {
      isStalled,
      arrange,
      rename: (member, name) => this.members.rename(member, name),
      dismiss: (member) => this.presence.dismissMember(member),
    });

    pending.game?.hold();
    pending.fillBots();
    this.#closeIfOver();
  }

  get state(): RoomState {
    return this.#pending.durable.state;
  }

  get game(): RunningGame | null {
    return this.#pending.durable.game;
  }

  /** The room was evicted from memory. */
  get gone(): boolean {
    return this.#writer.closed;
  }

  /** Bots, messengers and game time are on hold. */
  get #isOnHold(): boolean {
    return this.#dormant || this.#writer.stalled;
  }

  /** A game is running or about to start. */
  get playing(): boolean {
    return this.#pending.playing;
  }

  /** Writes the room's first event. A class's room has the instructor as host from the start. */
  open(settings: RoomSettings, ofClass: OwningClass | null): void {
    this.#pending.runInternal({
      type: 'open',
      code: this.code,
      settings,
      class: ofClass?.code ?? null,
      attempt: ofClass?.attempt ?? null,
    });
    if (ofClass !== null) this.#pending.runInternal({ type: 'join', token: ofClass.link });
  }

  arrange(member: Member, id: string, command: RoomCommand, answer: OnCommit, seen?: LastSeen): void {
    const own = scopedId(member, id);
    const decide = (): boolean | Refused => {
      const fault = command.type === 'stopped' ? faultInMove(this.#hosting, command.command, 'arrange') : null;
      if (fault !== null) return fault;
      const stale = this.#refuseIfStale(member, seen);
      if (stale !== null) return stale;
      const session = this.#deps.ids.session();
      const before = this.#pending.state;
      const { protocol, game } = this.#pending;
      const isHostGone = this.presence.hasGone(before.host);
      const decision = decideRoom(protocol.outline, before, command, member, session, game?.seq, isHostGone);
      if (!decision.ok) return refused(decision.code);
      if (command.type === 'start' && this.countdown.giveNotice(command)) return false;
      if (command.type === 'settle') this.countdown.withdrawNotice();
      this.#pending.add(decision.events, own);
      if (command.type === 'start') this.#pending.begin(session);
      else this.#pending.seatInGame(before);
      this.#pending.game?.setSpeed(this.#pending.state.speed);
      return decision.events.length > 0;
    };
    // Even if the log is full, a member can leave and the host can release the last record.
    const isFree = command.type === 'leave' || command.type === 'release';
    this.#writer.run(own, isFree ? null : { who: member }, decide, answer);
  }

  /** Handles a person's game command. The actor follows from the member's role, never from the command. */
  act(member: Member, id: string, command: WireCommand, answer: OnCommit, seen?: LastSeen): void {
    const own = scopedId(member, id);
    const decide = (): boolean | Refused => {
      const fault = isEngineCommand(command) ? null : faultInMove(this.#hosting, command, 'act');
      if (fault !== null) return fault;
      this.#cover.noteActivity(member, 'move');
      const { state, game } = this.#pending;
      const actor = actorFor(state, member, command);
      if ('code' in actor) return actor;
      if (game === null || state.phase === 'lobby') return refused('no-game');
      this.#pending.arrive();
      const stale = this.#refuseIfStale(member, seen);
      if (stale !== null) return stale;
      const refusal = game.act(command, actor, own);
      if (refusal !== null) return redactRefusal(refusal);
      this.#deps.metrics.commands.add(command.type);
      return true;
    };
    // A game can always be ended.
    this.#writer.run(own, command.type === 'end' ? null : { who: member }, decide, answer);
  }

  /**
   * Refuses a delayed command, which can be in transit for minutes, if its game has been replaced or its seat has changed
   * in a way that the sender hadn't seen. A client needn't say what it has seen.
   */
  #refuseIfStale(member: Member, seen: LastSeen | undefined): Refused | null {
    if (seen === undefined) return null;
    const { state, game } = this.#pending;
    if (seen.session !== (game?.session ?? null)) return refused('too-late');
    const seat = seatOf(state, member);
    const isOvertaken = seat !== null && seen.have !== undefined && game?.hasChangedSince(seat, seen.have) === true;
    return isOvertaken ? refused('overtaken') : null;
  }

  /** Moves must belong to the game's protocol. After a game, the settings may already name another. */
  get #hosting(): Hosting {
    return (this.#pending.game?.protocol ?? this.#pending.protocol).hosting;
  }

  /** Closes the room for eviction. Decided events are still committed. The next request loads the room again. */
  close(reason: 'moved' | null): void {
    this.#writer.close();
    this.#cancelArrival?.();
    this.#pending.bots.stopAll();
    this.#checks.stop();
    this.countdown.stop();
    this.presence.close();
    this.members.close();
    if (reason !== null) this.presence.dismiss(reason, () => true);
  }

  /** A room is dormant until somebody enters or changes it, so that a read can't disturb players on another host. */
  wake(): void {
    if (!this.#dormant) return;
    this.#dormant = false;
    this.#holdOrRelease();
  }

  afterStandstill(standstill: HostDowntime): void {
    this.#cover.restartWaits();
    this.members.afterStandstill(standstill);
  }

  /** Tells all subscribers that the store has failed or recovered. */
  storeChanged(): void {
    this.presence.changed();
    this.#holdOrRelease();
  }

  #holdOrRelease(): void {
    const { game, bots } = this.#pending;
    if (this.#isOnHold) game?.hold();
    else {
      game?.release();
      this.#scheduleArrival();
      bots.wake();
    }
    this.#updateTimers();
  }

  #updateTimers(): void {
    this.#checks.update();
    this.countdown.update();
  }

  /** Characters added since the last commit. */
  get gathered(): number {
    return this.#pending.gathered;
  }

  #take(): readonly Append[] {
    // A change wakes the room. Bots and messengers start once the change is published.
    if (this.#dormant && this.gathered > 0) {
      this.#dormant = false;
      this.#pending.game?.release();
    }
    return this.#pending.take();
  }

  #publish(): () => void {
    const before = this.#pending.durable;
    const wasRunning = before.game?.running;
    this.#pending.publish();
    return () => {
      const { state, game } = this.#pending.durable;
      const begun = game !== before.game;
      this.presence.sendEvents();
      this.turnedAway.follow(before.state, state);
      if (state.members !== before.state.members || state.phase !== before.state.phase) this.members.prune();
      if (changesViews(before.state, state) || begun || wasRunning !== game?.running) this.presence.changed();
      else this.presence.ownPartsChanged(state.aids.slice(before.state.aids.length));
      this.#closeIfOver();
      this.#scheduleArrival();
      this.#pending.bots.wake();
      this.#updateTimers();
      // Also dismisses connections that entered with the old token during the commit.
      for (const [member, token] of before.state.members) {
        if ((state.members.get(member) ?? token) !== token) this.presence.dismissMember(member, state.class === null);
      }
      if (state.class !== null && begun && game !== null) this.#deps.tellClass(this);
    };
  }

  viewFor(viewer: RoomViewer): RoomView {
    const { state, game, presence, countdown, turnedAway } = this;
    const { coveredUntil } = this.#cover;
    const { names } = this.members;
    const { stalled } = this.#writer;
    const claims = this.members.requestsFor(viewer.member);
    const viewed = { state, game, names, presence, countdown, coveredUntil, claims, stalled, turnedAway };
    return roomViewFor(this.#deps, viewed, viewer);
  }

  memberWith(tokenHash: string): Member | null {
    return memberWith(this.state, tokenHash);
  }

  #scheduleArrival(): void {
    this.#cancelArrival?.();
    this.#cancelArrival = null;
    const { game } = this.#pending;
    const due = this.#isOnHold ? null : (game?.untilArrival() ?? null);
    if (game === null || due === null) return;
    this.#cancelArrival = this.#deps.clock.after(Math.ceil(due / game.speed), () => {
      this.#cancelArrival = null;
      if (!this.#writer.stalled && !this.#pending.arrive()) this.#scheduleArrival();
    });
  }

  #closeIfOver(): void {
    // A full log accepts no more commands, and retired rules no more moves, so the game ends.
    if (this.#writer.full || this.#pending.game?.hosted.isRetired) this.classControl.end();
    const { game, playing } = this.#pending;
    if (game?.over !== true) return;
    if (playing) this.#pending.close();
    if (this.state.phase !== 'over' || this.#announced === game.session) return;
    this.#announced = game.session;
    this.presence.tellVerdict(game);
    if (modeOf(game.header) === 'campaign') void this.#score(game);
    if (this.state.class !== null) this.#deps.tellClass(this);
  }

  /** `tellVerdict` reports a failure of the judge. The night then stays without stars until the room is loaded again. */
  async #score(game: RunningGame): Promise<void> {
    const frame = await this.#deps.verdicts.of(game).catch(() => null);
    if (frame === null || this.gone) return;
    const progress = game.protocol.progress(frame.verdict);
    const score = { stars: game.protocol.stars(frame.verdict), length: game.now(), ...(progress && { progress }) };
    this.#pending.runInternal({ type: 'score', session: game.session, score });
  }
}

/** Even an unchanged view would tell the others that a general has just accepted and predicted, or that somebody has had help. */
const PRIVATE_FIELDS: ReadonlySet<keyof RoomState> = new Set(['predictions', 'aids'] as const);

function changesViews(before: RoomState, after: RoomState): boolean {
  if (before === after) return false;
  const changed = (Object.keys(after) as (keyof RoomState)[]).filter((field) => before[field] !== after[field]);
  return changed.length === 0 || changed.some((field) => !PRIVATE_FIELDS.has(field));
}

/**
 * Clients choose command ids, so the member prefix prevents collisions between members. The ids stay in memory, and a
 * string from `join` takes less memory than a concatenated one.
 */
function scopedId(member: Member, id: string): string {
  return [member, id].join(':');
}
