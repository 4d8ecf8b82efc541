/** The name and briefing of each night of a campaign. Each call reads the current language, so callers redraw. */
import type { MarchProgress } from '#shared/engine/game/verdict.ts';
import { nightOf } from '#shared/engine/room/campaign.ts';
import { m } from '#messages';
import type { Cast } from './protocol-words.ts';

export const isOldMarchNight = (night?: { readonly progress?: MarchProgress }): boolean =>
  night?.progress !== undefined && night.progress.edition === undefined;

/** "The raid". `nightNumber` counts a room's nights from 1, across its campaigns. */
export function nightName(cast: Cast, nightNumber: number, firstEdition = false): string {
  const { id } = nightOf(cast.outline, nightNumber);
  const name = (firstEdition ? cast.firstEditionNames?.[id] : undefined) ?? cast.nights[id]?.[0];
  return name?.() ?? '';
}

/** "Night 4: The raid". */
export function nightTitle(cast: Cast, nightNumber: number, firstEdition = false): string {
  return m.night_title({
    number: nightOf(cast.outline, nightNumber).number,
    name: nightName(cast, nightNumber, firstEdition),
  });
}

export function nightBriefing(cast: Cast, nightNumber: number): string {
  return cast.nights[nightOf(cast.outline, nightNumber).id]?.[1]() ?? '';
}
