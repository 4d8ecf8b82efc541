/** Draws the question of a discussion step that names a concept. */
import { conceptOfMisconception, protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';
import { newQuestion, type Question } from '#shared/learning/questions/question.ts';
import { isSame } from '../agenda/concurrent-edits.ts';
import { stepId } from '../agenda/agenda.ts';
import { withoutKey } from '../../base/questions.ts';
import type { ClassProtocols } from '../../base/protocol.ts';
import type { MeetingsState } from '../types.ts';

const MAX_DRAWS = 200;

/** The class gets only this question on the concept, and reads it on a projector, so it should be central and small. */
const SLOT = { isIntroductory: true, opensConcept: true };

/**
 * Prefers a question that a misconception about the concept gets wrong, so that there is something to argue about, and then
 * one that no sitting has had. Students never see the hash of the instructor's link, so they can't draw it themselves.
 */
export function questionOnConcept(protocols: ClassProtocols, state: MeetingsState, concept: Concept): Question {
  const seed = `${state.link} sitting ${state.meeting} step ${stepId(state.plan)} ${concept}`;
  const asked = state.discussions.map(({ question }) => question).filter((one) => one.concept === concept);
  const isNew = (question: Question): boolean => !asked.some((one) => isSame(withoutKey(one), withoutKey(question)));
  const divides = ({ explanation }: Question): boolean =>
    Object.values(explanation.misconceptions).some((belief) => conceptOfMisconception(protocols, belief) === concept);

  const { suits } = protocolOfTopic(protocols, concept).questions;

  let repeated: Question | undefined;
  for (let draw = 0; draw < MAX_DRAWS; draw += 1) {
    const question = newQuestion(protocols, concept, `${seed} ${draw}`);
    if (!divides(question) || suits?.(question, SLOT) === false) continue;
    if (isNew(question)) return question;
    repeated ??= question;
  }
  return repeated ?? newQuestion(protocols, concept, seed);
}
