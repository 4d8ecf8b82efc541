import type { Design as AnyDesign } from '#shared/learning/puzzles/workshop.ts';
import { ATTACK_LIMITS } from '#shared/protocols/raft/attacks.ts';
import { CHOICES, type Design } from '#shared/protocols/raft/design.ts';
import type { Challenge } from '#shared/protocols/raft/position.ts';
import type { Types } from '#shared/protocols/raft/puzzles.ts';
import { WORKSHOP_DEMANDS, workshop } from '#shared/protocols/raft/workshop.ts';
import { m } from '#messages';
import { withGap, type PlanLine, type PlanSection } from '#client/ui/parts/plan-sections.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import type { WorkshopTask, WorkshopKit } from '#client/learning/workshop/kit.ts';
import board from '../puzzles/kit.ts';
import { PLAN_SECTIONS } from '../puzzles/plan.ts';

/** A design's lines don't repeat the puzzles' sentences, so that only their meaning tells the choices apart. */
function wordsOf(line: string, choice: string | undefined): ReturnType<typeof withGap> {
  const words = messageFor(`raft_design_${line}_${choice}`) ?? '';
  return withGap((gap) => messageFor(`raft_design_${line}`, gap) ?? '', words);
}

/** For each line in which a winning design can differ from the paper's: why it is safe, and what it costs. */
function notes({ votes, store, commit }: AnyDesign): readonly string[] {
  return [
    ...(votes === 'newer' ? [m.raft_variant_votes_newer()] : []),
    ...(store === 'lose-vote' ? [m.raft_variant_store_lose_vote()] : []),
    ...(commit === 'or-all' ? [m.raft_variant_commit_or_all()] : []),
  ];
}

export const raftWorkshopTask: WorkshopTask = {
  ...WORKSHOP_DEMANDS['raft-workshop'],
  // These lines are prefilled, because their puzzles come after the workshop.
  given: ['follow', 'store'],
  answers: [
    {},
    { votes: 'newer' },
    { votes: 'newer', store: 'lose-vote' },
    { commit: 'or-all' },
    { commit: 'or-all', votes: 'newer' },
    { commit: 'or-all', votes: 'newer', store: 'lose-vote' },
  ],
  par: 5,
  goal: m.raft_workshop_goal,
  brief: m.raft_workshop_brief,
  built: (design) => (notes(design).length === 0 ? m.raft_workshop_textbook() : m.raft_workshop_variant()),
  notes: (design) => [...notes(design), m.raft_workshop_promise(), m.raft_workshop_terms()],
};

function planOf(challenge: Challenge): readonly PlanSection[] {
  const reworded = (line: PlanLine): PlanLine =>
    line.id in CHOICES ? { ...line, ...wordsOf(line.id, challenge.plan[line.id as keyof Design]) } : line;
  return board.planOf(challenge).map((section) => ({ ...section, lines: section.lines.map(reworded) }));
}

export const raftWorkshopKit: WorkshopKit<Types, Design> = {
  ...workshop,
  board: { ...board, planOf },
  lineIds: Object.fromEntries(PLAN_SECTIONS.flatMap(([, ids]) => ids.map((id) => [id, id]))),
  reasonOf: (line, choice) => messageFor(`raft_flaw_${line}_${choice}`),
  words: {
    searched: () => m.raft_workshop_searched(ATTACK_LIMITS),
    split: m.raft_workshop_split,
    unbroken: m.raft_workshop_unbroken,
    undecided: m.raft_workshop_undecided,
    safe: m.raft_workshop_safe,
    outage: m.raft_workshop_outage,
    stuck: m.raft_workshop_stuck,
    survives: () => m.raft_workshop_survives(),
  },
};
