/** The requests with which a student signs in or begins homework. The home page needs none of them. */
import { withoutNumber } from '../../../shared/engine/room/names.ts';
import type { Requests } from '../../../shared/wire/schemas.ts';
import { rememberBalancerKey } from './balancer-key.ts';
import { rememberAttempt, rememberHomeworkName, rememberPlace } from './credentials.ts';
import { withJoinToken, rememberJoinedRoom } from './join-requests.ts';
import { tryTokens } from './link-secrets.ts';
import { sharedRequester } from './kept-connections.ts';
import type { Reply } from './response.ts';
import { keepPersonalLink } from './student-credentials.ts';

/** Finds out whose personal link this is, and its whole token. It changes nothing. */
export function previewLink(code: string, secret: string): Promise<Reply<'signIn'>> {
  return tryTokens(secret, 'bad-personal-link', (link) =>
    sharedRequester(code)('signIn', { code, link, preview: true }),
  );
}

export async function signIn(code: string, link: string): Promise<Reply<'signIn'>> {
  const reply = await sharedRequester(code)('signIn', { code, link });
  if (reply.ok) keepPersonalLink({ code, token: reply.token });
  return reply;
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
  if (wish.name !== undefined) rememberJoinedRoom(reply, withoutNumber(name));
  else rememberPlace(reply);
  if (wish.worksheet === undefined)
    rememberHomeworkName(code, wish.as === undefined ? (reply.name ?? name.trim()) : null);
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
  if (reply.ok) rememberHomeworkName(code, wish.as === undefined ? (reply.name ?? name.trim()) : null);
  return reply;
}
