/** Adds and ends the tokens of a class's owner. Every token and passphrase here is a hash. */
import { OWNER } from '../../class/people/team.ts';
import { teacherByToken } from '../../class/people/students.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Store } from '../base/store.ts';
import type { ClassLog } from './class-log.ts';
import { accountTiesIn, type AccountTie } from './team-accounts.ts';

export class OwnerTokens {
  readonly #log: ClassLog;
  readonly #store: Store;

  constructor(log: ClassLog, store: Store) {
    this.#log = log;
    this.#store = store;
  }

  /** Lets in a device that has entered `passphrase`. Checking it takes a while, so it may have been changed since. */
  async admit(link: string, passphrase: string): Promise<Refused | null> {
    if (passphrase !== this.#log.decided.passphrase) return refused('wrong-passphrase');
    return this.#log.record({ type: 'add-link', link });
  }

  /** Signs out every other device that an earlier passphrase let in. */
  async changePassphrase(sender: string, passphrase: string): Promise<Refused | null> {
    const ties = await accountTiesIn(this.#store, this.#log.code);
    if (!this.#owns(sender)) return refused('bad-token');
    const signedOut = this.#fromPassphrase(ties).filter((link) => link !== sender);
    return this.#log.record({ type: 'change-passphrase', passphrase, sender, signedOut });
  }

  /** It takes a callback, so that the sender is answered before being signed out with the old link. */
  async replaceLink(sender: string, link: string, answer: (refusal: Refused | null) => void): Promise<void> {
    const ties = await accountTiesIn(this.#store, this.#log.code);
    if (!this.#owns(sender)) return answer(refused('bad-token'));
    const isFromPassphrase = this.#fromPassphrase(ties).includes(sender);
    this.#log.runInternal({ type: 'relink', link, ...(!isFromPassphrase && { withoutPassphrase: true }) }, answer);
  }

  /** Ends a token that the passphrase added. Any other token is a link or an account's, which its holder will use again. */
  async revoke(link: string): Promise<Refused | null> {
    if (!this.#owns(link)) return null;
    const ties = await accountTiesIn(this.#store, this.#log.code);
    const isAdded = link !== this.#log.decided.link && this.#fromPassphrase(ties).includes(link);
    return isAdded ? this.#log.record({ type: 'remove-link', link }) : null;
  }

  #owns(token: string): boolean {
    return teacherByToken(this.#log.decided, token) === OWNER;
  }

  /** The log adds a campus account's token just like a passphrase's, so only the ties tell them apart. */
  #fromPassphrase(ties: readonly AccountTie[]): readonly string[] {
    const { link, linkFromPassphrase, addedLinks = [] } = this.#log.decided;
    const tokens = linkFromPassphrase ? [link, ...addedLinks] : addedLinks;
    return tokens.filter((token) => !ties.some((tie) => tie.link === token));
  }
}
