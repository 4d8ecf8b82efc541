/**
 * How a game could have gone on from an unsafe move to two chosen values, without another mistake. A plan of split-search.ts
 * is written out as events, and counts only if the judge blames that move.
 */
import { proposersOf } from '#shared/engine/game/seats.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { judgeRecord } from '../judge/judge.ts';
import { isOwnNumber } from '../own-numbers.ts';
import type { SessionRecord } from '../play/record.ts';
import type { IndexedGame } from './ballots.ts';
import type { Mistake } from './mistakes.ts';
import {
  actsOf,
  eventsUpTo,
  searchAfter,
  splitPlans,
  type Phase,
  type SearchState,
  type Proposal,
  type Round,
} from './split-search.ts';

export interface NearMiss {
  readonly mistake: Mistake;
  /** What was already chosen after the mistake. */
  readonly chosen: Proposal | null;
  readonly steps: readonly Phase[];
  /** The real game up to the mistake, and then the steps. */
  readonly record: SessionRecord;
}

/** How many plans are submitted to the judge. */
const MAX_VERDICTS = 3;

/** Null if the search finds none. `times` are the values that an officer can propose. */
export function nearMissAfter(game: IndexedGame, mistake: Mistake, times: readonly string[]): NearMiss | null {
  const { header } = game.index;
  const { seq } = mistake;
  const past = eventsUpTo(game, seq);
  const { start, chosen, plans } = nearMissPlans(game, mistake, times);
  for (const steps of plans.slice(0, MAX_VERDICTS)) {
    const added = actsOf(start, steps).map((act, i) => ({ ...act, seq: seq + i + 1, at: past.at(-1)?.at ?? 0 }));
    const record = { header, events: [...past, ...added] };
    const { blame, violations } = judgeRecord(record);
    const isFair = violations.every((one) => one.seq <= seq || !isMistake(one) || (one.by === mistake.by && !one.root));
    if (isFair && blame.some((one) => one.seq === seq)) return { mistake, chosen, steps, record };
  }
  return null;
}

/** Unjudged plans that get a second value chosen, shortest first. A `believed` value counts as the first. */
export function nearMissPlans(
  game: IndexedGame,
  mistake: Pick<Mistake, 'seq' | 'letter'>,
  times: readonly string[],
  believed?: string,
): { readonly start: SearchState; readonly chosen: Proposal | null; readonly plans: readonly (readonly Phase[])[] } {
  const { search, start: now, chosen } = searchAfter(game, mistake.seq, times);
  const start: SearchState = {
    ...now,
    rounds: [...now.rounds, ...newRounds(game, mistake)],
    chosen: [...new Set([...now.chosen, believed ?? []].flat())],
  };
  return { start, chosen, plans: splitPlans(search, start) };
}

/** A rival's number just below the mistake's, and two numbers above all others. Only their order matters. */
function newRounds(
  { ballots, index: { header } }: IndexedGame,
  { seq, letter }: Pick<Mistake, 'seq' | 'letter'>,
): readonly Round[] {
  const begun = ballots.filter((ballot) => ballot.seq <= seq);
  const highest = Math.max(0, ...begun.map(({ n }) => n));
  const officers = proposersOf(header.armies);
  const free = (n: number): readonly Round[] =>
    officers
      .filter((officer) => n > 0 && isOwnNumber(officer, header, n))
      .filter((officer) => !begun.some((one) => one.n === n || (one.officer === officer && one.n > n)))
      .map((officer) => ({ officer, n, promises: [], held: [] }));
  const own = letter !== undefined && 'n' in letter ? letter.n : highest;
  return [...officers.flatMap((_, i) => free(own - i - 1)).slice(0, 1), ...free(highest + 1), ...free(highest + 2)];
}
