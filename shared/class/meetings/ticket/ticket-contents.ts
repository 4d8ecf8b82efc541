/** What a meeting's exit ticket asks. It follows the agenda until the first answer, and is then fixed for every section. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
import { memo } from '../../base/collections.ts';
import type { Evidence } from '../../evidence/evidence.ts';
import type { StoredStep } from '../agenda/agenda.ts';
import { keyOwnQuestion, type KeyedOwn } from '../../base/questions.ts';
import { sittingOf, ticketSittings } from '../sittings.ts';
import { traitsOf } from '../agenda/step-traits.ts';
import { conceptBlueprint } from '../../evidence/blueprint.ts';
import type { MeetingsState } from '../types.ts';

/** An exit ticket has two more generated questions than its step has minutes, within these bounds. */
const GENERATED = { least: 5, most: 8 };

interface TicketContents {
  readonly size: number;
  /** The agenda's concepts for the generated questions. If empty, the protocol's concepts are spread over the meetings. */
  readonly concepts: readonly Concept[];
  readonly own: readonly KeyedOwn[];
  readonly fixed: boolean;
}

const CONTENTS = memo<TicketContents>();

export function ticketContents(outline: Outline, state: MeetingsState): TicketContents {
  const {
    plan: { steps },
    term,
    meeting,
  } = state;
  return CONTENTS([steps, term, meeting, outline], () => {
    const [first = meeting] = ticketSittings(state, sittingOf(state).meeting);
    const size = term.ticketSizes[first];
    if (size === undefined) return plannedTicket(outline, steps);
    return { size, concepts: term.ticketConcepts?.[first] ?? [], own: term.ticketQuestions[first] ?? [], fixed: true };
  });
}

/** The concepts of a meeting with this agenda: those that its exit ticket names, or else those whose turn it is. */
export function conceptsTaught(outline: Outline, steps: readonly StoredStep[], meeting: number): readonly Concept[] {
  const { size, own, concepts } = plannedTicket(outline, steps);
  if (concepts.length > 0) return concepts;
  const asked = conceptBlueprint(
    [{ outline }],
    conceptsOf(outline),
    Math.max(GENERATED.least, size - own.length),
    meeting - 1,
  );
  return conceptsOf(outline).filter((concept) => asked.includes(concept));
}

/** An instructor's question, with the number of answers for every option that got any. */
export interface OwnQuestionResult {
  readonly question: KeyedOwn;
  readonly tally: Readonly<Record<string, number>>;
}

export function ownResults(
  questions: readonly KeyedOwn[],
  evidence: readonly Evidence[],
): readonly OwnQuestionResult[] {
  return questions.map((question, index) => {
    const tally: Record<string, number> = {};
    for (const { source } of evidence)
      if (source.kind === 'own' && source.index === index) tally[source.option] = (tally[source.option] ?? 0) + 1;
    return { question, tally };
  });
}

export function countPicks(tally: OwnQuestionResult['tally'], options: readonly string[]): number {
  return options.reduce((sum, id) => sum + (tally[id] ?? 0), 0);
}

/** A meeting has one ticket, however many steps open it. It asks the questions of them all, each once. */
function plannedTicket(outline: Outline, steps: readonly StoredStep[]): TicketContents {
  const tickets = steps.filter((step) => traitsOf(step).ticket === 'open');
  const written = tickets.flatMap((step) => ('questions' in step ? step.questions : []));
  const all = written.map((question) => keyOwnQuestion(outline, question));
  const own = [...new Map(all.map((one) => [JSON.stringify([one.text, one.options]), one])).values()];
  const [first] = tickets;
  const named = first && 'concepts' in first ? first.concepts : undefined;
  const generated =
    named?.length === 0
      ? Math.max(0, GENERATED.least - own.length)
      : Math.min(GENERATED.most, Math.max(GENERATED.least, (first?.minutes ?? Infinity) + 2));
  const concepts = conceptsOf(outline).filter((concept) => named?.includes(concept));
  return { size: generated + own.length, concepts, own, fixed: false };
}
