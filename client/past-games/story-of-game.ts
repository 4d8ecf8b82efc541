/** Tells a stored game as its dawn did. A card stores no words, so the game is read again. */
import type { PlayerHeader } from '../../shared/game/header.ts';
import type { Verdict } from '../../shared/game/verdict.ts';
import { protocolIn } from '../../shared/game/protocol-id.ts';
import { judgeInWorker } from '../judge/judge-in-worker.ts';
import type { Offered } from '../protocol.ts';
import { openSession } from '../replay/open-session.ts';
import { replayFor } from '../replay/plan-game.ts';
import type { Story } from '../replay/story.ts';
import { namedCast } from '../words/named-cast.ts';
import type { Game } from '../library/games.ts';
import { library } from '../library/library.ts';
import type { StoredBody } from '../library/stored-session.ts';

const judge = judgeInWorker();

/** Reading a record of more characters would hold up the list, so it is told from its verdict alone. */
const LONGEST = 1 << 20;

/** Null if the game has no verdict. The result reads the current language. */
export async function storyOfGame(protocols: readonly Offered[], card: Game): Promise<(() => Story) | null> {
  const { body } = (await library.find(card.id)) ?? {};
  const verdict = body && (await verdictOf(body));
  if (!verdict) return null;
  const { cast, full } = protocolIn(protocols, card);
  const part = replayFor(await full.load(), { id: verdict.record });
  const opened = body.kind === 'record' && body.text.length <= LONGEST ? await openSession(protocols, body) : null;
  const index = opened?.ok === true && opened.session.kind === 'record' ? opened.session.index : null;
  const header = body.kind === 'own' ? body.log.header : (index?.header as PlayerHeader | undefined);
  const plain = header !== undefined && cast.isPlain?.(header) === true;
  const account = part.account(verdict, index);
  const { players = [], place = card.seat } = card;
  const names = players.flatMap((one) => (one.place === 'red' || !one.name ? [] : [[one.place, one.name] as const]));
  const red = players.find((one) => one.place === 'red')?.name ?? null;
  const reader = { cast: namedCast(cast, new Map(names)), seat: place === 'red' ? null : place, red, plain };
  // Before the protocol is taught, the referee's findings would mean nothing.
  return () => ({ ...part.story(account, reader), ...(plain && { charges: [] }) });
}

async function verdictOf(body: StoredBody): Promise<Verdict | undefined> {
  if (body.kind === 'own') return body.verdict?.verdict;
  const judged = await judge(body.text);
  return judged.ok ? judged.verdict : undefined;
}
