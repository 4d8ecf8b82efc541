/** Picks three takeaways that this session has shown, the most important first. */
import type { Account } from '../account/account.ts';
import { isAcceptor, quorumOf } from '../../../engine/game/seats.ts';
import { allowedBy } from '../safe-values.ts';
import type { SessionIndex } from './session-index.ts';
import { valueAt } from '../../../engine/replay/value-timeline.ts';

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

export function takeawaysOf(index: SessionIndex, account: Account): readonly Takeaway[] {
  const shown = factsOf(index, account);
  return TAKEAWAYS.filter((line) => shown[line]).slice(0, 3);
}

function factsOf(index: SessionIndex, account: Account): Readonly<Record<Takeaway, boolean>> {
  const { outcome, blame, chosen, known, mistakes, rain, cause } = account;
  const letters = [...index.drawing.posted.values()].filter(({ seq }) => seq > (account.prelude ?? 0));
  const last = index.seqs.at(-1) ?? 0;
  const decided = chosen[0];
  const voted = new Set(index.drawing.marks.flatMap((mark) => (mark.type === 'vote' ? [mark.value] : [])));
  const byRain = blame.some(({ world }) => world === true);
  return {
    storage: rain.length > 0,
    'one-slip': outcome === 'broken' && !byRain && blame.length === 1 && account.alsoBlamed.length === 0,
    'several-slips': outcome === 'broken' && !byRain && blame.length + account.alsoBlamed.length > 1,
    luck: outcome !== 'broken' && mistakes.some(({ severity }) => severity === 'unsafe'),
    duel: cause.some((point) => point.type === 'stall' && point.stall.type === 'duel'),
    undecided: outcome === 'undecided',
    unknowing: decided !== undefined && !known.some(({ seat }) => isAcceptor(seat)),
    'chosen-before-known': decided !== undefined && known.every(({ seq }) => seq > decided.seq),
    'carried-on': outcome !== 'broken' && wasBound(index),
    minority: [...voted].some((value) => !chosen.some((pair) => pair.value === value)),
    'lost-letters':
      outcome === 'consensus' && valueAt(index.captured, last) > valueAt(index.captured, account.prelude ?? 0),
    overtaken: letters.some(({ letter }) => letter.kind === 'reject' && letter.promised > letter.n),
    'quorums-meet': outcome !== 'undecided',
    safety: true,
  };
}

/** Some officer had a majority of promises whose reports left no free choice of time. */
function wasBound({ header, officers }: SessionIndex): boolean {
  const quorum = quorumOf(header.armies);
  return [...officers.values()]
    .flatMap(({ values }) => values)
    .filter(({ value, promises }) => value === null && promises.length >= quorum)
    .some(({ promises }) => !allowedBy(new Map(promises.map(({ army, accepted }) => [army, accepted])), quorum).open);
}
