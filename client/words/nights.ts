/** The name and briefing of each night of a campaign. Each call reads the current language, so callers redraw. */
import { nightOf } from '../../shared/room/campaign.ts';
import { m } from '../i18n/generated/messages.js';
import type { Cast } from './protocol-words.ts';

const wordsOf = (cast: Cast, mission: number) => cast.nights[nightOf(cast.outline, mission).id];

/** "The raid". `mission` counts a room's nights from 1, across its campaigns. */
export function nightName(cast: Cast, mission: number): string {
  return wordsOf(cast, mission)?.[0]() ?? '';
}

/** "Night 4: The raid". */
export function nightTitle(cast: Cast, mission: number): string {
  return m.night_title({
    number: nightOf(cast.outline, mission).number,
    name: nightName(cast, mission),
  });
}

export function nightBriefing(cast: Cast, mission: number): string {
  return wordsOf(cast, mission)?.[1]() ?? '';
}
