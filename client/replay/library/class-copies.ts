/**
 * This browser's copies of a class's games. They take their titles from the class. The teaching team's copies go when the
 * class deletes a game, whereas a student keeps the games that they played.
 */
import { MAX_TITLES, type GameTitles } from '#shared/wire/shares.ts';
import { recallOwnClass } from '../../accounts/instructor-credentials.ts';
import { classCredentials } from '../../accounts/student-credentials.ts';
import { HAS_SERVER } from '../../platform/browser/base.ts';
import { balancerKeyOf } from '../../platform/net/balancer-key.ts';
import type { Credential } from '../../platform/net/credentials.ts';
import { post } from '../../platform/net/http.ts';
import { deleteGames } from './delete-games.ts';
import { library } from './library.ts';
import { sessionOf } from './session-summary.ts';
import type { SessionSummary } from './stored-session.ts';

/** How long a stored game waits for its class before it opens as it is. */
const PATIENCE_MS = 2000;

const classOf = ({ origin, about }: SessionSummary): string | undefined =>
  origin === 'class' ? about?.codes[1] : undefined;

/** Asks the classes about these stored games, or about all. A class that can't be reached changes nothing. */
export async function refreshClassCopies(only?: readonly SessionSummary[]): Promise<void> {
  const cards = only ?? (await library.list());
  const asking = [...new Set(cards.flatMap((card) => classOf(card) ?? []))].map(async (code) => {
    const ofTeam = recallOwnClass(code);
    const credential = ofTeam ?? classCredentials.recall(code);
    if (!HAS_SERVER || credential === null) return;
    const due = cards.filter((card) => classOf(card) === code && (ofTeam !== null || card.title === undefined));
    while (due.length > 0) await refresh(credential, due.splice(0, MAX_TITLES), ofTeam !== null);
  });
  await Promise.all(asking);
}

async function refresh({ code, token }: Credential, cards: readonly SessionSummary[], isTeam: boolean): Promise<void> {
  const sessions = cards.map(sessionOf);
  const reply = await post<GameTitles>(`/shares/titles?home=${balancerKeyOf(code)}`, { code, token, sessions });
  if (!reply.ok) return;
  const deleted = cards.filter((_, i) => isTeam && reply.titles[i] === null);
  if (deleted.length > 0) await deleteGames(deleted.map(({ id }) => id));
  for (const [i, card] of cards.entries()) {
    const title = reply.titles[i];
    const kept = title && card.title === undefined ? await library.find(card.id) : null;
    if (title && kept) await library.keep({ ...kept, card: { ...kept.card, title } });
  }
}

/** The card as its class now has it. Null if the class has deleted the game, and this browser's copy has gone too. */
export async function refreshedCard(card: SessionSummary): Promise<SessionSummary | null> {
  if (classOf(card) === undefined) return card;
  await Promise.race([refreshClassCopies([card]), new Promise((resolve) => void setTimeout(resolve, PATIENCE_MS))]);
  const stored = await library.find(card.id);
  return stored && { ...card, ...(stored.card.title && { title: stored.card.title }) };
}

/** Call it when this browser has deleted one of a class's games, or without `session` the whole class. */
export async function deleteClassCopies(code: string, session?: string): Promise<void> {
  const isDeleted = (card: SessionSummary): boolean =>
    classOf(card) === code && (session === undefined || sessionOf(card) === session);
  const ids = (await library.list()).filter(isDeleted).map(({ id }) => id);
  if (ids.length > 0) await deleteGames(ids);
}
