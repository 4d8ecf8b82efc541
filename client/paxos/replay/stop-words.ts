/** A turning point, in the reader's language. */
import { armyOf, type Seat } from '../../../shared/game/seats.ts';
import type { Takeaway } from '../../../shared/paxos/replay/takeaways.ts';
import type { Stop } from '../../../shared/paxos/replay/tour.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Cast } from '../../words/protocol-words.ts';
import { listed } from '../../words/text.ts';
import { ruleWords } from '../../words/by-id.ts';

export function stopWords(stop: Stop, { label }: Cast): string {
  const listWords = (seats: readonly Seat[]) => listed(seats.toSorted((a, b) => armyOf(a) - armyOf(b)).map(label));
  switch (stop.type) {
    case 'start':
      return m.tour_start({ armies: stop.armies, quorum: stop.quorum });
    case 'vanguard':
      return m.fort_tour_vanguard();
    case 'proposal':
      return m.tour_proposal({ who: label(stop.seat), n: stop.n });
    case 'captured':
      return (stop.ambush ? m.fort_tour_ambush : m.tour_captured)({ from: label(stop.seat), to: label(stop.to) });
    case 'free':
      return m.tour_free({ who: label(stop.seat), n: stop.n });
    case 'bound': {
      const params = { who: label(stop.seat), n: stop.n, value: stop.values.join(m.list_comma()) };
      const bound = stop.values.length === 1 ? m.tour_bound(params) : m.tour_bound_several(params);
      return stop.origin === null ? bound : `${bound} ${m.tour_bound_tainted({ who: label(stop.origin.by) })}`;
    }
    case 'overtaken':
      return m.tour_overtaken({ who: label(stop.seat), n: stop.n, promised: stop.promised });
    case 'minority':
      return m.tour_minority({ value: stop.value, n: stop.n, who: listWords(stop.by) });
    case 'fixed':
      return m.tour_fixed({ who: label(stop.seat), n: stop.n, value: stop.value });
    case 'violation': {
      const { by, rule } = stop.violation;
      if (stop.reuse !== undefined) {
        const { n, first, meantFor } = stop.reuse;
        return m.tour_reused({ n, first: label(first), who: label(by), owner: label(meantFor) });
      }
      if (stop.switched !== undefined) return m.tour_switched({ who: label(by), ...stop.switched });
      return m.tour_violation({ who: label(by), name: ruleWords(rule) });
    }
    case 'mishap':
      return MISHAPS[stop.what].words({ who: label(stop.seat) });
    case 'forgot':
      return m.tour_forgot({ who: label(stop.by) });
    case 'chosen':
      return m.tour_chosen({ value: stop.value, n: stop.n, who: listWords(stop.by) });
    case 'again':
      return m.tour_again({ value: stop.value, n: stop.n });
    case 'broken':
      return m.tour_broken({ value: stop.value, before: stop.before });
    case 'knows':
      return m.tour_knows({ who: label(stop.seat), value: stop.value });
    case 'letter':
      return (stop.arrived ? m.tour_letter_arrived : m.tour_letter_lost)({
        from: label(stop.seat),
        to: label(stop.to),
      });
    case 'unknowing':
      return m.tour_unknowing({ who: listWords(stop.generals) });
  }
}

/** Explains why a stop matters. Null if it needs no explanation. */
export function stopReason(stop: Stop, { label }: Cast): string | null {
  switch (stop.type) {
    case 'violation':
      return ruleWords(stop.violation.rule, 'why');
    case 'mishap':
      return MISHAPS[stop.what].why();
    case 'vanguard':
      return m.fort_tour_vanguard_why();
    case 'forgot':
      return m.tour_forgot_why();
    case 'chosen':
      return m.tour_chosen_why();
    case 'bound':
      return stop.origin === null ? m.tour_bound_why() : m.tour_bound_tainted_why();
    case 'free':
      return m.tour_free_why();
    case 'overtaken':
      return m.tour_overtaken_why();
    case 'minority':
      return m.tour_minority_why();
    case 'knows':
      return m.tour_knows_why();
    case 'captured':
      return m.tour_captured_why();
    case 'letter':
      return (stop.arrived ? m.tour_letter_arrived_why : m.tour_letter_lost_why)({ from: label(stop.seat) });
    default:
      return null;
  }
}

const MISHAPS = {
  rain: { words: m.tour_rain, why: m.tour_rain_why },
  raid: { words: m.tour_raid, why: m.tour_raid_why },
  recovery: { words: m.tour_recovery, why: m.tour_recovery_why },
} as const;

const LINES: Readonly<Record<Takeaway, () => string>> = {
  storage: m.take_storage,
  'one-slip': m.take_one_slip,
  'several-slips': m.take_several_slips,
  luck: m.take_luck,
  duel: m.take_duel,
  undecided: m.take_undecided,
  unknowing: m.take_unknowing,
  'chosen-before-known': m.take_chosen_before_known,
  'carried-on': m.take_carried_on,
  minority: m.take_minority,
  'lost-letters': m.take_lost_letters,
  overtaken: m.take_overtaken,
  'quorums-meet': m.take_quorums_meet,
  safety: m.take_safety,
};

export function takeawayWords(line: Takeaway): string {
  return LINES[line]();
}
