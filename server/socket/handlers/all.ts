import type { Api, Handlers } from '../caller.ts';
import { ASSIGNMENT_HANDLERS } from './class/homework.ts';
import { ADMISSION_HANDLERS } from './admission.ts';
import { CLASS_HANDLERS } from './class/whole.ts';
import { DEBRIEF_HANDLERS } from './debrief.ts';
import { INSTRUCTOR_HANDLERS } from './class/meetings.ts';
import { JOIN_HANDLERS } from './join.ts';
import { MARKS_HANDLERS } from './class/marks.ts';
import { RECORDS } from './class/people/records.ts';
import { SIGN_IN_HANDLERS } from './class/people/sign-in.ts';
import { ROOM_HANDLERS } from '#shared/host/requests/room-requests.ts';
import type { BaseProtocols } from '#shared/full-protocol.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';
import { checkAccess } from '../access.ts';
import { DEVICE_HANDLERS } from './class/people/devices.ts';

export const HANDLERS: Handlers = {
  ...JOIN_HANDLERS,
  ...ROOM_HANDLERS,
  ...ADMISSION_HANDLERS,
  ...CLASS_HANDLERS,
  ...DEVICE_HANDLERS,
  ...INSTRUCTOR_HANDLERS,
  ...ASSIGNMENT_HANDLERS,
  ...MARKS_HANDLERS,
  ...RECORDS,
  ...SIGN_IN_HANDLERS,
  ...DEBRIEF_HANDLERS,
};

export function createApi(protocols: BaseProtocols): Api {
  return { schemas: requestSchemas(protocols), checkAccess, handlers: HANDLERS };
}
