import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { DashboardPart } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { formatGameTime } from '#client/ui/words/events.ts';
import { seatLabel } from '#client/ui/words/seats.ts';
import { capitalised, listed } from '#client/ui/words/text.ts';
import { watchedTableOf } from '../boards/watched-table.ts';
import CardTable from './CardTable.svelte';
import { newReader, type PaxosGameStatus } from './room-reader.ts';

/** What an instructor can ask a student who has broken a rule. */
const RULE_QUESTIONS: Readonly<Record<RuleId, () => string>> = {
  G1: m.ask_lower,
  G2: m.ask_forget_promise,
  G3: m.ask_lower,
  G4: m.ask_report,
  G5: m.ask_report,
  G6: m.ask_report,
  G7: m.ask_shared,
  G8: m.ask_forget_vote,
  G9: m.ask_forget_promise,
  G10: m.ask_forget_promise,
  G11: m.ask_shared,
  O1: m.ask_majority,
  O2: m.ask_majority,
  O3: m.ask_reported,
  O4: m.ask_reports,
  O5: m.ask_shared,
  O6: m.ask_shared,
  O7: m.ask_proof,
  O8: m.ask_proof,
  X1: m.ask_order,
  L1: m.ask_letter,
  L2: m.ask_refusal,
  D1: m.ask_letter,
  D2: m.ask_letter,
  D3: m.ask_again,
  D4: m.ask_reports,
};

const dashboard: DashboardPart<PaxosGameStatus> = {
  outcomes: { consensus: m.quadrant_sound, undecided: m.quadrant_stuck, broken: m.quadrant_fatal },
  rooms: {
    newReader,
    outcomeWords,
    wonWords: ({ outcome }) => (outcome.kind === 'chosen' ? m.board_agreed_on(outcome) : m.board_agreed()),
    lineWords,
    rounds: { of: watchedTableOf, Table: CardTable },
    hasHints: true,
    questions: {
      letter: m.ask_letter,
      first: m.ask_first,
      again: m.ask_again,
      accept: m.ask_reports,
      claim: m.ask_proof,
      announce: m.ask_announce,
      order: m.ask_order,
      ...RULE_QUESTIONS,
    },
    undone: {
      letter: [m.people_short_letter, m.people_stuck_letter],
      first: [m.people_short_first, m.people_stuck_first],
      again: [m.people_short_again, m.people_stuck_again],
      accept: [m.people_short_accept, m.people_stuck_accept],
      claim: [m.people_short_claim, m.people_stuck_claim],
      announce: [m.people_short_announce, m.people_stuck_announce],
      order: [m.people_short_order, m.people_stuck_order],
      write: [m.people_short_write, m.people_stuck_write],
      question: [m.people_short_question, m.people_stuck_question],
    },
  },
};

export default dashboard;

function outcomeWords({ outcome }: PaxosGameStatus): string {
  switch (outcome.kind) {
    case 'chosen':
      return m.board_chosen(outcome);
    case 'broken':
      return m.board_broken();
    case 'stuck':
      return m.board_stuck();
    case 'undecided':
      return m.board_nothing_chosen();
  }
}

function lineWords(summary: PaxosGameStatus, armies: number, now: number): string {
  const { outcome } = summary;
  switch (outcome.kind) {
    case 'broken':
      return m.board_line_values({ values: listed(outcome.values) });
    case 'chosen':
      return knowingWords(summary.knowing, armies);
    case 'stuck':
      if (outcome.numbers !== null) return m.board_line_duel({ numbers: outcome.numbers });
      return summary.held > 0
        ? m.board_held({ count: summary.held })
        : m.board_line_still({ time: formatGameTime(now - outcome.since) });
    case 'undecided':
      return underWayWords(summary);
  }
}

function knowingWords(knowing: readonly Seat[], armies: number): string {
  if (knowing.length === 0) return m.board_line_nobody_knows();
  if (knowing.length === seatsOf(armies).length) return m.board_line_all_know();
  const who = listed(knowing.map(seatLabel));
  return capitalised(knowing.length === 1 ? m.board_line_knows({ who }) : m.board_line_know({ who }));
}

function underWayWords({ votes, numbers }: PaxosGameStatus): string {
  if (votes !== null) {
    const { count, value } = votes;
    return m.board_line_votes({ count, value });
  }
  if (numbers === 0) return m.board_line_no_letter();
  return m.board_line_numbers({ count: numbers });
}
