/** The door of a room that is no class's: who waits there, and who may let them in. */
import type { Member } from '../../room/events.ts';
import { sameName } from '../../room/names.ts';
import { isOpen, type RoomState } from '../../room/state.ts';
import type { KnockView } from '../../wire/room-view.ts';
import { AdmissionRequests } from '../base/admission-requests.ts';
import type { Clock } from '../base/clock.ts';

/** What the door needs of its room. */
export interface AdmissionOwner {
  readonly state: RoomState;
  readonly names: ReadonlyMap<Member, string>;
  readonly presence: { readonly tabsOf: (member: Member) => number; readonly changed: () => void };
}

/** The place of a member, or a new one: `new`, a space, and the name. */
type Place = string;

/** What somebody at the door has asked for, and the hash of the secret that is to open it. */
export interface Knock {
  readonly member: Member | null;
  readonly name: string;
  readonly token: string;
}

/** Anybody can invent names, so only the latest wait. Whoever has to give way is noted again when they ask again. */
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

  /** `open`: nobody need be asked. */
  knock(name: string, token: string, again: boolean): 'waits' | 'over' | 'open' {
    const { state, names } = this.#room;
    const member = [...names].find(([one, other]) => state.members.has(one) && sameName(other, name))?.[0];
    if (member === undefined && isOpen(state)) return 'open';
    const asked = this.#claims.ask(member ?? `new ${name}`, token, again);
    const newcomers = this.#claims.places.filter((place) => place.startsWith('new '));
    for (const place of newcomers.slice(0, -MOST_NEWCOMERS)) this.#claims.drop(place);
    return asked;
  }

  /** The host answers. Who waits for the host's own place is let in by anybody, as long as the host is away. */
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

  /** Null where nobody waits with it any more, or it is not for this member to answer. */
  find(claim: number, by: Member): Knock | null {
    const found = this.shownTo(by).some((one) => one.claim === claim) ? this.#claims.find(claim) : null;
    return found && { ...personAt(found.whose, this.#room.names), token: found.token };
  }

  turnDown({ member, name }: Knock): void {
    this.#claims.turnDown(member ?? `new ${name}`);
  }

  /** Others are in the room now: whoever is in waits no more, and nobody waits for a place that is gone. */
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
