/** Continues a game from a chosen moment, in this browser or on the server. A record is large, so it is sent by HTTP. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { forkSoloGame } from './solo-worker-socket.ts';
import { newToken } from './new-token.ts';
import { rememberName, rememberRoomCredential, type Credential } from './credentials.ts';
import { NEW_BALANCER_KEY } from './balancer-key.ts';
import { post } from './http.ts';
import type { Offline } from './response.ts';

export interface ForkRequest {
  readonly name: string;
  /** The seat to play, or null to watch. */
  readonly seat: Seat | null;
  /** The game's record up to the chosen moment. */
  readonly text: string;
}

/** The last request without a successful response, and its token. A retry reuses the token and gets the same room. */
let unanswered: { readonly wish: string; readonly token: string } | null = null;

/** A fork opens paused. These rooms' clocks start as soon as this page enters them. */
export const forksToStart = new Set<string>();

export type ForkReply = ({ readonly ok: true } & Credential) | Refused | Offline;

/** Opens the room, and stores the host's credential in this browser. */
export async function openFork(wish: ForkRequest, withOthers = false): Promise<ForkReply> {
  const asked = JSON.stringify(wish);
  if (unanswered?.wish !== asked) unanswered = { wish: asked, token: newToken() };
  const fork = { ...wish, token: unanswered.token, battle: true as const };
  const reply = await (withOthers ? post<Credential>(`/forks?home=${NEW_BALANCER_KEY}`, fork) : forkSoloGame(fork));
  if (!reply.ok) return reply;
  unanswered = null;
  const { code, token } = reply;
  rememberRoomCredential({ code, token }, wish.name);
  rememberName(wish.name);
  return reply;
}
