import { analyseGame, votesFor } from '#shared/protocols/paxos/account/ballots.ts';
import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
import type { SessionIndex } from '#shared/protocols/paxos/replay/session-index.ts';
import { m } from '#messages';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import { listed } from '#client/ui/words/text.ts';
import { pairSign } from '../words/letters.ts';

/** Explains why a side line chose the time that it did. Null unless it kept the rules and both games chose a time. */
export function sideLineContrast(
  index: SessionIndex,
  verdict: Verdict,
  played: Verdict,
  { label }: NamedCast,
): readonly string[] | null {
  const [now] = verdict.chosen;
  const [before] = played.chosen;
  if (!now || !before || verdict.quadrant !== 'sound') return null;
  const game = analyseGame(index, verdict);
  const voters = votesFor(game, before).map(({ by }) => label(by));
  const pair = pairSign(before);
  if (voters.length >= game.quorum) return [m.contrast_same({ pair, who: listed(voters) })];
  const ballot = game.ballots.find(({ n }) => n === now.n);
  if (ballot === undefined) return null;
  const about = { who: label(ballot.officer), n: now.n, value: now.value };
  return [
    m.contrast_short({ pair, count: voters.length }),
    ballot.report ? m.contrast_bound({ ...about, general: label(ballot.report.letter.from) }) : m.contrast_free(about),
  ];
}
