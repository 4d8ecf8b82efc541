/** Fetches records that the library lacks. A room decides who may have its records, here as everywhere. */
import { exampleUrl } from '../judge/examples.ts';
import { download } from '../../platform/browser/download.svelte.ts';
import { judgeInWorker } from '../judge/judge-in-worker.ts';
import type { Connection } from '../../platform/net/connection.svelte.ts';
import { roomCredentials } from '../../platform/net/credentials.ts';
import { lookUpCode } from '../../accounts/join-requests.ts';
import { askOnce } from '../../platform/net/ask-once.ts';
import { openSocket } from '../../platform/net/open-socket.ts';
import { classCredentials } from '../../accounts/student-credentials.ts';
import { awaitedGames, stopAwaiting, type AwaitedGame } from './awaited-games.ts';
import { library } from './library.ts';
import { RoomGameSaver, RETRYABLE_REFUSALS, type RoomProtocols } from './room-games.ts';
import { storeRecord } from './store-session.ts';

export type MissingReason = 'withheld' | 'unreachable' | 'gone';

type Fetched = { readonly id: string } | { readonly lack: MissingReason };

const judge = judgeInWorker();

/** Stores a built-in example, and returns its id. Null if there is none of this name. */
export async function fetchExample(name: string): Promise<string | null> {
  const url = exampleUrl(name);
  if (url === undefined) return null;
  const text = await download(url);
  const judged = await judge(text);
  if (!judged.ok) throw new Error(`The example ${name} didn't load`);
  return storeRecord(library, text, judged, { origin: 'example', name, codes: [] });
}

/** Asks the game's room, with each credential that this browser has for it, and stores the record. */
export async function fetchFromRoom(protocols: RoomProtocols, { session, ...from }: AwaitedGame): Promise<Fetched> {
  const [code = from.name, ofClass] = from.codes;
  const student = ofClass === undefined ? null : classCredentials.recall(ofClass);
  const candidates = [...(student === null ? [] : [student]), ...roomCredentials.all(code)];

  async function ask(connection: Connection, token: string) {
    const entered = await connection.request('enter', { code, token, session: null, have: 0 });
    if (!entered.ok) return entered;
    const games = new RoomGameSaver(protocols, library, () => connection.request('record', { session }));
    const night = entered.room.campaign?.nights.find((one) => one.session === session);
    return night ? games.keepNight(entered.room, night) : games.keepGame(session, () => from);
  }

  let lack: MissingReason = 'gone';
  for (const { token } of candidates) {
    const saved = await askOnce((connection) => ask(connection, token), openSocket(code, true));
    if (saved.ok) return saved;
    if (RETRYABLE_REFUSALS.has(saved.code)) return { lack: 'unreachable' };
    if (saved.code === 'record-closed' && ofClass !== undefined) lack = 'withheld';
  }
  return { lack };
}

/** Fetches the games that this browser's players left before the end. */
export async function fetchAwaited(protocols: RoomProtocols): Promise<void> {
  for (const { isOver = false, ...game } of awaitedGames()) {
    const looked = await lookUpCode(game.name, true);
    if (!looked.ok && RETRYABLE_REFUSALS.has(looked.code)) return;
    // Entering during a game would show the player as back in their seat.
    if (!isOver && looked.ok && 'room' in looked && looked.room.phase === 'playing') continue;
    const fetched = await fetchFromRoom(protocols, game);
    if ('id' in fetched || fetched.lack === 'gone') stopAwaiting(game.session);
  }
}
