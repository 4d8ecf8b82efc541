/** Which stored entries make up this browser's keyring, and how they are put back. keyring-cookie.ts saves and fetches it. */
import { fitsInCookie, type Keyring } from '#shared/wire/keyring.ts';
import { forget, keysUnder, recall, remember } from '../platform/browser/storage.ts';
import { recallAccount } from './campus-account.ts';
import type { Credential } from '../platform/net/credentials.ts';

const KEYRING_KEY =
  /^((class|class-launch|link|desk|desk-launch|desk-next|desk-saved|desk-note)\/\w+|desks|recent|account)$/;
/** These entries are lists, separated by spaces. */
const LIST_KEY = /^(class\/\w+|desks)$/;

/** A shared computer may hold a whole class's tokens, which would crowd out all else. */
const STUDENTS_PER_CLASS = 3;
const ACCOUNT_CLASSES = 12;
const HOUR_MS = 60 * 60 * 1000;
/** Enough of a token to tell it from this browser's others. */
const PREFIX_LENGTH = 6;

export const affectsKeyring = (key: string): boolean => KEYRING_KEY.test(key) || key.startsWith('revoked/');

/** Leaves a token out of the keyring. It stays in storage, so that the page can say what has happened to it. */
export function noteRevoked({ code, token }: Credential): void {
  remember(`revoked/${code}`, token.slice(0, PREFIX_LENGTH));
}

/** A revoked token can work again, as after the server's backup has been restored. */
export function noteAccepted(credential: Credential): void {
  if (isRevoked(credential)) forget(`revoked/${credential.code}`);
}

const isRevoked = ({ code, token }: Credential): boolean => recall(`revoked/${code}`) === token.slice(0, PREFIX_LENGTH);
const listIn = (text: string | null): readonly string[] => text?.match(/\S+/g) ?? [];
const codesUnder = (prefix: string): readonly string[] =>
  keysUnder(prefix)
    .map((key) => key.slice(prefix.length))
    .toSorted();

/** As much as fits in a cookie: first the tokens, those of the latest classes first, and then what only describes them. */
export function currentKeyring(): Keyring {
  const visits = listIn(recall('recent')).map((visit) => visit.split('/'));
  const listed = listIn(recall('desks')).filter(isTaught);
  const visited = visits.map(([, code = '']) => code);
  const codes = [...new Set([...visited, ...listed, ...codesUnder('class/'), ...codesUnder('desk/')])];
  const tokens = fill(
    listEntry('desks', listed),
    codes.flatMap((code) => [
      isTaught(code) ? stored(`desk/${code}`, `desk-next/${code}`, `desk-launch/${code}`) : {},
      studentsIn(code),
    ]),
  );
  // Rounding the times saves a request whenever a student changes rooms.
  const recent = visits
    .filter(([kind, code]) => `${kind}/${code}` in tokens)
    .map(([kind, code, at]) => `${kind}/${code}/${Number(at) - (Number(at) % HOUR_MS)}`);
  return fill(tokens, [
    accountEntry(),
    listEntry('recent', recent),
    ...codes.filter(isTaught).map((code) => stored(`desk-note/${code}`, `desk-saved/${code}`)),
  ]);
}

/** Rehearsals and demos have a token too, but aren't worth the space. */
function isTaught(code: string): boolean {
  const token = recall(`desk/${code}`);
  const isReal = recall(`rehearsal/${code}`) === null && recall(`demo/${code}`) === null;
  return token !== null && isReal && !isRevoked({ code, token });
}

function fill(start: Keyring, parts: readonly Keyring[]): Keyring {
  return parts.reduce((keyring, part) => {
    const larger = { ...keyring, ...part };
    return fitsInCookie(larger) ? larger : keyring;
  }, start);
}

function stored(...keys: readonly string[]): Keyring {
  return Object.fromEntries(keys.flatMap((key) => (recall(key) === null ? [] : [[key, recall(key) ?? '']])));
}

function listEntry(key: string, items: readonly string[]): Keyring {
  return items.length === 0 ? {} : { [key]: items.join(' ') };
}

/** Each item of a class's list begins with its token, and the last student to join comes last. */
function studentsIn(code: string): Keyring {
  const students = listIn(recall(`class/${code}`))
    .filter((token) => !isRevoked({ code, token }))
    .slice(-STUDENTS_PER_CLASS);
  const hasVouched = students.some((item) => item.split('/')[0] === recall(`link/${code}`));
  return {
    ...listEntry(`class/${code}`, students),
    ...(hasVouched && stored(`link/${code}`, `class-launch/${code}`)),
  };
}

/** The proof of sign-in is left out, because it is long and lasts only an hour. */
function accountEntry(): Keyring {
  const account = recallAccount();
  if (account === null) return {};
  const classes = account.classes.filter((one) => !isRevoked(one)).slice(0, ACCOUNT_CLASSES);
  const started = account.started.filter((one) => !isRevoked(one));
  return { account: JSON.stringify({ ...account, proof: '', classes, started }) };
}

/** Whatever has been stored since the browser lost these entries is newer, and stays. */
export function storeKeyring(keyring: Keyring): void {
  for (const [key, value] of Object.entries(keyring)) {
    if (LIST_KEY.test(key)) remember(key, [...new Set([...listIn(value), ...listIn(recall(key))])].join(' '));
    else if (KEYRING_KEY.test(key) && recall(key) === null) remember(key, value);
  }
}
