import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { quorumOf } from '#shared/engine/game/seats.ts';
import type { Lecture, MeetingTheme } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import {
  beginsAtLongLetter,
  longLetterNotes,
  MULTI_PAXOS,
  multiPaxosHomework,
  multiPaxosSteps,
} from './multi-paxos.ts';

/** One game runs through three slides. Officer 1 never reaches general 3, and officer 2 never reaches general 1. */
const PREPARE = ['s10', 'd11', 'd12'];
const ACCEPT = ['d11', 'd12'];
const ADOPT = ['s20', 'd23', 'd22'];

const MARCH: MeetingTheme = {
  opening: m.notes_march_opening,
  notes: {
    'warm-up': { goal: m.notes_warm_up_goal, say: m.notes_march_warm_up_say, tip: m.notes_warm_up_tip },
    end: { goal: m.notes_march_end_goal, say: m.notes_march_end_say, tip: m.notes_end_tip },
  },
  takeaways: [m.wall_remember_silence, m.wall_remember_notebook, m.wall_remember_rivals],
};

function themeOf(steps: readonly MeetingStep[], earlier: number): MeetingTheme | undefined {
  if (steps.some(beginsAtLongLetter)) return MULTI_PAXOS;
  return earlier === 1 && steps.some(({ kind }) => kind === 'missions') ? MARCH : undefined;
}

export const lecture: Lecture = {
  opening: m.notes_opening,
  slides: {
    problem: {
      title: m.slide_problem_title,
      notes: { goal: m.notes_problem_goal, say: m.notes_problem_say, tip: m.notes_problem_tip },
      points: [m.slide_problem_agree, m.slide_problem_letters, m.slide_problem_goal],
    },
    roles: {
      title: m.slide_roles_title,
      notes: { goal: m.notes_roles_goal, say: m.notes_roles_say, tip: m.notes_roles_tip },
      terms: [
        [m.term_officer, m.terms_proposer, m.term_officer_means],
        [m.term_general, m.terms_acceptor, m.term_general_means],
        [m.term_number, m.terms_ballot, m.term_number_means],
        [m.term_majority, m.terms_quorum, m.slide_roles_majority],
      ],
    },
    'phase-1': {
      title: m.slide_prepare_title,
      notes: { goal: m.notes_prepare_goal, say: m.notes_prepare_say, tip: m.notes_prepare_tip },
      animation: { before: [], moves: PREPARE },
    },
    'phase-2': {
      title: m.slide_accept_title,
      notes: { goal: m.notes_accept_goal, say: m.notes_accept_say, tip: m.notes_accept_tip },
      animation: { before: PREPARE, moves: ACCEPT },
    },
    failure: {
      title: m.slide_adopt_title,
      notes: { goal: m.notes_adopt_goal, say: m.notes_adopt_say, tip: m.notes_adopt_tip },
      animation: { before: [...PREPARE, ...ACCEPT], moves: ADOPT },
    },
    purpose: {
      title: m.slide_purpose_title,
      notes: { goal: m.notes_purpose_goal, say: m.notes_purpose_say, tip: m.notes_purpose_tip },
      points: [m.slide_purpose_replicas, m.slide_purpose_log, m.slide_purpose_systems],
    },
  },
  campaignSlides: [
    {
      title: m.slide_road_title,
      notes: { goal: m.notes_road_goal, say: m.notes_road_say, tip: m.notes_road_tip },
      night: 'road',
      points: [m.slide_road_fort, m.slide_road_gap, m.slide_road_log],
    },
    {
      title: m.slide_fort_title,
      notes: { goal: m.notes_fort_goal, say: m.notes_fort_say, tip: m.notes_fort_tip },
      night: 'first',
      points: [m.slide_fort_officer, m.slide_fort_general, m.slide_fort_vanguard],
    },
    {
      title: m.slide_nights_title,
      notes: { goal: m.notes_nights_goal, say: m.notes_nights_say, tip: m.notes_nights_tip },
      night: 'storm',
      points: [m.slide_nights_clock, m.slide_nights_share, m.slide_nights_harder],
    },
  ],
  notes: {
    'warm-up': { goal: m.notes_warm_up_goal, say: m.notes_warm_up_say, tip: m.notes_warm_up_tip },
    battles: { goal: m.notes_battles_goal, say: m.notes_battles_say, tip: m.notes_battles_tip },
    missions: { goal: m.notes_missions_goal, say: m.notes_missions_say, tip: m.notes_missions_tip },
    end: { goal: m.notes_end_goal, say: m.notes_end_say, tip: m.notes_end_tip },
    play: { goal: m.notes_play_goal, say: m.notes_play_say, tip: m.notes_play_tip },
  },
  notesFor: longLetterNotes,
  sequel: { title: m.plan_multi, steps: multiPaxosSteps, homework: multiPaxosHomework },
  themeOf,
  task: (armies) => [m.wall_task(), m.wall_task_quorum({ quorum: quorumOf(armies), armies }), m.wall_task_roles()],
  nightsAdvice: { wait: m.now_missions_wait, may: m.now_missions_may },
  terms: {
    heading: m.glossary_paxos,
    rows: [
      [m.term_officer, m.term_officer_paxos],
      [m.term_general, m.term_general_paxos],
      [m.term_time, m.term_time_paxos],
      [m.term_number, m.term_number_paxos],
      [m.term_majority, m.term_majority_paxos],
      [m.term_notebook, m.term_notebook_paxos],
      [m.term_prepare, m.term_prepare_paxos],
      [m.term_promise, m.term_promise_paxos],
      [m.term_accept, m.term_accept_paxos],
      [m.term_accepted, m.term_accepted_paxos],
    ],
  },
  takeaways: [m.slide_prepare_rule, m.slide_adopt_rule, m.wall_remember_chosen],
};
