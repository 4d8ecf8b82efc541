/** A simulated player on the march. It knows only the frames that its page would get. */
import type { RawJson } from '#shared/host/base/json-text.ts';
import type { RoomSubscriber } from '#shared/host/room/room-presence.ts';
import type { Room } from '#shared/host/room/room.ts';
import type { MarchMove, MarchPlayerEvent } from '#shared/protocols/paxos/march/events.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/march/header.ts';
import { newView, viewEvent, type MarchView } from '#shared/protocols/paxos/march/view.ts';
import type { RoomCommand } from '#shared/engine/room/commands.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { SimulatedHost } from './simulated-host.ts';

export interface Habits {
  /** The shortest and the longest time for a move, in milliseconds. */
  readonly pace: readonly [number, number];
  readonly think: (view: MarchView, now: number) => MarchMove | null;
  /** Gets each move as it is made, and returns what is really sent. */
  readonly make?: (view: MarchView, move: MarchMove) => MarchMove;
}

export class Marcher {
  readonly member: Member;
  readonly refusals: Refused[] = [];
  view: RoomView | null = null;
  play: MarchView | null = null;
  /** Tonight's log, as it was sent to this player. */
  seen: MarchPlayerEvent[] = [];
  readonly #world: SimulatedHost;
  readonly #habits: Habits;
  readonly #subscriber: RoomSubscriber;
  #room: Room;
  #seenAt = 0;
  #movesAt: number | null = null;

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
    this.view = null;
    room.presence.enter(this.#subscriber);
  }

  leave(): void {
    this.#room.presence.leave(this.#subscriber);
    this.view = null;
  }

  arrange(command: RoomCommand): void {
    this.#room.arrange(this.member, this.#world.id(), command, this.#answered);
  }

  act(move: MarchMove): void {
    this.#room.act(this.member, this.#world.id(), move, this.#answered);
  }

  /** Looks at the page. A move takes its time from the moment when there is one to make. */
  glance(): void {
    const { clock, dice } = this.#world;
    const { view, play } = this;
    const { pace, think, make } = this.#habits;
    if (!view?.game || play === null || play.ended || play.ends !== null) return;
    const now = view.game.now + clock.now() - this.#seenAt;
    const move = think(play, now);
    const reading = move?.type === 'long-answer' ? (move.answers.length - 1) * PAGE_MS : 0;
    this.#movesAt = move && (this.#movesAt ?? now + reading + pace[0] + dice.below(pace[1] - pace[0] + 1) - STEP_MS);
    if (move === null || now < (this.#movesAt ?? now)) return;
    this.#movesAt = null;
    this.act(make?.(play, move) ?? move);
  }

  readonly #answered = (refusal: Refused | null): void => {
    if (refusal !== null) this.refusals.push(refusal);
  };

  readonly #show = (view: RoomView): void => {
    const { game, you } = view;
    const isNew = game?.session !== this.view?.game?.session;
    this.view = view;
    this.#seenAt = this.#world.clock.now();
    if (game === null || !isNew) return;
    this.play = you.seat === null ? null : newView(game.header as PlayerHeader, you.seat);
    this.seen = [];
    this.#movesAt = null;
    this.#room.presence.follow(this.#subscriber, null, 0, (frame) => {
      if (frame !== null && 'text' in frame) this.#take(frame);
    });
  };

  readonly #take = (frame: RawJson): void => {
    for (const event of (JSON.parse(frame.text) as { events: MarchPlayerEvent[] }).events) {
      this.seen.push(event);
      if (this.play !== null) viewEvent(this.play, event);
    }
  };
}

/** Lets this many players join a room, each taking the seat that is needed. The first is the host. */
export async function muster(world: SimulatedHost, room: Room, count: number, habits: Habits): Promise<Marcher[]> {
  const players: Marcher[] = [];
  for (let number = 1; number <= count; number += 1) {
    room.members.add(`Friend ${number}`, `token ${number}`, () => undefined);
    await world.settle();
    const player = new Marcher(world, room, `m${number}`, habits);
    player.arrange({ type: 'sit', seat: 'needed' });
    players.push(player);
  }
  await world.settle();
  return players;
}

const STEP_MS = 500;
/** What each further page of a long letter costs a general. */
const PAGE_MS = 1000;

/** Lets time pass until the night is over, or for this many seconds. */
export async function march(
  world: SimulatedHost,
  room: Room,
  players: readonly Marcher[],
  seconds = 3600,
): Promise<void> {
  await world.settle();
  for (let passed = 0; passed < seconds * 1000 && room.state.phase === 'playing'; passed += STEP_MS) {
    world.clock.advance(STEP_MS);
    await world.settle(2);
    for (const player of players) player.glance();
  }
  await world.settle();
}
