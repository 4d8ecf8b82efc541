import { proposersOf, quorumOf } from '#shared/engine/game/seats.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { m } from '#messages';
import { defineCast } from '#client/ui/words/protocol-words.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';

export const cast = defineCast({
  outline,
  title: m.protocol_paxos,
  key({ letters }, textbook) {
    if (letters === 'announcements') return textbook ? [] : [m.terms_key_announcements()];
    return [...(textbook ? [] : [m.terms_key()]), m.terms_key_phases()];
  },
  secret(header) {
    const { wish } = header as PlayerHeader;
    return wish === null ? '' : m.officer_wish({ time: wish });
  },
  isPlain: (header) => (header as PlayerHeader).letters === 'announcements',
  offstage(setting) {
    // A player's header has only `officers`, not the whole `scene`. An imported record may hold anything in either field.
    const { scene, officers = scene?.officers } = setting as { scene?: { officers?: unknown }; officers?: unknown };
    return Array.isArray(officers) ? proposersOf(setting.armies).filter((seat) => !officers.includes(seat)) : [];
  },
  // The nights all play alike. Stored ones had a plot to go with each name.
  nights: {
    rivals: [m.night_rivals, m.night_rivals_words],
    'lost-proposal': [m.night_lost, m.night_rivals_words],
    stragglers: [m.night_stragglers, m.night_rivals_words],
    raid: [m.night_raid, m.night_rivals_words],
    'red-army': [m.night_red, m.night_rivals_words],
  },
  redTip: (armies) => m.red_night_tip({ count: armies - quorumOf(armies) + 1 }),
});
