/** The name and briefing of each mission. Each call reads the current language, so callers redraw. */
import { missionAt, type Mission } from '../../shared/room/missions.ts';
import { m } from '../i18n/generated/messages.js';
import type { Named } from '../../shared/protocols.ts';
import { loadedPart } from '../protocols.ts';

const WORDS: Readonly<Record<Mission, readonly [name: () => string, briefing: () => string]>> = {
  rivals: [m.mission_rivals, m.mission_rivals_words],
  'lost-proposal': [m.mission_lost, m.mission_lost_words],
  stragglers: [m.mission_stragglers, m.mission_stragglers_words],
  storm: [m.mission_storm, m.mission_storm_words],
};

function wordsOf(named: Named, number: number): (typeof WORDS)[Mission] {
  const own = loadedPart(named, 'words')?.missions;
  return own?.[number - 1] ?? own?.at(-1) ?? WORDS[missionAt(number)];
}

export function missionTitle(named: Named, number: number): string {
  return m.mission_title({ number, name: wordsOf(named, number)[0]() });
}

export function missionBriefing(named: Named, number: number): string {
  return wordsOf(named, number)[1]();
}
