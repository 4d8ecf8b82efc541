import type { Seat } from '#shared/engine/game/seats.ts';
import type { DashboardPart } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { listed } from '#client/ui/words/text.ts';
import { newTwoPhaseReader, type TwoPhaseReading, type PendingAction } from './room-reader.ts';
import { cast } from '../cast.ts';

const OUTCOMES: Readonly<Record<TwoPhaseReading['result'], () => string>> = {
  broken: m.tpc_board_broken,
  committed: m.tpc_board_committed,
  aborted: m.tpc_board_aborted,
  blocked: m.tpc_board_blocked,
  undecided: m.board_undecided,
};

const UNDONE: Readonly<Record<PendingAction, readonly [() => string, () => string]>> = {
  letter: [m.people_short_letter, m.people_stuck_letter],
  question: [m.people_short_question, m.people_stuck_question],
  first: [m.people_short_first, m.people_stuck_first],
  write: [m.people_short_write, m.people_stuck_write],
  decide: [m.tpc_people_short_decide, m.tpc_people_stuck_decide],
  tell: [m.tpc_people_short_tell, m.tpc_people_stuck_tell],
  ask: [m.tpc_people_short_ask, m.tpc_people_stuck_ask],
};

const dashboard: DashboardPart<TwoPhaseReading> = {
  outcomes: OUTCOMES,
  rooms: {
    newReader: newTwoPhaseReader,
    outcomeWords: ({ result, inDoubt }) =>
      result === 'undecided' && inDoubt.length > 0
        ? m.tpc_board_in_doubt({ count: inDoubt.length })
        : OUTCOMES[result](),
    lineWords,
    undone: UNDONE,
    hasHints: true,
    questions: {
      letter: m.tpc_ask_letter,
      decide: m.tpc_ask_votes,
      tell: m.tpc_ask_tell,
      ask: m.tpc_ask_doubt,
      T1: m.tpc_ask_votes,
      T2: m.tpc_ask_doubt,
      T3: m.tpc_ask_doubt,
      T4: m.tpc_ask_undo,
      T5: m.tpc_ask_undo,
      write: m.tpc_ask_raid,
      T6: m.tpc_ask_raid,
      T7: m.tpc_ask_raid,
      T8: m.tpc_ask_raid,
      T9: m.tpc_ask_raid,
    },
    tally: (rooms) =>
      m.tpc_wall_tally({
        doubt: rooms.reduce((sum, { inDoubt }) => sum + inDoubt.length, 0),
        blocked: rooms.filter(({ result }) => result === 'blocked').length,
      }),
  },
};

export default dashboard;

function lineWords({ result, inDoubt, down, votes }: TwoPhaseReading, armies: number): string {
  const who = (seats: readonly Seat[]) => ({ who: listed(seats.map(cast.label)) });
  const facts = [
    ...(down.length === 0 ? [] : [m.tpc_board_line_down(who(down))]),
    ...(inDoubt.length === 0 ? [] : [m.tpc_board_line_doubt(who(inDoubt))]),
  ];
  if (facts.length > 0) return facts.join(' · ');
  if (result !== 'undecided') return m.tpc_board_line_settled();
  return votes === null ? m.board_line_no_letter() : m.tpc_board_line_votes({ count: votes, all: armies });
}
