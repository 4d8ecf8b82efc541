/** A simulated friend in a battle or a campaign. It knows only the frames that its page would get. */
import type { PlayerEvent, RedEvent } from '#shared/engine/game/redact.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import type { RawJson } from '#shared/host/base/json-text.ts';
import type { RoomSubscriber } from '#shared/host/room/room-presence.ts';
import type { Room } from '#shared/host/room/room.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { protocol } from '#shared/protocols/paxos/protocol.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { WireCommand } from '#shared/wire/schemas.ts';
import type { LogFrame } from '#shared/wire/wire.ts';
import type { SimulatedHost } from './simulated-host.ts';

export interface Habits {
  /** The shortest and the longest time for a move, in milliseconds. */
  readonly pace: readonly [number, number];
  /** How long it takes instead over one move in twenty. */
  readonly lapse?: number;
  /** What it does as the red army, about each event that it sees. */
  readonly command?: (event: RedEvent, friend: Friend) => void;
  /** How it picks a move, if not as its desk advises. One tap may send several commands. */
  readonly choose?: (view: PlayerView, now: number) => PlayerCommand | readonly PlayerCommand[] | null;
}

const advisedMove = (view: PlayerView, now: number): PlayerCommand | null =>
  isAcceptor(view.seat) ? generalBot(view) : adviceForOfficer(view, now, true);

export class Friend {
  readonly member: Member;
  view: RoomView | null = null;
  play: PlayerView | null = null;
  /** The number of moves made tonight. */
  moves = 0;
  /** Tonight's time with a move to make, in milliseconds. */
  busy = 0;
  /** Tonight's longest time without a move to make, in milliseconds. */
  longestWait = 0;
  /** An idle friend makes no move and never says that they are ready. */
  idle = false;
  readonly refusals: Refused[] = [];
  readonly #world: SimulatedHost;
  readonly #habits: Habits;
  readonly #subscriber: RoomSubscriber;
  #room: Room;
  #session: string | null = null;
  #seenAt = 0;
  #movesAt: number | null = null;
  #wait = 0;

  constructor(world: SimulatedHost, room: Room, member: Member, habits: Habits) {
    this.#world = world;
    this.#room = room;
    this.member = member;
    this.#habits = habits;
    const ignore = (): void => undefined;
    const frames = { room: this.#show, log: this.#take, verdict: ignore, out: ignore, led: ignore, followers: ignore };
    this.#subscriber = { member, atServer: false, ...frames };
    this.enter(room);
  }

  enter(room: Room): void {
    this.#room = room;
    this.#session = null;
    room.presence.enter(this.#subscriber);
  }

  leave(): void {
    this.#room.presence.leave(this.#subscriber);
    this.view = null;
  }

  arrange(command: RoomCommand): void {
    this.#room.arrange(this.member, this.#world.id(), command, this.#answered);
  }

  act(command: WireCommand): void {
    this.#room.act(this.member, this.#world.id(), command, this.#answered);
  }

  /** Looks at the page. A move takes its time from the moment when there is one to make. */
  glance(): void {
    const { clock } = this.#world;
    const { view, play } = this;
    if (!view?.game || view.phase !== 'playing' || play === null || play.ended || this.idle) return;
    const now = view.game.now + clock.now() - this.#seenAt;
    // Against a friend, somebody whose attention has returned presses the button that takes their seat back.
    const isCovered = view.seats.some(({ seat, bot }) => seat === play.seat && bot);
    if (isCovered && view.game.header.redLimits !== undefined) {
      this.busy += STEP_MS;
      if (now >= (this.#movesAt ?? 0)) this.arrange({ type: 'bot', seat: play.seat, on: false });
      return;
    }
    const move = (this.#habits.choose ?? advisedMove)(play, now);
    this.#wait = move === null ? this.#wait + STEP_MS : 0;
    this.longestWait = Math.max(this.longestWait, this.#wait);
    if (move === null) {
      this.#movesAt = null;
      return;
    }
    this.busy += STEP_MS;
    this.#movesAt ??= now + this.#thinkingTime();
    if (now < this.#movesAt) return;
    this.#movesAt = null;
    this.moves += 1;
    for (const command of [move].flat()) this.act(command);
  }

  #thinkingTime(): number {
    const { dice } = this.#world;
    const { pace, lapse } = this.#habits;
    return lapse !== undefined && dice.below(20) === 0 ? lapse : pace[0] + dice.below(pace[1] - pace[0] + 1);
  }

  readonly #answered = (refusal: Refused | null): void => {
    if (refusal !== null) this.refusals.push(refusal);
  };

  readonly #show = (view: RoomView): void => {
    this.view = view;
    this.#seenAt = this.#world.clock.now();
    const { game, you } = view;
    if (game === null || game.session === this.#session) return;
    this.#session = game.session;
    this.moves = 0;
    this.#movesAt = null;
    this.busy = 0;
    this.#wait = 0;
    this.longestWait = 0;
    this.play = you.seat === null ? null : (protocol.newView(game.header, you.seat) as PlayerView);
    this.#room.presence.follow(this.#subscriber, null, 0, (frame) => {
      if (frame !== null && 'text' in frame) this.#take(frame);
    });
  };

  readonly #take = (frame: RawJson): void => {
    for (const event of (JSON.parse(frame.text) as LogFrame).events) {
      if (this.play !== null) protocol.viewEvent(this.play, event as PlayerEvent);
      else if (this.view?.you.role === 'red') this.#habits.command?.(event as RedEvent, this);
    }
  };
}

/** Opens a room and lets this many friends join it, each taking the seat that is needed. The first is the host. */
export async function gather(world: SimulatedHost, room: Room, count: number, habits: Habits): Promise<Friend[]> {
  const friends: Friend[] = [];
  for (let number = 1; number <= count; number += 1) {
    room.members.add(`Friend ${number}`, `token ${number}`, () => undefined);
    await world.settle();
    room.members.rename(`m${number}`, `Friend ${number}`);
    const friend = new Friend(world, room, `m${number}`, habits);
    friend.arrange({ type: 'sit', seat: 'needed' });
    friends.push(friend);
  }
  await world.settle();
  return friends;
}

const STEP_MS = 250;

/** Lets up to this many seconds pass. Returns how many it took for the condition to hold. */
export async function pass(
  world: SimulatedHost,
  friends: readonly Friend[],
  seconds: number,
  until = (): boolean => false,
): Promise<number> {
  let passed = 0;
  for (; passed < seconds * 1000 && !until(); passed += STEP_MS) {
    world.clock.advance(STEP_MS);
    for (const friend of friends) friend.glance();
    await world.settle();
  }
  return passed / 1000;
}
