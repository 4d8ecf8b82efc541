/** Every request of the wire, and what serves it. */
import type { Handlers } from '../handler-types.ts';
import { ASSIGNMENT } from './assignment.ts';
import { CLAIM } from './admission.ts';
import { CLASS } from './class.ts';
import { DEBRIEF } from './debrief-presenting.ts';
import { INSTRUCTOR_ONLY } from './instructor.ts';
import { JOIN } from './join.ts';
import { ROOM } from '../../../shared/host/requests/room-requests.ts';

export const HANDLERS: Handlers = {
  ...JOIN,
  ...ROOM,
  ...CLAIM,
  ...CLASS,
  ...INSTRUCTOR_ONLY,
  ...ASSIGNMENT,
  ...DEBRIEF,
};
