import { armyOf, isAcceptor, isProposer } from '#shared/engine/game/seats.ts';
import type { PlayerHeader } from '#shared/protocols/two-phase-commit/header.ts';
import { outline } from '#shared/protocols/two-phase-commit/outline.ts';
import { m } from '#messages';
import { seatLabel, seatSign } from '../../ui/words/seats.ts';
import { defineCast } from '../../ui/words/protocol-words.ts';

export const cast = defineCast({
  outline,
  title: m.tpc_title,
  label(who) {
    if (isProposer(who)) return m.tpc_seat_officer();
    return isAcceptor(who) ? m.tpc_seat_general({ army: armyOf(who) }) : seatLabel(who);
  },
  sign: (seat) => (isAcceptor(seat) ? seatSign(seat) : m.tpc_sign_officer()),
  role: (seat) => (isAcceptor(seat) ? m.tpc_role_general() : m.tpc_role_officer()),
  titled: (seat, name) => (isAcceptor(seat) ? m.tpc_titled_general({ name }) : m.tpc_titled_officer({ name })),
  term: (seat) => (isAcceptor(seat) ? m.terms_participant() : m.terms_coordinator()),
  key: (_, textbook) => (textbook ? [] : [m.terms_key_commit()]),
  quadrant: (quadrant) =>
    ({
      sound: m.tpc_quadrant_sound,
      stuck: m.tpc_quadrant_stuck,
      lucky: m.tpc_quadrant_lucky,
      fatal: m.tpc_quadrant_fatal,
    })[quadrant](),
  secret(header) {
    const { ready } = header as PlayerHeader;
    return ready === null ? '' : ready ? m.tpc_secret_ready() : m.tpc_secret_unready();
  },
  redGoal: m.tpc_red_goal,
  job: (seat) => (isAcceptor(seat) ? m.tpc_job_general() : m.tpc_job_officer()),
  nights: {
    calm: [m.tpc_night_calm, m.tpc_night_calm_words],
    raid: [m.tpc_night_raid, m.tpc_night_raid_words],
    'lost-decision': [m.tpc_night_lost, m.tpc_night_lost_words],
    storm: [m.tpc_night_storm, m.tpc_night_storm_words],
  },
  redTip: () => m.tpc_red_tip(),
});
