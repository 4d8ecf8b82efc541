/** The wrong moves of two-phase commit, and the split that they led to. Each call reads the current language. */
import type { Letter } from '#shared/protocols/two-phase-commit/letters.ts';
import type { Mistake, Slip } from '#shared/protocols/two-phase-commit/mistakes.ts';
import type { RuleId } from '#shared/protocols/two-phase-commit/outline.ts';
import type { BrokenLink, Split } from '#shared/protocols/two-phase-commit/split.ts';
import { m } from '#messages';
import type { SummaryPhrases } from '#client/replay/viewer/voice.ts';
import { ruleWords } from '#client/ui/words/by-id.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { sentences } from '#client/ui/words/text.ts';
import { kindWords, stateWords } from '../words.ts';

type Voice = SummaryPhrases<Letter>;

/** One wrong move, told as what happened. Without the record, it goes by its rule's name. */
export const mistakeWords = (slip: Slip, voice: Voice): string =>
  (slip.move && moveWords({ rule: slip.rule, move: slip.move }, voice)) ?? voice.broke(slip);

function moveWords({ rule, move }: Pick<BrokenLink, 'rule' | 'move'>, voice: Voice): string {
  const { by, seq, letter, before, after, duty, decisions, yeses, missing } = move;
  const who = voice.who(by, seq);
  const sent = { who, letter: letter ? kindWords(letter.kind) : '', to: letter ? voice.who(letter.to, seq) : '' };
  switch (rule) {
    case 'T1':
      if (yeses === 0) return m.tpc_slip_no_votes({ who });
      return m.tpc_slip_votes_missing({ who, missing: voice.all(missing.map((seat) => ({ seat, seq }))) });
    case 'T2':
      return m.tpc_slip_committed_untold({ who });
    case 'T3':
      return m.tpc_slip_aborted_untold({ who });
    case 'T4':
      return ((duty.decision ?? decisions[0]) === 'commit' ? m.tpc_slip_to_abort : m.tpc_slip_to_commit)({ who });
    case 'T5':
      return m.tpc_slip_yes_after_abort({ who });
    case 'T6':
    case 'T7':
      return m.tpc_slip_unwritten({ ...sent, state: stateWords(after) });
    case 'T8':
      return m.tpc_slip_erased({ who, before: stateWords(before), after: stateWords(after) });
    case 'T9':
      return m.tpc_slip_burnt({ who });
    case 'T10':
      return m.tpc_slip_unsure(sent);
    case 'T11':
      return m.verdict_safe_move({ who });
  }
}

/** What broke, and then each cause with its rule and the reason for it. Causes that share a rule have it after the last. */
export function splitWords(split: Split, voice: Voice): readonly string[] {
  const words = split.causes.flatMap((cause) => {
    const sequel = split.links.find((one) => one.cause === cause && one.move.seq !== cause.seq);
    const move = voice.causeWords(cause, (one) => mistakeWords(one, voice));
    const reason = faultReasonWords(cause, split);
    if (sequel === undefined) return [move, reason];
    const later = sequelWords(sequel, voice);
    // A move that the spoilt notebook doesn't excuse has a rule of its own to answer for.
    return sequel.move.followsNotebook ? [move, later, reason] : [move, reason, later, reasonWords(sequel.rule)];
  });
  return [breakWords(split, voice), ...words.filter((one, i) => words.lastIndexOf(one) === i)];
}

export function breakWords({ property, decided, promised, unpromised, seq }: Split, { all }: Voice): string {
  const { commit, abort } = decided;
  if (property === 'validity') {
    if (unpromised.length === 0) return m.tpc_story_invalid({ who: all(commit) });
    if (promised.length === 0) return m.tpc_story_no_promise({ who: all(commit) });
    if (commit.every(({ seat }) => unpromised.includes(seat))) return m.tpc_story_own_yes_missing({ who: all(commit) });
    return m.tpc_story_unpromised({ who: all(commit), silent: all(unpromised.map((seat) => ({ seat, seq }))) });
  }
  const both = abort.filter(({ seat }) => commit.some((one) => one.seat === seat));
  if (both.length > 0) return m.tpc_story_both_ways({ who: all(both) });
  if (commit.length === 0 || abort.length === 0) return m.tpc_story_both_ways({ who: m.tpc_story_a_general() });
  return m.tpc_story_split({ attack: all(commit), home: all(abort) });
}

/** The later move through which a spoilt notebook did its harm. */
export function sequelWords(link: BrokenLink, voice: Voice): string {
  const { by, seq, followsNotebook, decisions } = link.move;
  if (!followsNotebook) return moveWords(link, voice);
  const about = { who: voice.who(by, seq) };
  if (link.rule === 'T5') return m.tpc_trusted_yes(about);
  return (decisions.includes('abort') ? m.tpc_trusted_abort : m.tpc_trusted_commit)(about);
}

/**
 * The rule that a mistake broke, and why it exists. If the move broke a link of the argument itself, that link is the reason,
 * because the referee may have charged it only with its notebook entry.
 */
export function faultReasonWords({ rule, seq, world, move }: Mistake, split: Split | null): string {
  if (world) return m.tpc_story_rain();
  // Without the record, the mistake has been told by its rule's name already.
  if (move === undefined) return ruleExplanation(rule, 'why');
  const link = split?.links.find((one) => one.move.seq === seq);
  return reasonWords(rule, link?.rule);
}

const reasonWords = (rule: RuleId, link = rule): string =>
  sentences([m.tpc_story_rule({ name: ruleWords(rule) }), ruleExplanation(link, 'why')]);
