/** This browser's credentials for rooms and classes. Their tokens are stored, so they survive a reload. */
import { forget, keysUnder, recall, remember, tabStorage } from '../browser/storage.ts';

export interface Credential {
  readonly code: string;
  readonly token: string;
}

/** Splits a code in half, for reading aloud: K7Q 4MX. */
export function formatCode(code: string): string {
  const half = Math.ceil(code.length / 2);
  return `${code.slice(0, half)} ${code.slice(half)}`;
}

/** A credential, and the name used to join from this browser. The member may have been renamed since. */
export interface NamedCredential extends Credential {
  readonly name: string | null;
  /** Somebody else has this name too, so typing it doesn't show whose credential this is. */
  readonly namesake: boolean;
}

export interface CredentialStore {
  readonly recall: (code: string) => Credential | null;
  /** All of this browser's credentials for the code. The last one to join comes last. */
  readonly all: (code: string) => readonly NamedCredential[];
  /** Stores the credential as this tab's, and as the one for new tabs. Other people in this browser keep theirs. */
  readonly remember: (credential: Credential, name?: string, namesake?: boolean) => void;
  /** Like `remember`, for a stored credential that may be somebody else's. */
  readonly resume: (credential: NamedCredential) => void;
  /** Whether this tab took its credential from the browser, and the user has not yet confirmed it. */
  readonly isResumed: (code: string) => boolean;
  readonly confirm: (code: string) => void;
  /** Leaves this tab without a credential, so that somebody else can join. The credential stays in the browser. */
  readonly release: (code: string) => void;
  readonly forget: (code: string) => void;
  readonly drop: (credential: Credential) => void;
  /** Drops this tab's credentials that the browser no longer has. True if there were any. */
  readonly dropDeleted: () => boolean;
}

/** Stands in for the token of a tab that has released its credential. */
const RELEASED = '-';

/** A browser has one credential list per code. A new tab uses the last entry, and a tab remembers the one it chose. */
export function credentialsIn(kind: 'room' | 'class'): CredentialStore {
  /** This page's tokens, by code. If storage is unavailable, they last until the page is closed. */
  const held = new Map<string, string>();
  const resumed = new Set<string>();
  const keyOf = (code: string): string => `${kind}/${code}`;
  const stored = (code: string): readonly NamedCredential[] => readCredentials(code, recall(keyOf(code)) ?? '');
  const hold = (code: string, token: string): void => {
    held.set(code, token);
    resumed.delete(code);
    tabStorage.remember(keyOf(code), token);
  };
  const ownToken = (code: string): string | null => {
    if (!held.has(code)) {
      const chosen = tabStorage.recall(keyOf(code));
      const candidates = stored(code);
      const token = chosen ?? candidates.at(-1)?.token;
      if (token !== undefined) held.set(code, token);
      if (chosen === null || candidates.length > 1 || !isReload()) resumed.add(code);
    }
    const token = held.get(code) ?? RELEASED;
    return token === RELEASED ? null : token;
  };
  const keep = (own: NamedCredential): void => {
    const { code, token } = own;
    remember(keyOf(code), writeCredentials([...stored(code).filter((other) => other.token !== token), own]));
    hold(code, token);
  };
  const drop = ({ code, token }: Credential): void => {
    const others = stored(code).filter((other) => other.token !== token);
    if (ownToken(code) === token) {
      held.delete(code);
      tabStorage.forget(keyOf(code));
    }
    if (others.length === 0) forget(keyOf(code));
    else remember(keyOf(code), writeCredentials(others));
  };
  return {
    recall: (code) => {
      const token = ownToken(code);
      return token === null ? null : { code, token };
    },
    all: stored,
    remember: ({ code, token }, name, namesake = false) => {
      keep({ code, token, name: name ?? null, namesake });
    },
    resume: (credential) => {
      keep(credential);
      resumed.add(credential.code);
    },
    isResumed: (code) => resumed.has(code),
    confirm: (code) => {
      hold(code, ownToken(code) ?? RELEASED);
    },
    release: (code) => {
      hold(code, RELEASED);
    },
    forget: (code) => {
      const token = ownToken(code);
      if (token !== null) drop({ code, token });
    },
    drop,
    dropDeleted: () => {
      const codes = [...held.keys(), ...keysUnder(keyOf('')).map((key) => key.slice(keyOf('').length))];
      const deleted = codes.filter((code) => {
        const token = held.get(code) ?? tabStorage.recall(keyOf(code)) ?? RELEASED;
        return token !== RELEASED && !stored(code).some((credential) => credential.token === token);
      });
      for (const code of deleted) {
        held.delete(code);
        tabStorage.forget(keyOf(code));
        // Otherwise this tab would continue as somebody else who has used the browser.
        if (stored(code).length > 0) hold(code, RELEASED);
      }
      return deleted.length > 0;
    },
  };
}

function isReload(): boolean {
  return performance.getEntriesByType('navigation').some((entry) => 'type' in entry && entry.type === 'reload');
}

/** Entries are separated by spaces. Each is a token, optionally followed by `/` and a name, and by `/namesake`. */
function readCredentials(code: string, text: string): readonly NamedCredential[] {
  return text
    .split(' ')
    .filter((entry) => entry !== '')
    .map((entry) => {
      const [token = '', name, namesake] = entry.split('/');
      return {
        code,
        token,
        name: name === undefined ? null : decodeURIComponent(name),
        namesake: namesake !== undefined,
      };
    });
}

function writeCredentials(candidates: readonly NamedCredential[]): string {
  const written = ({ token, name, namesake }: NamedCredential): string =>
    name === null ? token : `${token}/${encodeURIComponent(name)}${namesake ? '/namesake' : ''}`;
  return candidates.map(written).join(' ');
}

export const roomCredentials = credentialsIn('room');
export const {
  recall: recallRoomCredential,
  remember: rememberRoomCredential,
  forget: forgetRoomCredential,
} = roomCredentials;

/** What a solo game calls a player without a name, in each language. Earlier releases stored it as the name. */
const STAND_INS: ReadonlySet<string> = new Set(['Player', '玩家']);

export function recallName(): string {
  const name = recall('name') ?? '';
  return STAND_INS.has(name) ? '' : name;
}

export function rememberName(name: string): void {
  if (!STAND_INS.has(name)) remember('name', name.normalize());
}
