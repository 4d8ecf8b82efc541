/** The verdict of a night: the ordinary judge's verdict on each fort's record, and how far the army got. */
import { proposersOf, type Seat } from '#shared/engine/game/seats.ts';
import { isClean, classifyGame, type MarchProgress, type Stars, type Verdict } from '#shared/engine/game/verdict.ts';
import type { Violation } from '../finding.ts';
import { judgeRecord } from '../judge/judge.ts';
import { fortStatusOf, type FortStatus } from '../judge/battle.ts';
import type * as Paxos from '../judge/verdict.ts';
import type { MarchEvent } from './events.ts';
import type { MarchRules } from './header.ts';
import { outline } from './outline.ts';
import { eventsAtFort, fortRecords, type NightRecord } from './record.ts';
import { runOf } from './referee.ts';

export interface FortVerdict {
  readonly status: FortStatus;
  /** The first order to attack it. */
  readonly order: { readonly by: Seat; readonly at: number } | null;
  readonly verdict: Paxos.Verdict;
}

export interface MarchVerdict extends Verdict, Pick<MarchRules, 'night' | 'goals' | 'edition'> {
  /** `broken` if any fort split. Otherwise `consensus` if the army took a fort. */
  readonly outcome: Paxos.Outcome;
  /** Those of all forts. Here `seq` counts the night's events, and the pages of a long letter or answer share an `envelope`. */
  readonly violations: readonly (Violation & { readonly fort: number; readonly envelope?: string })[];
  readonly road: string;
  /** The host or the class ended the night before dawn. */
  readonly stopped: boolean;
  /** How many forts in a row were taken, from the first. */
  readonly taken: number;
  readonly forts: readonly FortVerdict[];
  /** For each army, army 1 first: the forts of that run for which its officer gave the order. */
  readonly banners: readonly number[];
  readonly turncoat: { readonly seat: Seat; readonly at: number; readonly catches: number } | null;
  readonly accusation: { readonly by: Seat; readonly seat: Seat; readonly at: number } | null;
}

export function judgeNight(record: NightRecord): MarchVerdict {
  const { id, armies, road, march } = record.header;
  const events = record.events as readonly MarchEvent[];
  const violations: MarchVerdict['violations'][number][] = [];
  const forts = fortRecords(record).map((own, i): FortVerdict => {
    const verdict = judgeRecord(own);
    const inNight = eventsAtFort(record, i + 1);
    for (const one of verdict.violations) {
      const event = inNight[one.seq - 1];
      const letter = event?.type === 'answered' ? event.reply : event?.type === 'sent' ? event.letter : null;
      const page = letter !== null && 'envelope' in letter && { envelope: letter.envelope as string };
      violations.push({ ...one, seq: event?.seq ?? 0, fort: i + 1, ...page });
    }
    const order = inNight.find((event) => event.type === 'ordered');
    return { status: fortStatusOf(verdict), order: order ? { by: order.by, at: order.at } : null, verdict };
  });
  const statuses = forts.map(({ status }) => status);
  const taken = runOf(statuses);
  const outcome = statuses.includes('split') ? 'broken' : taken > 0 ? 'consensus' : 'undecided';
  const turned = events.find((event) => event.type === 'turned');
  const accused = events.find((event) => event.type === 'accused');
  const catches = events.filter((event) => event.type === 'captured' && event.byRed).length;
  return {
    record: id,
    protocol: outline.id,
    outcome,
    quadrant: classifyGame(outcome === 'consensus' ? 'decided' : outcome, violations),
    violations: violations.sort((a, b) => a.seq - b.seq),
    night: march.night,
    goals: march.goals,
    road,
    taken,
    forts,
    ...(march.edition && { edition: march.edition }),
    banners: proposersOf(armies).map(
      (officer) => forts.slice(0, taken).filter(({ order }) => order?.by === officer).length,
    ),
    stopped: events.at(-1)?.type === 'ended' && !events.some(({ type }) => type === 'dawn'),
    turncoat: turned ? { seat: turned.seat, at: turned.at, catches } : null,
    accusation: accused ? { by: accused.by, seat: accused.seat, at: accused.at } : null,
  };
}

/** A slip costs the third star even if it did no harm, and doing nothing doesn't earn it. */
export function starsOf({ taken, goals, violations }: MarchVerdict): Stars {
  return { agreed: taken >= goals[0], together: taken >= goals[1], clean: taken > 0 && isClean(violations) };
}

export const marchProgressOf = ({ taken, forts, road, outcome, edition }: MarchVerdict): MarchProgress => ({
  taken,
  of: forts.length,
  road,
  ...(outcome === 'broken' && { split: true }),
  ...(edition && { edition }),
});
