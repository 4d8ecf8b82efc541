/**
 * Series of questions in a class: the exit ticket and homework. Pages contain
 * the generator, so a generated question's seed is as secret as its key. Answers are stored only once, as evidence.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Outlined } from '../../engine/game/outline.ts';
import { protocolOfTopic, type Concept } from '../../learning/questions/concepts.ts';
import {
  generateQuestion,
  versionedSeed,
  type GeneratorField,
  type Question,
  type QuestionSources,
} from '../../learning/questions/question.ts';
import { memo } from '../base/collections.ts';
import {
  isOwn,
  rightOptions,
  withoutKey,
  type ClassQuestion,
  type QuestionSeed,
  type InstructorQuestion,
  type QuizEntry,
  type PosedClassQuestion,
  type QuizCommand,
} from '../base/questions.ts';
import { done, refuse } from '../base/decision.ts';
import type { EvidenceDecision, EvidenceState, EvidenceEvent } from './types.ts';
import { answerEvidence, isOwnAnswer, isUnanswered, optionOf, quizId, workIn, type Evidence } from './evidence.ts';
import type { Scope } from '../base/activities.ts';
import type { SchemeField } from './mark-pair.ts';
import type { Student } from '../base/people.ts';
import { nextAdaptiveConcept } from './blueprint.ts';
import { conceptAfter, type Mastery } from './mastery.ts';
import { BOTH_SIDES_FROM, keepsBothSides, type ConceptSeries } from './both-sides.ts';

/** How many seeds are tried to find a question about a new situation, and how many to find any question that isn't a repeat. */
const TRIES = { situation: 12, question: 100 };

export interface Quiz extends GeneratorField, SchemeField {
  readonly purpose: 'ticket' | 'homework';
  readonly scope: Scope;
  /** A student in a meeting, or a person in an assignment. */
  readonly who: string;
  /** The student whose meetings guide the choice of questions, if that is known. */
  readonly student: Student | null;
  /** The class's current sitting. */
  readonly sitting: number;
  readonly concepts: readonly Concept[];
  readonly size: number;
  /** Whether it belongs to the class's first meeting on its protocol. */
  readonly isIntroductory: () => boolean;
  /** A ticket's agenda has named the concepts. */
  readonly isFocused?: boolean;
  /**
   * The instructor's questions, which `size` includes. They come last, so the ticket is fixed before anybody is shown one,
   * and no edit of the agenda can change a question that is on a screen.
   */
  readonly own: readonly InstructorQuestion[];
  /** The concept of each generated question. Null: it is chosen by what is least certain about the student. */
  readonly blueprint: ((protocols: Outlined) => readonly Concept[]) | null;
  /** For homework that goes on until it is mastered. It then chooses the concepts, and `size` grows with each mistake. */
  readonly mastery?: Mastery;
}

/** A question as its student sees it. It has its key and explanation once it is answered, unless it is sealed. */
export interface QuizQuestion {
  readonly id: string;
  readonly question: PosedClassQuestion | ClassQuestion;
  readonly answer: string | null;
}

export interface QuizView extends SchemeField {
  readonly purpose: Quiz['purpose'];
  readonly size: number;
  readonly answered: number;
  /** Null while the instructor's questions are sealed. */
  readonly right: number | null;
  /** The latest question. Null before the first. */
  readonly current: QuizQuestion | null;
  /** The questions that the student has skipped, if any, including those answered since. `number` counts from 1. */
  readonly skipped?: readonly (QuizQuestion & { readonly number: number })[];
  /** `waitMs`: how long it was until the next question could be posed, when this view was sent. */
  readonly mastery?: Mastery & { readonly waitMs: number };
}

export function decideQuiz(
  protocols: QuestionSources,
  state: EvidenceState,
  quiz: Quiz | null,
  command: QuizCommand,
): EvidenceDecision {
  if (quiz === null) return refuse('not-offered');
  const posed = posedIn(state, quiz);
  if (command.type === 'pose')
    return done(...(answeredOrSkippedCount(state, quiz) < posed.length ? [] : posing(protocols, state, quiz)));
  const index = posed.findIndex((_, i) => questionId(quiz, i) === command.question);
  const asked = posed[index];
  if (asked === undefined) return refuse('not-offered');
  if (quizAnswerTo(state, quiz, asked) !== undefined) return done();
  if (command.type === 'skip') {
    if (quiz.mastery) return refuse('not-offered');
    return asked.skipped
      ? done()
      : done({ type: 'skipped', quiz: quizId(quiz), index }, ...posing(protocols, state, quiz));
  }
  const answer = evidenceFor(protocols, quiz, asked, command.option);
  if (answer === null) return refuse('not-offered');
  const { purpose, scope, who } = quiz;
  return done({
    type: 'observed',
    scope,
    who,
    evidence: [purpose === 'ticket' ? { ...answer, ticket: true } : answer],
  });
}

