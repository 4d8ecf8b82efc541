/** How Paxos and its seats are named. */
import { armyOf, isAcceptor, quorumOf } from '../../shared/game/seats.ts';
import { outline } from '../../shared/paxos/outline.ts';
import { m } from '../i18n/generated/messages.js';
import { seatLabel, seatSign } from '../words/judge.ts';
import type { Cast } from '../words/protocol-words.ts';
import type { PlayerHeader } from '../../shared/paxos/play/header.ts';

export const cast: Cast = {
  outline,
  title: m.protocol_paxos,
  label: seatLabel,
  sign: seatSign,
  role: (seat) => (isAcceptor(seat) ? m.lobby_general() : m.lobby_officer()),
  titled: (seat, name) => (isAcceptor(seat) ? m.valley_general({ name }) : m.valley_officer({ name })),
  term: (seat) => (isAcceptor(seat) ? 'acceptor' : 'proposer'),
  key({ letters }, textbook) {
    if (letters === 'announcements') return textbook ? [] : [m.terms_key_announcements()];
    return [...(textbook ? [] : [m.terms_key()]), m.terms_key_phases()];
  },
  army: armyOf,
  quadrant: (quadrant) =>
    ({ sound: m.quadrant_sound, stuck: m.quadrant_stuck, lucky: m.quadrant_lucky, fatal: m.quadrant_fatal })[
      quadrant
    ](),
  secret(header) {
    const { wish } = header as PlayerHeader;
    return wish === null ? '' : m.officer_wish({ time: wish });
  },
  isPlain: (header) => (header as PlayerHeader).letters === 'announcements',
  redGoal: m.red_goal,
  nights: {
    rivals: [m.night_rivals, m.night_rivals_words],
    'lost-proposal': [m.night_lost, m.night_lost_words],
    stragglers: [m.night_stragglers, m.night_stragglers_words],
    raid: [m.night_raid, m.night_raid_words],
    'red-army': [m.night_red, m.night_red_words],
  },
  redTip: (armies) => m.red_night_tip({ count: armies - quorumOf(armies) + 1 }),
};
