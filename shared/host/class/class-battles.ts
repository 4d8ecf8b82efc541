/** Runs a step of battles: it seats whoever is waiting, opens rooms as they are needed, and starts each room's next battle. */
import { rulesLearnt } from '../../class/marks/battles-result.ts';
import type { ClassState } from '../../class/whole/types.ts';
import { workIn } from '../../class/evidence/evidence.ts';
import { meetingProtocol } from '../../class/meetings/sittings.ts';
import {
  currentBattle,
  decideNextBattle,
  playsSets,
  seatWaiting,
  settingsOfBattle,
  startsBattles,
  type LiveAttendance,
} from '../../class/meetings/steps/battles.ts';
import { gameKindIn } from '../../class/meetings/agenda/step-traits.ts';
import type { Outline } from '../../engine/game/outline.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import { BOT_TAKEOVER_MS } from '../../engine/room/battle.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { Room } from '../room/room.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassPresence } from './class-presence.ts';
import type { ClassDeps } from './deps.ts';

export class ClassBattles {
  readonly #log: ClassLog;
  readonly #presence: ClassPresence;
  readonly #deps: ClassDeps;
  readonly #openRoom: () => Promise<Room>;
  readonly #inTurn = oneAtATime();

  constructor(log: ClassLog, presence: ClassPresence, deps: ClassDeps, openRoom: () => Promise<Room>) {
    this.#log = log;
    this.#presence = presence;
    this.#deps = deps;
    this.#openRoom = openRoom;
  }

  get isOn(): boolean {
    return gameKindIn(this.#log.decided.plan) === 'battles';
  }

  /** Call it whenever somebody may have come, or lost their seat. It does nothing if nobody waits. */
  seatWaiting(): Promise<void> {
    return this.#inTurn(async () => {
      const fresh: string[] = [];
      const seating = () => seatWaiting(this.#outline, this.#log.decided, this.#attendance, fresh);
      // Limits the rooms, so that students who keep joining and leaving can't open ever more.
      const mayOpen = ({ decided: { rooms, students }, writer }: ClassLog) =>
        !writer.closed && rooms.length + fresh.length < students.size;
      let { events, lacking } = seating();
      // Somebody may arrive while the rooms are opened.
      while (lacking > 0 && mayOpen(this.#log)) {
        for (; lacking > 0 && mayOpen(this.#log); lacking -= 1) fresh.push((await this.#openRoom()).code);
        ({ events, lacking } = seating());
      }
      if (events.length > 0) this.#log.append(null, () => events);
    });
  }

  /** The class seats a room for its next battle first, and the room starts it once that is durable. */
  async follow(room: Room, durable: ClassState): Promise<void> {
    const { code, classControl, countdown } = room;
    const { decided } = this.#log;
    if (!startsBattles(durable, code) || !startsBattles(decided, code) || room.playing) return;
    const after = classControl.session;
    const set = currentBattle(durable, code);
    // A new step doesn't wait for the countdown after an earlier step's game.
    if (set !== undefined && set.earlier + Number(set.after !== after) > 0 && !countdown.isReady) return;
    if (set?.after === after) {
      const settings = settingsOfBattle(this.#outline, durable, set.earlier);
      return classControl.beginBattle(settings, set, playsSets(durable), learntIn(decided, code));
    }
    const events = decideNextBattle(this.#outline, decided, { room: code, after }, this.#attendance);
    if (events.length > 0) this.#log.append(null, () => events);
  }

  get #outline(): Outline {
    return meetingProtocol(this.#deps.protocols, this.#log.decided).outline;
  }

  readonly #attendance: LiveAttendance = {
    whereabouts: (student) => this.#presence.whereabouts(student).is,
    isAround: (student) => this.#presence.wasJustHere(student),
    isPlaying: (student, room) => {
      const token = this.#log.decided.students.get(student)?.token ?? '';
      const isAway = this.#presence.whereabouts(student).awayFor * 1000 >= BOT_TAKEOVER_MS.absent;
      return !isAway && this.#deps.rooms.running(room)?.classControl.covers(token) !== true;
    },
    mayTake: (student, { room, seat }) => {
      const token = this.#log.decided.students.get(student)?.token ?? '';
      return seat === null || this.#deps.rooms.running(room)?.classControl.mayTake(token, seat) !== false;
    },
  };
}

/** The rules that each of a room's students has learnt, by their token. Null unless the sitting tracks that. */
function learntIn(state: ClassState, room: string): ReadonlyMap<string, readonly RuleId[]> | null {
  if (!state.tracksRules) return null;
  const work = workIn(state.portfolio, { meeting: state.meeting });
  const students = [...state.students].filter(([, { place }]) => place?.room === room);
  return new Map(students.map(([student, { token }]) => [token, rulesLearnt(work.get(student)?.evidence ?? [])]));
}
