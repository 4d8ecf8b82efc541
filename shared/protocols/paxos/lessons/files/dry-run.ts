/**
 * Plays a lesson with bots through the real director, and reports where the game differs from what the lesson says.
 * These are warnings for the author. They don't make a lesson invalid, so the server never has to play an upload.
 */
import type { SessionRecord } from '../../play/record.ts';
import type { GameState } from '../../play/state.ts';
import { playByBots } from '#shared/learning/lessons/by-bots.ts';
import { isTurnAchieved } from '../../play/scene/conditions.ts';
import { MAX_MESSENGERS } from '../../play/scene/turns.ts';
import { isTurn } from '#shared/engine/game/scene/scene.ts';
import { judgeRecord } from '../../judge/judge.ts';
import type { Verdict } from '../../judge/verdict.ts';
import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import type { SceneLesson } from '../lesson.ts';
import { lessonResultOf } from '#shared/learning/lessons/result.ts';
import { stepsIn } from './scene-faults.ts';
import { protocol } from '../../protocol.ts';
import { lessons } from '../lessons.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import type { WithLessons } from '#shared/learning/lessons/part.ts';

const paxos = { ...protocol, lessons } as unknown as Protocol & WithLessons;

/** The lesson must be valid. A `play` step depends on chance, so the rehearsal stops there. */
export function dryRun(lesson: SceneLesson): readonly LessonFault[] {
  const { record, failed } = playThrough(lesson);
  // Later steps and the result may only have gone wrong because of this one.
  if (failed !== null) return [failed];
  if (record.events.at(-1)?.type !== 'ended') return [];
  const verdict = judgeRecord(record);
  return [...expectationFaults(lesson, verdict), ...missedGoals(lesson, verdict, record)];
}

function playThrough(lesson: SceneLesson): { readonly record: SessionRecord; readonly failed: LessonFault | null } {
  const steps = stepsIn(lesson.scene);
  const failures: LessonFault[] = [];

  const record = playByBots(paxos, lesson, (any, event) => {
    const state = any as GameState;
    const { scene } = state;
    if (scene !== null && (event.type === 'stepped' || event.type === 'ended')) {
      const [path = '', step] = steps[scene.index] ?? [];
      if (step !== undefined && isTurn(step) && !isTurnAchieved(state, scene, step)) {
        failures.push(
          scene.offstage.directed < MAX_MESSENGERS
            ? { path, code: 'step-fails', params: { seat: step.by, what: step.do } }
            : { path, code: 'scene-too-long', params: { most: MAX_MESSENGERS } },
        );
      }
    }
    return failures.length === 0;
  });
  return { record: record as SessionRecord, failed: failures[0] ?? null };
}

function expectationFaults({ expect }: SceneLesson, verdict: Verdict): readonly LessonFault[] {
  if (isAsExpected(paxos, expect, verdict)) return [];
  const broken = verdict.violations.filter(({ severity }) => severity !== 'odd');
  const found = {
    outcome: [verdict.outcome],
    chosen: [...new Set(verdict.chosen.map(({ value }) => value))],
    breaks: [...new Set(broken.map(({ rule }) => rule))],
  };
  return (['outcome', 'chosen', 'breaks'] as const)
    .filter((field) => !isAsExpected(paxos, { ...found, [field]: expect[field] }, verdict))
    .map((field) => ({ path: `expect.${field}`, code: 'unexpected', params: { got: JSON.stringify(found[field]) } }));
}

/** Bots are asked no questions, and they play faster than people, so the goals `answer` and `delay` are left out. */
function missedGoals(lesson: SceneLesson, verdict: Verdict, record: SessionRecord): readonly LessonFault[] {
  const seats = lesson.seats.filter((seat) => seat !== 'red');
  const results = seats.map((seat) => lessonResultOf(paxos, lesson, seat, verdict, record, []));
  return lesson.goals.flatMap(({ kind }, i): readonly LessonFault[] => {
    const seat = seats.find((_, at) => results[at]?.goals[i] === false);
    if (seat === undefined || kind === 'answer' || kind === 'delay') return [];
    return [{ path: `goals.${i}`, code: 'goal-missed', params: { seat } }];
  });
}
