/** The name and briefing of each night of a campaign. Each call reads the current language, so callers redraw. */
import type { Named } from '../../shared/game/protocol-id.ts';
import { nightOf } from '../../shared/room/campaign.ts';
import { m } from '../i18n/generated/messages.js';
import { castOf } from '../protocols.ts';

const wordsOf = (named: Named, mission: number) => castOf(named).nights[nightOf(named, mission).id];

/** "The raid". `mission` counts a room's nights from 1, across its campaigns. */
export function nightName(named: Named, mission: number): string {
  return wordsOf(named, mission)?.[0]() ?? '';
}

/** "Night 4: The raid". */
export function nightTitle(named: Named, mission: number): string {
  return m.night_title({ number: nightOf(named, mission).number, name: nightName(named, mission) });
}

export function nightBriefing(named: Named, mission: number): string {
  return wordsOf(named, mission)?.[1]() ?? '';
}
