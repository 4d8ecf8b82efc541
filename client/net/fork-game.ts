/**
 * A room that goes on with a game from one of its moments: in this browser with bots, or at the server with others. The server is
 * asked by a plain request, for a record is no small message.
 */
import type { Seat } from '../../shared/paxos/seats.ts';
import type { Refused } from '../../shared/wire/refusal.ts';
import { forkAlone } from './alone-worker-socket.ts';
import { newToken } from './new-token.ts';
import { rememberName, rememberPlace, type Credential } from './credentials.ts';
import { HERE } from './balancer-key.ts';
import { post } from './http.ts';
import type { Offline } from './response.ts';

export interface ForkRequest {
  readonly name: string;
  /** Null to watch. */
  readonly seat: Seat | null;
  /** The record up to the moment. */
  readonly text: string;
}

/** What was asked without an answer, and the token with it. Asked again, it is the same room. */
let unanswered: { readonly wish: string; readonly token: string } | null = null;

export type ForkReply = ({ readonly ok: true } & Credential) | Refused | Offline;

/** Whoever opens the room has the host's place in it from then on, in this browser. */
export async function openFork(wish: ForkRequest, withOthers = false): Promise<ForkReply> {
  const asked = JSON.stringify(wish);
  if (unanswered?.wish !== asked) unanswered = { wish: asked, token: newToken() };
  const fork = { ...wish, token: unanswered.token };
  const reply = await (withOthers ? post<Credential>(`/forks?home=${HERE}`, fork) : forkAlone(fork));
  if (!reply.ok) return reply;
  unanswered = null;
  const { code, token } = reply;
  rememberPlace({ code, token }, wish.name);
  rememberName(wish.name);
  return reply;
}
