/** The teaching team of a running class: whose token is whose, what each member sees, and the owner's changes to it. */
import type { ClassState } from '../../class/whole/types.ts';
import {
  hasRole,
  MAX_COLLEAGUES,
  OWNER,
  type Colleague,
  type Teacher,
  type TeacherId,
} from '../../class/people/team.ts';
import { findClassGame } from '../../class/meetings/rooms/games.ts';
import { studentByToken, teacherByToken } from '../../class/people/students.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';
import { sameName, tidyName } from '../../engine/room/names.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Requests } from '../../wire/schemas.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import type { RoomAccess } from '../room/room-view.ts';
import type { Room } from '../room/room.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassNames } from './class-names.ts';
import type { ClassPresence, ClassViewer } from './class-presence.ts';
import type { ClassDeps } from './deps.ts';
import { isMeetingOn, sittingOf, sittingsAttended } from '../../class/meetings/sittings.ts';
import type { Sitting } from '../../class/base/sections.ts';
import { debriefMoments } from '../../class/meetings/discussion/debrief.ts';

type TeamCommand = Requests['team']['command'];

export class Team {
  readonly #log: ClassLog;
  readonly #names: ClassNames;
  readonly #presence: ClassPresence;
  readonly #deps: ClassDeps;
  readonly #inTurn = oneAtATime();

  constructor(log: ClassLog, names: ClassNames, presence: ClassPresence, deps: ClassDeps) {
    this.#log = log;
    this.#names = names;
    this.#presence = presence;
    this.#deps = deps;
  }

  /** Null once their link is revoked. */
  find(id: TeacherId | undefined): Teacher | null {
    return id === OWNER.id ? OWNER : (this.#log.state.team?.find((one) => one.id === id && !one.revoked) ?? null);
  }

  /** `student` is a pseudonym or a record's id. One with no roster entry or section is visible to the sections they attended. */
  sees({ sections }: Teacher, student: string): boolean {
    if (sections === null) return true;
    const section = this.#names.sectionOf(student);
    const record = this.#names.recordOf(student);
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
    const { link: key } = this.#log.state;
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

  /** Closes the class and its rooms to those whose access has just been withdrawn. */
  follow(before: ClassState): void {
    const { state } = this.#log;
    const isSameOwner = state.link === before.link && state.addedLinks === before.addedLinks;
    if (isSameOwner && state.team === undefined) return;
    if (!isSameOwner || state.team !== before.team) {
      const isSignedOut = ({ teacher, token }: ClassViewer): boolean =>
        teacher !== undefined && teacherByToken(state, token) === null;
      this.#presence.dismiss('removed', isSignedOut);
    }
    for (const { presence } of this.#rooms) presence.dismiss('removed', ({ deputy }) => deputy?.isValid() === false);
    if (state.link !== before.link) this.renewPasses();
  }

  /** Makes deputies enter their rooms again, because a pass expires when the owner's link changes or the class is reloaded. */
  renewPasses(): void {
    for (const { presence } of this.#rooms) presence.dismiss('moved', ({ deputy }) => deputy !== undefined);
  }

  get #rooms(): readonly Room[] {
    return this.#deps.rooms.ofClass(this.#log.code);
  }

  /** A command that is sent twice has one effect. */
  run(command: TeamCommand): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const colleague = this.#after(command);
      if ('ok' in colleague) return colleague;
      const { id, link } = colleague;
      const { decided } = this.#log;
      const others = decided.team?.filter((one) => one.id !== id) ?? [];
      const isTaken = (teacherByToken(decided, link)?.id ?? studentByToken(decided, link) ?? id) !== id;
      if ('token' in command && isTaken) return refused('bad-request', { request: 'team', at: 'command.token' });
      const name = 'name' in command ? tidyName(command.name) : this.#names.of(id);
      if ('name' in command) {
        if (name === null) return refused('bad-name');
        if (others.some((one) => sameName(this.#names.of(one.id) ?? '', name)))
          return refused('colleague-exists', { name });
      }
      const refusal = await this.#log.record({ type: 'colleague-set', colleague });
      if (refusal === null) await this.#names.set(id, command.type === 'forget' ? null : name);
      return refusal;
    });
  }

  #after(command: TeamCommand): Colleague | Refused {
    const { team = [] } = this.#log.decided;
    const { tokenHash } = this.#deps.ids;
    if (command.type === 'invite') {
      const { role, sections } = command;
      const link = tokenHash(command.token);
      const known = team.find((one) => one.link === link);
      if (known === undefined && team.length >= MAX_COLLEAGUES) return refused('team-full', { most: MAX_COLLEAGUES });
      return known ?? { id: `t${team.length + 1}`, role, sections, link, revoked: false };
    }
    const current = team.find(({ id }) => id === command.colleague);
    if (current === undefined) return refused('unknown-member');
    switch (command.type) {
      case 'change':
        return { ...current, role: command.role, sections: command.sections };
      case 'relink': {
        const link = tokenHash(command.token);
        return { ...current, link, revoked: false, ...(link !== current.link && { addedLinks: undefined }) };
      }
      case 'revoke':
      case 'forget':
        return { ...current, revoked: true, addedLinks: undefined };
    }
  }
}
