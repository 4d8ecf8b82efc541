/** What campus sign-in stores in this browser. For a student, that is only the sign-out URL. */
import type { AccountClass } from '#shared/wire/wire.ts';
import { HAS_SIGN_IN } from '../platform/browser/base.ts';
import { forget, recall, remember, tabStorage } from '../platform/browser/storage.ts';
import type { Credential } from '../platform/net/credentials.ts';

export interface CampusAccount {
  readonly label: string;
  /** The proof of sign-in. It expires after an hour, but the class tokens don't. */
  readonly proof: string;
  readonly classes: readonly AccountClass[];
  /** The classes that were started here with this account. Signing in brings them back, so signing out deletes their tokens. */
  readonly started: readonly Credential[];
}

export function recallAccount(): CampusAccount | null {
  try {
    return JSON.parse(recall('account') ?? 'null') as CampusAccount | null;
  } catch {
    return null;
  }
}

export function rememberAccount(account: CampusAccount | null): void {
  if (account === null) forget('account');
  else remember('account', JSON.stringify(account));
}

const SIGN_OUT = 'campus-sign-out';

/** `signOut`: the provider's page that ends this person's session. */
export function noteSignedIn(signOut: string | undefined): void {
  forget('sign-in-afresh');
  tabStorage.forget(SIGN_OUT);
  if (signOut === undefined) forget(SIGN_OUT);
  else remember(SIGN_OUT, signOut);
}

/**
 * Makes the next sign-in ask for credentials, because the provider still has the previous user's session. The sign-out
 * URL contains that user's ID token, so it moves to this tab's storage.
 */
export function requireFreshSignIn(signOut = recall(SIGN_OUT)): void {
  if (HAS_SIGN_IN) remember('sign-in-afresh', 'on');
  if (signOut !== null) tabStorage.remember(SIGN_OUT, signOut);
  forget(SIGN_OUT);
}

export const needsFreshSignIn = (): boolean => recall('sign-in-afresh') !== null;

export const campusSignOutUrl = (): string | null => tabStorage.recall(SIGN_OUT);

let mustTie = true;

/** Lets the next class start without being tied to the account. The proof has expired, and the provider may be down. */
export function allowUntiedClass(): void {
  mustTie = false;
}

export function accountProofFields(): { readonly proof?: string; readonly mustTie?: boolean } {
  const account = HAS_SIGN_IN ? recallAccount() : null;
  return account === null ? {} : { proof: account.proof, mustTie };
}

export function noteClassStarted({ code, token, tied }: Credential & { readonly tied?: boolean }): void {
  mustTie = true;
  const account = recallAccount();
  if (tied && account !== null) rememberAccount({ ...account, started: [...account.started, { code, token }] });
}

/** Whether this browser knows that signing in brings the class back. */
export function isTiedHere({ code }: Credential): boolean {
  const { classes = [], started = [] } = recallAccount() ?? {};
  return [...classes, ...started].some((one) => one.code === code);
}

/** Removes a class from the stored account, because the class is gone or its link was replaced. */
export function removeAccountClass(code: string): void {
  const account = recallAccount();
  if (account === null) return;
  const isOther = (one: Credential): boolean => one.code !== code;
  rememberAccount({ ...account, classes: account.classes.filter(isOther), started: account.started.filter(isOther) });
}
