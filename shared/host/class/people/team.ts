/** The teaching team of a running class: who is in it, and the owner's changes to it. */
import type { PeopleState } from '#shared/class/people/types.ts';
import { MAX_COLLEAGUES, OWNER, type Colleague, type Teacher } from '#shared/class/people/team.ts';
import type { TeacherId } from '#shared/class/base/people.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { sameName, tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { Room } from '../../room/room.ts';
import type { PersonalData } from './personal-data.ts';
import type { ClassPresence, ClassViewer } from '../base/presence.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { PeopleLog } from './types.ts';

type TeamCommand = Requests['team']['command'];

export class Team {
  readonly #log: PeopleLog;
  readonly #personalData: PersonalData;
  readonly #presence: ClassPresence;
  readonly #deps: ClassDeps;
  readonly #inTurn = oneAtATime();

  constructor(log: PeopleLog, personalData: PersonalData, presence: ClassPresence, deps: ClassDeps) {
    this.#log = log;
    this.#personalData = personalData;
    this.#presence = presence;
    this.#deps = deps;
  }

  /** Null once their link is revoked. */
  find(id: TeacherId | undefined): Teacher | null {
    return id === OWNER.id ? OWNER : (this.#log.state.team?.find((one) => one.id === id && !one.revoked) ?? null);
  }

  /** Closes the class and its rooms to those whose access has just been withdrawn. */
  follow(before: PeopleState): void {
    const { state } = this.#log;
    const isSameOwner = state.ownerTokenHash === before.ownerTokenHash && state.addedLinks === before.addedLinks;
    if (isSameOwner && state.team === undefined) return;
    if (!isSameOwner || state.team !== before.team) {
      const isSignedOut = ({ teacher, token }: ClassViewer): boolean =>
        teacher !== undefined && teacherByToken(state, token) === null;
      this.#presence.dismiss('removed', isSignedOut);
    }
    for (const { presence } of this.#rooms) presence.dismiss('removed', ({ deputy }) => deputy?.isValid() === false);
    if (state.ownerTokenHash !== before.ownerTokenHash) this.renewPasses();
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
      const isTaken =
        (teacherByToken(decided, link)?.id ?? this.#personalData.signedInWith(link)?.record.id ?? id) !== id;
      if ('token' in command && isTaken) return refused('bad-request', { request: 'team', at: 'command.token' });
      const name = 'name' in command ? tidyName(command.name) : this.#personalData.of(id);
      if ('name' in command) {
        if (name === null) return refused('bad-name');
        if (others.some((one) => sameName(this.#personalData.of(one.id) ?? '', name)))
          return refused('colleague-exists', { name });
      }
      const refusal = await this.#log.record({ type: 'colleague-set', colleague });
      if (refusal === null) await this.#personalData.set(id, command.type === 'forget' ? null : name);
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
