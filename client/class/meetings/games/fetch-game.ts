import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import type { PlayedGame } from '#shared/wire/class-view.ts';
import type { DashboardProtocols } from '../../base/class-protocols.ts';
import { fetchSession } from '../../base/replays.ts';
import type { Connection } from '#client/platform/net/connection.svelte.ts';
import { m } from '#messages';
import { withRetry } from '#client/platform/net/retry-when-busy.ts';
import { deleteClassCopies } from '#client/replay/library/class-copies.ts';
import { refusalWords } from '#client/ui/words/refusals.ts';
import { builtInLesson } from '../lessons/lesson-choices.ts';
import { instructorReviewOf } from '../rooms/review.ts';

/** Fetches a game with its verdict and review. Returns only `error` if the game is currently unavailable. */
export async function fetchGame(protocols: DashboardProtocols, request: Connection['request'], game: PlayedGame) {
  const reply = await fetchSession(request, game.session);
  if (!reply.ok) return { error: () => refusalWords(reply) };
  if (reply.verdict === null) return { error: m.keep_unjudged };
  const { text, players } = reply;
  const { verdict } = reply.verdict;
  const read = readRecord(protocols, text);
  const goals = builtInLesson(protocols, game.lesson)?.goals ?? [];
  const review = read.ok ? instructorReviewOf(protocolIn(protocols, verdict), read.record, verdict, goals) : null;
  return { game, text, verdict, players, review };
}

/** Fetches how often the referee stopped a move, which the game's record doesn't include. 0 if the request fails. */
export async function fetchBlockedCount(request: Connection['request'], { session }: PlayedGame): Promise<number> {
  const reply = await withRetry(() => request('deeds', { sessions: [session] }));
  const activity = (reply.ok ? reply.games[session] : null) ?? [];
  // A student is listed once for each seat that they had.
  const byStudent = new Map(activity.map(({ student, stopped = 0 }) => [student, stopped]));
  return [...byStudent.values()].reduce((sum, count) => sum + count, 0);
}

/** Deletes a game from its class, and from this browser. Resolves to whether it was deleted. */
export async function deleteGame(
  request: Connection['request'],
  code: string,
  { session }: Pick<PlayedGame, 'session'>,
): Promise<boolean> {
  const { ok } = await withRetry(() => request('deleteSession', { session }));
  if (ok) void deleteClassCopies(code, session);
  return ok;
}
