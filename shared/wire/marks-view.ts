/** Marks and their evidence as pages see them. No view contains the seed of a question. */
import { activitiesOf, type ActivityView } from '../class/marks/activities.ts';
import { attemptOutcomeOf, type AttemptOutcome } from '../class/evidence/work-marks.ts';
import type { DiagnosedMarks, Grade, SchemeField } from '../class/evidence/mark-pair.ts';
import { NO_WORK, workIn, type Evidence, type MoveSource } from '../class/evidence/evidence.ts';
import type { Scope } from '../class/base/activities.ts';
import type { ClassQuestion } from '../class/base/questions.ts';
import type { MarksState } from '../class/marks/types.ts';
import type { OwnQuestionResult } from '../class/meetings/ticket/ticket-contents.ts';
import type { MarkSum } from '../class/evidence/mark-sums.ts';
import { studentMarksIn, understandingSums } from '../class/marks/scope-marks.ts';
import { sealedMarks } from '../class/marks/keys/sealed-tickets.ts';
import { ownQuestionsIn } from '../class/marks/keys/answer-keys.ts';
import { isAboutOwnGame, type Concept, type Misconception, type Topic } from '../learning/questions/concepts.ts';
import { generateQuestion, type QuestionSources } from '../learning/questions/question.ts';
import type { ClassNeed } from '../class/marks/standings/class-needs.ts';
import type { WeekCounts } from '../class/marks/standings/week-standings.ts';
import { conceptsNeedingWork, type Standings } from '../class/evidence/standing.ts';
import { isGradedByTicket } from '../class/meetings/sittings.ts';

export interface MarksView extends SchemeField {
  /** By student or person. Those who were offered nothing are missing. */
  readonly marks: Readonly<Record<string, DiagnosedMarks>>;
  /** By record: the pseudonym whose marks count. */
  readonly counted: Readonly<Record<string, string>>;
  /** The instructor's questions in this homework, or in this meeting's exit ticket once somebody has begun it. */
  readonly own?: readonly OwnQuestionResult[];
  /** An earlier release has graded this meeting or assignment, and the `grade` column keeps those grades. */
  readonly legacy: boolean;
  /** Those grades by student, if this is a meeting. They outlive its games. */
  readonly grades?: Readonly<Record<string, Grade>>;
  readonly sessions: readonly string[];
  /** What to revisit, worst first. `students` have met the concept. */
  readonly diagnosis: readonly (Pick<ClassNeed, 'concept' | 'missedBy' | 'misconception'> & { students: number })[];
}

/** Where one student stands, with the attempts behind that. */
export interface StudentWorkView {
  /** The number of the week's meeting. */
  readonly week: number;
  readonly standings: Standings;
  /** In the order of time: all of that week's, and the earlier work in which a concept was last missed, unless that is cleared. */
  readonly work: readonly { readonly scope: Scope; readonly evidence: readonly EvidenceView[] }[];
  /** For each week in which the student has worked and each concept, whether each attempt was right. `scope` lies in that week. */
  readonly history: readonly {
    readonly meeting: number;
    readonly scope: Scope;
    readonly outcomes: Readonly<Record<Concept, readonly boolean[]>>;
  }[];
}

/** Where a student stands now, for their own device. */
export interface OwnStandingsView {
  readonly standings: Standings;
  /** For each concept that needs work, one of their moves or answers that shows why. */
  readonly mistakes: Readonly<Partial<Record<Concept, EvidenceView>>>;
}

/** How a class's understanding has changed. */
export interface TrendView {
  /** The weeks in which anybody has work. The last shows where the class stands now. */
  readonly weeks: readonly WeekCounts[];
  /** What to revisit now, worst first. */
  readonly needs: readonly ClassNeed[];
}

export interface EvidenceView {
  readonly concept: Concept | null;
  readonly outcome: AttemptOutcome;
  /** It counts towards the understanding mark. The rest only informs the diagnosis. */
  readonly graded: boolean;
  /** A right move where nothing could go wrong, which a standing doesn't count. */
  readonly routine?: true;
  readonly misconception: Misconception | null;
  readonly source:
    | MoveSource
    /** `answered` is null if the question has no answer yet, or can't be shown without the game that it was about. */
    | {
        readonly kind: 'question' | 'vote';
        readonly answered: { readonly question: ClassQuestion; readonly option: string } | null;
        /** Stands in for `answered` if the question was about the student's own game. */
        readonly inGame?: { readonly topic: Topic; readonly option: string };
        /** For an instructor's own question: its index among those of the ticket or homework. */
        readonly own?: number;
      };
}

