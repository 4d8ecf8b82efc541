/** The five-week unit of docs/instructors/term.md, in the reader's language. */
import { courseTask } from '#shared/class/homework/course-work.ts';
import type { TaskInput } from '#shared/class/homework/homework.ts';
import type { Material } from '#shared/class/material/material.ts';
import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
import { BATTLE_AGENDAS, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { questionSet } from '#shared/class/homework/task-presets.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { CHAPTERS, type ChapterId } from '#shared/learning/course/course.ts';
import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { nearestAgenda } from '../meetings/meeting-list.ts';
import type { ClassPageProtocols } from '../base/class-protocols.ts';

function focused(agenda: readonly MeetingStep[], puzzle: string, concepts: readonly Concept[]): readonly MeetingStep[] {
  return agenda.map((step) => {
    if (step.kind === 'warm-up') return { ...step, puzzle };
    return step.kind === 'ticket' ? { ...step, concepts } : step;
  });
}

export function unitMaterial(protocols: ClassPageProtocols): Material {
  const named = (protocol: string) => protocolIn(protocols, { protocol });
  const paxos = named('paxos');
  const raft = named('raft');
  const commit = named('two-phase-commit');
  const sequel = paxos.lecture?.sequel;
  const agendas = {
    phases: focused(BATTLE_AGENDAS[50], 'accept-everything', [
      'majorities',
      'promising',
      'accepting',
      'reporting',
      'choosing',
    ]),
    march: focused(nearestAgenda(paxos.outline, 50, [{ protocol: 'paxos' }]), 'memory-only', [
      'chosen',
      'knowing',
      'unreliable',
      'progress',
    ]),
    multi: sequel?.steps() ?? [],
    raft: nearestAgenda(raft.outline, 50, []),
    commit: nearestAgenda(commit.outline, 20, []),
  };
  const warmUps = Object.values(agendas).flatMap((agenda) =>
    agenda.flatMap((step) => ('puzzle' in step ? step.puzzle : [])),
  );

  /** The core path of these chapters, without the puzzles that any meeting sets. Pages can't be assigned, so a puzzle stands in for one. */
  function chapters(ids: readonly ChapterId[]): TaskInput {
    const items = CHAPTERS.filter(({ id }) => ids.includes(id)).flatMap((chapter) => chapter.items);
    const left = items.filter(
      ({ id, kind, core }) => (core ? kind !== 'page' : id === 'same-number') && !warmUps.includes(id),
    );
    return courseTask(
      protocols,
      left.map(({ id }) => id),
    );
  }

  const weeks = [
    {
      on: paxos,
      topic: m.unit_paxos(),
      steps: agendas.phases,
      title: m.unit_paxos_homework(),
      task: chapters(['choosing', 'promises']),
    },
    {
      on: paxos,
      topic: m.unit_again(),
      steps: agendas.march,
      title: m.unit_again_homework(),
      task: chapters(['knowing', 'systems', 'finale']),
    },
    {
      on: paxos,
      topic: m.unit_multi(),
      steps: agendas.multi,
      title: m.unit_multi_homework(),
      task: { kind: 'own', questions: sequel?.homework() ?? [], sealed: true } as const,
    },
    {
      on: raft,
      topic: m.unit_raft(),
      steps: agendas.raft,
      title: m.unit_raft_homework(),
      task: chapters(['leaders', 'logs']),
    },
    {
      on: commit,
      topic: m.unit_commit(),
      steps: agendas.commit,
      title: m.unit_commit_homework(),
      task: questionSet(allConcepts(protocols)),
    },
  ];
  return {
    lessons: [],
    meetings: weeks.map(({ on, topic, steps }) => ({ topic, protocol: on.outline.id, steps })),
    homework: weeks.map(({ title, task }, i) => ({ title, until: null, meeting: i + 1, task })),
  };
}

export function unitFromWeek({ meetings, homework }: Material, week: number): Material {
  const later = homework.slice(week - 1).map((one, i) => ({ ...one, meeting: i + 1 }));
  return { lessons: [], meetings: meetings.slice(week - 1), homework: later };
}

/** The unit's week to start from. The class's existing meetings on Paxos replace up to two of its first weeks. */
export const unitStartWeek = (meetings: readonly MeetingSummary[]): number =>
  1 + Math.min(2, meetings.filter(({ protocol }) => protocol === 'paxos').length);

/**
 * Whether the class already has the unit. It is recognised by its topics (even if reordered), by its sequence of
 * protocols (even if renamed or translated), or by its last homework (even if it began at a later week).
 */
export function hasUnit({ meetings, assignments, drafts = [] }: DashboardView, unit: Material): boolean {
  const weeks = unit.meetings;
  const named = weeks.filter(({ topic }) => meetings.some((one) => one.topic === topic));
  const startsAt = (at: number): boolean => weeks.every(({ protocol }, i) => meetings[at + i]?.protocol === protocol);
  const hasEnd = [...assignments, ...drafts].some(({ title }) => title === unit.homework.at(-1)?.title);
  return named.length > weeks.length / 2 || meetings.some((_, at) => startsAt(at)) || hasEnd;
}
