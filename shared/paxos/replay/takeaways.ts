/** Picks three takeaways that this session has shown, the most important first. */
import type { Verdict } from '../judge/verdict.ts';
import { isAcceptor, type Seat } from '../../game/seats.ts';
import type { SessionIndex } from './session-index.ts';
import { valueAt } from '../../replay/value-timeline.ts';
import { tourOf } from './tour.ts';

export const TAKEAWAYS = [
  'storage',
  'one-slip',
  'several-slips',
  'luck',
  'duel',
  'undecided',
  'unknowing',
  'chosen-before-known',
  'carried-on',
  'minority',
  'lost-letters',
  'overtaken',
  'quorums-meet',
  'safety',
] as const;

export type Takeaway = (typeof TAKEAWAYS)[number];

export function takeawaysOf(index: SessionIndex, verdict: Verdict): readonly Takeaway[] {
  const shown = factsOf(index, verdict);
  return TAKEAWAYS.filter((line) => shown[line]).slice(0, 3);
}

function factsOf(index: SessionIndex, verdict: Verdict): Readonly<Record<Takeaway, boolean>> {
  const { outcome, quadrant, blame, chosen, knows, violations } = verdict;
  const stops = tourOf(index, verdict);
  const last = index.seqs.at(-1) ?? 0;
  const decided = chosen[0];
  const seats = Object.entries(knows) as [Seat, Verdict['knows'][Seat]][];
  const refusals = index.drawing.marks.filter(({ type }) => type === 'refusal').length;
  const voted = new Set(index.drawing.marks.flatMap((mark) => (mark.type === 'vote' ? [mark.value] : [])));
  const byRain = blame.some(({ world }) => world === true);
  return {
    storage: violations.some(({ world }) => world === true),
    'one-slip': outcome === 'broken' && !byRain && blame.length === 1,
    'several-slips': outcome === 'broken' && !byRain && blame.length > 1,
    luck: quadrant === 'lucky',
    duel: outcome === 'undecided' && refusals > 1,
    undecided: outcome === 'undecided',
    unknowing: decided !== undefined && seats.every(([seat, since]) => !isAcceptor(seat) || since === null),
    'chosen-before-known':
      decided !== undefined && seats.every(([, since]) => since === null || since.seq > decided.seq),
    'carried-on': outcome !== 'broken' && stops.some(({ type }) => type === 'bound'),
    minority: [...voted].some((value) => !chosen.some((pair) => pair.value === value)),
    'lost-letters': outcome === 'consensus' && valueAt(index.captured, last) > 0,
    overtaken: stops.some(({ type }) => type === 'overtaken'),
    'quorums-meet': outcome !== 'undecided',
    safety: true,
  };
}
