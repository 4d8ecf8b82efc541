/** The command that adds material to a class. Material has no fields or events of its own. */
import type { ClassPart, CommandContext } from '../base/part.ts';
import type { MarksState, MarksEvent, MarksCommand, MarksDecision } from '../marks/types.ts';
import type { EvidenceCommand } from '../evidence/types.ts';
import type { MeetingsCommand } from '../meetings/types.ts';
import type { HomeworkCommand } from '../homework/types.ts';
import type { Material } from './material.ts';

export type MaterialCommand = MaterialDeclaration['commands'];
export type MaterialPart<Declaration> = ClassPart<Declaration, MarksState, MarksEvent, MaterialContext>;

/** The commands of which `add-material` is made. */
export type PreparingCommand = EvidenceCommand | MeetingsCommand | HomeworkCommand | MarksCommand;

export interface MaterialContext extends CommandContext<MarksState, MarksEvent> {
  readonly decide: (state: MarksState, command: PreparingCommand) => MarksDecision;
}

export interface MaterialDeclaration {
  /** Adds all of it or nothing. With `first`, its first meeting takes the place of the untouched one of a new class. */
  commands: {
    readonly type: 'add-material';
    readonly material: Material;
    readonly first?: boolean;
    /** The digest of the meetings' topics as the sender saw them. A colleague may have added the same material since. */
    readonly seen?: string;
  };
}
