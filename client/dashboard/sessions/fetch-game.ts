/** Fetches a finished game of the class. */
import { protocolIn } from '../../../shared/game/protocol-id.ts';
import { readRecord } from '../../../shared/judge/judge.ts';
import type { PlayedGame } from '../../../shared/wire/class-view.ts';
import type { PlayedProtocols } from '../../class/class-protocols.ts';
import { fetchSession } from '../../class/replays.ts';
import type { Connection } from '../../net/connection.svelte.ts';
import { m } from '../../i18n/generated/messages.js';
import { refusalWords } from '../../words/refusals.ts';
import { builtInLesson } from '../lessons/lesson-choices.ts';
import { reviewOf } from '../review.ts';

/** Has only an `error` if the game can't be had at the moment. */
export async function fetchGame(protocols: PlayedProtocols, request: Connection['request'], game: PlayedGame) {
  const reply = await fetchSession(request, game.session);
  if (!reply.ok) return { error: () => refusalWords(reply) };
  if (reply.verdict === null) return { error: m.keep_unjudged };
  const { text, players } = reply;
  const { verdict } = reply.verdict;
  const read = readRecord(protocols, text);
  const goals = builtInLesson(protocols, game.lesson)?.goals ?? [];
  const review = read.ok ? reviewOf(protocolIn(protocols, verdict), read.record, verdict, goals) : null;
  return { game, text, verdict, players, review };
}
