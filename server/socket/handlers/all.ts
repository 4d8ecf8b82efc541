import type { Api, Handlers } from '../session.ts';
import { ASSIGNMENT } from './assignment.ts';
import { ADMISSION } from './admission.ts';
import { CLASS } from './class.ts';
import { DEBRIEF } from './debrief.ts';
import { INSTRUCTOR_ONLY } from './instructor.ts';
import { JOIN } from './join.ts';
import { MARKS } from './marks.ts';
import { RECORDS } from './records.ts';
import { SIGN_IN } from './sign-in.ts';
import { ROOM_HANDLERS } from '../../../shared/host/requests/room-requests.ts';
import type { BaseProtocols } from '../../../shared/full-protocol.ts';
import { requestSchemas } from '../../../shared/wire/schemas.ts';
import { checkAccess } from '../access.ts';

export const HANDLERS: Handlers = {
  ...JOIN,
  ...ROOM_HANDLERS,
  ...ADMISSION,
  ...CLASS,
  ...INSTRUCTOR_ONLY,
  ...ASSIGNMENT,
  ...MARKS,
  ...RECORDS,
  ...SIGN_IN,
  ...DEBRIEF,
};

export function createApi(protocols: BaseProtocols): Api {
  return { schemas: requestSchemas(protocols), checkAccess, handlers: HANDLERS };
}
