/**
 * Ties campus accounts to members of the teaching team (ADR 56). A tie is an extra token of that member, which the log
 * revokes with their link. The rows here only point to that token, so a row without its token has no effect.
 */
import { hasRole, OWNER, type Teacher } from '#shared/class/people/team.ts';
import type { TeacherId } from '#shared/class/base/people.ts';
import type { PeopleState } from '#shared/class/people/types.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { Store } from '../../base/store.ts';
import { personStream, teamAccountsStream } from '../../base/stream-names.ts';
import type { PeopleLog } from './types.ts';

export interface AccountTie {
  readonly person: string;
  readonly label: string;
  /** The token is derived from this and the account, so the store doesn't hold it. An LMS account has none: each of its browsers gets a random token. */
  readonly salt?: string;
  /** The hash of the token. */
  readonly link: string;
}

export class TeamAccounts {
  readonly #log: PeopleLog;
  readonly #store: Store;
  /** Serialises the writes. A row is written before its token, and must not be pruned as stale in between. */
  readonly #inTurn = oneAtATime();

  constructor(log: PeopleLog, store: Store) {
    this.#log = log;
    this.#store = store;
  }

  async ties(): Promise<readonly (AccountTie & { readonly teacher: Teacher })[]> {
    return (await accountTiesIn(this.#store, this.#log.code)).flatMap((tie) => {
      const teacher = teacherByToken(this.#log.state, tie.link);
      return teacher === null ? [] : [{ ...tie, teacher }];
    });
  }

  /** The account's tie to the member with the highest role. */
  async bestTieOf(person: string): Promise<(AccountTie & { readonly teacher: Teacher }) | undefined> {
    const ties = (await this.ties()).filter((tie) => tie.person === person);
    return ties.find(({ teacher }) => ties.every((other) => hasRole(teacher, other.teacher.role)));
  }

  /** Has no effect if this campus account is tied to this member already. `seen`: a state in which the sender was that member. */
  tie(id: TeacherId, tie: AccountTie, seen: PeopleState): Promise<Refused | null> {
    const { code } = this.#log;
    return this.#inTurn(async () => {
      const isTied = (await this.ties()).some(({ teacher, person }) => teacher.id === id && person === tie.person);
      if (isTied && tie.salt !== undefined) return null;
      await this.#store.setName(teamAccountsStream(code), tie.link, JSON.stringify(tie));
      await this.#store.setName(personStream(tie.person), code, code);
      // If the member's link was revoked meanwhile, the new token must not give them access.
      const { decided } = this.#log;
      if (linkOf(decided, id) !== linkOf(seen, id)) return refused('bad-token');
      const colleague = decided.team?.find((one) => one.id === id);
      if (colleague === undefined) return this.#log.record({ type: 'add-link', link: tie.link });
      const addedLinks = [...(colleague.addedLinks ?? []), tie.link];
      return this.#log.record({ type: 'colleague-set', colleague: { ...colleague, addedLinks } });
    });
  }

  /** Ends the token that a launch from an LMS gave one browser. The account stays tied, because its first tie's token is nobody's. */
  revokeLaunch(link: string): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const { teacher, salt } = (await this.ties()).find((tie) => tie.link === link) ?? {};
      if (teacher === undefined || salt !== undefined) return null;
      const colleague = this.#log.decided.team?.find(({ id }) => id === teacher.id);
      if (colleague === undefined) return this.#log.record({ type: 'remove-link', link });
      const addedLinks = colleague.addedLinks?.filter((one) => one !== link);
      return this.#log.record({ type: 'colleague-set', colleague: { ...colleague, addedLinks } });
    });
  }

  /** Deletes the rows whose tokens are gone. Call it only after a write, which shows that this copy of the class is current. */
  prune(): Promise<void> {
    const isLive = ({ link }: AccountTie): boolean => teacherByToken(this.#log.decided, link) !== null;
    return this.#inTurn(() => removeAccountTies(this.#store, this.#log.code, isLive));
  }
}

function linkOf({ ownerTokenHash, team }: PeopleState, id: TeacherId): string | undefined {
  return id === OWNER.id ? ownerTokenHash : team?.find((one) => one.id === id && !one.revoked)?.link;
}

export async function accountTiesIn(store: Store, code: string): Promise<readonly AccountTie[]> {
  return [...(await store.names(teamAccountsStream(code))).values()].map((text) => JSON.parse(text) as AccountTie);
}

export async function removeAccountTies(
  store: Store,
  code: string,
  isKept: (tie: AccountTie) => boolean,
): Promise<void> {
  const ties = await accountTiesIn(store, code);
  const kept = ties.filter(isKept);
  for (const { person, link } of ties.filter((tie) => !kept.includes(tie))) {
    if (!kept.some((tie) => tie.person === person)) await store.forgetName(personStream(person), code);
    await store.forgetName(teamAccountsStream(code), link);
  }
}

/** The codes of the classes whose teaching team may include this campus account. */
export async function classCodesOfAccount(store: Store, person: string): Promise<readonly string[]> {
  return [...(await store.names(personStream(person))).keys()];
}
