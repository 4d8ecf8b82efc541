import { isAcceptor } from '#shared/engine/game/seats.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { m } from '#messages';
import { defineCast } from '#client/ui/words/protocol-words.ts';

export const MULTI_PAXOS_NIGHT = outline.nights.indexOf('raids') + 1;

export const castOfMarch = defineCast({
  outline,
  title: m.march_title,
  campaignName: m.march_title,
  campaignHint: m.lobby_march_hint,
  starRules: m.march_rules_stars,
  job: (seat) => (isAcceptor(seat) ? m.lobby_job_general() : m.march_council_officer()),
  nights: {
    first: [m.march_night_first, m.march_night_first_words],
    road: [m.march_night_road, m.march_night_road_words],
    storm: [m.march_night_storm, m.march_night_storm_words],
    raids: [m.march_night_raids, m.march_night_raids_words],
    turncoat: [m.march_night_turncoat, m.march_night_turncoat_words],
  },
  firstEditionNames: { raids: m.march_night_old_raids },
  nightPicture: () => import('./NightPicture.svelte'),
});
