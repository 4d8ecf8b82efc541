/** A protocol's plan as pseudocode: the lines that each role follows. */
export interface PlanSection {
  readonly name: string;
  /** The textbook's word for the role. Empty if the name says it already. */
  readonly term: string;
  readonly lines: readonly PlanLine[];
}

export interface PlanLine {
  readonly id: string;
  readonly text: string;
  /** What the textbook calls this step, or empty. */
  readonly term: string;
  /** The same text, around the words that a student may choose. */
  readonly gap?: Gap;
}

export interface Gap {
  readonly before: string;
  /** Null while the gap is blank. */
  readonly words: string | null;
  readonly after: string;
}

const GAP = '\0';

export function withGap(sentence: (params: { gap: string }) => string, words: string): { text: string; gap: Gap } {
  const [before = '', after = ''] = sentence({ gap: GAP }).split(GAP);
  return { text: before + words + after, gap: { before, words, after } };
}

/** The ids of the lines of `plan` that read differently in `before`, or aren't in it. */
export function changedPlanLines(before: readonly PlanSection[], plan: readonly PlanSection[]): readonly string[] {
  const old = new Set(before.flatMap(({ lines }) => lines.map(({ text }) => text)));
  return plan.flatMap(({ lines }) => lines.flatMap(({ id, text }) => (old.has(text) ? [] : [id])));
}
