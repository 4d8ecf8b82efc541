/** Admission to a room outside a class: who is waiting, and who may admit them. */
import type { Member } from '../../room/events.ts';
import { sameName } from '../../room/names.ts';
import { isOpen, type RoomState } from '../../room/state.ts';
import type { KnockView } from '../../wire/room-view.ts';
import { AdmissionRequests } from '../base/admission-requests.ts';
import type { Clock } from '../base/clock.ts';
import type { RoomPresence } from './room-presence.ts';

/** An existing member's id, or for a newcomer: `new`, a space, and the name. */
type Place = string;

/** An admission request: the requested membership, and the hash of the token to use for it. */
interface Knock {
  readonly member: Member | null;
  readonly name: string;
  readonly token: string;
}

/** Anybody can invent names, so only the latest newcomers are kept. A dropped one is added again on retry. */
const MOST_NEWCOMERS = 50;

export class RoomAdmission {
  readonly #presence: Pick<RoomPresence, 'tabsOf'>;
  readonly #names: ReadonlyMap<Member, string>;
  readonly #state: () => RoomState;
  readonly #claims: AdmissionRequests<Place>;

  constructor(
    clock: Clock,
    presence: Pick<RoomPresence, 'tabsOf' | 'changed'>,
    names: ReadonlyMap<Member, string>,
    state: () => RoomState,
  ) {
    this.#presence = presence;
    this.#names = names;
    this.#state = state;
    this.#claims = new AdmissionRequests(clock, () => presence.changed());
  }

  /** Returns `open` if no approval is needed. */
  knock(name: string, token: string, again: boolean): 'waits' | 'over' | 'open' {
    const state = this.#state();
    const member = [...this.#names].find(([one, other]) => state.members.has(one) && sameName(other, name))?.[0];
    if (member === undefined && isOpen(state)) return 'open';
    const asked = this.#claims.ask(member ?? `new ${name}`, token, again);
    const newcomers = this.#claims.places.filter((place) => place.startsWith('new '));
    for (const place of newcomers.slice(0, -MOST_NEWCOMERS)) this.#claims.drop(place);
    return asked;
  }

  /** The host answers requests. While the host is away, any member may answer a request for the host's membership. */
  shownTo(viewer: Member): readonly KnockView[] {
    const { host } = this.#state();
    const isAway = host !== null && this.#presence.tabsOf(host) === 0;
    return this.#claims.waiting.flatMap(({ claim, whose }) => {
      if (viewer !== host && !(whose === host && isAway)) return [];
      return [{ claim, ...this.#personAt(whose) }];
    });
  }

  /** Turns the request down unless `admit` is set. Null if it is no longer waiting, or if `by` may not answer it. */
  answer(claim: number, by: Member, admit: boolean): Knock | null {
    const found = this.shownTo(by).some((one) => one.claim === claim) ? this.#claims.find(claim) : null;
    if (found !== null && !admit) this.#claims.turnDown(found.whose);
    return found && { ...this.#personAt(found.whose), token: found.token };
  }

  /** Drops the requests of people who are now members, and requests for memberships that no longer exist. */
  membersChanged(): void {
    const { members } = this.#state();
    for (const token of members.values()) this.#claims.withdraw(token);
    for (const { whose } of this.#claims.waiting) {
      if (!whose.startsWith('new ') && !members.has(whose)) this.#claims.drop(whose);
    }
  }

  close(): void {
    this.#claims.close();
  }

  #personAt(place: Place): Omit<Knock, 'token'> {
    return place.startsWith('new ')
      ? { member: null, name: place.slice('new '.length) }
      : { member: place, name: this.#names.get(place) ?? '' };
  }
}
