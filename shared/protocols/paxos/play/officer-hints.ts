/** Hints on an officer's proposals and claims, based on its own letters and those that it received. */
import { canProve } from '../knowledge.ts';
import type { Pair } from '../letters.ts';
import { judgeProposal } from '../officer-rules.ts';
import { firstOwnNumbers, isOwnNumber } from '../own-numbers.ts';
import { hasUsed } from '../proposer-state.ts';
import { highestReported } from '../safe-values.ts';
import { ruleCauseOf, severityOf, type RuleId } from '../rules.ts';
import { armyOf, quorumOf } from '#shared/engine/game/seats.ts';
import { tallyCount } from '../tally.ts';
import type { PlayerCommand } from './commands.ts';
import type { HintFacts, Hint, HintSentence } from './hint.ts';
import type { PlayerView } from './view.ts';

type Proposing = Extract<PlayerCommand, { type: 'prepare' | 'accept' }>;

export function hintsOnProposal(view: PlayerView, command: Proposing): readonly Hint[] {
  const { proposer, header } = view;
  const { n } = command;
  const value = command.type === 'accept' ? command.value : null;
  const witness = witnessOfOther(view, n);
  const found = judgeProposal(proposer, quorumOf(header.armies), { n, value, foreign: witness !== null });
  const facts = factsOf(view, n, value ?? '', witness ?? 0);
  const hints = found.map(({ rule, severity }) => ({
    rule,
    severity,
    // The general that named the number may have written something false.
    certain: ruleCauseOf(rule) !== 'hidden',
    ...(rule === 'D4' && { passes: true }),
    sentence: sentenceFor(rule, view, n),
    facts,
  }));
  // A scene shares the numbers out, so the officer can be warned before it has seen anybody use this one.
  const isForeign = header.officers !== undefined && !hasUsed(proposer, n) && !isOwnNumber(view.seat, header, n);
  if (!isForeign || witness !== null || value !== null) return hints;
  return [...hints, { rule: 'O6', severity: severityOf('O6'), certain: false, sentence: 'O6_foreign', facts }];
}

/** The army of a general whose reply mentions `n`. If this officer never used `n`, another officer did. */
function witnessOfOther({ received }: PlayerView, n: number): number | null {
  for (const { letter } of received.values()) {
    const named = letter.kind === 'reject' ? letter.promised : letter.kind === 'promise' ? letter.accepted?.n : null;
    if (named === n) return armyOf(letter.from);
  }
  return null;
}

function sentenceFor(rule: RuleId, { proposer }: PlayerView, n: number): HintSentence {
  return rule === 'O1' && !proposer.prepared.has(n) ? 'O1_unprepared' : rule;
}

function factsOf({ seat, proposer, header }: PlayerView, n: number, time: string, general: number): HintFacts {
  const reports = proposer.promises.get(n) ?? new Map<number, Pair | null>();
  const highest = Math.max(0, ...[...reports.values()].map((report) => report?.n ?? 0));
  // Find a majority that allows this time: one report of the time, if there is any, and then the lowest-numbered reports.
  const byNumber = [...reports].sort(([, a], [, b]) => (a?.n ?? 0) - (b?.n ?? 0));
  const own = byNumber.findLast(([, report]) => report?.value === time);
  const allowing = [...new Set([...(own ? [own] : []), ...byNumber])].slice(0, quorumOf(header.armies));
  const armies = allowing.map(([army]) => army).sort((a, b) => a - b);
  return {
    n,
    time,
    some: armies.slice(0, -1).join(', '),
    last: armies.at(-1) ?? 0,
    general,
    have: reports.size,
    need: quorumOf(header.armies),
    highest_n: highest,
    highest_time: highestReported(reports)[0] ?? '',
    other_time: [...(proposer.accepts.get(n) ?? [])].find((sent) => sent !== time) ?? '',
    used: proposer.highest,
    own: firstOwnNumbers(seat, header).join(', '),
  };
}

export function hintsOnClaim(view: PlayerView, { n, value }: Pair): readonly Hint[] {
  const { knowledge, claims, header } = view;
  const need = quorumOf(header.armies);
  const said = claims.some((claim) => claim.n === n && claim.value === value);
  if (said || canProve(knowledge, { n, value }, need)) return [];
  const facts = { n, time: value, have: tallyCount(knowledge.evidence, { n, value }), need };
  return [{ rule: 'O7', severity: severityOf('O7'), certain: true, sentence: 'O7', facts }];
}
