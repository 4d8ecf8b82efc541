/** The questions of a class's votes and exit tickets. Each is either generated, or written by the instructor. */
import type { Outline } from '../../engine/game/outline.ts';
import { conceptsOf, type Concept, type Misconception } from '../../learning/questions/concepts.ts';
import type { PosedQuestion, Question } from '../../learning/questions/question.ts';

export interface RichTextFlag {
  /**
   * Formulas are typeset, pictures are shown, and options and explanations are Markdown too. Material from earlier
   * releases lacks this, so its dollar signs stay as they were typed.
   */
  readonly rich?: boolean;
}

/** The part of an instructor's question that a student may see before answering. */
export interface PosedOwnQuestion extends RichTextFlag {
  readonly concept: Concept | null;
  /** Markdown. */
  readonly text: string;
  /** In the instructor's order, because an option may refer to the others. */
  readonly options: readonly { readonly id: string; readonly text: string }[];
}

export interface KeyedOwn extends PosedOwnQuestion {
  readonly key: string;
  /** Earlier keys that still count as right. */
  readonly alsoRight?: readonly string[];
  /** How often the key has been corrected since the exit ticket began. */
  readonly corrections?: number;
  /** `text` may be empty. No misconception is known for a wrong option. */
  readonly explanation: { readonly text: string; readonly misconceptions: Readonly<Record<string, Misconception>> };
}

export type PosedClassQuestion = PosedQuestion | PosedOwnQuestion;
export type ClassQuestion = Question | KeyedOwn;

/** A question of the agenda, as it is asked in a meeting on this protocol. Another protocol's concept is dropped. */
export function keyOwnQuestion(
  outline: Outline,
  { text, options, answer, explanation = '', concept, rich }: OwnQuestion,
): KeyedOwn {
  const idOf = (index: number): string => 'abcdef'.charAt(index);
  return {
    concept: conceptsOf(outline).find((one) => one === concept) ?? null,
    text,
    options: options.map((option, i) => ({ id: idOf(i), text: option })),
    ...(rich && { rich }),
    key: idOf(answer),
    explanation: { text: explanation, misconceptions: {} },
  };
}

export function rightOptions({ key, alsoRight = [] }: Pick<KeyedOwn, 'key' | 'alsoRight'>): readonly string[] {
  return [key, ...alsoRight];
}

export function isOwn(question: PosedClassQuestion): question is PosedOwnQuestion {
  return 'text' in question;
}

export function withoutKey(question: PosedClassQuestion): PosedClassQuestion {
  if (isOwn(question)) {
    const { concept, text, options, rich } = question;
    return { concept, text, options, ...(rich && { rich }) };
  }
  const { concept, prompt, position, options } = question;
  return { concept, prompt, position, options };
}

/** Lengths are in characters. */
export const QUESTION_LIMITS = {
  text: 1000,
  option: 200,
  options: 6,
  explanation: 1000,
  inTicket: 8,
  inHomework: 15,
} as const;

export interface OwnQuestion extends RichTextFlag {
  /** Markdown. */
  readonly text: string;
  readonly options: readonly string[];
  /** The index of the right option. */
  readonly answer: number;
  readonly explanation?: string;
  /** With a concept, the answers also feed the diagnosis. */
  readonly concept?: Concept;
}

export interface QuestionSeed {
  readonly concept: Concept;
  readonly seed: string;
}

/** `own` is an index in `Quiz.own`. Only homework with `inARow` notes the time `at` which it posed the question. */
export type QuizEntry = (QuestionSeed | { readonly own: number }) & { readonly skipped?: true; readonly at?: number };

/** The questions posed so far, by `quizId`. All but the last of each are answered or skipped. */
export type Quizzes = ReadonlyMap<string, readonly QuizEntry[]>;

export function unansweredSkips<One extends { readonly answer: string | null }>(quiz: {
  readonly skipped?: readonly One[];
}): One[] {
  return quiz.skipped?.filter(({ answer }) => answer === null) ?? [];
}

export type QuizCommand =
  /** Asks for the next question. Does nothing while one is waiting for its answer, or after the last. */
  | { readonly type: 'pose' }
  /** Leaves the question with this id unanswered, and asks for the next. It can still be answered later. */
  | { readonly type: 'skip'; readonly question: string }
  /** Answers the question with this id. The first answer is final. */
  | { readonly type: 'pick'; readonly question: string; readonly option: string };
