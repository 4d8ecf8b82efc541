/** The rooms that one connection has entered, and its subscription in each. */
import type { Member } from '../../engine/room/events.ts';
import type { RoomSubscriber } from '../room/room-presence.ts';
import type { Room } from '../room/room.ts';
import type { DeputyHost } from '../room/room-view.ts';

export interface EnteredRoom {
  readonly room: Room;
  readonly subscriber: RoomSubscriber;
}

/** The owner of the connection. It receives the rooms' messages. */
export interface SubscribingClient {
  subscribe(code: string, member: Member, deputy?: DeputyHost): RoomSubscriber;
}

export class EnteredRooms {
  readonly #reader: SubscribingClient;
  readonly #most: number;
  /** In order of entry. The array has no spare capacity, because nearly every connection is in only one room. */
  #entries: readonly EnteredRoom[] = [];

  constructor(reader: SubscribingClient, most: number) {
    this.#reader = reader;
    this.#most = most;
  }

  get none(): boolean {
    return this.#entries.length === 0;
  }

  /** The entry for this room, or for the last entered room if no code is given. */
  in(code: string | undefined): EnteredRoom | null {
    return (code === undefined ? this.#entries.at(-1) : this.#entries.find(({ room }) => room.code === code)) ?? null;
  }

  mayEnter(code: string): boolean {
    return this.in(code) !== null || this.#entries.length < this.#most;
  }

  /** With `beside`, the connection also stays in the rooms that it entered before. */
  enter(room: Room, member: Member, beside: boolean, deputy?: DeputyHost): RoomSubscriber {
    const { code } = room;
    const entry = this.in(code);
    if (!beside) for (const other of this.#entries) if (other !== entry) this.#leave(other.room.code);
    const isSame = entry?.subscriber.member === member && entry.subscriber.deputy === deputy;
    if (isSame && entry.room === room && !room.gone) return entry.subscriber;
    this.#leave(code);
    const subscriber = this.#reader.subscribe(code, member, deputy);
    this.#entries = this.#entries.concat({ room, subscriber });
    room.presence.enter(subscriber);
    return subscriber;
  }

  /** Removes a subscriber that the room has dismissed. */
  lose(subscriber: RoomSubscriber): void {
    this.#entries = this.#entries.filter((entry) => entry.subscriber !== subscriber);
  }

  leaveAll(): void {
    for (const { room } of this.#entries) this.#leave(room.code);
  }

  #leave(code: string): void {
    const entry = this.in(code);
    entry?.room.presence.leave(entry.subscriber);
    this.#entries = this.#entries.filter((other) => other !== entry);
  }
}