export interface StudentMarksView {
  readonly marks: DiagnosedMarks;
  /** Where the student stands in that week. Missing if the sender may see only this work. */
  readonly standings?: Standings;
  readonly evidence: readonly EvidenceView[];
  /** What the participation mark counts. */
  readonly activities: readonly ActivityView[];
  /** How the understanding mark is worked out. */
  readonly sums: readonly MarkSum[];
  /** How the single grade of an earlier release is worked out, if the student has one here. */
  readonly earlierSum?: MarkSum;
}

export function studentMarksView(
  protocols: QuestionSources,
  state: MarksState,
  scope: Scope,
  who: string,
  standings: Standings,
): StudentMarksView {
  return {
    marks: { ...studentMarksIn(protocols, state, scope, who), weakest: conceptsNeedingWork(standings) },
    evidence: evidenceViews(protocols, state, scope, who),
    activities: activitiesOf(protocols, state, scope, who),
    sums: understandingSums(protocols, state, scope, who),
  };
}

/** What a student may see of their work in a sitting whose exit ticket is sealed. */
export function sealedMarksView(
  protocols: QuestionSources,
  state: MarksState,
  sitting: number,
  who: string,
  standings: Standings,
): StudentMarksView {
  const { marks, evidence, activities } = studentMarksView(protocols, state, { meeting: sitting }, who, standings);
  return {
    marks: { ...sealedMarks(protocols, state, sitting, who), weakest: marks.weakest },
    evidence: evidence.filter(({ source }) => !('own' in source)),
    activities,
    sums: [],
  };
}

/** The latest miss on a concept, preferably one with the fault that its standing names. */
export function mistakeAmong(
  evidence: readonly EvidenceView[],
  standings: Standings,
  concept: Concept,
): EvidenceView | undefined {
  const { misconception, rule } = standings[concept] ?? {};
  const misses = evidence.filter((one) => one.concept === concept && ['wrong', 'helped'].includes(one.outcome));
  return (
    misses.findLast((one) => one.misconception === misconception) ??
    misses.findLast(({ source }) => source.kind === 'move' && source.rule === rule) ??
    misses.at(-1)
  );
}

/** Each question has to be generated, so `isWanted` picks the evidence beforehand. */
export function evidenceViews(
  protocols: QuestionSources,
  state: MarksState,
  scope: Scope,
  who: string,
  isWanted: (one: Evidence, index: number) => boolean = () => true,
): readonly EvidenceView[] {
  const work = workIn(state.portfolio, scope).get(who) ?? NO_WORK;
  const isTicketOnly = 'meeting' in scope && isGradedByTicket(state, scope.meeting);
  return withHeld(work.evidence)
    .filter(isWanted)
    .map((one) => ({
      concept: one.concept,
      outcome: attemptOutcomeOf(one),
      graded: isTicketOnly ? one.ticket === true : one.ungraded !== true,
      ...(one.routine && { routine: true }),
      misconception: one.misconception ?? null,
      source: sourceView(protocols, one, state, scope),
    }));
}

/** Release 0.9.0 stored no `held` in a move's evidence on the rules that it kept. Other evidence of that move may have it. */
function withHeld(evidence: readonly Evidence[]): readonly Evidence[] {
  const moves = evidence.flatMap(({ source }) => (source.kind === 'move' && source.held ? source : []));
  return evidence.map((one) => {
    const { source } = one;
    if (source.kind !== 'move' || source.held || !source.kept) return one;
    const { held } = moves.find(({ session, seq }) => session === source.session && seq === source.seq) ?? {};
    return held === undefined ? one : { ...one, source: { ...source, held } };
  });
}

function sourceView(
  protocols: QuestionSources,
  { source }: Evidence,
  state: MarksState,
  scope: Scope,
): EvidenceView['source'] {
  if (source.kind === 'move') return source;
  const { option } = source;
  if (source.kind === 'vote') {
    const question = state.discussions[source.discussion - 1]?.question;
    return { kind: 'vote', answered: question === undefined || option === null ? null : { question, option } };
  }
  if (source.kind === 'own') {
    const question = ownQuestionsIn(state, scope)[source.index];
    const answered = question === undefined ? null : { question, option: source.option };
    return { kind: 'question', answered, own: source.index };
  }
  const { topic, seed } = source;
  if (option === null) return { kind: 'question', answered: null };
  if (isAboutOwnGame(protocols, topic)) return { kind: 'question', answered: null, inGame: { topic, option } };
  return { kind: 'question', answered: { question: generateQuestion(protocols, topic, seed), option } };
}
