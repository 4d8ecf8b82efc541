/** The requests with which a student signs in, adds a device or begins homework. The home page needs none of them. */
import { withoutNumber } from '#shared/engine/room/names.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { rememberBalancerKey } from '../platform/net/balancer-key.ts';
import { rememberName, rememberRoomCredential, type Credential } from '../platform/net/credentials.ts';
import { withJoinToken } from './join-requests.ts';
import { holdOpenedLink, tryTokens } from './link-secrets.ts';
import { sharedRequester } from '../platform/net/kept-connections.ts';
import type { Reply } from '../platform/net/response.ts';
import { withRetry, type Failure } from '../platform/net/retry-when-busy.ts';
import { classCredentials, credentialsNamed, keepPersonalLink, rememberAttempt } from './student-credentials.ts';

/** The token that this tab has had so far, which may have worked under the name of a link's owner. */
function earlierToken(code: string): { readonly token?: string } {
  const credential = classCredentials.recall(code);
  return credential === null ? {} : { token: credential.token };
}

/** Finds out whose personal link this is, its whole token, and what was done under their typed name. It changes nothing. */
export function previewLink(code: string, secret: string): Promise<Reply<'signIn'>> {
  return tryTokens(secret, 'bad-personal-link', (link) =>
    sharedRequester(code)('signIn', { code, link, preview: true, ...earlierToken(code) }),
  );
}

/** `claimed`: the typed name whose work the student has said is theirs. Their link replaces its credential in this browser. */
export async function signIn(code: string, link: string, claimed?: string): Promise<Reply<'signIn'>> {
  const earlier = earlierToken(code);
  const reply = await sharedRequester(code)('signIn', { code, link, mine: claimed !== undefined, ...earlier });
  if (!reply.ok) return reply;
  const replaced = claimed === undefined ? [] : credentialsNamed(code, withoutNumber(claimed));
  for (const credential of replaced) if (credential.token === earlier.token) classCredentials.drop(credential);
  keepPersonalLink({ code, token: reply.token });
  return reply;
}

/** Makes this tab a device of the student whose other device shows this code. Work that it has done under their name joins. */
export async function pairDevice(code: string, pin: string, name = ''): Promise<Reply<'pair'>> {
  const pair = (token: string): Promise<Reply<'pair'>> =>
    sharedRequester(code)('pair', { code, token, pin, ...(name !== '' && { name }) });
  const own = classCredentials.recall(code);
  const joined = own && (await pair(own.token));
  const needsNewToken = joined === null || (!joined.ok && joined.code === 'other-student');
  const reply = needsNewToken ? await withJoinToken(`${code}/pin`, '', pair) : joined;
  if (reply.ok) classCredentials.remember(reply, reply.name);
  return reply;
}

/** Tells the class that this browser has given up a name. If nothing was done under it, both forget it. */
export async function dropName({ code, token }: Credential): Promise<void> {
  const reply = await sharedRequester(code)('dropName', { code, token });
  if (reply.ok && reply.dropped) classCredentials.drop({ code, token });
}

/** Fetches the details of an assignment. `as`: a student's token, to get their name and their own deadline. */
export function lookAtAssignment(code: string, assignment: number, as: string | null): Promise<Reply<'assignment'>> {
  const request = { code, assignment, ...(as !== null && { as }) };
  return sharedRequester(code)('assignment', request);
}

/** Begins an attempt, and stores the credential for its room. The game there is already running. */
export async function beginAttempt(wish: Omit<Requests['attempt'], 'token'>): Promise<Reply<'attempt'>> {
  const { code, assignment, name = '' } = wish;
  const reply = await withJoinToken(`${code}/${assignment}`, name, (token) =>
    sharedRequester(code)('attempt', { ...wish, token }),
  );
  if (!reply.ok) return reply;
  rememberRoomCredential(reply);
  rememberDevice(wish, reply);
  rememberAttempt(code, assignment, reply.code);
  rememberBalancerKey(reply.code, code);
  return reply;
}

/** Begins or continues a person's worksheet. The reply's token opens it. */
export async function beginWorksheet(
  wish: Omit<Requests['beginWorksheet'], 'token'>,
): Promise<Reply<'beginWorksheet'>> {
  const { code, assignment, name = '' } = wish;
  const reply = await withJoinToken(`${code}/${assignment}`, name, (token) =>
    sharedRequester(code)('beginWorksheet', { ...wish, token }),
  );
  if (reply.ok) rememberDevice(wish, reply);
  return reply;
}

/** The token of the first homework that is begun under a typed name becomes this browser's credential for the class. */
function rememberDevice(
  { code, name, namesake, identifier }: Omit<Requests['beginWorksheet'], 'token'>,
  reply: { readonly token: string; readonly name?: string },
): void {
  if (name === undefined) return;
  const hasNamesake = namesake === true || identifier !== undefined;
  classCredentials.remember({ code, token: reply.token }, reply.name ?? name.trim(), hasNamesake);
  rememberName(withoutNumber(name.trim()));
}

/** Signs in with the personal link that an account has yielded, before the class's page opens. */
export async function enterWithLink(code: string, link: string): Promise<Failure | null> {
  const preview = await withRetry(() => previewLink(code, link));
  if (!preview.ok) return preview;
  // The class's page asks whether the work under a typed name is theirs, as it does when a personal link is opened.
  if (preview.typed !== undefined) {
    holdOpenedLink('class', code, link);
    return null;
  }
  const entered = await withRetry(() => signIn(code, link));
  return entered.ok ? null : entered;
}
