/** The fields, commands and events of the evidence, which meetings and homework write, and from which marks are computed. */
import type { Decision } from '../base/decision.ts';
import type { PeopleState, PeopleEvent } from '../people/types.ts';
import type { ClassPart, OfType } from '../base/part.ts';
import type { Portfolio, ShelvedTrails, WorkEvent } from './evidence.ts';
import type { GradebookState } from './mark-pair.ts';
import type { ColumnId } from '../base/columns.ts';
import type { Quizzes, QuizEntry } from '../base/questions.ts';
import type { TryStart, TryBegun } from './tries.ts';

export type EvidenceState = PeopleState &
  PortfolioDeclaration['state'] &
  QuizzesDeclaration['state'] &
  TriesDeclaration['state'];
export type EvidenceEvent =
  | PeopleEvent
  | PortfolioDeclaration['events']
  | QuizzesDeclaration['events']
  | TriesDeclaration['events'];
export type EvidenceCommand = PortfolioDeclaration['commands'];
export type EvidenceDecision = Decision<EvidenceEvent>;
export type EvidencePart<Declaration> = ClassPart<Declaration, EvidenceState, EvidenceEvent>;

export interface PortfolioDeclaration {
  state: {
    readonly portfolio: Portfolio;
    /** The scopes with archived work, each with the log's length when it was archived. No event changes this. */
    readonly shelves: ReadonlyMap<string, number>;
    /** By scope and then by student or person, for the work that is on those shelves. */
    readonly trails?: ReadonlyMap<string, ReadonlyMap<string, ShelvedTrails>> | undefined;
    readonly marking: GradebookState;
  };
  commands: { readonly type: 'count-column'; readonly column: ColumnId; readonly on: boolean };
  events:
    | { readonly type: 'column-counted'; readonly column: ColumnId; readonly on: boolean }
    | OfType<WorkEvent, 'observed'>;
}

export interface QuizzesDeclaration {
  state: { readonly quizzes: Quizzes };
  events:
    | (QuizEntry & { readonly type: 'posed'; readonly quiz: string })
    /** `index` counts the quiz's questions from 0. */
    | { readonly type: 'skipped'; readonly quiz: string; readonly index: number };
}

export interface TriesDeclaration {
  state: {
    /** By meeting or assignment, and then by pseudonym in the order in which they began. Earlier releases logged none. */
    readonly tries?: ReadonlyMap<string, ReadonlyMap<string, TryStart>> | undefined;
  };
  events: TryBegun;
}
