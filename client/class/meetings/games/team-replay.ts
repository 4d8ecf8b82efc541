/**
 * What a class's replay shows to its teaching team alone. It is fetched each time that the replay opens and is never stored,
 * so deleting a student leaves no copy of their name in this browser.
 */
import type { BlockedMove } from '#shared/class/marks/games/blocked-moves.ts';
import type { Connection } from '#client/platform/net/connection.svelte.ts';
import type { Credential } from '#client/platform/net/credentials.ts';
import { askOnce } from '#client/platform/net/ask-once.ts';
import { openSocket } from '#client/platform/net/open-socket.ts';
import { withRetry } from '#client/platform/net/retry-when-busy.ts';
import { RETRYABLE_REFUSALS } from '#client/replay/library/room-games.ts';
import type { Names } from '#client/ui/words/named-cast.ts';
import { rosterNames } from '../../people/roster-names.ts';
import { hidden } from '../../base/hidden.svelte.ts';

export interface TeamReplay {
  readonly names: Names;
  readonly blocked: readonly BlockedMove[];
}

/** Null if the class no longer has the game, or doesn't show it to this reader. */
type Fetched = TeamReplay | 'unreachable' | null;

/** How long to wait for the names before opening the replay without them. */
const PATIENCE_MS = 5000;

const failure = ({ code }: { readonly code: string }): Fetched => (RETRYABLE_REFUSALS.has(code) ? 'unreachable' : null);

export function fetchTeamReplay(credential: Credential, session: string): Promise<Fetched> {
  async function ask(connection: Connection): Promise<Fetched> {
    const entered = await connection.request('enterClass', { ...credential, attended: 0 });
    if (!entered.ok) return failure(entered);
    const reply = await withRetry(() => connection.request('session', { session, review: true }));
    if (!reply.ok) return failure(reply);
    const view = entered.class;
    if (view.role !== 'instructor' || reply.review === undefined) return null;
    const seated = hidden.names ? [] : reply.review.names;
    // A seat that changed hands has every player's name, so that nobody is blamed for another's move.
    const onRoster = rosterNames(view);
    const namesAt = (seat: string) =>
      new Set(seated.filter((one) => one.seat === seat).map(({ name }) => onRoster.get(name) ?? name));
    const names = new Map(seated.map(({ seat }) => [seat, [...namesAt(seat)].join(' / ')]));
    return { names, blocked: reply.review.blocked };
  }

  return Promise.race([
    askOnce(ask, openSocket(credential.code, true)),
    new Promise<Fetched>((resolve) => void setTimeout(resolve, PATIENCE_MS, 'unreachable')),
  ]);
}
