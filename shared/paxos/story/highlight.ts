/** What set a won game of Paxos apart from others. The page has the words. */
import type { Seat } from '../../game/seats.ts';
import { isRequest } from '../letters.ts';
import type { GameHeader } from '../play/header.ts';
import { ballotFor, type Game } from './ballots.ts';
import { outbidIn } from './cause.ts';

export type Highlight =
  | { readonly type: 'slip' | 'raid' | 'copy' | 'close' | 'duel' | 'late' | 'losses' | 'rivals' }
  | { readonly type: 'catches'; readonly count: number }
  /** Too few generals had accepted the time, and this one's report kept it alive. */
  | { readonly type: 'rescue'; readonly by: Seat };

/** A last order this near the end of a night is a close finish. */
const CLOSE_MS = 15_000;

/** The rarest thing that happened, so that the nights of a campaign read differently. */
export function highlightOf(game: Game): Highlight | null {
  const { index, verdict, trails, ballots } = game;
  const { header, events } = index;
  const [chosen] = verdict.chosen;
  if (verdict.violations.some(({ severity, world }) => severity === 'unsafe' && !world)) return { type: 'slip' };
  if (events.some(({ type }) => type === 'crashed')) return { type: 'raid' };
  const arrivals = events.flatMap((event) => (event.type === 'delivered' ? [event.letter] : []));
  if (new Set(arrivals).size < arrivals.length) return { type: 'copy' };
  const count = trails.filter(({ caught }) => caught).length;
  if (count > 0) return { type: 'catches', count };
  const finish = events.findLast(({ type }: { type: string }) => type === 'ordered')?.at ?? 0;
  if (finish > ((header as Partial<GameHeader>).campaign?.ends ?? Infinity) - CLOSE_MS) return { type: 'close' };
  const report = chosen && ballotFor(game, chosen)?.report;
  if (report) return { type: 'rescue', by: report.from };
  // Most rivalries lose a letter or two as well.
  const hadRivals = new Set(ballots.map(({ officer }) => officer)).size > 1;
  if (trails.filter(({ captured }) => captured !== undefined).length > (hadRivals ? 3 : 1)) return { type: 'losses' };
  if (outbidIn(game).length > 1) return { type: 'duel' };
  if (hasStraggler(game)) return { type: 'late' };
  return hadRivals ? { type: 'rivals' } : null;
}

/** A request arrived after one with a higher number, which had set out later. */
function hasStraggler({ trails }: Game): boolean {
  const requests = trails.flatMap(({ letter, sent, arrived }) =>
    isRequest(letter) && arrived !== undefined ? [{ to: letter.to, n: letter.n, sent, arrived }] : [],
  );
  return requests.some((old) =>
    requests.some(({ to, n, sent, arrived }) => to === old.to && n > old.n && sent > old.sent && arrived < old.arrived),
  );
}
