/** Paxos on the instructor's dashboard. */
import { seatsOf, type Seat } from '../../../shared/game/seats.ts';
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { SessionRecord } from '../../../shared/paxos/play/record.ts';
import type { DashboardPart } from '../../class/protocol-parts.ts';
import { m } from '../../i18n/generated/messages.js';
import { formatGameTime } from '../../words/events.ts';
import { seatLabel } from '../../words/seats.ts';
import { capitalised, listed } from '../../words/text.ts';
import { factsOf } from './game-facts.ts';
import { lecture } from './lecture.ts';
import { goalIn } from './room-goal.ts';
import { newReader, type Reading } from './room-reader.ts';
import { worthOf, type Reason } from './worth-showing.ts';

const dashboard: DashboardPart<Reading, SessionRecord, Verdict> = {
  lecture,
  outcomes: {
    consensus: m.assign_outcome_consensus,
    undecided: m.assign_outcome_undecided,
    broken: m.assign_outcome_broken,
  },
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
  review(record, verdict) {
    const facts = factsOf(record, verdict);
    const { armies } = record.header;
    const now = record.events.at(-1)?.at ?? 0;
    return (goals) => {
      const goal = goalIn(goals, {
        chosen: [...new Set(verdict.chosen.map(({ value }) => value))],
        chosenAt: facts.chosenAt,
        broken: verdict.violations.flatMap(({ rule, world }) => (world === true ? [] : [rule])),
        victory: verdict.battle.outcome === 'victory',
        over: true,
        now,
      });
      const { reason, from } = worthOf({ verdict, facts, goal, armies });
      return {
        goal,
        from,
        mistake: 'mistake' in reason ? reason.mistake : null,
        why: (who) => reasonWords(reason, who),
      };
    };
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

function reasonWords(reason: Reason, who: string): string {
  switch (reason.kind) {
    case 'broken':
      return reason.mistake === null ? m.worth_broken() : m.worth_broken_by({ who });
    case 'deadlock':
      return m.worth_deadlock({ numbers: reason.numbers });
    case 'undecided':
      return m.worth_undecided();
    case 'missed':
      return m.worth_missed({ value: reason.value });
    case 'stranger':
      return m.worth_stranger({ value: reason.value });
    case 'duel':
      return m.worth_duel({ numbers: reason.numbers });
    case 'harmless': {
      if (reason.value === null) return m.worth_harmless_undecided({ who });
      return m.worth_harmless({ who, value: reason.value });
    }
    case 'contested':
      return m.worth_contested({ numbers: reason.numbers, value: reason.value });
    case 'clean':
      return m.worth_clean({ value: reason.value });
    case 'planned':
      return m.worth_planned();
    case 'reused':
      return m.worth_reused();
    case 'silent':
      return m.worth_silent();
  }
}
