/** Lets a list of evidence open the game behind a move, without knowing how its reader may fetch that game. */
import { getContext, setContext } from 'svelte';
import { titleFieldsOf } from '#shared/class/meetings/rooms/games.ts';
import type { PlayedGame } from '#shared/wire/class-view.ts';
import type { Reply } from '../../platform/net/response.ts';
import type { RoomModel } from '../../game/model/room-model.svelte.ts';
import { goToReplay } from '../../platform/browser/navigation.ts';
import { withRetry } from '../../platform/net/retry-when-busy.ts';
import { refusalWords } from '../../ui/words/refusals.ts';
import type { ClassModel } from './class-model.svelte.ts';
import { splitInstanceId } from '#shared/engine/judge/instances.ts';

/** Opens a game at an event, and resolves to an error message or null. */
type Open = (seq: number) => Promise<string | null>;

/** Null if the game has been deleted, or the reader may not have it. */
type Replays = (session: string) => Open | null;

const REPLAYS = Symbol('replays');

/** Call it during component initialisation. */
export function providedReplays(): Replays {
  return getContext<Replays | undefined>(REPLAYS) ?? (() => null);
}

/** The instructor can open every game that the class still stores. */
export function provideClassReplays(model: ClassModel): void {
  setContext<Replays>(REPLAYS, (id) => {
    const { game: session, instance } = splitInstanceId(id);
    const { view } = model;
    const game = view?.role === 'instructor' && view.played.find((one) => one.session === session && !one.gone);
    return view && game
      ? (seq) => storeAndOpen(model, view.code, game, (kept) => goToReplay(kept, seq, instance ?? undefined))
      : null;
  });
}

/** A student can open their room's last game, and the nights of its campaign. */
export function provideRoomReplays(roomOf: () => RoomModel | undefined): void {
  setContext<Replays>(REPLAYS, (id) => {
    const { game: session, instance } = splitInstanceId(id);
    const room = roomOf();
    const view = room?.view;
    const night = view?.campaign?.nights.find((one) => one.session === session && one.open);
    if (!room || !view || !(night || (view.record && view.game?.session === session))) return null;
    return async (seq) => {
      const { openNight, openReplay } = await import('../../game/room/open-replay.ts');
      const go = (kept: string) => goToReplay(kept, seq, instance ?? undefined);
      return night ? openNight(room, night, go) : openReplay(room, view, go);
    };
  });
}

/** Fetches one of the class's games, and waits a while for its verdict. */
export function fetchSession(request: ClassModel['request'], session: string): Promise<Reply<'session'>> {
  return withRetry(() => request('session', { session }), {
    unfinished: (reply) => reply.ok && reply.verdict === null,
  });
}

/** Fetches one of the class's games, stores it in this browser and opens it. Returns an error message, or null. */
async function storeAndOpen(
  model: Pick<ClassModel, 'request'>,
  code: string,
  game: PlayedGame,
  go: (id: string) => Promise<unknown>,
): Promise<string | null> {
  const [reply, { library }, { storeRecord }] = await Promise.all([
    fetchSession(model.request, game.session),
    import('../../replay/library/library.ts'),
    import('../../replay/library/store-session.ts'),
  ]);
  if (!reply.ok) return refusalWords(reply);
  const from = { origin: 'class', name: game.room, codes: [game.room, code], title: titleFieldsOf(game) } as const;
  if (reply.verdict !== null) await go(await storeRecord(library, reply.text, reply.verdict, from));
  return null;
}
