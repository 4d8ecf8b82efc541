/** The turning points of a game that follows a plan. They say what happened, and assume none of Paxos's rules. */
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import { firstOfEachValue } from '#shared/protocols/paxos/account/points.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { m } from '#messages';
import type { TourStop } from '#client/replay/viewer/replay-part.ts';

export function planGameStops({ seen }: SessionIndex, { chosen }: Account): readonly TourStop[] {
  const stops = new Map<string, TourStop>();
  for (const { event, vote } of seen) {
    const add = (key: string, words: TourStop['words']) => stops.has(key) || stops.set(key, { seq: event.seq, words });
    if (event.type === 'sent' && event.letter.kind === 'prepare') {
      const { from, n } = event.letter;
      add(`ask ${from} ${n}`, ({ label }) => m.tour_plan_asks({ who: label(from) }));
    } else if (event.type === 'sent' && event.letter.kind === 'accept') {
      const { from, n, value } = event.letter;
      add(`propose ${from} ${n} ${value}`, ({ label }) => m.tour_plan_proposes({ who: label(from), value }));
    } else if (event.type === 'answered' && vote !== null) {
      add(`${event.seq}`, ({ label }) => m.tour_plan_accepts({ who: label(event.by), value: vote.value }));
    } else if (event.type === 'crashed') {
      add(`${event.seq}`, ({ label }) => m.watch_raided({ who: label(event.seat) }));
    }
  }
  const choices = firstOfEachValue(chosen).map(({ seq, value }, i): TourStop => {
    if (i === 0) return { seq, icon: 'diamond', words: () => m.tour_plan_chosen({ value }) };
    return { seq, icon: 'warn', words: () => m.tour_broken({ value, before: chosen[0]?.value ?? '' }) };
  });
  return [{ seq: 0, words: m.tour_plan_start }, ...stops.values(), ...choices].sort((a, b) => a.seq - b.seq);
}
