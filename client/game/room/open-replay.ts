/** Opens the replay of a room's finished game. The record is first stored in this browser. */
import type { NightView, RoomView } from '#shared/wire/room-view.ts';
import { isBattle } from '#shared/engine/game/mode.ts';
import { goToReplay } from '../../platform/browser/navigation.ts';
import { m } from '#messages';
import { hasOtherPlayers } from '../model/room-view.ts';
import { refusalWords } from '../../ui/words/refusals.ts';
import { isSameGamePhase, type RoomModel } from '../model/room-model.svelte.ts';

type Go = (id: string) => Promise<unknown>;

/**
 * A campaign's replays open inside the room, and so do those of a battle with other people. Other replays open with
 * `elsewhere`. A replay that is ready only after the next game has begun stays closed.
 */
export function replayOpener(model: RoomModel, elsewhere: Go): Go {
  const asked = model.view;
  const isShared = asked !== null && isBattle(asked) && (!asked.you.host || hasOtherPlayers(asked));
  if (!(asked?.campaign ?? asked?.series) && !isShared) return elsewhere;
  return (id) => {
    if (isSameGamePhase(asked, model.view)) model.replay = { id, seq: 0 };
    return Promise.resolve();
  };
}

/** Opens the whole replay of one of the campaign's finished nights. Returns an error message, or null. */
export async function openNight(
  model: RoomModel,
  night: NightView,
  go: Go = replayOpener(model, goToReplay),
): Promise<string | null> {
  if (model.view === null) return null;
  const saved = await model.games.keepNight(model.view, night).catch(() => null);
  if (saved === null) return m.replay_failed();
  if (!saved.ok) return night.open ? refusalWords(saved) : m.library_withheld();
  await go(saved.id);
  return null;
}

/** Opens one fort of a finished night inside the room. Returns an error message, or null. */
export async function openFort(model: RoomModel, session: string, fort: number): Promise<string | null> {
  const asked = model.view;
  if (asked === null) return null;
  const go: Go = (id) => {
    if (isSameGamePhase(asked, model.view)) model.replay = { id, seq: 0, fort };
    return Promise.resolve();
  };
  const night = asked.campaign?.nights.find((one) => one.session === session);
  if (night !== undefined) return openNight(model, night, go);
  return session === asked.game?.session ? openReplay(model, asked, go) : m.replay_failed();
}

/** Opens a battle of a set or a turn of a match inside the room, at this event or at its result. Returns an error message, or null. */
export async function openEarlierGame(model: RoomModel, session: string, seq = 0): Promise<string | null> {
  const asked = model.view;
  if (asked === null) return null;
  const saved = await model.games.keepEarlier(asked, session).catch(() => null);
  if (saved === null) return m.replay_failed();
  if (!saved.ok) return refusalWords(saved);
  if (isSameGamePhase(asked, model.view)) model.replay = { id: saved.id, seq };
  return null;
}

/** Opens the whole replay of the last game. Returns an error message, or null. */
export async function openReplay(model: RoomModel, view: RoomView, go: Go): Promise<string | null> {
  const night = view.campaign?.nights.find(({ session }) => session === view.game?.session);
  if (night !== undefined) return openNight(model, night, go);
  const saved = await model.games.keepLast(view, model.seated, model.play?.seat ?? null).catch(() => null);
  if (saved === null) return m.replay_failed();
  if (!saved.ok) return refusalWords(saved);
  await go(saved.id);
  return null;
}
