/** What the code for a class's marks is given by the whole. */
import type { MarksState, MarksInternalCommand, MarksEvent } from '#shared/class/marks/types.ts';
import type { ClassLog } from '../base/log.ts';
import type { PeopleInternalCommand } from '#shared/class/people/types.ts';

export type MarksLog = ClassLog<MarksState, MarksEvent, PeopleInternalCommand | MarksInternalCommand>;
