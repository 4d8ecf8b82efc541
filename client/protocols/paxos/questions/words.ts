import { acceptorOf, quorumOf } from '#shared/engine/game/seats.ts';
import type { Misconception } from '#shared/protocols/paxos/questions/concepts.ts';
import type { Outcome } from '#shared/protocols/paxos/questions/consequence/consequence.ts';
import type { PosedQuestion, Prompt, Question, Reason } from '#shared/protocols/paxos/questions/question.ts';
import { m } from '#messages';
import { messageFor } from '#client/ui/words/by-id.ts';
import { seatLabel } from '#client/ui/words/seats.ts';
import { capitalised, listed, sentences } from '#client/ui/words/text.ts';
import { ballotLabel } from '../words/letters.ts';

const generalLabel = (army: number): string => seatLabel(acceptorOf(army));

export function promptWords(prompt: Prompt): string {
  const facts = { ...prompt, who: 'army' in prompt ? generalLabel(prompt.army) : '' };
  return messageFor(`question_ask_${prompt.form}`, facts);
}

export function questionHeading({ prompt, position }: PosedQuestion): string {
  if (prompt.form !== 'allowed-times') return promptWords(prompt);
  const sent = position.letters.find((letter) => letter.kind === 'accept' && letter.n === prompt.n);
  return sent?.kind === 'accept' ? m.question_ask_times_again(sent) : promptWords(prompt);
}

export function explanationWords({ position, explanation }: Question): string {
  const offersPaper = Object.values(explanation.misconceptions).includes('accepting-keeps-promise');
  const { reason } = explanation;
  const reports = position.letters.flatMap((letter) => (letter.kind === 'promise' && letter.accepted) || []);
  if (reason.code === 'highest-report' && reports.every(({ value }) => value === reason.pair.value))
    return m.question_why_only_report(reason.pair);
  const hasStale =
    reason.code === 'promises' && position.letters.some((letter) => letter.kind === 'promise' && letter.n < reason.n);
  return sentences([
    reasonWords(reason, position.armies),
    hasStale && m.question_why_stale(),
    offersPaper && m.question_paper_is_safe(),
  ]);
}

export function outcomeWords(outcome: Outcome): string {
  if (outcome.kind === 'alone') return m.question_harm_alone({ ...outcome.fooled, other: outcome.chosen.value });
  if (outcome.kind === 'two-times') {
    const { cause, first, second, report } = outcome;
    const facts = { first: first.value, firstN: first.n, second: second.value, secondN: second.n };
    const said = report === null ? m.question_no_acceptance() : `${ballotLabel(report.n)} ${report.value}`;
    const effect = (report?.n ?? 0) > first.n ? 'outranks' : 'hides';
    return messageFor(`question_harm_${cause}`, { ...facts, said, effect });
  }
  const { claim, chosen } = outcome;
  if (claim.about === 'accepted') {
    const facts = { who: generalLabel(claim.army), value: claim.pair.value };
    return claim.holds ? m.question_fits_unaccepted(facts) : m.question_fits_accepted(facts);
  }
  if (chosen === null) return m.question_fits_unchosen();
  if (claim.about === 'chosen') return m.question_fits_chosen(chosen);
  return claim.holds ? m.question_fits_closed(chosen) : m.question_fits_open(chosen);
}

/** Some reasons read differently when there is nothing to compare with, or nothing is missing. */
function sentenceFor(reason: Reason, quorum: number): string {
  if (reason.code === 'higher' && reason.promised === 0) return 'first-promise';
  if (reason.code === 'promises' && reason.generals.length >= quorum) return 'enough-promises';
  return reason.code === 'read-report' && reason.accepted === null ? 'read-nothing' : reason.code;
}

export function reasonWords(reason: Reason, armies: number): string {
  const quorum = quorumOf(armies);
  const generals = 'generals' in reason ? reason.generals : [];
  const pair = 'pair' in reason ? reason.pair : 'accepted' in reason ? reason.accepted : null;
  const rest = armies - generals.length;
  const facts = {
    armies,
    quorum,
    rest,
    shared: quorum - rest,
    count: generals.length,
    generals: m.question_generals({ count: generals.length, armies: listed(generals) }),
    ...(pair && { pair: m.question_pair(pair), pairN: pair.n, value: pair.value }),
    ...('n' in reason && { n: reason.n }),
    ...('promised' in reason && { promised: reason.promised }),
    ...('value' in reason && { value: reason.value }),
    ...('values' in reason && { values: listed(reason.values) }),
    ...('army' in reason && { who: generalLabel(reason.army) }),
    ...('by' in reason && { who: seatLabel(reason.by) }),
  };
  return capitalised(messageFor(`question_why_${sentenceFor(reason, quorum)}`, facts) ?? '');
}

/** What a student with this misconception believes, as a clause: "a copy of a letter counts twice". */
export function misconceptionWords(misconception: Misconception): string {
  return messageFor(`belief_${misconception}`);
}
