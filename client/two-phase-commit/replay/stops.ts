/** The turning points of a game of two-phase commit, and what to take away from it. No stop reveals a later event. */
import { letterSentBy } from '../../../shared/game/events.ts';
import type { SessionIndex } from '../../../shared/replay/session-index.ts';
import type { Account } from '../../../shared/two-phase-commit/account.ts';
import type { JudgedEvent } from '../../../shared/two-phase-commit/judge.ts';
import { OFFICER } from '../../../shared/two-phase-commit/outline.ts';
import { m } from '../../i18n/generated/messages.js';
import { mistakeStop, type Stop } from '../../replay/replay-part.ts';

/** A stop is made only for the first event with its key. */
type Point = Omit<Stop, 'seq'> & { readonly key: string };

export function stops(index: SessionIndex, account: Account): readonly Stop[] {
  const { header, seen } = index;
  const start = { seq: 0, words: () => m.tpc_tour_start({ armies: header.armies }) };
  const found = new Map<string, Stop>([['start', start]]);
  for (const judged of seen as readonly JudgedEvent[]) {
    for (const { key, ...stop } of [...stepsIn(index, judged), ...resultsIn(judged, account)]) {
      if (!found.has(key)) found.set(key, { ...stop, seq: judged.event.seq });
    }
  }
  // Within one moment, the mistake comes before what it caused.
  return [...account.mistakes.map(mistakeStop), ...found.values()].sort((a, b) => a.seq - b.seq);
}

function stepsIn({ drawing }: SessionIndex, { event, move }: JudgedEvent): readonly Point[] {
  if (event.type === 'crashed') {
    const words: Stop['words'] = (cast) => m.watch_raided({ who: cast.label(event.seat) });
    return [{ key: `raid ${event.seat}`, words, reason: m.tpc_tour_raid_why }];
  }
  if (event.type === 'recovered') {
    const words: Stop['words'] = (cast) => m.watch_recovered({ who: cast.label(event.seat) });
    return [{ key: `recovery ${event.seat}`, words, reason: m.tpc_tour_recovery_why }];
  }
  if (event.type === 'captured') {
    const letter = drawing.posted.get(event.letter)?.letter;
    if (letter === undefined) return [];
    const words: Stop['words'] = (cast) =>
      m.tour_captured({ from: cast.label(letter.from), to: cast.label(letter.to) });
    return [{ key: 'captured', words, reason: m.tpc_tour_captured_why }];
  }
  if (move === null) return [];
  const by =
    (say: (params: { who: string }) => string): Stop['words'] =>
    (cast) =>
      say({ who: cast.label(move.seat) });
  if (move.seat === OFFICER && move.decided !== null) {
    const words = move.decided === 'commit' ? m.tpc_tour_commit : m.tpc_tour_abort;
    return [{ key: 'decision', icon: 'diamond', words, reason: m.tpc_tour_decision_why }];
  }
  const kind = letterSentBy(event)?.kind;
  switch (kind) {
    case 'prepare':
      return [{ key: kind, words: m.tpc_tour_prepare }];
    case 'yes':
      return move.inDoubt ? [{ key: kind, words: by(m.tpc_tour_yes), reason: m.tpc_tour_yes_why }] : [];
    case 'no':
      return [{ key: kind, words: by(m.tpc_tour_no), reason: m.tpc_tour_no_why }];
    case 'unsure':
      return [{ key: kind, words: by(m.tpc_tour_unsure), reason: m.tpc_tour_unsure_why }];
    case 'commit':
    case 'abort':
      return event.type === 'answered'
        ? [{ key: 'told', words: by(m.tpc_tour_told), reason: m.tpc_tour_told_why }]
        : [];
    default:
      return [];
  }
}

/** A game may go on after it has split, and may recover from being blocked. The story tells how it ended. */
function resultsIn({ outcome }: JudgedEvent, { broken: { atomicity, validity } }: Account): readonly Point[] {
  if (outcome === 'blocked') return [{ key: outcome, words: m.tpc_tour_blocked, reason: m.tpc_tour_blocked_why }];
  if (outcome !== 'broken') return [];
  const isSplit = (atomicity ?? Infinity) <= (validity ?? Infinity);
  return [{ key: outcome, icon: 'warn', words: isSplit ? m.tpc_tour_split : m.tpc_tour_invalid }];
}

/** The three most important lessons that this game has shown. */
export function takeaways({ seen }: SessionIndex, { outcome, mistakes }: Account): readonly string[] {
  const judged = seen as readonly JudgedEvent[];
  const shown = [
    [outcome === 'broken', m.tpc_take_broken],
    [outcome !== 'broken' && mistakes.some(({ severity }) => severity === 'unsafe'), m.tpc_take_lucky],
    [judged.some((each) => each.outcome === 'blocked'), m.tpc_take_blocks],
    [judged.some(({ event }) => letterSentBy(event)?.kind === 'no'), m.tpc_take_veto],
    [judged.some(({ event }) => event.type === 'recovered'), m.tpc_take_notebook],
    [judged.some(({ move }) => move?.inDoubt === true), m.tpc_take_promise],
    [true, m.tpc_take_all],
    [true, m.tpc_take_silence],
    [true, m.tpc_take_paxos],
  ] as const;
  return shown.flatMap(([holds, words]) => (holds ? [words()] : [])).slice(0, 3);
}
