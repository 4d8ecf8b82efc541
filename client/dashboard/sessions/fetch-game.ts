/** Fetches a finished game of the class, with the code that is needed to describe and export it. */
import { readRecord } from '../../../shared/judge/judge.ts';
import { loadPart, loadProtocol } from '../../../shared/protocols.ts';
import type { PlayedGame } from '../../../shared/wire/class-view.ts';
import type { Connection } from '../../net/connection.svelte.ts';
import { withRetry } from '../../net/retry-when-busy.ts';
import { pagePart } from '../../protocols.ts';
import { m } from '../../i18n/generated/messages.js';
import { refusalWords } from '../../words/refusals.ts';

/** Has only an `error` if the game can't be had at the moment. */
export async function fetchGame(request: Connection['request'], game: PlayedGame) {
  const reply = await withRetry(
    () => request('session', { session: game.session }),
    (one) => one.ok && one.verdict === null,
  );
  if (!reply.ok) return { error: () => refusalWords(reply) };
  if (reply.verdict === null) return { error: m.keep_unjudged };
  const { text, players } = reply;
  const { verdict } = reply.verdict;
  try {
    const [protocol, part] = await Promise.all([
      loadProtocol(verdict),
      pagePart(verdict, 'dashboard'),
      loadPart(verdict, 'teaching'),
    ]);
    const read = readRecord([protocol], text);
    return { game, text, verdict, players, review: read.ok ? part.default.review(read.record, verdict) : null };
  } catch {
    return { error: m.part_lost };
  }
}
