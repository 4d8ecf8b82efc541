/** Texts for a game's outcome and its reasons. Each call reads the current language, so callers redraw. */
import type { Battle, Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { Violation } from '../../../shared/paxos/finding.ts';
import { armyOf, quorumOf, seatsOf, type Acceptor, type Seat } from '../../../shared/game/seats.ts';
import { endsOnChoice, insightOf, reasonOf, type Insight, type Reason } from '../../../shared/paxos/replay/reasons.ts';
import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
import { m } from '../../i18n/generated/messages.js';
import type { NamedCast } from '../../parts/cast.ts';
import { listed } from '../../words/text.ts';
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

interface Reader {
  readonly seat: Seat | null;
  readonly cast: NamedCast;
  /** The game had only announcements, so the reader may not know any Paxos terms yet. */
  readonly plain: boolean;
  /** Nothing was chosen, as the lesson intends, so nobody is named as the cause. */
  readonly intended: boolean;
}

/** What decided the game, and whether the reader could have known. `index` is null without the record. */
export function endingFacts(verdict: Verdict, index: SessionIndex | null, reader: Reader): readonly string[] {
  const { seat, cast, plain, intended } = reader;
  const reason = reasonOf(index, verdict, seat);
  if (plain) {
    return [
      ...ordersWords(verdict.battle),
      ...(verdict.battle.outcome === 'victory' ? [m.outcome_unsure()] : []),
      ...(reason.type === 'unconfirmed' ? reasonWords(reason, reader) : []),
    ];
  }
  const insight = seat === null ? null : insightOf(index, verdict, seat);
  return [
    ...(index !== null && endsOnChoice(index) ? [] : attackWords(verdict)),
    ...(intended ? [] : reasonWords(reason, reader)),
    ...(insight === null ? [] : [insightWords(insight, cast)]),
  ];
}

/** Says which armies attacked together, and why a victory was only luck or an agreement led to none. */
function attackWords({ battle, outcome, knows, told }: Verdict): readonly string[] {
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
  return [...attacks, luck];
}

function ordersWords({ armies }: Battle): readonly string[] {
  const times = [...new Set(armies.flatMap(({ value }) => value ?? []))];
  return times.map((value) => {
    const together = armies.filter((one) => one.value === value).map(({ army }) => army);
    const words = armiesWords(together);
    return together.length === 1
      ? m.outcome_alone({ army: words, value })
      : m.outcome_together({ armies: words, value });
  });
}

function reasonWords(reason: Reason, { seat, cast }: Reader): readonly string[] {
  const who = (one: Violation['by']) => (one === seat ? m.valley_you() : cast.label(one));
  const all = (generals: readonly Acceptor[]) => generalsWords(generals, cast, seat);
  switch (reason.type) {
    case 'chosen': {
      const { value, n, by } = reason;
      if (by.length === 0) return [m.reason_chosen({ value })];
      return [m.reason_chosen_by({ value, n, generals: all(by) })];
    }
    case 'broken': {
      const { values, by, rule } = reason;
      const name = m[`rule_${rule}_name` as const]();
      return [m.reason_broken({ values: listed(values) }), m.reason_broke({ who: who(by), name })];
    }
    case 'rain':
      return [
        m.reason_broken({ values: listed(reason.values) }),
        reason.on === seat ? m.reason_rain_own() : m.reason_rain({ who: cast.label(reason.on) }),
      ];
    case 'undecided':
      return [m.reason_undecided()];
    case 'unconfirmed':
      return [m.reason_unconfirmed({ who: who(reason.by) })];
    case 'promises': {
      const { officer, n, by } = reason;
      const lack =
        by.length === 0
          ? m.reason_no_promises({ who: who(officer), n })
          : m.reason_promises({ who: who(officer), n, generals: all(by) });
      return [m.reason_undecided(), lack];
    }
    case 'unasked':
      return [m.reason_undecided(), m.reason_unasked({ who: who(reason.officer), n: reason.n })];
    case 'acceptances': {
      const { n, value, by } = reason;
      const lack =
        by.length === 0 ? m.reason_no_acceptances({ n, value }) : m.reason_acceptances({ n, value, generals: all(by) });
      return [m.reason_undecided(), lack];
    }
  }
}

function insightWords(insight: Insight, cast: NamedCast): string {
  switch (insight.type) {
    case 'knew':
      return insight.by.length === 0
        ? m.insight_knew()
        : m.insight_knew_by({ generals: generalsWords(insight.by, cast) });
    case 'knew-again':
      return m.insight_knew_again({ n: insight.n, generals: generalsWords(insight.by, cast) });
    case 'told':
      return m.insight_told();
    case 'answers':
      return insight.by.length === 0
        ? m.insight_no_answers()
        : m.insight_answers({ generals: generalsWords(insight.by, cast) });
    case 'general':
      return m.insight_general();
  }
}

/** Tells the battle without calling it won or lost. */
export function dawnWords({ outcome }: Battle): string {
  return { victory: m.film_dawn_victory, defeat: m.film_dawn_defeat, stalemate: m.film_dawn_stalemate }[outcome]();
}

function armiesWords(armies: readonly number[]): string {
  const [army = 0, ...more] = armies;
  return more.length === 0 ? m.seat_army({ army }) : m.seat_armies({ armies: listed(armies.map(String)) });
}

/** The reader comes first. */
function generalsWords(generals: readonly Acceptor[], cast: NamedCast, reader: Seat | null = null): string {
  const others = generals.filter((one) => one !== reader);
  const nameless = others.length > 1 && others.every((one) => cast.player(one) === null);
  const names = nameless ? [m.lesson_generals({ numbers: listed(others.map(armyOf)) })] : others.map(cast.label);
  return listed(others.length === generals.length ? names : [m.valley_you(), ...names]);
}
