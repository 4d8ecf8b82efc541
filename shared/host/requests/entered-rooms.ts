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
  #places: readonly EnteredRoom[] = [];

  constructor(reader: SubscribingClient, most: number) {
    this.#reader = reader;
    this.#most = most;
  }

  get none(): boolean {
    return this.#places.length === 0;
  }

  /** The entry for this room, or for the last entered room if no code is given. */
  in(code: string | undefined): EnteredRoom | null {
    return (code === undefined ? this.#places.at(-1) : this.#places.find(({ room }) => room.code === code)) ?? null;
  }

  mayEnter(code: string): boolean {
    return this.in(code) !== null || this.#places.length < this.#most;
  }

  /** With `beside`, the connection also stays in the rooms that it entered before. */
  enter(room: Room, member: Member, beside: boolean, deputy?: DeputyHost): RoomSubscriber {
    const { code } = room;
    const place = this.in(code);
    if (!beside) for (const other of this.#places) if (other !== place) this.#leave(other.room.code);
    const isSame = place?.subscriber.member === member && place.subscriber.deputy === deputy;
    if (isSame && place.room === room && !room.gone) return place.subscriber;
    this.#leave(code);
    const subscriber = this.#reader.subscribe(code, member, deputy);
    this.#places = this.#places.concat({ room, subscriber });
    room.presence.enter(subscriber);
    return subscriber;
  }

  /** Removes a subscriber that the room has dismissed. */
  lose(subscriber: RoomSubscriber): void {
    this.#places = this.#places.filter((place) => place.subscriber !== subscriber);
  }

  leaveAll(): void {
    for (const { room } of this.#places) this.#leave(room.code);
  }

  #leave(code: string): void {
    const place = this.in(code);
    place?.room.presence.leave(place.subscriber);
    this.#places = this.#places.filter((other) => other !== place);
  }
}
