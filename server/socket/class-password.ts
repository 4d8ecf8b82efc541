/** Who needs the server password to start a class. */
import { timingSafeEqual } from 'node:crypto';
import type { ClassKind } from '#shared/host/class/whole/classes.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { GuessAndOpenLimits } from '../limits/guess-and-open-limits.ts';
import type { SignInSettings } from '../sign-in/settings.ts';
import { storedPassword } from '../store/server-password.ts';
import type { KeyStore } from '../store/stored-key.ts';
import type { Peer } from '../system/client-address.ts';
import { hashToken } from '../system/random-ids.ts';
import { sourceOf, type RequestSource } from '../system/request-source.ts';

interface Settings {
  readonly classPassword: string | null;
  readonly signIn?: SignInSettings | undefined;
  readonly publicUrl: string | null;
  readonly inImage: boolean;
}

interface Sender {
  readonly peer: Peer;
  readonly throttle: GuessAndOpenLimits;
}

/** True unless the operator has said who may start a class. */
export function makesOwnPassword({ classPassword, signIn }: Pick<Settings, 'classPassword' | 'signIn'>): boolean {
  return classPassword === null && signIn?.limitsClasses !== true;
}

/** Whether a real class needs the password that the server has made. */
export function needsOwnPassword(source: RequestSource, { publicUrl, inImage }: Settings): boolean {
  switch (source) {
    case 'loopback':
      return false;
    // Without root, a container engine may pass every client on from the container's own address.
    case 'own-address':
      return inImage;
    case 'private-network':
      return inImage || publicUrl !== null;
    case 'outside':
      return true;
  }
}

export class ClassPassword {
  readonly #settings: Settings;
  readonly #store: KeyStore;

  constructor(settings: Settings, store: KeyStore) {
    this.#settings = settings;
    this.#store = store;
  }

  /** The kind of class that this sender gets. With OIDC_INSTRUCTORS, their account must have been checked already. */
  async admit(sender: Sender, password: string | undefined, isRehearsal: boolean): Promise<ClassKind | Refused> {
    const settings = this.#settings;
    const kind = isRehearsal ? 'rehearsal' : 'real';
    if (settings.classPassword !== null) return (await this.#check(sender, password)) ?? kind;
    if (!makesOwnPassword(settings)) return kind;
    if (isRehearsal) return password !== undefined && (await this.#check(sender, password)) === null ? kind : 'trial';
    if (!needsOwnPassword(sourceOf(sender.peer), settings)) return kind;
    return (await this.#check(sender, password)) ?? kind;
  }

  #check({ throttle }: Sender, password = ''): Promise<Refused | null> {
    const isRight = async (): Promise<boolean> => {
      const secret = this.#settings.classPassword ?? (await storedPassword(this.#store));
      // Copying often adds a space, but an operator's password may also end in one.
      return [password, password.trim()].some((given) => isSame(given, secret));
    };
    return throttle.unlock('', isRight, refused('wrong-password'));
  }
}

/** Compares in constant time. */
function isSame(given: string, secret: string): boolean {
  return timingSafeEqual(Buffer.from(hashToken(given)), Buffer.from(hashToken(secret)));
}
