import type { GameEvent } from '../../engine/game/events.ts';
import { evolve, newGame } from '../../engine/game/evolve.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import type { SessionRecord } from '../../engine/game/record.ts';
import type { Scene } from '../../engine/game/scene/scene.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { GameState } from '../../engine/game/state.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import type { Question } from '../questions/question.ts';
import type { LessonRole } from './goals.ts';
import type { AnswerMark } from './result.ts';
import type { Outline } from '../../engine/game/outline.ts';
import type { Protocol } from '../../engine/game/protocol.ts';
import type { QuestionGenerator } from '../questions/part.ts';

interface WithQuestions {
  readonly outline: Outline;
  readonly questions?: QuestionGenerator;
}

/** The question that the player's cue asks. It differs from game to game. Null if the cue asks none. */
export function cuedQuestion({ outline, questions }: WithQuestions, view: PlayerView): Question | null {
  const topic = outline.syllabus?.topics.find((one) => one === view.cue?.topic);
  return topic === undefined ? null : (questions?.generate(topic, cuedQuestionSeed(view), view) ?? null);
}

export function cuedQuestionSeed({ header, cue }: PlayerView): string {
  return `${header.id} ${cue?.step ?? 0}`;
}

export function questionStepIndexes({ prologue = [], steps }: Scene): readonly number[] {
  return steps.flatMap((step, i) => (step.do === 'ask' ? [prologue.length + i] : []));
}

/** Whether this seat has only questions about other games left, so that showing the result gives no answer away. */
export function isAtClosingQuestions({ syllabus }: Outline, { scene }: GameState, seat: Seat): boolean {
  if (scene?.views.get(seat)?.cue?.task !== 'ask') return false;
  const { prologue = [], steps } = scene.scene;
  const isAboutOwnGame = (topic: string): boolean => syllabus?.ownGameTopics.includes(topic) === true;
  return [...prologue, ...steps].slice(scene.index).every((step) => 'topic' in step && !isAboutOwnGame(step.topic));
}

/** One mark for each question of the scene. The record must be that of a game played here. */
export function markScene(
  protocol: Protocol & WithQuestions,
  { header, events }: SessionRecord,
  role: LessonRole,
): readonly AnswerMark[] {
  const state = newGame(protocol, header as GameHeader);
  const view = role === 'red' ? undefined : state.scene?.views.get(role);
  const marks = new Map<number, AnswerMark>();
  let question: Question | null = null;
  for (const event of events as readonly GameEvent[]) {
    evolve(protocol, state, event);
    if (event.type === 'cued' && event.seat === role && view !== undefined) question = cuedQuestion(protocol, view);
    if (event.type === 'chose' && event.seat === role && event.option !== null) {
      marks.set(event.step, event.option === question?.key ? 'right' : 'wrong');
    }
  }
  return state.scene === null ? [] : questionStepIndexes(state.scene.scene).map((step) => marks.get(step) ?? null);
}
