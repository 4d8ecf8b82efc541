/** Texts for a game's outcome and its reasons. Each call reads the current language, so callers redraw. */
import type { Battle, Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { Violation } from '../../../shared/paxos/finding.ts';
import { armyOf, quorumOf, seatsOf, type Acceptor, type Seat } from '../../../shared/game/seats.ts';
import type { Scene } from '../../../shared/paxos/replay/film.ts';
import type { Insight, Reason } from '../../../shared/paxos/replay/reasons.ts';
import { m } from '../../i18n/generated/messages.js';
import { seatLabel } from '../../words/judge.ts';
import { capitalised, listed } from '../../words/text.ts';
import type { Headline } from '../../words/protocol-words.ts';

export function battleHeadline(battle: Battle): Headline {
  return { words: battleWords(battle), won: battle.outcome === 'victory' };
}

/** The red army's result if it has no goal but to survive. `at`: the game time at which a time was chosen, if known. */
export function redHeadline({ battle, chosen: [first] }: Verdict, at: number | null): Headline {
  if (battle.outcome !== 'victory') {
    return { words: first === undefined ? m.headline_red_undecided() : m.headline_red_survived(), won: true };
  }
  return { words: first === undefined ? m.headline_red_overrun() : agreedWords(first.value, at), won: false };
}

export function agreedWords(value: string, at: number | null): string {
  return at === null
    ? m.headline_red_agreed({ value })
    : m.headline_red_agreed_after({ seconds: Math.floor(at / 1000) });
}

export function battleWords({ outcome, earned }: Battle): string {
  switch (outcome) {
    case 'victory':
      return earned ? m.outcome_victory() : m.outcome_luck();
    case 'defeat':
      return m.outcome_defeat();
    case 'stalemate':
      return m.outcome_stalemate();
  }
}

/** Says which armies attacked together, and why a victory was only luck or an agreement led to none. */
export function attackWords({ battle, outcome, knows, told }: Verdict): readonly string[] {
  const { armies, value: won, earned } = battle;
  const attacks = ordersWords(battle);
  if (won === null) {
    const informed = seatsOf(armies.length).filter((seat) => (knows[seat] ?? told[seat]) !== null);
    const aware = new Set(informed.map(armyOf));
    return outcome === 'consensus' && aware.size < quorumOf(armies.length) ? [...attacks, m.outcome_untold()] : attacks;
  }
  if (earned) return attacks;
  const guessed = armies.filter(({ value, justified }) => value === won && !justified);
  const luck =
    guessed.length === 0
      ? m.outcome_never_chosen({ value: won })
      : m.outcome_guessed({ armies: armiesWords(guessed.map(({ army }) => army)) });
  return [...attacks, capitalised(luck)];
}

/** Tells a game that had only announcements, without any Paxos terms. */
export function unconfirmedWords(battle: Battle, reason: Reason, seat: Seat | null): readonly string[] {
  return [
    ...ordersWords(battle),
    ...(battle.outcome === 'victory' ? [m.outcome_unsure()] : []),
    ...(reason.type === 'unconfirmed' ? reasonWords(reason, seat) : []),
  ];
}

function ordersWords({ armies }: Battle): readonly string[] {
  const times = [...new Set(armies.flatMap(({ value }) => value ?? []))];
  return times.map((value) => {
    const together = armies.filter((one) => one.value === value).map(({ army }) => army);
    const words = armiesWords(together);
    return capitalised(
      together.length === 1 ? m.outcome_alone({ army: words, value }) : m.outcome_together({ armies: words, value }),
    );
  });
}

/** `seat`: the reader's seat. */
export function reasonWords(reason: Reason, seat: Seat | null): readonly string[] {
  const who = (one: Violation['by']) => (one === seat ? m.valley_you() : seatLabel(one));
  const all = (generals: readonly Acceptor[]) => generalsWords(generals, seat);
  switch (reason.type) {
    case 'chosen': {
      const { value, n, by } = reason;
      if (by.length === 0) return [m.reason_chosen({ value })];
      return [m.reason_chosen_by({ value, n, generals: all(by) })];
    }
    case 'broken': {
      const { values, by, rule } = reason;
      const name = m[`rule_${rule}_name` as const]();
      return [m.reason_broken({ values: listed(values) }), capitalised(m.reason_broke({ who: who(by), name }))];
    }
    case 'rain':
      return [
        m.reason_broken({ values: listed(reason.values) }),
        reason.on === seat ? m.reason_rain_own() : m.reason_rain({ who: seatLabel(reason.on) }),
      ];
    case 'undecided':
      return [m.reason_undecided()];
    case 'unconfirmed':
      return [capitalised(m.reason_unconfirmed({ who: who(reason.by) }))];
    case 'promises': {
      const { officer, n, by } = reason;
      const lack =
        by.length === 0
          ? m.reason_no_promises({ who: who(officer), n })
          : m.reason_promises({ who: who(officer), n, generals: all(by) });
      return [m.reason_undecided(), capitalised(lack)];
    }
    case 'unasked':
      return [m.reason_undecided(), capitalised(m.reason_unasked({ who: who(reason.officer), n: reason.n }))];
    case 'acceptances': {
      const { n, value, by } = reason;
      const lack =
        by.length === 0 ? m.reason_no_acceptances({ n, value }) : m.reason_acceptances({ n, value, generals: all(by) });
      return [m.reason_undecided(), lack];
    }
  }
}

export function insightWords(insight: Insight): string {
  switch (insight.type) {
    case 'knew':
      return insight.by.length === 0 ? m.insight_knew() : m.insight_knew_by({ generals: generalsWords(insight.by) });
    case 'knew-again':
      return m.insight_knew_again({ n: insight.n, generals: generalsWords(insight.by) });
    case 'told':
      return m.insight_told();
    case 'answers':
      return insight.by.length === 0
        ? m.insight_no_answers()
        : m.insight_answers({ generals: generalsWords(insight.by) });
    case 'general':
      return m.insight_general();
  }
}

/** The caption of a scene in the film. */
export function sceneWords({ letter }: Scene): string {
  switch (letter.kind) {
    case 'prepare':
      return capitalised(m.film_prepare({ who: seatLabel(letter.from), n: letter.n }));
    case 'accept':
      return capitalised(m.film_accept({ who: seatLabel(letter.from), value: letter.value }));
    case 'announce':
      return capitalised(m.film_announce({ who: seatLabel(letter.from), value: letter.value }));
    case 'promise':
      return letter.accepted === null
        ? m.film_promise({ who: seatLabel(letter.to), n: letter.n })
        : m.film_report({ who: seatLabel(letter.to), value: letter.accepted.value });
    case 'accepted':
      return m.film_accepted({ who: seatLabel(letter.to), value: letter.value });
    case 'reject':
      return m.film_reject({ who: seatLabel(letter.to), n: letter.n });
  }
}

/** The caption of the film's last scene. */
export function dawnWords({ outcome }: Battle): string {
  return { victory: m.film_dawn_victory, defeat: m.film_dawn_defeat, stalemate: m.film_dawn_stalemate }[outcome]();
}

function armiesWords(armies: readonly number[]): string {
  const [army = 0, ...more] = armies;
  return more.length === 0 ? m.seat_army({ army }) : m.seat_armies({ armies: listed(armies.map(String)) });
}

/** The reader comes first. */
function generalsWords(generals: readonly Acceptor[], reader: Seat | null = null): string {
  const others = generals.filter((one) => one !== reader).map(armyOf);
  const [army = 0, ...more] = others;
  const names =
    more.length === 0 ? m.seat_general({ army }) : m.lesson_generals({ numbers: listed(others.map(String)) });
  if (others.length === generals.length) return names;
  return others.length === 0 ? m.valley_you() : listed([m.valley_you(), names]);
}
