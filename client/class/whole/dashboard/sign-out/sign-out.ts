/** Signs a browser out of every class that it teaches, since the next user of a shared computer could open any of them. */
import { refused } from '#shared/wire/refusal.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { isTiedHere, recallAccount } from '#client/accounts/campus-account.ts';
import type { Connection } from '#client/platform/net/connection.svelte.ts';
import type { Credential } from '#client/platform/net/credentials.ts';
import { isDemo } from '#client/class/meetings/rehearsal/demo-class.ts';
import { dropAllOwnClasses, isLinkSaved, storedOwnClasses } from '#client/accounts/instructor-credentials.ts';
import { askOnce } from '#client/platform/net/ask-once.ts';
import { openSocket } from '#client/platform/net/open-socket.ts';
import { tellOtherTabs } from '#client/accounts/other-tabs.ts';
import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
import { signOutAccount } from '#client/accounts/sign-in.ts';
import { rehearsalOf, rehearsedIn } from '#client/class/meetings/rehearsal/rehearsal.ts';

/** How its teacher gets back into a class. With `unknown`, the server couldn't be asked. */
export type WayBack = 'account' | 'saved-link' | 'passphrase' | 'invitation' | 'none' | 'unknown';

export interface TaughtClass {
  readonly credential: Credential;
  readonly way: WayBack;
}

export const isAtRisk = ({ way }: TaughtClass): boolean => way === 'none' || way === 'unknown';

/** The real classes that this browser can still open. */
export async function taughtClasses(): Promise<readonly TaughtClass[]> {
  const stored = storedOwnClasses().filter(({ code }) => !isDemo(code) && rehearsedIn(code) === null);
  const tied =
    recallAccount()?.classes.filter(({ code }) => !stored.some((credential) => credential.code === code)) ?? [];
  const found = await Promise.all(
    [...stored, ...tied].map(async (credential) => ({ credential, way: await wayBackTo(credential) })),
  );
  return found.flatMap(({ credential, way }) => (way === null ? [] : [{ credential, way }]));
}

/** Null if there is nothing to get back to. */
async function wayBackTo(credential: Credential): Promise<WayBack | null> {
  if (isTiedHere(credential)) return 'account';
  const reply = await inDashboard(credential, (view) => Promise.resolve({ ok: true, view } as const));
  if (!reply.ok) return reply.code === 'bad-token' ? null : isLinkSaved(credential) ? 'saved-link' : 'unknown';
  const { view } = reply;
  if (rehearsalOf(view) !== undefined) return null;
  if (view.you !== undefined) return 'invitation';
  if (view.recoverable) return 'passphrase';
  return isLinkSaved(credential) ? 'saved-link' : 'none';
}

export async function setPassphrase(credential: Credential, passphrase: string): Promise<Failure | null> {
  const reply = await inDashboard(credential, (_, { request }) => request('passphrase', { passphrase }));
  return reply.ok ? null : reply;
}

function inDashboard<Done extends { readonly ok: true }>(
  { code, token }: Credential,
  use: (view: DashboardView, connection: Connection) => Promise<Done | Failure>,
): Promise<Done | Failure> {
  const enter = async (connection: Connection): Promise<Done | Failure> => {
    const entered = await connection.request('enterClass', { code, token, attended: 0 });
    if (!entered.ok) return entered;
    return entered.class.role === 'instructor' ? use(entered.class, connection) : refused('bad-token');
  };
  return withRetry(() => askOnce(enter, openSocket(code, true)));
}

/** The browser is signed out at once, even offline. The promise resolves once the server has been told, or can't be. */
export function signOut(): Promise<unknown> {
  // A downloaded link has this browser's token in it, and must go on working.
  const unsaved = storedOwnClasses().filter((credential) => !isLinkSaved(credential));
  dropAllOwnClasses();
  signOutAccount();
  tellOtherTabs('deleted');
  return Promise.all(
    unsaved.map((credential) =>
      askOnce(({ request }) => request('revokeToken', credential), openSocket(credential.code, true)),
    ),
  );
}
