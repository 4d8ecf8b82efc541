/** Stores which replay covers a room's page in its address, so that it survives a reload: `?replay=ID&fort=2`. */
import { library } from '../../replay/library/library.ts';
import { nameFor, sessionOf } from '../../replay/library/session-summary.ts';
import { withoutTarget } from '../../replay/viewer/address.ts';
import { isSameGamePhase, type RoomModel } from '../model/room-model.svelte.ts';
import { openNight, openReplay } from './open-replay.ts';

export const replayInAddress = (): string | null => new URLSearchParams(location.search).get('replay');

function roomAddress(): URL {
  const url = withoutTarget(location.href);
  for (const name of ['replay', 'fort']) url.searchParams.delete(name);
  return url;
}

/** A replay has a history entry of its own, so that the browser's Back button closes it and doesn't leave the room. */
export function addReplayToAddress(id: string, fort: number | null = null): void {
  const url = roomAddress();
  url.searchParams.set('replay', id);
  if (fort !== null) url.searchParams.set('fort', String(fort));
  if (replayInAddress() === null) history.pushState({ ...history.state, coversRoom: true }, '', url);
  else history.replaceState(history.state, '', url);
}

export function dropReplayFromAddress(): void {
  const { coversRoom, ...state } = (history.state ?? {}) as { readonly coversRoom?: true };
  history.replaceState(state, '', roomAddress());
  if (coversRoom) history.back();
}

/** Opens the replay that the address names, if the room offers it now. Having its record in this browser isn't enough. */
export async function reopenReplay(model: RoomModel): Promise<void> {
  const { href, search } = location;
  const asked = replayInAddress();
  const { view } = model;
  if (asked === null || view === null) return;
  const fort = Number(new URLSearchParams(search).get('fort'));
  const go = (id: string): Promise<void> => {
    if (location.href === href && isSameGamePhase(view, model.view))
      model.replay = { id, seq: 0, ...(fort > 0 && { fort }) };
    return Promise.resolve();
  };

  const card = (await library.find(asked))?.card ?? { id: asked, seat: null };
  const isAsked = ({ session }: { readonly session: string }): boolean => nameFor(session) === sessionOf(card);
  const night = [...(view.campaign?.nights ?? []), ...(view.campaign?.replaced ?? [])].find(isAsked);
  const isLast = view.game !== null && isAsked(view.game);
  if (view.phase !== 'playing') {
    if (card.seat !== null && isLast) await go(asked);
    else if (night?.open) await openNight(model, night, go);
    else if (isLast && view.record) await openReplay(model, view, go);
  }
  if (model.replay === null && location.href === href) dropReplayFromAddress();
}
