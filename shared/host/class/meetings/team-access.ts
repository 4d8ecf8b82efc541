/** Which students, games and rooms each member of the teaching team may see, and which sittings they may run. */
import { hasRole, type Teacher } from '#shared/class/people/team.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { RoomAccess } from '../../room/room-view.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassDeps } from '../base/deps.ts';
import { isMeetingOn, sittingOf, sittingsAttended } from '#shared/class/meetings/sittings.ts';
import type { Sitting } from '#shared/class/base/sections.ts';
import { debriefMoments } from '#shared/class/meetings/discussion/debrief.ts';
import type { MeetingsLog } from './types.ts';

export class TeamAccess {
  readonly #log: MeetingsLog;
  readonly #personalData: PersonalData;
  readonly #deps: ClassDeps;

  constructor(log: MeetingsLog, personalData: PersonalData, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#deps = deps;
  }

  /** `student` is a pseudonym or a record's id. One with no roster entry or section is visible to the sections they attended. */
  sees({ sections }: Teacher, student: string): boolean {
    if (sections === null) return true;
    const section = this.#personalData.sectionOf(student);
    const record = this.#personalData.recordOf(student);
    if (section !== null || record?.listed !== null) return sections.includes(section ?? '');
    return record.pseudonyms
      .flatMap((who) => sittingsAttended(this.#log.state, who))
      .some((sitting) => sections.includes(sitting.section ?? ''));
  }

  /** Whoever runs a debrief may see its games too. */
  seesGame(teacher: Teacher, session: string): boolean {
    if (teacher.sections === null) return true;
    const { state } = this.#log;
    const isDebriefed = this.runsMeeting(teacher) && debriefMoments(state).some((one) => one.session === session);
    return isDebriefed || this.seesGamesIn(teacher, findClassGame(state, splitInstanceId(session).game)?.room ?? '');
  }

  /** A game's record has no names, so a teacher may see it if they host its room, or one of their students was in it. */
  seesGamesIn(teacher: Teacher, room: string): boolean {
    if (teacher.sections === null || this.#hosts(teacher, room)) return true;
    return [...(this.#log.state.members.get(room)?.values() ?? [])].some((student) => this.sees(teacher, student));
  }

  runsMeeting({ sections }: Teacher): boolean {
    return sections === null || sections.includes(sittingOf(this.#log.state).section ?? '');
  }

  /** An assistant may start their own section's sitting, unless that would cut another one short. */
  checkHold(teacher: Teacher, { section }: Sitting): Refused | null {
    if (teacher.sections?.includes(section ?? '') === false) return refused('other-section');
    const isFree = this.runsMeeting(teacher) || !isMeetingOn(this.#log.state, this.#deps.wallTime());
    return isFree ? null : refused('still-meeting');
  }

  /** Rooms know only the owner's main link, so every other token of the team is mapped to that. */
  passFor(room: string, tokenHash: string): RoomAccess {
    const host = (): Teacher | null => {
      const teacher = teacherByToken(this.#log.state, tokenHash);
      return teacher !== null && this.#hosts(teacher, room) ? teacher : null;
    };
    const { ownerTokenHash: key } = this.#log.state;
    if (host() === null) return { key: tokenHash };
    if (tokenHash === key) return { key };
    const seesName = (member: string): boolean => {
      const teacher = host();
      return teacher !== null && this.sees(teacher, this.#log.decided.members.get(room)?.get(member) ?? '');
    };
    return { key, deputy: { isValid: () => host() !== null && !this.#log.writer.closed, seesName } };
  }

  /** Assistants may not host a homework attempt, because a host could end it and so change its mark. */
  #hosts(teacher: Teacher, room: string): boolean {
    return hasRole(teacher, 'co-instructor') || (this.#log.state.rooms.includes(room) && this.runsMeeting(teacher));
  }
}
