/** The rooms that one connection has entered, and its place in each. */
import type { Member } from '../../room/events.ts';
import type { RoomSubscriber } from '../room/room-presence.ts';
import type { Room } from '../room/room.ts';

export interface RoomPlace {
  readonly room: Room;
  readonly subscriber: RoomSubscriber;
}

/** Whoever has the connection: it takes what the rooms send. */
export interface RoomReader {
  subscribe(code: string, member: Member): RoomSubscriber;
}

export class EnteredRooms {
  readonly #reader: RoomReader;
  readonly #most: number;
  /** The one entered last at the end. A list of its own length: nearly everyone has one place. */
  #places: readonly RoomPlace[] = [];

  constructor(reader: RoomReader, most: number) {
    this.#reader = reader;
    this.#most = most;
  }

  get none(): boolean {
    return this.#places.length === 0;
  }

  /** In this room, or in the one that was entered last. */
  in(code: string | undefined): RoomPlace | null {
    return (code === undefined ? this.#places.at(-1) : this.#places.find(({ room }) => room.code === code)) ?? null;
  }

  mayEnter(code: string): boolean {
    return this.in(code) !== null || this.#places.length < this.#most;
  }

  /** With `beside` it stays in the rooms that it has entered before. */
  enter(room: Room, member: Member, beside: boolean): RoomSubscriber {
    const { code } = room;
    const place = this.in(code);
    if (!beside) for (const other of this.#places) if (other !== place) this.#leave(other.room.code);
    if (place?.room === room && place.subscriber.member === member && !room.gone) return place.subscriber;
    this.#leave(code);
    const subscriber = this.#reader.subscribe(code, member);
    this.#places = this.#places.concat({ room, subscriber });
    room.presence.enter(subscriber);
    return subscriber;
  }

  /** The room has taken this place away. */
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
