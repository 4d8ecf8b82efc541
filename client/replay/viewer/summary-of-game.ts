/** Builds a past game's story as it was told at dawn. A library card stores no words, so the game is read again. */
import type { PlayerHeader } from '#shared/engine/game/header.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { Playable, ThumbnailProps } from '../../protocol.ts';
import { sessionFrom } from './open-session.ts';
import { replayPartForGame } from './plan-game.ts';
import type { GameSummary } from './summary.ts';
import { namedCast } from '../../ui/words/named-cast.ts';
import type { StoredSession } from '../library/stored-session.ts';

export interface PastGameSummary extends Partial<ThumbnailProps> {
  /** Reads the current language. Missing if the game has no verdict. */
  readonly summary?: () => GameSummary;
}

/** Judging a record of more characters would hold up the list, so its card shows only the stored outcome. */
const LONGEST = 1 << 18;

export async function summaryOfGame(
  protocols: readonly Playable[],
  { card, body }: StoredSession,
): Promise<PastGameSummary> {
  const { cast, full } = protocolIn(protocols, card);
  const protocol = await full.load();
  const opened = body.kind === 'record' && body.text.length <= LONGEST ? sessionFrom([protocol], body.text) : null;
  const session = opened?.ok === true ? opened.session : null;
  const own = body.kind === 'own' ? { game: { log: body.log } } : {};
  const verdict = body.kind === 'own' ? body.verdict?.verdict : session && protocol.judge(session.record);
  if (!verdict) return own;
  const part = replayPartForGame(protocol, { id: verdict.record });
  const index = session?.index ?? null;
  const header = body.kind === 'own' ? body.log.header : (index?.header as PlayerHeader | undefined);
  const plain = header !== undefined && cast.isPlain?.(header) === true;
  const account = part.account(verdict, index);
  const { place = card.seat } = card;
  const reader = { cast: namedCast(cast), seat: place === 'red' ? null : place, plain, header };
  // Before the protocol is taught, the referee's findings would mean nothing.
  const summary = (): GameSummary => ({ ...part.summary(account, reader), ...(plain && { charges: [] }) });
  return { summary, ...(index === null ? own : { game: { index, verdict, account } }) };
}
