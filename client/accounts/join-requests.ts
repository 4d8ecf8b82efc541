/** Requests that are sent before entering a room or a class. */
import type { Requests } from '#shared/wire/schemas.ts';
import { classCredentials } from './student-credentials.ts';
import { askOnce } from '../platform/net/ask-once.ts';
import type { Connection } from '../platform/net/connection.svelte.ts';
import { rememberBalancerKey } from '../platform/net/balancer-key.ts';
import { sharedRequester } from '../platform/net/kept-connections.ts';
import { openSocket } from '../platform/net/open-socket.ts';
import { newToken } from '../platform/net/new-token.ts';
import {
  rememberName,
  roomCredentials,
  type Credential,
  type CredentialStore,
  type NamedCredential,
} from '../platform/net/credentials.ts';
import { isNamesake, nameKey, sameName, withoutNumber } from '#shared/engine/room/names.ts';
import type { Offline, Reply } from '../platform/net/response.ts';
import type { Failure } from '../platform/net/retry-when-busy.ts';
import { wantSeat } from '../platform/net/wanted-seat.ts';
import { forget, recall, remember, tabStorage } from '../platform/browser/storage.ts';

/** `brief`: no other request is going to follow. */
export async function lookUpCode(code: string, brief = false): Promise<Reply<'look'>> {
  const reply = await (brief
    ? askOnce(({ request }) => request('look', { code }), openSocket(code, true))
    : sharedRequester(code)('look', { code }));
  if (reply.ok) rememberBalancerKey(code, reply.home);
  return reply;
}

/** What somebody says about themselves. A room takes only the name and `namesake`. */
export type Introduction = Omit<Requests['attend'], 'code' | 'token'>;

interface Entrance {
  readonly credentials: CredentialStore;
  readonly join: (credential: Credential, said: Introduction) => Promise<Reply<'join'>>;
  readonly nameOf: (connection: Connection, credential: Credential) => Promise<string | null | Failure>;
}

export const JOIN_METHODS: Readonly<Record<'room' | 'class', Entrance>> = {
  room: {
    credentials: roomCredentials,
    join: (credential, { name, namesake }) =>
      sharedRequester(credential.code)('join', { ...credential, name, ...(namesake === true && { namesake }) }),
    nameOf: async (connection, credential) => {
      const reply = await connection.request('enter', { ...credential, session: null, have: 0 });
      return reply.ok ? reply.room.you.name : reply;
    },
  },
  class: {
    credentials: classCredentials,
    join: (credential, said) => sharedRequester(credential.code)('attend', { ...credential, ...said }),
    nameOf: async (connection, credential) => {
      const reply = await connection.request('enterClass', { ...credential, attended: 0 });
      if (!reply.ok) return reply;
      return reply.class.role === 'student' ? reply.class.name : null;
    },
  },
};

/** Joins a room or a class, and stores the credential. A class may first ask for a PIN, by refusing. */
export async function enterByName(of: 'room' | 'class', code: string, said: Introduction): Promise<Reply<'join'>> {
  const { credentials, join } = JOIN_METHODS[of];
  const name = said.name.trim();
  const namesake = said.namesake === true || said.identifier !== undefined;
  const resumed = namesake || (said.pin ?? said.newPin) !== undefined ? null : await resumeByName(of, code, said.name);
  if (resumed !== null) return resumed;
  const reply = await join({ code, token: tokenFor(of, code, name) }, said);
  if (!reply.ok) return reply;
  forgetToken(code, name);
  credentials.remember(reply, reply.name ?? name, namesake);
  if (of === 'room') wantSeat(code);
  rememberName(said.name);
  return reply;
}

/**
 * Gives somebody who has joined from this browser under the same name their membership back. Null if there is none, there
 * are namesakes, or this tab is switching to another person.
 */
export async function resumeByName(of: 'room' | 'class', code: string, typed: string): Promise<Reply<'join'> | null> {
  const { credentials } = JOIN_METHODS[of];
  const name = typed.trim();
  const isDoubtful =
    credentials.recall(code) === null ||
    credentials.all(code).some((credential) => credential.namesake && isNamesake(credential.name ?? '', name));
  const own = isDoubtful ? null : await ownCredential(of, code, name);
  if (own === null || 'ok' in own) return own;
  credentials.resume(own);
  rememberName(typed);
  return { ok: true, code, token: own.token };
}

/** This browser's credential for the member who has this name, or who joined under it. Invalid ones are deleted. */
async function ownCredential(
  of: 'room' | 'class',
  code: string,
  name: string,
): Promise<NamedCredential | Offline | null> {
  const { credentials, nameOf } = JOIN_METHODS[of];
  const candidates = credentials.all(code);
  const find = async (connection: Connection): Promise<NamedCredential | Offline | null> => {
    for (const credential of candidates) {
      const found = await nameOf(connection, { code, token: credential.token });
      const isLost = found !== null && typeof found === 'object';
      if (isLost && found.code === 'offline') return found;
      if (isLost && found.code === 'bad-token') credentials.drop(credential);
      if (!isLost && [found, credential.name].some((other) => other !== null && sameName(other, name)))
        return credential;
    }
    return null;
  };
  return candidates.length === 0 ? null : askOnce(find, openSocket(code, true));
}

/** Tokens of requests to a room without a successful response, by code. */
const unanswered = new Map<string, string>();

/** A claim is stored by name, so that the next person at a shared computer does not inherit it. */
const claimKey = (code: string, name: string): string => `claim/${code}/${nameKey(withoutNumber(name.trim()))}`;

/**
 * A retry reuses its token, even after a reload, because the request may have got through or the host may admit a claim
 * meanwhile. In a class, another name never does: the token would sign them in as the first student, without a PIN.
 */
function tokenFor(of: 'room' | 'class', code: string, name: string): string {
  const key = claimKey(code, name);
  const [sent, sentFor] = tabStorage.recall(`joining/${code}`)?.split('\n') ?? [];
  const ofRoom = of === 'room' ? (unanswered.get(code) ?? recall(key)) : null;
  const token = ofRoom ?? (sentFor === key ? sent : undefined) ?? newToken();
  unanswered.set(code, token);
  tabStorage.remember(`joining/${code}`, `${token}\n${key}`);
  return token;
}

function forgetToken(code: string, name: string): void {
  unanswered.delete(code);
  tabStorage.forget(`joining/${code}`);
  forget(claimKey(code, name));
}

/**
 * Asks a room's host for admission. `again`: this page has asked before. After admission, this browser stores the credential.
 * Nobody is asked if it still has one.
 */
export async function claimMembership(code: string, name: string, again: boolean): Promise<Reply<'claim'>> {
  const own = again ? null : await ownCredential('room', code, name);
  if (own !== null && 'ok' in own) return own;
  if (own !== null) {
    roomCredentials.remember(own, name, own.namesake);
    return { ok: true, in: true };
  }
  const token = tokenFor('room', code, name);
  remember(claimKey(code, name), token);
  const reply = await sharedRequester(code)('claim', { code, name, token, again });
  if (reply.ok && reply.in) {
    roomCredentials.remember({ code, token }, name.trim(), withoutNumber(name) !== name);
    rememberName(withoutNumber(name));
    wantSeat(code);
  }
  if (reply.ok ? reply.in : reply.code === 'claim-over') forgetToken(code, name);
  return reply;
}
