/** Texts for a game's outcome and its reasons. Each call reads the current language, so callers redraw. */
import type { Battle } from '../../../shared/paxos/judge/verdict.ts';
import { armyOf, type Acceptor } from '../../../shared/game/seats.ts';
import type { Insight } from '../../../shared/paxos/replay/reasons.ts';
import { m } from '../../i18n/generated/messages.js';
import type { NamedCast } from '../../words/named-cast.ts';
import { listed } from '../../words/text.ts';

export function ordersWords({ armies }: Battle): readonly string[] {
  const times = [...new Set(armies.flatMap(({ value }) => value ?? []))];
  return times.map((value) => {
    const together = armies.filter((one) => one.value === value).map(({ army }) => army);
    const words = armiesWords(together);
    return together.length === 1
      ? m.outcome_alone({ army: words, value })
      : m.outcome_together({ armies: words, value });
  });
}

export function insightWords(insight: Insight, cast: NamedCast): string {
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

export function armiesWords(armies: readonly number[]): string {
  const [army = 0, ...more] = armies;
  return more.length === 0 ? m.seat_army({ army }) : m.seat_armies({ armies: listed(armies.map(String)) });
}

function generalsWords(generals: readonly Acceptor[], cast: NamedCast): string {
  const nameless = generals.length > 1 && generals.every((one) => cast.player(one) === null);
  return nameless ? m.lesson_generals({ numbers: listed(generals.map(armyOf)) }) : listed(generals.map(cast.label));
}
