import type { Lecture } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';

const TO_ALL = ['d1', 'd2', 'd3'];
const VOTES = ['v1', 'v2', 'v3'];

export const lecture: Lecture = {
  opening: m.tpc_notes_opening,
  slides: {
    problem: {
      title: m.tpc_slide_problem,
      notes: { goal: m.tpc_notes_problem_goal, say: m.tpc_notes_problem_say, tip: m.tpc_notes_problem_tip },
      points: [m.tpc_slide_problem_1, m.tpc_slide_problem_2, m.tpc_slide_problem_3],
    },
    roles: {
      title: m.slide_roles_title,
      notes: { goal: m.tpc_notes_roles_goal, say: m.tpc_notes_roles_say, tip: m.tpc_notes_roles_tip },
      terms: [
        [m.tpc_wall_officer, m.tpc_wall_coordinator, m.tpc_slide_roles_officer],
        [m.tpc_wall_general, m.tpc_wall_participant, m.tpc_slide_roles_general],
        [m.tpc_wall_notebook, m.tpc_wall_log, m.tpc_slide_roles_notebook],
        [m.tpc_wall_raid, m.tpc_wall_crash, m.tpc_slide_roles_raid],
      ],
    },
    'phase-1': {
      title: m.tpc_slide_vote,
      notes: { goal: m.tpc_notes_vote_goal, say: m.tpc_notes_vote_say, tip: m.tpc_notes_vote_tip },
      points: [m.tpc_slide_vote_1, m.tpc_slide_vote_2, m.tpc_slide_vote_3],
      animation: { before: [], moves: TO_ALL },
    },
    'phase-2': {
      title: m.tpc_slide_decide,
      notes: { goal: m.tpc_notes_decide_goal, say: m.tpc_notes_decide_say, tip: m.tpc_notes_decide_tip },
      points: [m.tpc_slide_decide_1, m.tpc_slide_decide_2, m.tpc_slide_decide_3],
      animation: { before: TO_ALL, moves: [...VOTES, ...TO_ALL] },
    },
    failure: {
      title: m.tpc_slide_blocked,
      notes: { goal: m.tpc_notes_blocked_goal, say: m.tpc_notes_blocked_say, tip: m.tpc_notes_blocked_tip },
      points: [m.tpc_slide_blocked_1, m.tpc_slide_blocked_2, m.tpc_slide_blocked_3],
      animation: { before: [...TO_ALL, ...VOTES], moves: ['d1', 'r0', 'r1', 't2'] },
    },
    purpose: {
      title: m.tpc_slide_purpose,
      notes: { goal: m.tpc_notes_purpose_goal, say: m.tpc_notes_purpose_say, tip: m.tpc_notes_purpose_tip },
      points: [m.tpc_slide_purpose_1, m.tpc_slide_purpose_2, m.tpc_slide_purpose_3],
    },
  },
  notes: {
    'warm-up': { goal: m.tpc_notes_warm_up_goal, say: m.tpc_notes_warm_up_say, tip: m.tpc_notes_warm_up_tip },
    missions: { goal: m.tpc_notes_missions_goal, say: m.tpc_notes_missions_say, tip: m.tpc_notes_missions_tip },
    end: { goal: m.tpc_notes_end_goal, say: m.tpc_notes_end_say, tip: m.tpc_notes_end_tip },
    play: { goal: m.notes_play_goal, say: m.tpc_notes_play_say, tip: m.tpc_notes_play_tip },
  },
  task: () => [m.tpc_wall_task(), m.tpc_wall_task_roles()],
  nightsAdvice: { wait: m.tpc_now_missions_wait, may: m.tpc_now_missions_may },
  terms: {
    heading: m.tpc_wall_terms,
    rows: [
      [m.tpc_wall_officer, m.tpc_wall_coordinator],
      [m.tpc_wall_general, m.tpc_wall_participant],
      [m.tpc_wall_attack, m.tpc_wall_commit],
      [m.tpc_wall_home, m.tpc_wall_abort],
      [m.tpc_wall_reply, m.tpc_wall_vote],
      [m.tpc_wall_notebook, m.tpc_wall_log],
      [m.tpc_wall_raid, m.tpc_wall_crash],
      [m.tpc_wall_asking, m.tpc_wall_termination],
    ],
  },
  takeaways: [m.tpc_wall_remember_votes, m.tpc_wall_remember_promise, m.tpc_wall_remember_blocking],
};
