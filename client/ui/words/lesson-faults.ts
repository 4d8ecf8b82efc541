/** Says what is wrong with a lesson that somebody has written. */
import { factsOf, messageFor, type Fault } from './by-id.ts';

export const lessonFaultWords = (fault: Fault): string =>
  messageFor(`lesson_fault_${fault.code}`, factsOf(fault)) ?? fault.code;
