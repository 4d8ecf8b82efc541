/** Stores whether the player's decisions in a lesson were right at the first attempt. */
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import { hintsOn } from '../../shared/paxos/play/help.ts';
import type { PlayerView } from '../../shared/paxos/play/view.ts';
import { actIn, decisionAt, isSound } from '../../shared/lessons/decisions.ts';
import type { Decision, DecisionAct } from '../../shared/lessons/lesson.ts';
import type { Concept } from '../../shared/paxos/questions/concepts.ts';
import { sceneAnswers } from './answers.ts';
import { GameNotes } from './game-notes.ts';

const choices = new GameNotes('choices');

/** Records a command that is about to be sealed, if it is a decision. */
export function noteChoice(
  decisions: readonly Decision[],
  session: string,
  view: PlayerView,
  command: PlayerCommand,
): void {
  const index = decisionAt(decisions, view.seat, actIn(command, view));
  note(session, view, index, isSound(hintsOn(view, command)));
}

/** In a scene, a later mistake spoils a decision that was right before. A version-1 lesson marks only the first. */
function note(session: string, { header }: PlayerView, index: number, right: boolean): void {
  const isFirst = !choices.of(session).some((one) => one.index === index);
  if (index !== -1 && (isFirst || (!right && header.officers !== undefined))) choices.keep(session, { index, right });
}

/** Whether a sealed command was the player's own decision, and right at the first choice. */
export function isChosenWell(
  decisions: readonly Decision[],
  session: string,
  view: PlayerView,
  command: PlayerCommand,
): boolean {
  const index = decisionAt(decisions, view.seat, actIn(command, view));
  return choices.of(session).some((one) => one.index === index && one.right);
}

/** Records that the right command was shown before the player chose. The decision then counts as wrong. */
export function noteShown(decisions: readonly Decision[], session: string, view: PlayerView, act: PlayerCommand): void {
  note(session, view, decisionAt(decisions, view.seat, actIn(act, view)), false);
}

const CONCEPT_OF: Readonly<Record<DecisionAct, Concept>> = {
  prepare: 'progress',
  accept: 'choosing',
  claim: 'chosen',
  'answer-prepare': 'reporting',
  'answer-accept': 'accepting',
};

/** A wrong decision or answer that the player can make up for. */
export interface Slip {
  readonly concept: Concept;
  /** Records that they have. */
  readonly makeUp: () => void;
}

export function slipsIn(decisions: readonly Decision[], session: string): readonly Slip[] {
  const decided = choices.of(session).flatMap(({ index, right }) => {
    const act = right ? undefined : decisions[index]?.act;
    if (act === undefined) return [];
    return [{ concept: CONCEPT_OF[act], makeUp: () => choices.keep(session, { index, right: true }) }];
  });
  const answered = sceneAnswers.of(session).flatMap(({ index, right, concept }) => {
    if (right || concept === null) return [];
    return [{ concept, makeUp: () => sceneAnswers.keep(session, { index, concept, right: true }) }];
  });
  return [...decided, ...answered];
}

/** True if the player made at least one decision, and all are now right. */
export function hasDecidedWell(session: string): boolean {
  const made = choices.of(session);
  return made.length > 0 && made.every(({ right }) => right);
}
