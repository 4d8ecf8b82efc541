/** Two-phase commit on the instructor's dashboard. */
import { actRows } from '../../../shared/class/marks/acts-spreadsheet.ts';
import type { SessionRecord } from '../../../shared/game/record.ts';
import type { Seat } from '../../../shared/game/seats.ts';
import { timeline, type Verdict } from '../../../shared/two-phase-commit/judge.ts';
import { BEGINNING } from '../../../shared/wire/debrief.ts';
import type { DashboardPart, Review } from '../../class/protocol-parts.ts';
import { m } from '../../i18n/generated/messages.js';
import { listed } from '../../words/text.ts';
import { lecture } from './lecture.ts';
import { goalIn, newReader, type Reading, type Todo } from './room-reader.ts';
import { cast } from '../cast.ts';

const OUTCOMES: Readonly<Record<Reading['result'], () => string>> = {
  broken: m.tpc_board_broken,
  committed: m.tpc_board_committed,
  aborted: m.tpc_board_aborted,
  blocked: m.tpc_board_blocked,
  undecided: m.board_undecided,
};

const UNDONE: Readonly<Record<Todo, readonly [() => string, () => string]>> = {
  letter: [m.people_short_letter, m.people_stuck_letter],
  question: [m.people_short_question, m.people_stuck_question],
  first: [m.people_short_first, m.people_stuck_first],
  write: [m.people_short_write, m.people_stuck_write],
  decide: [m.tpc_people_short_decide, m.tpc_people_stuck_decide],
  tell: [m.tpc_people_short_tell, m.tpc_people_stuck_tell],
  ask: [m.tpc_people_short_ask, m.tpc_people_stuck_ask],
};

const dashboard: DashboardPart<Reading, SessionRecord, Verdict> = {
  lecture,
  outcomes: OUTCOMES,
  rooms: {
    newReader,
    outcomeWords: ({ result, inDoubt }) =>
      result === 'undecided' && inDoubt.length > 0
        ? m.tpc_board_in_doubt({ count: inDoubt.length })
        : OUTCOMES[result](),
    lineWords,
    undone: UNDONE,
    tally: (rooms) =>
      m.tpc_wall_tally({
        doubt: rooms.reduce((sum, { inDoubt }) => sum + inDoubt.length, 0),
        blocked: rooms.filter(({ result }) => result === 'blocked').length,
      }),
  },
  review(record, verdict) {
    const review = reviewOf(record, verdict);
    return (goals) => ({ ...review, goal: goalIn(goals, verdict.outcome, true) });
  },
};

export default dashboard;

function lineWords({ result, inDoubt, down, votes }: Reading, armies: number): string {
  const who = (seats: readonly Seat[]) => ({ who: listed(seats.map(cast.label)) });
  const facts = [
    ...(down.length === 0 ? [] : [m.tpc_board_line_down(who(down))]),
    ...(inDoubt.length === 0 ? [] : [m.tpc_board_line_doubt(who(inDoubt))]),
  ];
  if (facts.length > 0) return facts.join(' · ');
  if (result !== 'undecided') return m.tpc_board_line_settled();
  return votes === null ? m.board_line_no_letter() : m.tpc_board_line_votes({ count: votes, all: armies });
}

/** Names the most notable thing: a split, then blocking, then a harmless mistake. */
function reviewOf(record: SessionRecord, { outcome, violations, decided }: Verdict): Review {
  const rows = actRows(record, violations);
  const unsafe = violations.find(({ severity, root, world }) => severity === 'unsafe' && root && world !== true);
  const row = rows.find(({ seq }) => seq === unsafe?.seq);
  const mistake =
    unsafe === undefined ? null : { rule: unsafe.rule, by: unsafe.by, player: row?.bot === false ? row.player : null };
  const blocked = [...timeline(record)].find((moment) => moment.outcome === 'blocked');
  const review = (before: number | undefined, why: Review['why']): Review => {
    const { seq, at } = record.events.findLast((event) => event.seq < (before ?? 0)) ?? BEGINNING;
    return { goal: null, from: { seq, at }, mistake, why };
  };
  if (outcome === 'broken') {
    return review(unsafe?.seq, (who) => (mistake === null ? m.tpc_worth_broken() : m.tpc_worth_broken_by({ who })));
  }
  if (blocked !== undefined) return review(blocked.seq, () => m.tpc_worth_blocked());
  if (mistake !== null) return review(unsafe?.seq, (who) => m.tpc_worth_harmless({ who }));
  if (rows.length === 0) return review(undefined, () => m.worth_silent());
  if (outcome === 'undecided') return review(rows.at(-1)?.seq, () => m.tpc_worth_undecided());
  const turn = decided['P1']?.seq;
  return outcome === 'aborted'
    ? review(turn, () => m.tpc_worth_aborted())
    : review(turn, () => m.tpc_worth_committed());
}