function posing(protocols: QuestionSources, state: EvidenceState, quiz: Quiz): readonly EvidenceEvent[] {
  const posed = posedIn(state, quiz);
  if (posed.length >= quiz.size) return [];
  const generated = generatedIn(posed);
  const event = { type: 'posed', quiz: quizId(quiz) } as const;
  if (posed.length < quiz.size - quiz.own.length) return [{ ...event, ...draw(protocols, state, quiz, generated) }];
  return [{ ...event, own: posed.length - generated.length }];
}

/** Null if the question has no such option. */
function evidenceFor(protocols: QuestionSources, quiz: Quiz, asked: QuizEntry, option: string): Evidence | null {
  const question = questionIn(protocols, quiz, asked);
  if (question?.options.some(({ id }) => id === option) !== true) return null;
  if ('seed' in asked) return answerEvidence(questionOf(protocols, asked), asked.concept, asked.seed, option);
  const source = { kind: 'own', index: asked.own, option } as const;
  return { concept: question.concept, right: rightOptions(question).includes(option), helped: false, source };
}

const SHOWN = memo<readonly (ClassQuestion | undefined)[]>();

export function quizView(protocols: QuestionSources, state: EvidenceState, quiz: Quiz): QuizView {
  const posed = posedIn(state, quiz);
  const answers = answersTo(state, quiz);
  const { purpose, size, scheme } = quiz;
  const counts = {
    purpose,
    size,
    answered: answers.length,
    right: answers.filter(({ right }) => right).length,
    ...(scheme && { scheme }),
  };
  if (posed.length === 0) return { ...counts, current: null };
  const questions = SHOWN(posed.some((one) => 'own' in one) ? [posed, quiz.own] : [posed], () =>
    posed.map((one) => (one.skipped || one === posed.at(-1) ? questionIn(protocols, quiz, one) : undefined)),
  );
  function shown(index: number): QuizQuestion | null {
    const one = posed[index];
    const question = questions[index];
    if (one === undefined || question === undefined) return null;
    const answer = optionOf(quizAnswerTo(state, quiz, one));
    return { id: questionId(quiz, index), question: answer === null ? withoutKey(question) : question, answer };
  }
  const skipped = posed.flatMap((one, i) => {
    const question = one.skipped && shown(i);
    return question ? { ...question, number: i + 1 } : [];
  });
  return { ...counts, current: shown(posed.length - 1), ...(skipped.length > 0 && { skipped }) };
}

/** Hides the keys of the instructor's questions, and the count of right answers. Generated questions differ for everyone. */
export function sealedQuiz(view: QuizView): QuizView {
  const { current, skipped } = view;
  const unkeyed = <One extends QuizQuestion>(one: One): One =>
    isOwn(one.question) ? { ...one, question: withoutKey(one.question) } : one;
  return {
    ...view,
    right: null,
    current: current && unkeyed(current),
    ...(skipped && { skipped: skipped.map(unkeyed) }),
  };
}

function questionId(quiz: Quiz, index: number): string {
  return `${quizId(quiz)}-${index + 1}`;
}

export function posedIn({ quizzes }: EvidenceState, quiz: Quiz): readonly QuizEntry[] {
  return quizzes.get(quizId(quiz)) ?? [];
}

export function generatedIn(posed: readonly QuizEntry[]): readonly QuestionSeed[] {
  return posed.filter((one) => 'seed' in one);
}

export function questionIn(protocols: QuestionSources, { own }: Quiz, posed: QuizEntry): ClassQuestion | undefined {
  return 'own' in posed ? own[posed.own] : questionOf(protocols, posed);
}

function evidenceIn({ portfolio }: EvidenceState, scope: Scope, who: string | null): readonly Evidence[] {
  return (who === null ? undefined : workIn(portfolio, scope).get(who))?.evidence ?? [];
}

export function evidenceOf(state: EvidenceState, { scope, who }: Quiz, seed: string): Evidence | undefined {
  return evidenceIn(state, scope, who).find(({ source }) => source.kind === 'question' && source.seed === seed);
}

export function answersTo(state: EvidenceState, quiz: Quiz): readonly Evidence[] {
  const posed = posedIn(state, quiz);
  if (posed.length === 0) return [];
  const evidence = evidenceIn(state, quiz.scope, quiz.who);
  return ANSWERS([posed, evidence], () => {
    const seeds = new Set(generatedIn(posed).map(({ seed }) => seed));
    const isPosed = ({ source }: Evidence): boolean =>
      source.kind === 'own' || (source.kind === 'question' && seeds.has(source.seed));
    return evidence.filter((one) => isPosed(one) && !isUnanswered(one));
  });
}

const ANSWERS = memo<readonly Evidence[]>();

export function quizAnswerTo(state: EvidenceState, quiz: Quiz, posed: QuizEntry): Evidence | undefined {
  return answersTo(state, quiz).find(({ source }) =>
    'own' in posed
      ? source.kind === 'own' && source.index === posed.own
      : 'seed' in source && source.seed === posed.seed,
  );
}

