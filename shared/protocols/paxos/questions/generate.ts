/** Generates questions. The same arguments always give the same question. */
import type { QuizSlot, QuestionGenerator } from '#shared/learning/questions/part.ts';
import type { PlayerView } from '../play/view.ts';
import type { Concept, Topic } from './concepts.ts';
import { judged } from '#shared/learning/questions/candidates.ts';
import { questionOf, type Draft, type DraftGenerator } from './draft.ts';
import {
  answerAccept,
  answerPrepareForm,
  mustReject,
  notebookAfterForm,
  notebookBeforeForm,
  readReportForm,
  reportForm,
} from './general-forms.ts';
import {
  chosenYetForm,
  duelForm,
  isChosenDraft,
  isOpenDraft,
  silentGeneralForm,
  stillOpenForm,
} from './knowledge-forms.ts';
import { positionFromView } from './knowledge.ts';
import {
  rivalReportsForm,
  lateReportForm,
  strayPromisesForm,
  overlap,
  promisesNeededForm,
  provenTimeForm,
  retryForm,
  singleReportForm,
  votesNeededForm,
} from './officer-forms.ts';
import type { PaxosSeatPosition, Question, PosedQuestion } from './question.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { solve } from './solve.ts';

/** A form that is listed twice is drawn twice as often. */
const FORMS: Readonly<Record<Concept, readonly DraftGenerator[]>> = {
  majorities: [promisesNeededForm, overlap],
  promising: [answerPrepareForm, answerPrepareForm, mustReject],
  accepting: [answerAccept, answerAccept, notebookAfterForm],
  reporting: [reportForm, reportForm, readReportForm],
  choosing: [rivalReportsForm, rivalReportsForm, singleReportForm, singleReportForm, lateReportForm],
  chosen: [provenTimeForm, votesNeededForm],
  knowing: [chosenYetForm, stillOpenForm, silentGeneralForm],
  unreliable: [strayPromisesForm, strayPromisesForm, notebookBeforeForm],
  progress: [retryForm, duelForm],
};

/** In version 2, every unsafe option can do harm, and none is wrong that Paxos Made Simple allows. */
export function generateQuestion(concept: Concept, seed: string, version = 1): Question {
  const dice = new Dice(`${concept} ${seed}`);
  return questionOf(concept, dice.pick(FORMS[concept])(dice, version), dice);
}

const OWN_POSITION = { 'is-chosen': isChosenDraft, 'is-open': isOpenDraft, 'two-generals': twoGenerals };

const HALVES = { counting: strayPromisesForm, memory: notebookBeforeForm };

export function isAboutOwnGame(topic: string): topic is keyof typeof OWN_POSITION {
  return Object.hasOwn(OWN_POSITION, topic);
}

export function questionForPlayer(topic: Topic, seed: string, view: PlayerView): Question {
  if (!isAboutOwnGame(topic)) return standaloneQuestion(topic, seed);
  return questionOf('knowing', OWN_POSITION[topic](positionFromView(view)), new Dice(`${topic} ${seed}`));
}

type StandaloneTopic = Exclude<Topic, keyof typeof OWN_POSITION>;

export function standaloneQuestion(topic: StandaloneTopic, seed: string, version = 1): Question {
  if (topic !== 'counting' && topic !== 'memory') return generateQuestion(topic, seed, version);
  const dice = new Dice(`${topic} ${seed}`);
  return questionOf('unreliable', HALVES[topic](dice, version), dice);
}

export const questions: QuestionGenerator = {
  generate(topic, seed, view) {
    if (view === undefined && isAboutOwnGame(topic)) throw new RangeError(`a question on ${topic} needs a game`);
    return questionForPlayer(topic as Topic, seed, view as PlayerView);
  },
  solve: (question) => solve(question as PosedQuestion)?.id,
  revisions: [2, 3].map((version) => (topic, seed) => standaloneQuestion(topic as StandaloneTopic, seed, version)),
  suits: (question, slot) => suits(question as Question, slot),
};

/** A class meets five generals only in later meetings, and adopting a reported time is the heart of Paxos. */
function suits({ concept, position, explanation }: Question, { isIntroductory, opensConcept }: QuizSlot): boolean {
  if (isIntroductory && concept !== 'majorities' && position.armies > 3) return false;
  return !opensConcept || concept !== 'choosing' || explanation.reason.code === 'highest-report';
}

/** The key is the Two Generals theorem, which holds however many letters have arrived. */
function twoGenerals(position: PaxosSeatPosition): Draft {
  return {
    prompt: { form: 'two-generals' },
    position: { ...position, letters: [], notebook: null },
    candidates: judged(
      [
        [{ kind: 'certainty', after: 'now' }, 'sent-is-received'],
        [{ kind: 'certainty', after: 'one-more' }, 'one-more-confirmation'],
        [{ kind: 'certainty', after: 'many' }, 'more-messengers'],
        [{ kind: 'certainty', after: 'never' }, null],
      ],
      ({ after }) => after === 'never',
    ),
    reason: { code: 'last-letter' },
  };
}
