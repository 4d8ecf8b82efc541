import type { GameEvent } from '../../engine/game/events.ts';
import { evolve, newGame } from '../../engine/game/evolve.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import type { SessionRecord } from '../../engine/game/record.ts';
import type { Scene } from '../../engine/game/scene/scene.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { GameState } from '../../engine/game/state.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import { generateQuestion, versionedSeed, type Question } from '../questions/question.ts';
import type { LessonRole } from './goals.ts';
import type { AnswerMark } from './result.ts';
import type { Outline } from '../../engine/game/outline.ts';
import type { Protocol } from '../../engine/game/protocol.ts';
import type { QuestionGenerator } from '../questions/part.ts';

interface WithQuestions {
  readonly outline: Outline;
  readonly questions?: QuestionGenerator;
}

const asksAboutOwnGame = ({ syllabus }: Outline, topic: string | undefined): boolean =>
  syllabus?.ownGameTopics.some((one) => one === topic) === true;

/** The question that the player's cue asks. It differs from game to game. Null if the cue asks none. */
export function cuedQuestion(protocol: WithQuestions, view: PlayerView): Question | null {
  const { outline, questions } = protocol;
  const topic = outline.syllabus?.topics.find((one) => one === view.cue?.topic);
  if (topic === undefined || questions === undefined) return null;
  const seed = cuedQuestionSeed(protocol, view);
  return asksAboutOwnGame(outline, topic)
    ? questions.generate(topic, seed, view)
    : generateQuestion([protocol], topic, seed);
}

/** The seed names the game's generator. A question about the player's own game has only version 1. */
export function cuedQuestionSeed(protocol: WithQuestions, { header, cue }: PlayerView): string {
  const generator = asksAboutOwnGame(protocol.outline, cue?.topic) ? 1 : (header.generator ?? 1);
  return versionedSeed(protocol, `${header.id} ${cue?.step ?? 0}`, generator);
}

export function questionStepIndexes({ prologue = [], steps }: Scene): readonly number[] {
  return steps.flatMap((step, i) => (step.do === 'ask' ? [prologue.length + i] : []));
}

/** Whether this seat has only questions about other games left, so that showing the result gives no answer away. */
export function isAtClosingQuestions(outline: Outline, { scene }: GameState, seat: Seat): boolean {
  if (scene?.views.get(seat)?.cue?.task !== 'ask') return false;
  const { prologue = [], steps } = scene.scene;
  return [...prologue, ...steps]
    .slice(scene.index)
    .every((step) => 'topic' in step && !asksAboutOwnGame(outline, step.topic));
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
