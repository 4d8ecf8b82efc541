/** Puts the proof of why a game was lost into words. Each call reads the current language, so callers redraw. */
import type { BrokenLink, Link } from '#shared/protocols/paxos/account/links.ts';
import type { LostArmy } from '#shared/protocols/paxos/account/lost-army.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import type { ProofStep } from '#shared/protocols/paxos/account/witness.ts';
import { m } from '#messages';
import { ruleWords } from '#client/ui/words/by-id.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { sentences } from '#client/ui/words/text.ts';
import { armiesWords } from '../words/armies.ts';
import { pairSign } from '../words/letters.ts';
import { mistakeWords } from './mistake-words.ts';
import type { Narration } from './narration.ts';

export function proofStepWords(step: ProofStep, telling: Narration): string {
  const { who, all, cast } = telling;
  switch (step.type) {
    case 'chosen':
      return m.dawn_chosen({ who: all(step.voters), pair: pairSign(step.pair) });
    case 'nothing-chosen':
      return m.chosen_none();
    case 'moves':
      return sentences([...new Set(step.links.flatMap((link) => brokenLinkWords(link, telling)))].map(cast.sentence));
    case 'link':
      return linkWords(step.link, telling);
    case 'chosen-too': {
      const { blameless, carriedInto, voters, pair } = step;
      const words = [
        blameless && m.proof_blameless({ who: who(blameless.seat, blameless.seq), value: blameless.value }),
        carriedInto && m.proof_carried(carriedInto),
        m.proof_chosen_too({ who: all(voters), pair: pairSign(pair) }),
      ];
      return sentences(words.map((one) => one !== null && cast.sentence(one)));
    }
    case 'attack':
      return attackWords(step.failure, telling);
  }
}

/** The cause, and then the honest answer that it spoilt, if the link broke only there. */
function brokenLinkWords({ cause, slip }: BrokenLink, telling: Narration): readonly string[] {
  const first = telling.causeWords(cause, (one) => mistakeWords(one, telling));
  if (slip.seq === cause.seq) return [first];
  return [first, m.proof_trusted({ who: telling.who(slip.by, slip.seq) }), mistakeWords(slip, telling)];
}

/** The rule that a link stands for, and why it exists. If a spoilt notebook broke the link, the rule is the notebook's. */
function linkWords(link: Link, { account: { failure } }: Narration): string {
  const links = failure?.links.filter((one) => one.link === link) ?? [];
  const [spoiler] = links.every(({ cause, slip }) => cause.seq !== slip.seq) ? links : [];
  if (spoiler?.cause.world) return m.link_rain();
  if (spoiler)
    return sentences([
      m.link_rule({ name: ruleWords(spoiler.cause.rule) }),
      ruleExplanation(spoiler.cause.rule, 'why'),
    ]);
  return {
    'enough-promises': m.link_enough_promises,
    'true-reports': failure?.kind === 'split' ? m.link_true_reports : m.link_reports_prove,
    'highest-report': m.link_highest_report,
    'promises-kept': m.link_promises_kept,
    'one-time': m.link_one_time,
    proof: m.link_proof,
  }[link]();
}

/** Each cause, and then each rule that they broke. Empty if nobody erred. */
export function failureWords(telling: Narration): readonly string[] {
  const links = telling.account.failure?.links ?? [];
  const rules = links.map(({ link }) => linkWords(link, telling));
  return [...new Set([...telling.causes((one: Mistake) => mistakeWords(one, telling)), ...rules])];
}

function attackWords({ kind, value }: LostArmy, { account }: Narration): string {
  const attackers = account.armies.filter((one) => one.value === value);
  const about = { armies: armiesWords(attackers), value, count: attackers.length };
  if (kind === 'alone') return m.outcome_lost(about);
  return (account.attacked === value ? m.proof_unchosen : m.proof_unchosen_lost)(about);
}
