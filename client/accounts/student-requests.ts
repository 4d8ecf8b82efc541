/** The requests with which a student signs in by a link or an account, signs out, or begins homework. The home page needs none of them. */
import type { TypedWork } from '#shared/class/people/sign-in/verification.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { askOnce } from '../platform/net/ask-once.ts';
import type { Credential } from '../platform/net/credentials.ts';
import { sharedRequester } from '../platform/net/kept-connections.ts';
import { newToken } from '../platform/net/new-token.ts';
import { openSocket } from '../platform/net/open-socket.ts';
import type { Reply } from '../platform/net/response.ts';
import { withRetry, type Failure } from '../platform/net/retry-when-busy.ts';
import {
  classCredentials,
  forgetStudent,
  recallVouched,
  rememberAttemptRoom,
  rememberVouched,
} from './student-credentials.ts';

export type SignInWish = Pick<Requests['signIn'], 'code' | 'by' | 'mine' | 'again'>;

/** The server signs nobody in until they have said whether this work is theirs. */
export interface WorkQuestion {
  readonly name: string;
  readonly typed: TypedWork;
}

/** `waits`: the instructor has yet to match the account to a student. */
export type SignInOutcome = 'done' | 'waits' | WorkQuestion | Failure;

/** Finds out whom a link or an account vouches for, and whether this tab is that student already. */
export function previewSignIn(wish: SignInWish): Promise<Reply<'signIn'>> {
  const token = classCredentials.recall(wish.code)?.token ?? newToken();
  return withRetry(() => sharedRequester(wish.code)('signIn', { ...wish, token, preview: true }));
}

/**
 * Signs this browser in as the student for whom a link, an account or a launch vouches. It keeps its token only if that is
 * already theirs, because the answers that are queued under a token must never become another student's.
 */
export async function signIn(wish: SignInWish): Promise<SignInOutcome> {
  const { code, mine } = wish;
  const held = mine === false ? null : classCredentials.recall(code);
  const preview = held && (await previewSignIn(wish));
  if (preview?.ok === false) return preview;
  if (preview && 'waits' in preview) return 'waits';
  const token = held && preview?.own ? held.token : newToken();
  const reply = await withRetry(() => sharedRequester(code)('signIn', { ...wish, token }));
  if (!reply.ok) return reply;
  if ('waits' in reply) return 'waits';
  const { name, typed } = reply;
  if (typed !== undefined) return { name, typed };
  // Whoever joined by name keeps their credential, which may be their only way in.
  const earlier = recallVouched(code);
  if (earlier !== null && earlier.token !== token) void signOut(earlier);
  rememberVouched({ code, token }, name);
  return 'done';
}

/** The browser forgets the student at once, even offline. The promise resolves once the server has been told, or can't be. */
export function signOut(credential: Credential): Promise<unknown> {
  forgetStudent(credential);
  return revokeToken(credential);
}

export function revokeToken({ code, token }: Credential): Promise<unknown> {
  return withRetry(() => askOnce(({ request }) => request('revokeToken', { code, token }), openSocket(code, true)));
}

export function setPin({ code, token }: Credential, pin: string): Promise<Reply<'setPin'>> {
  return withRetry(() => sharedRequester(code)('setPin', { code, token, pin }));
}

/** Tells the class that this browser has given up a name. If nothing was done under it, both forget it. */
export async function dropName({ code, token }: Credential): Promise<void> {
  const reply = await sharedRequester(code)('dropName', { code, token });
  if (reply.ok && reply.dropped) classCredentials.drop({ code, token });
}

/** Fetches the details of an assignment. `as`: a student's token, to get their name, their deadline and their progress. */
export function lookAtAssignment(code: string, assignment: number, as: string | null): Promise<Reply<'assignment'>> {
  const request = { code, assignment, ...(as !== null && { as }) };
  return sharedRequester(code)('assignment', request);
}

/** Resumes the student's unfinished attempt or begins one, and stores the credential for its room. */
export async function beginAttempt(wish: Requests['attempt']): Promise<Reply<'attempt'>> {
  const reply = await sharedRequester(wish.code)('attempt', wish);
  if (reply.ok) rememberAttemptRoom(wish, reply.code);
  return reply;
}
