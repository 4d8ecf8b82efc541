/** Stores whether the player's decisions and answers in a lesson were right at the first attempt. */
import type { Move } from '#shared/engine/game/commands.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import { decisionAt } from '#shared/learning/lessons/decisions.ts';
import type { KeyDecision } from '#shared/learning/lessons/lesson.ts';
import type { Lessons } from '#shared/learning/lessons/part.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { GameNotes, type ResultNote } from './game-notes.ts';

interface SceneAnswer extends ResultNote {
  /** The concept on which a wrong answer can be made up for. Null if the lesson has to be played again. */
  readonly concept: Concept | null;
}

/** The answers to a scene's questions, by the index of the step that asked. */
export const sceneAnswers = new GameNotes<SceneAnswer>(
  'questions',
  ({ concept }) => concept === null || typeof concept === 'string',
);

const choices = new GameNotes('choices');

/** Records a command that is about to be sent, if it is one of the lesson's decisions. */
export function noteChoice(
  lessons: Lessons,
  decisions: readonly KeyDecision[],
  session: string,
  view: PlayerView,
  command: Move,
): void {
  const index = indexOf(lessons, decisions, view, command);
  if (index !== -1) note(lessons, session, view, index, lessons.isSound(command, view));
}

function indexOf(lessons: Lessons, decisions: readonly KeyDecision[], view: PlayerView, move: Move): number {
  if (decisions.length === 0) return -1;
  return decisionAt(decisions, view.seat, lessons.actIn(move, view));
}

/** In a scene, a later mistake spoils a decision that was right before. A version-1 lesson marks only the first. */
function note(lessons: Lessons, session: string, view: PlayerView, index: number, right: boolean): void {
  if (index === -1) return;
  const isFirst = !choices.of(session).some((one) => one.index === index);
  const spoils = !right && lessons.marksOnlyFirst?.(view) !== true;
  if (isFirst || spoils) choices.keep(session, { index, right });
}

/** Whether a sent command was the player's own decision, and right at the first choice. */
export function wasRightFirstTry(
  lessons: Lessons,
  decisions: readonly KeyDecision[],
  session: string,
  view: PlayerView,
  command: Move,
): boolean {
  const index = indexOf(lessons, decisions, view, command);
  return choices.of(session).some((one) => one.index === index && one.right);
}

/** Records that the right command was shown before the player chose. The decision then counts as wrong. */
export function noteAnswerShown(
  lessons: Lessons,
  decisions: readonly KeyDecision[],
  session: string,
  view: PlayerView,
  act: Move,
): void {
  note(lessons, session, view, indexOf(lessons, decisions, view, act), false);
}

/** A wrong decision or answer that the player can make up for. */
export interface LessonMistake {
  readonly concept: Concept;
  readonly makeUp: () => void;
}

export function lessonMistakesIn(
  lessons: Lessons,
  decisions: readonly KeyDecision[],
  session: string,
): readonly LessonMistake[] {
  const decided = choices.of(session).flatMap(({ index, right }) => {
    const act = right ? undefined : decisions[index]?.act;
    if (act === undefined) return [];
    const concept = lessons.concepts[act] as Concept;
    return [{ concept, makeUp: () => choices.keep(session, { index, right: true }) }];
  });
  const answered = sceneAnswers.of(session).flatMap(({ index, right, concept }) => {
    if (right || concept === null) return [];
    return [{ concept, makeUp: () => sceneAnswers.keep(session, { index, concept, right: true }) }];
  });
  return [...decided, ...answered];
}

/** True if the player made at least one decision, and all are now right. */
export function areDecisionsRight(session: string): boolean {
  const made = choices.of(session);
  return made.length > 0 && made.every(({ right }) => right);
}
