/** The games of the classes that this browser teaches or attends. They are fetched each time, and never stored. */
import { titleFieldsOf } from '#shared/class/meetings/rooms/games.ts';
import type { ClassGame, ClassGames } from '#shared/wire/shares.ts';
import { HAS_SERVER } from '../../platform/browser/base.ts';
import { keysUnder } from '../../platform/browser/storage.ts';
import { balancerKeyOf } from '../../platform/net/balancer-key.ts';
import type { Credential } from '../../platform/net/credentials.ts';
import { post } from '../../platform/net/http.ts';
import { classesWithGames, recallOwnClass } from '../../accounts/instructor-credentials.ts';
import { classCredentials } from '../../accounts/student-credentials.ts';
import type { PastGame } from './games.ts';
import { builtInTitle } from './lesson-title.ts';
import { RETRYABLE_REFUSALS, type RoomProtocols } from './room-games.ts';
import { previewOfBody } from './session-summary.ts';
import type { SessionSummary, StoredBody, StoredSession } from './stored-session.ts';

function credentials(): readonly Credential[] {
  if (!HAS_SERVER) return [];
  const attended = keysUnder('class/').map((key) => classCredentials.recall(key.slice('class/'.length)));
  return [...classesWithGames().map(recallOwnClass), ...attended].filter((one) => one !== null);
}

/** `isPartial`: a class couldn't be reached. One that is gone, or has withdrawn its key, simply has no games. */
export async function listClassGames(
  protocols: RoomProtocols,
  describe: 'latest' | 'all',
  showsNames: boolean,
): Promise<{ readonly games: readonly PastGame[]; readonly isPartial: boolean }> {
  let isPartial = false;
  const lists = credentials().map(async ({ code, token }) => {
    const reply = await post<ClassGames>(`/shares/games?home=${balancerKeyOf(code)}`, { code, token, describe });
    if (!reply.ok) isPartial ||= RETRYABLE_REFUSALS.has(reply.code);
    if (!reply.ok) return [];
    const { name, rehearsal } = reply;
    return Promise.all(
      reply.games.map(async ({ about: described, ...game }): Promise<PastGame> => {
        const card = await cardOf(protocols, code, game.session, { ...game, title: titleFieldsOf(game) });
        const { times = [], players = [], ...subject } = described ?? {};
        const about = { codes: [game.room, code], times, rules: [], size: 0 };
        const listed = { ...game, code, name, rehearsal, students: described && (showsNames ? players : []) };
        return { ...card, ...subject, about, savedAt: game.at ?? 0, listed, isRemote: true };
      }),
    );
  });
  const games = (await Promise.all(lists)).flat();
  return { games, isPartial };
}

/** Asks the class with this code, or else each one. Null if none gives the game. Throws if one that might is unreachable. */
export async function fetchClassGame(
  protocols: RoomProtocols,
  session: string,
  only?: string,
): Promise<StoredSession | null> {
  let isPartial = false;
  for (const { code, token } of credentials().filter((one) => one.code === (only ?? one.code))) {
    const reply = await post<ClassGame>(`/shares/game?home=${balancerKeyOf(code)}`, { code, token, session });
    if (reply.ok) {
      const body: StoredBody =
        'text' in reply ? { kind: 'record', text: reply.text } : { kind: 'own', log: reply.log, verdict: null };
      const own = 'log' in reply && { id: `${session}.${reply.log.seat}`, seat: reply.log.seat };
      const card = { ...(await cardOf(protocols, code, session, reply)), ...previewOfBody(body), ...own };
      return { card: { ...card, ...(reply.place !== null && { place: reply.place }) }, body };
    }
    isPartial ||= RETRYABLE_REFUSALS.has(reply.code);
  }
  if (isPartial) throw new Error(`The class of ${session} can't be reached`);
  return null;
}

async function cardOf(
  protocols: RoomProtocols,
  code: string,
  id: string,
  { room, lesson, title }: Pick<ClassGame, 'room' | 'lesson' | 'title'>,
): Promise<SessionSummary> {
  const lessonTitle = lesson === null ? null : await builtInTitle(protocols, lesson).catch(() => null);
  const about = { codes: [room, code], times: [], rules: [], size: 0 };
  const unjudged = { seat: null, armies: 0, events: 0, ended: true, outcome: null, quadrant: null };
  return { id, origin: 'class', name: room, lesson: lessonTitle, title, savedAt: 0, about, ...unjudged };
}
