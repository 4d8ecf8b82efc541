/** Texts for a room's card. */
import { seatsOf, type Seat } from '../../../shared/game/seats.ts';
import { m } from '../../i18n/generated/messages.js';
import { formatGameTime } from '../../words/events.ts';
import { seatLabel } from '../../words/judge.ts';
import type { RoomSummary, Slip } from './room-summary.ts';
import { capitalised, listed } from '../../words/text.ts';

export function outcomeWords(summary: RoomSummary | null): string {
  if (summary === null) return m.board_entering();
  const { outcome } = summary;
  if (summary.phase === 'lobby') return m.board_lobby();
  if (outcome === null) return m.board_playing();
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

/** The most important detail to show beside the outcome. */
export function lineWords(summary: RoomSummary, armies: number, now: number): string {
  const { outcome } = summary;
  if (outcome === null || summary.phase === 'lobby') return botWords(summary.empty, armies);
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

/** Bots take the empty seats when the game begins. */
function botWords(empty: number, armies: number): string {
  return empty === 0 ? m.board_line_ready() : m.lobby_bots_play({ bots: empty, seats: 2 * armies });
}

function knowingWords(knowing: readonly Seat[], armies: number): string {
  if (knowing.length === 0) return m.board_line_nobody_knows();
  if (knowing.length === seatsOf(armies).length) return m.board_line_all_know();
  const who = listed(knowing.map(seatLabel));
  return capitalised(knowing.length === 1 ? m.board_line_knows({ who }) : m.board_line_know({ who }));
}

function underWayWords({ held, votes, numbers }: RoomSummary): string {
  if (held > 0) return m.board_line_held({ count: held });
  if (votes !== null) {
    const { count, value } = votes;
    return m.board_line_votes({ count, value });
  }
  if (numbers === 0) return m.board_line_no_letter();
  return m.board_line_numbers({ count: numbers });
}

export function slipWords(slips: readonly Slip[]): string {
  return listed(slips.map(({ rule, times }) => (times === 1 ? rule : m.board_slip_times({ rule, times }))));
}
