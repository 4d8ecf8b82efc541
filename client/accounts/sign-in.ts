/** Campus sign-in: redirects to the identity provider, and completes the sign-in when this tab returns. */
import { forgetClassNote } from './class-notes.ts';
import { refused } from '#shared/wire/refusal.ts';
import { askToPersist, forget, tabStorage } from '../platform/browser/storage.ts';
import {
  requireFreshSignIn,
  needsFreshSignIn,
  noteSignedIn,
  recallAccount,
  rememberAccount,
} from './campus-account.ts';
import type { Credential } from '../platform/net/credentials.ts';
import { dropOwnClass, recallOwnClass } from './instructor-credentials.ts';
import { askOnce } from '../platform/net/ask-once.ts';
import { openSocket } from '../platform/net/open-socket.ts';
import { forgetVisit } from './recent-visits.ts';
import { withRetry, type Failure } from '../platform/net/retry-when-busy.ts';
import { signIn, type SignInOutcome, type SignInWish } from './student-requests.ts';

/** Why somebody signs in: to enter a class as a student, to tie it to their account, or to teach. */
export type SignInPurpose =
  | { readonly kind: 'study'; readonly code: string }
  | ({ readonly kind: 'tie' } & Credential)
  | { readonly kind: 'teach' };

/** A sign-in under way. Only the tab that began it has this, so nobody can plant their own sign-in with a link. */
export interface PendingSignIn {
  readonly purpose: SignInPurpose;
  readonly to: string;
  readonly flow: string;
  /** The provider's response, kept until the server has answered it. */
  readonly response?: string;
  readonly signedIn?: { readonly proof: string; readonly label: string };
  /** True while the student's account waits for the instructor to match it. */
  readonly waits?: true;
}

const KEY = 'sign-in';
const keep = (visit: PendingSignIn): boolean => tabStorage.remember(KEY, JSON.stringify(visit));
export const recallVisit = (): PendingSignIn | null =>
  JSON.parse(tabStorage.recall(KEY) ?? 'null') as PendingSignIn | null;
export const endVisit = (): void => tabStorage.forget(KEY);

/** Redirects to the provider, or returns the server's refusal. */
export async function beginSignIn(
  purpose: SignInPurpose,
  to = location.href.replace(/#.*/s, ''),
): Promise<Failure | null> {
  // A class must not be tied to whoever has left a session open on this computer.
  const fresh = purpose.kind === 'tie' || needsFreshSignIn();
  const reply = await askOnce(({ request }) => request('beginSignIn', { to, fresh }));
  if (!reply.ok) return reply;
  keep({ purpose, to, flow: reply.flow });
  location.assign(reply.url);
  return null;
}

/** Takes the provider's response out of the address bar and the history. */
export function takeSignInResponse(): void {
  const visit = recallVisit();
  const response = location.search;
  if (response === '') return;
  history.replaceState(history.state, '', location.pathname);
  if (visit !== null) keep({ purpose: visit.purpose, to: visit.to, flow: visit.flow, response });
}

/** Advances the sign-in as far as possible. After a reload or a lost connection, it resumes where it stopped. */
export async function continueSignIn(answer: Pick<SignInWish, 'mine'> = {}): Promise<SignInOutcome> {
  const visit = recallVisit();
  if (visit === null) return refused('sign-in-expired');
  const { purpose, flow, response, signedIn, waits = false } = visit;
  if (signedIn === undefined) {
    if (response === undefined) return refused('sign-in-expired');
    const reply = await withRetry(() => askOnce(({ request }) => request('finishSignIn', { flow, response })));
    if (!reply.ok && 'signOut' in reply.params) requireFreshSignIn(String(reply.params['signOut']));
    if (!reply.ok) return reply;
    noteSignedIn(reply.signOut);
    keep({ purpose, flow, to: reply.to, signedIn: { proof: reply.proof, label: reply.label } });
    return continueSignIn();
  }
  const { proof } = signedIn;
  if (purpose.kind !== 'study') {
    const refusal = purpose.kind === 'tie' ? await tie(purpose, proof) : null;
    return refusal ?? (await findClasses(signedIn)) ?? 'done';
  }
  const outcome = await signIn({ code: purpose.code, by: { kind: 'account', secret: proof }, again: waits, ...answer });
  if (outcome === 'waits' && !waits) keep({ ...visit, waits: true });
  return outcome;
}

async function tie({ code, token }: Credential, proof: string): Promise<Failure | null> {
  const reply = await withRetry(() =>
    askOnce(
      async ({ request }) => {
        const entered = await request('enterClass', { code, token, attended: 0 });
        return entered.ok ? request('tieAccount', { proof }) : entered;
      },
      openSocket(code, true),
    ),
  );
  return reply.ok ? null : reply;
}

async function findClasses({ proof, label }: NonNullable<PendingSignIn['signedIn']>): Promise<Failure | null> {
  const reply = await withRetry(() => askOnce(({ request }) => request('accountClasses', { proof })));
  if (!reply.ok) return reply;
  if (recallAccount()?.label !== label) forgetAccount();
  rememberAccount({ label, proof, classes: reply.classes, started: recallAccount()?.started ?? [] });
  askToPersist();
  return null;
}

/** A class that was opened here with its link or passphrase stays, because this may be the only copy of its token. */
function forgetAccount(): void {
  const { classes = [], started = [] } = recallAccount() ?? {};
  rememberAccount(null);
  for (const credential of started) dropOwnClass(credential);
  for (const { code } of classes.filter((one) => recallOwnClass(one.code) === null)) {
    forgetClassNote(code);
    forgetVisit(code);
  }
}

/** Signs the instructor out of this browser. Neither the server nor the provider is told. */
export function signOutAccount(): void {
  forgetAccount();
  endVisit();
  requireFreshSignIn();
  forget('name');
}
