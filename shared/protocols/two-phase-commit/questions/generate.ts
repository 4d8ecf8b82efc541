/** Generates questions. The same arguments always give the same question. */
import { Dice } from '#shared/engine/game/dice.ts';
import { buildOptions } from '#shared/learning/questions/candidates.ts';
import type { QuestionGenerator } from '#shared/learning/questions/part.ts';
import type { Concept } from '../concepts.ts';
import {
  allAgreedForm,
  answerAskForm,
  answerPrepareForm,
  burntVotesForm,
  countVotesForm,
  generalCommittedForm,
  hearAnswersForm,
  isBlockedForm,
  officerCommittedForm,
  raidedGeneralForm,
  raidedOfficerForm,
  timeOutForm,
  whichProtocolForm,
  type Draft,
  type DraftGenerator,
} from './forms.ts';
import type { Choice, Question, PosedQuestion } from './question.ts';
import { solve } from './solve.ts';

/** A form that is listed twice is drawn twice as often. Classes store seeds, so a released list must not change. */
const FORMS: Readonly<Record<Concept, readonly DraftGenerator[]>> = {
  unanimity: [countVotesForm, countVotesForm, allAgreedForm],
  doubt: [timeOutForm, timeOutForm, answerPrepareForm, officerCommittedForm],
  asking: [answerAskForm, answerAskForm, hearAnswersForm, generalCommittedForm],
  recovery: [burntVotesForm, raidedOfficerForm, raidedGeneralForm],
  blocking: [isBlockedForm, whichProtocolForm],
};

export function standaloneQuestion(concept: Concept, seed: string): Question {
  const dice = new Dice(`${concept} ${seed}`);
  return questionOf(concept, dice.pick(FORMS[concept])(dice), dice);
}

export function questionOf(concept: Concept, draft: Draft, dice: Dice): Question {
  const { prompt, position, candidates, reason, witnesses = null } = draft;
  const { options, key, misconceptions } = buildOptions(candidates, idOf, dice);
  return { concept, prompt, position, options, key, explanation: { reason, misconceptions, witnesses } };
}

export const questions: QuestionGenerator = {
  generate: (topic, seed) => standaloneQuestion(topic as Concept, seed),
  solve: (question) => solve(question as PosedQuestion),
};

function idOf(choice: Choice): string {
  switch (choice.kind) {
    case 'verdict':
      return choice.verdict;
    case 'decisions':
      return `may-${choice.decisions.join('-or-') || 'not-decide'}`;
    case 'move':
      return `${choice.state}-${choice.sends ?? 'nothing'}`;
    case 'protocols':
      return `commit-${choice.commit ? 'goes-on' : 'blocks'}-paxos-${choice.paxos ? 'goes-on' : 'blocks'}`;
  }
}
