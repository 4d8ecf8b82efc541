/** Paxos on the instructor's dashboard. */
import { seatsOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import type { DashboardPart } from '../../../class/model/protocol-parts.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { formatGameTime } from '../../../ui/words/events.ts';
import { seatLabel } from '../../../ui/words/seats.ts';
import { capitalised, listed } from '../../../ui/words/text.ts';
import { newReader, type Reading } from './room-reader.ts';

const dashboard: DashboardPart<Reading> = {
  outcomes: { consensus: m.quadrant_sound, undecided: m.quadrant_stuck, broken: m.quadrant_fatal },
  rooms: {
    newReader,
    outcomeWords,
    lineWords,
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

function outcomeWords({ outcome }: Reading): string {
  switch (outcome.kind) {
    case 'chosen':
      return outcome.value;
    case 'broken':
      return m.board_broken();
    case 'stuck':
      return m.board_stuck();
    case 'undecided':
      return m.board_undecided();
  }
}

function lineWords(summary: Reading, armies: number, now: number): string {
  const { outcome } = summary;
  switch (outcome.kind) {
    case 'broken':
      return m.board_line_values({ values: listed(outcome.values) });
    case 'chosen':
      return knowingWords(summary.knowing, armies);
    case 'stuck':
      if (outcome.numbers !== null) return m.board_line_duel({ numbers: outcome.numbers });
      return summary.held > 0
        ? m.board_line_held({ count: summary.held })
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

function underWayWords({ held, votes, numbers }: Reading): string {
  if (held > 0) return m.board_line_held({ count: held });
  if (votes !== null) {
    const { count, value } = votes;
    return m.board_line_votes({ count, value });
  }
  if (numbers === 0) return m.board_line_no_letter();
  return m.board_line_numbers({ count: numbers });
}
