/** Tells a stored game as its dawn did. A card stores no words, so the game is read again. */
import type { PlayerHeader } from '../../../shared/engine/game/header.ts';
import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
import type { Playable } from '../../protocol.ts';
import { sessionFrom } from './open-session.ts';
import { replayFor } from './plan-game.ts';
import type { Story } from './story.ts';
import { namedCast } from '../../ui/words/named-cast.ts';
import type { Game } from '../library/games.ts';
import { library } from '../library/library.ts';

/** Judging a record of more characters would hold up the list, so its card shows only the stored outcome. */
const LONGEST = 1 << 18;

/** Null if the game has no verdict, or is too long. The result reads the current language. */
export async function storyOfGame(protocols: readonly Playable[], card: Game): Promise<(() => Story) | null> {
  const { body } = (await library.find(card.id)) ?? {};
  if (body === undefined) return null;
  const { cast, full } = protocolIn(protocols, card);
  const protocol = await full.load();
  const opened = body.kind === 'record' && body.text.length <= LONGEST ? sessionFrom([protocol], body.text) : null;
  const session = opened?.ok === true ? opened.session : null;
  const verdict = body.kind === 'own' ? body.verdict?.verdict : session && protocol.judge(session.record);
  if (!verdict) return null;
  const part = replayFor(protocol, { id: verdict.record });
  const index = session?.index ?? null;
  const header = body.kind === 'own' ? body.log.header : (index?.header as PlayerHeader | undefined);
  const plain = header !== undefined && cast.isPlain?.(header) === true;
  const account = part.account(verdict, index);
  const { players = [], place = card.seat } = card;
  const names = players.flatMap((one) => (one.place === 'red' || !one.name ? [] : [[one.place, one.name] as const]));
  const red = players.find((one) => one.place === 'red')?.name ?? null;
  const isBattle = header?.battle === true && header.story === undefined;
  const reader = { cast: namedCast(cast, new Map(names)), seat: place === 'red' ? null : place, red, plain, isBattle };
  // Before the protocol is taught, the referee's findings would mean nothing.
  return () => ({ ...part.story(account, reader), ...(plain && { charges: [] }) });
}