export function answeredOrSkippedCount(state: EvidenceState, quiz: Quiz): number {
  const posed = posedIn(state, quiz);
  const last = posed.at(-1);
  return posed.length - Number(last !== undefined && !last.skipped && quizAnswerTo(state, quiz, last) === undefined);
}

/** The question after `posed`. Its seed is derived from the hash of the instructor's token, which no view contains. */
function draw(
  protocols: QuestionSources,
  state: EvidenceState,
  quiz: Quiz,
  posed: readonly QuestionSeed[],
): QuestionSeed {
  const seed = hashOf(`${state.ownerTokenHash} ${questionId(quiz, posed.length)}`);
  const last = posed.at(-1)?.concept;
  const planned = quiz.mastery ? conceptAfter(quiz.mastery, last) : quiz.blueprint?.(protocols)[posed.length];
  const concept = planned ?? conceptInDoubt(state, quiz, last, seed);
  const recent = quiz.mastery ? posed.slice(-MAX_SET_QUESTIONS) : posed;
  const seen = new Set(recent.flatMap((one) => Object.values(likenessOf(protocols, one))));
  const protocol = protocolOfTopic(protocols, concept);
  const { generator = 1, mastery } = quiz;
  const suits = generator === 1 ? undefined : protocol.questions?.suits;
  const slot = {
    isIntroductory: suits !== undefined && quiz.isIntroductory(),
    opensConcept: mastery ? mastery.runs[concept] === 0 : posed.every((one) => one.concept !== concept),
  };
  const series = generator >= BOTH_SIDES_FROM ? seriesOn(protocols, quiz, posed, concept) : null;
  for (let tries = 0; ; tries += 1) {
    const next = { concept, seed: versionedSeed(protocol, tries === 0 ? seed : `${seed}-${tries}`, generator) };
    if (suits?.(questionOf(protocols, next), slot) === false) continue;
    const { situation, question } = likenessOf(protocols, next);
    const isRepeat = seen.has(question) || (tries < TRIES.situation && seen.has(situation));
    const isOneSided = series !== null && !keepsBothSides(protocols, series, questionOf(protocols, next).key);
    if (!(isRepeat || isOneSided) || tries >= TRIES.question) return next;
  }
}

function seriesOn(
  protocols: QuestionSources,
  { mastery, blueprint }: Quiz,
  posed: readonly QuestionSeed[],
  concept: Concept,
): ConceptSeries {
  const earlier = posed.filter((one) => one.concept === concept);
  const asked = mastery?.runs[concept] ?? earlier.length;
  const size = mastery?.inARow ?? blueprint?.(protocols).filter((one) => one === concept).length ?? Infinity;
  const keys = earlier.slice(earlier.length - asked).map((one) => questionOf(protocols, one).key);
  return { concept, keys, left: size - asked };
}

/** Caches recent questions. Each takes a millisecond to generate, and is needed to draw, show and mark it, and to draw the next. */
const RECENT = new Map<string, Question>();
const MAX_RECENT = 1000;

function questionOf(protocols: QuestionSources, { concept, seed }: QuestionSeed): Question {
  const key = `${concept} ${seed}`;
  const question = RECENT.get(key) ?? generateQuestion(protocols, concept, seed);
  const [oldest = ''] = RECENT.set(key, question).keys();
  if (RECENT.size > MAX_RECENT) RECENT.delete(oldest);
  return question;
}

/** Hashes that two questions share if they differ only in the order of their options, or only in seats and letters. */
type Likeness = Readonly<Record<keyof typeof TRIES, string>>;

/** Caches the hashes. Each new question is compared with all earlier ones, which would otherwise be generated again each time. */
const LIKENESSES = new WeakMap<QuestionSeed, Likeness>();

function likenessOf(protocols: QuestionSources, posed: QuestionSeed): Likeness {
  const known = LIKENESSES.get(posed);
  if (known !== undefined) return known;
  const { prompt, position, key, explanation } = questionOf(protocols, posed);
  const likeness = {
    situation: hashOf(`${prompt.form} ${explanation.reason.code} ${key}`),
    question: hashOf(JSON.stringify([prompt, position])),
  };
  LIKENESSES.set(posed, likeness);
  return likeness;
}

function hashOf(text: string): string {
  return bytesToHex(sha256(utf8ToBytes(text))).slice(0, 20);
}

function conceptInDoubt(state: EvidenceState, quiz: Quiz, last: Concept | undefined, seed: string): Concept {
  const meeting = (number: number) => evidenceIn(state, { meeting: number }, quiz.student);
  // Homework may be done after the next meeting has been started, so it looks one meeting further back.
  const evidence =
    'meeting' in quiz.scope
      ? meeting(quiz.sitting)
      : [...meeting(quiz.sitting - 1), ...meeting(quiz.sitting), ...evidenceIn(state, quiz.scope, quiz.who)];
  // The choice of concept would hint at a sealed key.
  const unsealed = evidence.filter((one) => !isOwnAnswer(one));
  return nextAdaptiveConcept(quiz.concepts, unsealed, last, seed);
}

export const MAX_SET_QUESTIONS = 40;
