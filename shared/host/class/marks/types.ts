/** What the code for a class's marks is given by the whole. */
import type { ClassEvent, ClassState, InternalClassCommand } from '#shared/class/whole/types.ts';
import type { ShelvedLog } from '../evidence/shelves.ts';

export type MarksLog = ShelvedLog<ClassState, ClassEvent, InternalClassCommand>;
