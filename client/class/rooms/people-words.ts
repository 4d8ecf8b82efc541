/** Texts for a student's activity or trouble. Each call reads the current language. */
import type { Struggle } from '../../../shared/class/marks/diagnosis.ts';
import type { ClassProtocol } from '../model/class-protocols.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import type { Doing, Person, Trouble } from './people.ts';
import type { Offered } from '../../protocol.ts';
import { misconceptionWords } from '../../learning/questions/words.ts';
import { conceptWords, ruleWords } from '../../ui/words/by-id.ts';
import { listed } from '../../ui/words/text.ts';

const DOES: Readonly<Record<Doing, () => string>> = {
  reads: m.people_does_reads,
  writes: m.people_does_writes,
  waits: m.people_does_waits,
  bot: m.people_does_bot,
  away: m.desk_away,
  still: m.people_does_still,
};

const OFFLINE = { awaited: m.people_stuck_missed, empty: m.people_stuck_away, covered: m.people_offline_covered };

/** The text that follows a name: "has a letter, and has not answered it." */
export function troubleWords({ dashboard, cast }: ClassProtocol, trouble: Trouble): string {
  switch (trouble.kind) {
    case 'task':
      return dashboard?.rooms.undone[trouble.todo]?.[1]() ?? '';
    case 'away':
      return trouble.seat === null ? m.people_offline() : OFFLINE[trouble.seat]();
    case 'covered':
      return trouble.idle ? m.people_idle_covered() : m.people_covered();
    case 'outbids':
      return m.people_stuck_outbids({ who: cast.label(trouble.over) });
    case 'errs':
      return m.people_stuck_errs({ mistake: ruleWords(trouble.rule, 'done') });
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

/** What the student last did wrong. Empty if their trouble or their misconception says it already. */
export function mistakeWords({ trouble, breaking, struggle }: Person): string {
  if (trouble?.kind === 'errs') return '';
  const latest = breaking.at(-1);
  if (latest !== undefined) return ruleWords(latest, 'done');
  const earlier = struggle?.misconception === null ? struggle.rule : null;
  return earlier === null ? '' : m.people_earlier({ mistake: ruleWords(earlier, 'done') });
}

/** The counts behind a student's diagnosis. */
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

export function doingWords({ dashboard, cast }: ClassProtocol, { doing, trouble }: Person): string {
  switch (trouble?.kind) {
    case 'task':
      return dashboard?.rooms.undone[trouble.todo]?.[0]() ?? '';
    case 'outbids':
      return m.people_short_outbids({ who: cast.label(trouble.over) });
    case 'errs':
      return m.people_short_errs();
    case 'away':
    case 'covered':
    case undefined:
      return doing === null ? '' : DOES[doing]();
  }
}
