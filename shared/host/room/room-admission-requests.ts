/** Admission to a room outside a class: who is waiting, and who may admit them. */
import type { Member } from '../../room/events.ts';
import { sameName } from '../../room/names.ts';
import { isOpen, type RoomState } from '../../room/state.ts';
import type { KnockView } from '../../wire/room-view.ts';
import { AdmissionRequests } from '../base/admission-requests.ts';
import type { Clock } from '../base/clock.ts';

/** The parts of the room that admission needs. */
export interface AdmissionOwner {
  readonly state: RoomState;
  readonly names: ReadonlyMap<Member, string>;
  readonly presence: { readonly tabsOf: (member: Member) => number; readonly changed: () => void };
}

/** An existing member's id, or for a newcomer: `new`, a space, and the name. */
type Place = string;

/** An admission request: the requested membership, and the hash of the token to use for it. */
export interface Knock {
  readonly member: Member | null;
  readonly name: string;
  readonly token: string;
}

/** Anybody can invent names, so only the latest newcomers are kept. A dropped one is added again on retry. */
const MOST_NEWCOMERS = 50;

export class RoomAdmission {
  readonly #room: AdmissionOwner;
  readonly #claims: AdmissionRequests<Place>;

  constructor(room: AdmissionOwner, clock: Clock) {
    this.#room = room;
    this.#claims = new AdmissionRequests(clock, () => {
      room.presence.changed();
    });
  }

  /** Returns `open` if no approval is needed. */
  knock(name: string, token: string, again: boolean): 'waits' | 'over' | 'open' {
    const { state, names } = this.#room;
    const member = [...names].find(([one, other]) => state.members.has(one) && sameName(other, name))?.[0];
    if (member === undefined && isOpen(state)) return 'open';
    const asked = this.#claims.ask(member ?? `new ${name}`, token, again);
    const newcomers = this.#claims.places.filter((place) => place.startsWith('new '));
    for (const place of newcomers.slice(0, -MOST_NEWCOMERS)) this.#claims.drop(place);
    return asked;
  }

  /** The host answers requests. While the host is away, any member may answer a request for the host's membership. */
  shownTo(viewer: Member): readonly KnockView[] {
    const { state, names, presence } = this.#room;
    const { host } = state;
    const isAway = host !== null && presence.tabsOf(host) === 0;
    return this.#claims.waiting.flatMap(({ claim, whose }) => {
      if (viewer !== host && !(whose === host && isAway)) return [];
      const { member, name } = personAt(whose, names);
      return [{ claim, member, name }];
    });
  }

  /** Null if the request is no longer waiting, or if this member may not answer it. */
  find(claim: number, by: Member): Knock | null {
    const found = this.shownTo(by).some((one) => one.claim === claim) ? this.#claims.find(claim) : null;
    return found && { ...personAt(found.whose, this.#room.names), token: found.token };
  }

  turnDown({ member, name }: Knock): void {
    this.#claims.turnDown(member ?? `new ${name}`);
  }

  /** Drops the requests of people who are now members, and requests for memberships that no longer exist. */
  membersChanged(): void {
    const { members } = this.#room.state;
    for (const token of members.values()) this.#claims.withdraw(token);
    for (const { whose } of this.#claims.waiting) {
      if (!whose.startsWith('new ') && !members.has(whose)) this.#claims.drop(whose);
    }
  }

  close(): void {
    this.#claims.close();
  }
}

function personAt(place: Place, names: ReadonlyMap<Member, string>): Omit<Knock, 'token'> {
  return place.startsWith('new ')
    ? { member: null, name: place.slice('new '.length) }
    : { member: place, name: names.get(place) ?? '' };
}
