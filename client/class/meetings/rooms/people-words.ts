/** Texts for a student's activity or trouble. Each call reads the current language. */
import type { Struggle } from '#shared/class/marks/standings/help-list.ts';
import { hidden } from '../../base/hidden.svelte.ts';
import type { ClassPageProtocol } from '../../base/class-protocols.ts';
import { m } from '#messages';
import { helpNeedOf, type SeatActivity, type HelpNeed, type PersonInRoom, type StudentTrouble } from './people.ts';
import type { Offered } from '#client/protocol.ts';
import { misconceptionWords } from '#client/learning/questions/words.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { capitalised, listed } from '#client/ui/words/text.ts';
import { wrongMoveWords } from '#client/ui/words/wrong-move.ts';
import type { HintOutcome } from './open-mistakes.ts';

const DOES: Readonly<Record<SeatActivity, () => string>> = {
  reads: m.people_does_reads,
  writes: m.people_does_writes,
  waits: m.people_does_waits,
  bot: m.people_does_bot,
  away: m.dashboard_away,
  still: m.people_does_still,
};

export const NEED_WORDS: Readonly<Record<HelpNeed, () => string>> = {
  hand: m.people_need_hand,
  stuck: m.people_need_stuck,
  idle: m.people_need_idle,
  offline: m.people_need_offline,
  mistaken: m.people_need_mistaken,
  slow: m.people_need_slow,
  weak: m.people_need_weak,
  hinted: m.people_need_hinted,
};

const SINCE_HINT: Readonly<Record<HintOutcome, () => string>> = {
  'no-move': m.people_hint_no_move,
  right: m.people_hint_right,
  wrong: m.people_hint_wrong,
  warned: m.people_hint_warned,
};

/** Empty unless the student has had a hint in this game or puzzle. */
export function hintWords({ hasHadHint, sinceHint }: PersonInRoom): string {
  if (sinceHint !== null) return SINCE_HINT[sinceHint]();
  return hasHadHint ? m.people_hinted() : '';
}

const IN_PUZZLE = {
  'not-begun': m.people_puzzle_unbegun,
  'dead-end': m.people_puzzle_lost,
  idle: m.people_puzzle_still,
  retrying: m.people_puzzle_retries,
};

const OFFLINE = { awaited: m.people_stuck_missed, empty: m.people_stuck_away, covered: m.people_offline_covered };

function troubleWords(protocol: ClassPageProtocol | undefined, trouble: StudentTrouble): string {
  switch (trouble.kind) {
    case 'puzzle':
      return IN_PUZZLE[trouble.why]();
    case 'task':
      return protocol?.dashboard?.rooms.undone[trouble.todo]?.[1]() ?? '';
    case 'away':
      return trouble.seat === null ? m.people_offline() : OFFLINE[trouble.seat]();
    case 'covered':
      return trouble.idle ? m.people_idle_covered() : m.people_covered();
    case 'outbids':
      return m.people_stuck_outbids({ who: protocol?.cast.label(trouble.over) ?? '' });
    case 'errs':
      return m.people_stuck_errs();
  }
}

const MISSED = {
  move: m.people_missed_moves,
  question: m.people_missed_questions,
  vote: m.people_missed_votes,
  ticket: m.people_missed_ticket,
};

const SKIPPED = {
  'warm-up': m.people_skipped_warm_up,
  game: m.people_skipped_game,
  vote: m.people_skipped_vote,
  ticket: m.people_skipped_ticket,
};

/** What to talk about with this student. Empty if they have only skipped things. */
export function weakSpotWords(protocols: readonly Offered[], { concept, misconception }: Struggle): string {
  if (concept === null) return '';
  const topic = conceptWords(concept);
  if (misconception !== null)
    return m.people_weak_belief({ topic, belief: misconceptionWords(protocols, misconception) });
  return m.people_weak({ topic });
}

/** What the student last did wrong. Empty if their misconception says it already. */
export function mistakeWords({ trouble, broken, struggle, wrongMove, mistake: open }: PersonInRoom): string {
  if (open?.isEarlier && trouble?.kind !== 'errs')
    return m.people_earlier({ mistake: ruleExplanation(open.rule, 'done') });
  const phrase = wrongMove && wrongMoveWords(wrongMove);
  if (phrase !== undefined) {
    const mistake = m.dawn_sentence({ words: capitalised(phrase) });
    return wrongMove?.part === undefined ? mistake : m.people_mistake_at({ part: wrongMove.part, mistake });
  }
  if (trouble?.kind === 'errs') return hidden.outcomes ? '' : ruleExplanation(trouble.rule, 'done');
  const latest = broken.at(-1);
  if (latest !== undefined) return ruleExplanation(latest, 'done');
  const earlier = struggle?.misconception === null ? struggle.rule : null;
  return earlier === null ? '' : m.people_earlier({ mistake: ruleExplanation(earlier, 'done') });
}

export function missedWords({ attempts, skipped, failedTicket }: Struggle): string {
  const ticket = failedTicket?.answered
    ? [m.people_failed_ticket({ ...failedTicket, left: failedTicket.size - failedTicket.answered })]
    : [];
  const counts = attempts
    .filter(({ kind }) => kind !== 'ticket' || !failedTicket)
    .map(({ kind, missed, made }) => MISSED[kind]({ missed, made }));
  const wrong = counts.length > 0 ? [m.people_missed({ counts: listed(counts) })] : [];
  return [...ticket, ...wrong, ...skipped.map((kind) => SKIPPED[kind]())].join(' · ');
}

export function studentActivityWords({ dashboard, cast }: ClassPageProtocol, { doing, trouble }: PersonInRoom): string {
  switch (trouble?.kind) {
    case 'task':
      return dashboard?.rooms.undone[trouble.todo]?.[0]() ?? '';
    case 'outbids':
      return m.people_short_outbids({ who: cast.label(trouble.over) });
    case 'errs':
      return m.people_short_errs();
    case 'away':
    case 'covered':
    case 'puzzle':
    case undefined:
      return doing === null ? '' : DOES[doing]();
  }
}

/** The one line that says how a student is doing. Only a student in a room has a `protocol`. */
export function statusWords(
  protocols: readonly Offered[],
  protocol: ClassPageProtocol | undefined,
  one: PersonInRoom,
): string {
  const { trouble, struggle, isHere } = one;
  if (trouble !== null) return troubleWords(protocol, trouble);
  if (!isHere) return one.hand === null ? m.people_offline() : m.people_hand_offline();
  if (one.mistake !== null && helpNeedOf(one) !== 'weak') return mistakeWords(one);
  if (struggle !== null) return weakSpotWords(protocols, struggle) || missedWords(struggle);
  return (
    (protocol && capitalised(studentActivityWords(protocol, one))) ||
    (one.hand === null ? m.people_fine() : m.people_hand())
  );
}

/** A question for the student to think about, or empty. An uncorrected mistake comes before their current task. */
export function hintQuestionWords(
  { dashboard }: ClassPageProtocol,
  { trouble, mistake }: PersonInRoom,
  todo: string | undefined,
): string {
  const topics = [
    trouble?.kind === 'errs' ? trouble.rule : mistake?.rule,
    trouble?.kind === 'outbids' ? 'again' : todo,
  ];
  return topics.map((topic) => topic && dashboard?.rooms.questions[topic]?.()).find(Boolean) ?? '';
}
