/** The instructor tokens of the classes that this browser leads. They are stored, so they survive a reload. */
import { refused } from '#shared/wire/refusal.ts';
import { siteAddress } from '../platform/browser/public-url.svelte.ts';
import { newToken } from '../platform/net/new-token.ts';
import { removeAccountClass, recallAccount } from './campus-account.ts';
import { forgetClassNote } from './class-notes.ts';
import type { Connection } from '../platform/net/connection.svelte.ts';
import type { Credential } from '../platform/net/credentials.ts';
import { forgetOpenedDashboardLinks, tryTokens } from './link-secrets.ts';
import type { Failure } from '../platform/net/retry-when-busy.ts';
import { askOnce } from '../platform/net/ask-once.ts';
import { forgetVisit, noteVisit } from './recent-visits.ts';
import { forgetOutboxes } from '../platform/net/outbox-storage.ts';
import { openSocket } from '../platform/net/open-socket.ts';
import { saveFile } from '../platform/browser/save-file.ts';
import { forget, keysUnder, recall, remember } from '../platform/browser/storage.ts';

/** The replacement tokens that this page has requested, by code. Another tab may delete the stored ones. */
const asked = new Map<string, string>();
/** Colleagues' tokens that an owner is trying out, by code. They last until a reload, and never replace the owner's. */
const tried = new Map<string, string>();
const MOST = 12;

export function recallOwnClass(code: string): Credential | null {
  const token = tried.get(code) ?? recall(`desk/${code}`) ?? tiedToken(code);
  return token === null ? null : { code, token };
}

function tiedToken(code: string): string | null {
  return recallAccount()?.classes.find((one) => one.code === code)?.token ?? null;
}

/** Deletes a stored token that the server has refused, if campus sign-in has supplied another for the class. */
export function preferTiedToken({ code, token }: Credential): void {
  if (tiedToken(code) !== null && recall(`desk/${code}`) === token) forget(`desk/${code}`);
}

/** Deletes the class from this browser, unless its token has changed. */
export function dropOwnClass({ code, token }: Credential): void {
  if ((recall(`desk/${code}`) ?? token) !== token) return;
  for (const key of ['desk', 'desk-saved', 'desk-launch']) forget(`${key}/${code}`);
  forgetOutboxes(token);
  forgetOwnClass(code);
  forgetVisit(code);
}

/** Every token that this browser has stored for a dashboard, including a replacement whose response was lost. */
export function storedOwnClasses(): readonly Credential[] {
  return ['desk/', 'desk-next/'].flatMap((prefix) =>
    keysUnder(prefix).map((key) => ({ code: key.slice(prefix.length), token: recall(key) ?? '' })),
  );
}

/** Deletes every dashboard's token from this browser, with all else that contains one or names its class. */
export function dropAllOwnClasses(): void {
  const candidates = [...storedOwnClasses(), ...(recallAccount()?.classes ?? [])];
  for (const token of [...candidates.map((one) => one.token), ...tried.values()]) forgetOutboxes(token);
  const keys = ['desk/', 'desk-next/', 'desk-saved/', 'desk-note/', 'desk-launch/', 'desks'].flatMap(keysUnder);
  for (const key of keys) forget(key);
  for (const { code } of candidates) forgetVisit(code);
  forgetOpenedDashboardLinks();
  tried.clear();
  asked.clear();
}

export function rememberOwnClass({ code, token }: Credential): void {
  tried.delete(code);
  remember(`desk/${code}`, token, { kind: 'link', download: () => saveInstructorLink({ code, token }) });
  remember('desks', [code, ...ledHere().filter((one) => one !== code)].slice(0, MOST).join(' '));
  noteVisit('desk', code);
}

/** The codes of the classes that this browser has led, latest first, followed by those from campus sign-in. */
export function ownClasses(): readonly string[] {
  return [...new Set([...ledHere(), ...(recallAccount()?.classes ?? []).map(({ code }) => code)])];
}

function ledHere(): readonly string[] {
  return (recall('desks') ?? '').split(' ').filter((code) => code !== '');
}

export function rememberLatestDemo(code: string): void {
  remember('latest-demo', code);
}

/** The classes whose games this browser may list: its own, and its latest demo. All demos have the same past games. */
export function classesWithGames(): readonly string[] {
  const demo = recall('latest-demo');
  return demo === null ? ownClasses() : [...new Set([...ownClasses(), demo])];
}

export function forgetOwnClass(code: string): void {
  forgetClassNote(code);
  removeAccountClass(code);
  remember(
    'desks',
    ledHere()
      .filter((one) => one !== code)
      .join(' '),
  );
}

/** The instructor's link, at an address that other machines can reach. The part after # never reaches a server log. */
export function linkOf({ code, token }: Credential, address = siteAddress()): string {
  return `${address}/desk/${code}#${token}`;
}

export function saveInstructorLink(credential: Credential, address?: string): void {
  saveFile(`instructor-link-${credential.code}.txt`, `${linkOf(credential, address)}\n`, 'text/plain');
}

/** Notes which token's link was saved, because a saved link is useless once the token has been replaced. */
export function noteLinkSaved({ code, token }: Credential): void {
  remember(`desk-saved/${code}`, token);
}

export function isLinkSaved({ code, token }: Credential): boolean {
  return recall(`desk-saved/${code}`) === token;
}

/** Stores the token of an instructor's link if it works, so that an old link can't displace a valid one. */
export function adoptLink(code: string, secret: string): Promise<({ readonly ok: true } & Credential) | Failure> {
  const adopt = async (connection: Connection, token: string) => {
    const reply = await connection.request('enterClass', { code, token, attended: 0 });
    if (!reply.ok) return reply;
    if (reply.class.role !== 'instructor') return refused('bad-token');
    if (reply.class.you !== undefined && (await mayOwn(connection, code))) tried.set(code, token);
    else rememberOwnClass({ code, token });
    return { ok: true, code, token } as const;
  };
  return askOnce((line) => tryTokens(secret, 'bad-token', (token) => adopt(line, token)), openSocket(code, true));
}

/** False only if it is certain that this browser doesn't have the owner's token. */
async function mayOwn(connection: Connection, code: string): Promise<boolean> {
  const token = recall(`desk/${code}`);
  if (token === null) return false;
  const reply = await connection.request('enterClass', { code, token, attended: 0 });
  return reply.ok ? !('you' in reply.class) : reply.code !== 'bad-token';
}

/** A class's replacement token. It is stored before the request is sent, so that a lost response locks nobody out. */
export function replacementToken(code: string): string {
  const token = asked.get(code) ?? recall(`desk-next/${code}`) ?? newToken();
  asked.set(code, token);
  remember(`desk-next/${code}`, token);
  return token;
}

/** Switches to the replacement token, once it is accepted or is the last option. Null if none was requested. */
export function useReplacementToken(code: string): Credential | null {
  const token = asked.get(code) ?? recall(`desk-next/${code}`);
  asked.delete(code);
  forget(`desk-next/${code}`);
  if (token === null) return null;
  rememberOwnClass({ code, token });
  return { code, token };
}
