/** The name and briefing of each night of a campaign. Each call reads the current language, so callers redraw. */
import type { MarchProgress } from '../../../shared/engine/game/verdict.ts';
import { nightOf } from '../../../shared/engine/room/campaign.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import type { Cast } from './protocol-words.ts';

function wordsOf(cast: Cast, mission: number, firstEdition: boolean) {
  const { id } = nightOf(cast.outline, mission);
  return (firstEdition ? cast.firstEditionNights?.[id] : undefined) ?? cast.nights[id];
}

export const isOldMarchNight = (night?: { readonly progress?: MarchProgress }): boolean =>
  night?.progress !== undefined && night.progress.edition === undefined;

/** "The raid". `mission` counts a room's nights from 1, across its campaigns. */
export function nightName(cast: Cast, mission: number, firstEdition = false): string {
  return wordsOf(cast, mission, firstEdition)?.[0]() ?? '';
}

/** "Night 4: The raid". */
export function nightTitle(cast: Cast, mission: number, firstEdition = false): string {
  return m.night_title({
    number: nightOf(cast.outline, mission).number,
    name: nightName(cast, mission, firstEdition),
  });
}

export function nightBriefing(cast: Cast, mission: number, firstEdition = false): string {
  return wordsOf(cast, mission, firstEdition)?.[1]() ?? '';
}
