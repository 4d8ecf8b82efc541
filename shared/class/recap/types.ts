/** The fields and events that only a sitting's recap needs. */
import type { MarksState, MarksEvent } from '../marks/types.ts';
import type { ClassPart } from '../base/part.ts';
import type { StepKind } from '../meetings/agenda/agenda.ts';
import type { Student } from '../base/people.ts';

export type RecapState = MarksState & ChroniclesDeclaration['state'];
export type RecapEvent = MarksEvent | ChroniclesDeclaration['events'];
export type RecapInternalCommand = ChroniclesDeclaration['internalCommands'];
export type RecapPart<Declaration> = ClassPart<Declaration, RecapState, RecapEvent>;

/** Times are in milliseconds since 1970. */
export interface Chronicle {
  /** A step is listed each time that the class went to it. */
  readonly visits: readonly { readonly id: string; readonly kind: StepKind; readonly at: number }[];
  /** `room` is the number of the student's room, if they had one. */
  readonly hints: readonly { readonly student: Student; readonly at: number; readonly room: number | null }[];
}

interface HintSent {
  readonly type: 'hint-sent';
  readonly student: Student;
  readonly at: number;
}

export interface ChroniclesDeclaration {
  /** By sitting. */
  state: { readonly chronicles: ReadonlyMap<number, Chronicle> };
  internalCommands: HintSent;
  events: HintSent;
}
