/** Does what older clients can't request: marks their students present at the next meeting, and seats them where they can play. */
import type { Student } from '../../class/model/people.ts';
import { isGuest, sittingOf } from '../../class/state/sittings.ts';
import { protocolIn } from '../../engine/game/protocol-id.ts';
import { oneAtATime } from '../../host/base/one-at-a-time.ts';
import type { ClassLog } from '../../host/class/class-log.ts';
import type { ClassNames } from '../../host/class/class-names.ts';
import type { ClassPresence } from '../../host/class/class-presence.ts';
import type { ClassRooms } from '../../host/class/class-rooms.ts';
import type { ClassDeps } from '../../host/class/deps.ts';
import type { ClassView } from '../../wire/class-view.ts';
import { MARCH_SINCE } from '../../wire/wire.ts';
import { ABSENCE_SINCE, LONG_LETTERS_SINCE } from '../wire/versions.ts';
import { secondEditionIn } from '../march/protocol.ts';
import { canPlayIn, decideOldClientSeat, isMarching, compatiblePlace, type Versions } from './seating.ts';

interface Parts {
  readonly log: ClassLog;
  readonly rooms: ClassRooms;
  readonly presence: ClassPresence;
  readonly names: ClassNames;
}

export class OlderStudents {
  readonly versions: Versions;
  readonly #class: Parts;
  readonly #deps: ClassDeps;
  /** Those who were made present only because they stayed connected. */
  readonly #stayed = new Set<Student>();
  readonly #inTurn = oneAtATime();

  constructor(parts: Parts, deps: ClassDeps) {
    this.#class = parts;
    this.#deps = deps;
    this.versions = {
      versionOf: parts.presence.versionOf,
      teachersVersion: parts.presence.teachersVersion,
      playsSecondEdition(code) {
        const room = deps.rooms.running(code);
        return room?.playing === true && secondEditionIn(room.game?.header) !== null;
      },
    };
  }

  /** Older clients are never told of an absence, so they count as present while connected, unless another section is meeting. */
  callRoll(): void {
    const { log, presence, names } = this.#class;
    const { decided } = log;
    const isExpected = (student: Student): boolean => !isGuest(sittingOf(decided), names.sectionOf(student));
    const connected = new Set(presence.connectedBefore(ABSENCE_SINCE));
    for (const student of decided.absent.keys()) {
      if (!connected.has(student) || !isExpected(student)) continue;
      this.#stayed.add(student);
      log.runInternal({ type: 'return', student });
    }
    // The instructor may choose the section only afterwards, so undo this for students who turn out to be in another.
    const students = [...this.#stayed].filter((student) => decided.students.has(student) && !isExpected(student));
    if (decided.plan.since === null && students.length > 0) log.runInternal({ type: 'went-home', students });
  }

  /** Seats those who wait during the march, or who have come back to it with an older client. */
  async seat(students = this.#class.presence.connectedBefore(LONG_LETTERS_SINCE)): Promise<void> {
    try {
      for (const student of students) await this.#inTurn(() => this.#seat(student));
    } catch (error) {
      this.#deps.log.error({ error, class: this.#class.log.code }, 'failed to seat an older client');
    }
  }

  /** Hides an older client's place until the next night while its room is set up for the march and would refuse it. */
  withoutMarch(view: ClassView, version: number): ClassView {
    if (version >= MARCH_SINCE || view.role !== 'student' || view.place === null) return view;
    const { rooms, protocols } = this.#deps;
    const room = rooms.running(view.place.room);
    const marches = room !== null && protocolIn(protocols, room.state.settings).outline.campaignOf !== undefined;
    return marches ? { ...view, place: null, roomNumber: null, partners: [] } : view;
  }

  async #seat(student: Student): Promise<void> {
    const { log, rooms, presence } = this.#class;
    const { protocols } = this.#deps;
    const { versions } = this;
    const version = presence.versionOf(student) ?? LONG_LETTERS_SINCE;
    if (version >= LONG_LETTERS_SINCE || !isMarching(protocols, log.decided)) return;
    // Only a room that is loaded can say which edition it plays.
    const hasNewerNights = (await rooms.all()).some(({ code }) => versions.playsSecondEdition(code));
    const place = log.decided.students.get(student)?.place;
    if (place === undefined || (version >= MARCH_SINCE && !hasNewerNights)) return;
    if (place !== null) {
      // Move the student only during a night. Between nights, the room switches to missions that they can play.
      const room = await rooms.find(place.room);
      if (room?.playing !== true || canPlayIn(log.decided, place.room, version, versions)) return;
    }
    const { decided } = log;
    // Limit the number of rooms, so that repeated reconnecting can't open them without end.
    const opens =
      compatiblePlace(protocols, decided, version, versions) === null && decided.rooms.length <= decided.students.size;
    const fresh = opens ? (await rooms.open()).code : null;
    log.append({ who: 'seat-older' }, () => decideOldClientSeat(protocols, log.decided, student, fresh, versions));
  }
}
