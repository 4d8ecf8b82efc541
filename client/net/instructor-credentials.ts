/** The classes that this browser leads: the instructor's token of each, kept where a reload finds it. */
import { BASE } from '../browser/base.ts';
import { newToken } from './new-token.ts';
import type { Credential } from './credentials.ts';
import type { Reply } from './response.ts';
import { once } from './join-requests.ts';
import { openSocket } from './open-socket.ts';
import { forget, recall, remember } from '../browser/storage.ts';

/** Tokens of this page, by code, and those it has asked for: where nothing may be stored, they last until it is closed. */
const held = new Map<string, string>();
const asked = new Map<string, string>();
/** So many are listed. */
const MOST = 12;

/** What is stored goes first: another tab may have replaced the link. */
export function recallOwnClass(code: string): Credential | null {
  const token = recall(`desk/${code}`) ?? held.get(code) ?? null;
  return token === null ? null : { code, token };
}

export function rememberOwnClass({ code, token }: Credential): void {
  held.set(code, token);
  remember(`desk/${code}`, token);
  remember('desks', [code, ...ownClasses().filter((one) => one !== code)].slice(0, MOST).join(' '));
}

/** Codes of the classes that were led from here, the latest first. */
export function ownClasses(): readonly string[] {
  return (recall('desks') ?? '').split(' ').filter((code) => code !== '');
}

/** A class that is no more. */
export function forgetOwnClass(code: string): void {
  remember(
    'desks',
    ownClasses()
      .filter((one) => one !== code)
      .join(' '),
  );
}

/** The instructor's link, with an address that leads here from other machines. What stands behind # is in no server log. */
export function linkOf({ code, token }: Credential, host = location.host + BASE): string {
  return `${location.protocol}//${host}/desk/${code}#${token}`;
}

export function tokenIn(fragment: string): string | null {
  return /^#([\w-]{32})$/.exec(fragment)?.[1] ?? null;
}

/** From the link that was opened, else as remembered. The token does not stay in the address bar, which a class may see. */
export function arriveAt(code: string): Credential | null {
  const token = tokenIn(location.hash);
  if (token === null) return recallOwnClass(code);
  rememberOwnClass({ code, token });
  history.replaceState(history.state, '', location.pathname + location.search);
  return { code, token };
}

export interface Secrets {
  readonly passphrase: string;
  /** The server's. */
  readonly password: string;
}

/** The token that was asked with, until there is an answer. Asked again, it is the same class. */
let unanswered: string | null = null;

export async function openClass({ passphrase, password }: Secrets): Promise<Reply<'openClass'>> {
  const token = (unanswered ??= newToken());
  const secrets = { ...(passphrase !== '' && { passphrase }), ...(password !== '' && { password }) };
  const reply = await once((connection) => connection.request('openClass', { token, ...secrets }));
  if (!reply.ok) return reply;
  unanswered = null;
  rememberOwnClass(reply);
  return reply;
}

export async function recoverDesk(code: string, passphrase: string): Promise<Reply<'recover'>> {
  const token = nextToken(code);
  const reply = await once(
    (connection) => connection.request('recover', { code, passphrase, token }),
    openSocket(code, true),
  );
  if (reply.ok) takeNext(code);
  return reply;
}

/**
 * The token that a class is to have instead of its own. It is remembered before it is asked for: should the answer be
 * lost, either the old one or this one opens the dashboard.
 */
export function nextToken(code: string): string {
  const token = asked.get(code) ?? recall(`desk-next/${code}`) ?? newToken();
  asked.set(code, token);
  remember(`desk-next/${code}`, token);
  return token;
}

/** The new token is the class's, or nothing else is left to try. Null where none was asked for. */
export function takeNext(code: string): Credential | null {
  const token = asked.get(code) ?? recall(`desk-next/${code}`);
  asked.delete(code);
  forget(`desk-next/${code}`);
  if (token === null) return null;
  rememberOwnClass({ code, token });
  return { code, token };
}
