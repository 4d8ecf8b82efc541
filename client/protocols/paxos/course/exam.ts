/** What the course's exam may ask. It draws on the forms that classes use, and keeps only what the core path has taught. */
import type { Item } from '#shared/learning/course/course.ts';
import { versionOfSeed } from '#shared/learning/questions/question.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { CONCEPTS, type Concept, type Misconception } from '#shared/protocols/paxos/questions/concepts.ts';
import { questionOf, type Draft, type DraftGenerator } from '#shared/protocols/paxos/questions/draft.ts';
import { answerAccept, mustReject, notebookBeforeForm } from '#shared/protocols/paxos/questions/general-forms.ts';
import { chosenYetForm } from '#shared/protocols/paxos/questions/knowledge-forms.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import {
  rivalReportsForm,
  overlap,
  promisesNeededForm,
  provenTimeForm,
} from '#shared/protocols/paxos/questions/officer-forms.ts';
import type { Option, PaxosSeatPosition, Prompt, Question } from '#shared/protocols/paxos/questions/question.ts';
import type { DrawExam } from '#client/learning/course/exam.ts';

/** The exam has one question on each of these items, in this order. Their ids are part of a stored attempt's seeds. */
const EXAMINED = {
  'one-reply': 'majorities',
  'no-promise': 'promising',
  'first-report': 'choosing',
  'same-number': 'chosen',
  'who-knows': 'knowing',
  'memory-only': 'unreliable',
} as const satisfies Partial<Record<Item['id'], Concept>>;

interface Asked {
  readonly item: keyof typeof EXAMINED;
  readonly draw: DraftGenerator;
  /** Whether the item teaches this variant. Without it, the item teaches every variant. */
  readonly admits?: (draft: Draft) => boolean;
  /** The misconceptions that the core path refutes. A wrong option that stands for any other is left out. */
  readonly refutes: readonly Misconception[];
}

/** A form that appears only in attempts at the longer exam. `item` is the course item that teaches it, if any. */
interface Unasked {
  readonly item: Item['id'] | null;
  readonly draw: null;
}

const unasked = (item: Unasked['item']): Unasked => ({ item, draw: null });

/** Every form of question, with where the course teaches it and whether the exam asks it. */
export const EXAM_COVERAGE: Readonly<Record<Prompt['form'], Asked | Unasked>> = {
  'promises-needed': {
    item: 'one-reply',
    draw: promisesNeededForm,
    refutes: ['minority-is-enough', 'majority-is-not-enough'],
  },
  overlap: {
    item: 'one-reply',
    draw: overlap,
    admits: ({ position }) => sendersOf(position, 'promise').length < position.armies,
    refutes: ['majorities-may-miss', 'majorities-coincide'],
  },
  'must-reject': {
    item: 'no-promise',
    draw: mustReject,
    // The puzzle shows a promise stopping a lower accept, but never a lower prepare.
    admits: ({ candidates }) => candidates.some(({ right, choice }) => right && 'value' in choice && choice.value),
    refutes: ['promise-binds-value', 'promise-is-final'],
  },
  'answer-accept': {
    item: 'no-promise',
    draw: answerAccept,
    admits: ({ reason }) => reason.code === 'lower',
    refutes: ['lower-may-be-accepted'],
  },
  'allowed-times': {
    item: 'first-report',
    draw: rivalReportsForm,
    refutes: ['first-delivered', 'last-delivered', 'own-value', 'majority-is-not-enough'],
  },
  'proven-time': {
    item: 'same-number',
    draw: provenTimeForm,
    // Only in this variant do two generals hold the same time under different numbers.
    admits: ({ reason }) => reason.code === 'too-few',
    refutes: ['numbers-add-up', 'first-proposal-wins'],
  },
  'is-chosen': {
    item: 'who-knows',
    draw: chosenYetForm,
    // A general has only its own acceptance, or an officer has the replies of the majority that promised.
    admits: ({ position, reason }) =>
      position.votes !== null ||
      (reason.code === 'proven' && sendersOf(position, 'accepted').join() === sendersOf(position, 'promise').join()),
    refutes: ['accepted-is-chosen', 'silence-means-no', 'everyone-must-accept', 'nothing-is-certain'],
  },
  'notebook-before-promise': {
    item: 'memory-only',
    draw: notebookBeforeForm,
    refutes: ['memory-is-enough', 'promise-erases-vote'],
  },

  'answer-prepare': unasked('one-general'),
  report: unasked('one-general'),
  'read-report': unasked('one-officer'),
  'votes-needed': unasked('same-number'),
  'has-accepted': unasked('vanished'),
  'two-generals': unasked('two-armies'),
  retry: unasked('retry'),
  'duel-two-times': unasked('paxos-stall'),
  'duel-forever': unasked('paxos-stall'),
  'duel-must-end': unasked('paxos-stall'),
  'duel-recovers': unasked('paxos-stall'),
  'notebook-after-accept': unasked(null),
  'is-open': unasked(null),
};

function sendersOf({ letters }: PaxosSeatPosition, kind: 'promise' | 'accepted'): readonly string[] {
  return letters.flatMap((letter) => (letter.kind === kind ? [letter.from] : [])).sort();
}

const countIn = (option: Option): number => (option.kind === 'count' ? option.count : 0);

/** The core path's board never has more generals than this. */
const GENERALS = 3;

export function examQuestions(seed: string): readonly Question[] {
  const version = versionOfSeed(seed);
  return Object.entries(EXAMINED).map(([item, concept]) => {
    const dice = new Dice(`exam ${item} ${seed}`);
    const forms = Object.values(EXAM_COVERAGE).filter(
      (form): form is Asked => form.draw !== null && form.item === item,
    );
    const { draw, admits = () => true, refutes } = dice.pick(forms);
    let draft = draw(dice, version);
    while (draft.position.armies !== GENERALS || !admits(draft)) draft = draw(dice, version);
    const candidates = draft.candidates.filter(
      ({ right, misconception }) => right || (misconception !== null && refutes.includes(misconception)),
    );
    const question = questionOf(concept, { ...draft, candidates }, dice);
    return { ...question, options: question.options.toSorted((a, b) => countIn(a) - countIn(b)) };
  });
}

/** The item to revisit after a wrong answer. The longer exam also asked how to count copies and late promises. */
export function itemToRevisit({ concept, prompt }: Question): Item['id'] | null {
  return concept === 'unreliable' && prompt.form === 'promises-needed'
    ? 'count-copies'
    : EXAM_COVERAGE[prompt.form].item;
}

export const drawExam: DrawExam = (seed, short) => {
  const questions = short ? examQuestions(seed) : CONCEPTS.map((concept) => generateQuestion(concept, seed));
  return questions.map((question) => ({ question, taughtBy: itemToRevisit(question) }));
};
