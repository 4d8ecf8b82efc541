/** The five-week unit of docs/instructors/teaching.md, in the reader's language. */
import { courseTask } from '../../../shared/class/course-work.ts';
import { repeatedPlan } from '../../../shared/class/decide/plan.ts';
import type { Material } from '../../../shared/class/model/material.ts';
import type { MeetingSummary } from '../../../shared/class/model/meetings.ts';
import { BATTLE_PLANS, PLANS, preparedPlans, type Step } from '../../../shared/class/model/plan.ts';
import { questionSet } from '../../../shared/class/state/assignments.ts';
import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
import { CHAPTERS, type ChapterId } from '../../../shared/learning/course/course.ts';
import { allConcepts, conceptsOf } from '../../../shared/learning/questions/concepts.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import type { ClassProtocols } from '../model/class-protocols.ts';

export function unitMaterial(protocols: ClassProtocols): Material {
  const named = (protocol: string) => protocolIn(protocols, { protocol });
  const [paxos, raft, commit] = [named('paxos'), named('raft'), named('two-phase-commit')];
  const sequel = paxos.lecture?.sequel;
  const [raftPlan = []] = preparedPlans(raft.outline);

  /** The core path of these chapters, without the exam and the puzzles that the meeting itself sets. */
  function chapters(ids: readonly ChapterId[], plan: readonly Step[] = []) {
    const items = CHAPTERS.filter(({ id }) => ids.includes(id)).flatMap((chapter) => chapter.items);
    const done = plan.flatMap((step) => ('puzzle' in step ? step.puzzle : []));
    const left = items.filter(({ id, kind, core }) => core && kind !== 'page' && !done.includes(id));
    return courseTask(
      protocols,
      left.map(({ id }) => id),
    );
  }

  const weeks = [
    {
      on: paxos,
      topic: m.unit_paxos(),
      steps: BATTLE_PLANS[50],
      title: m.unit_paxos_homework(),
      task: chapters(['choosing', 'promises']),
    },
    {
      on: paxos,
      topic: m.unit_again(),
      steps: repeatedPlan(BATTLE_PLANS[50]) as readonly Step[],
      title: m.unit_again_homework(),
      task: chapters(['knowing', 'systems', 'finale']),
    },
    {
      on: paxos,
      topic: m.unit_multi(),
      steps: sequel?.steps() ?? [],
      title: m.unit_multi_homework(),
      task: questionSet(conceptsOf(paxos.outline)),
    },
    {
      on: raft,
      topic: m.unit_raft(),
      steps: raftPlan,
      title: m.unit_raft_homework(),
      task: chapters(['leaders', 'logs'], raftPlan),
    },
    {
      on: commit,
      topic: m.unit_commit(),
      steps: PLANS[20],
      title: m.unit_commit_homework(),
      task: questionSet(allConcepts(protocols)),
    },
  ];
  return {
    lessons: [],
    meetings: weeks.map(({ on, topic, steps }) => ({ topic, protocol: on.outline.id, steps })),
    homework: weeks.map(({ title, task }, i) => ({ title: m.unit_week({ week: i + 1, title }), until: null, task })),
  };
}

/** Topics identify a unit that has been reordered, and the order of protocols one that was renamed or is in another language. */
export function hasUnit(meetings: readonly MeetingSummary[], { meetings: weeks }: Material): boolean {
  const named = weeks.filter(({ topic }) => meetings.some((one) => one.topic === topic));
  const startsAt = (at: number): boolean => weeks.every(({ protocol }, i) => meetings[at + i]?.protocol === protocol);
  return named.length > weeks.length / 2 || meetings.some((_, at) => startsAt(at));
}
