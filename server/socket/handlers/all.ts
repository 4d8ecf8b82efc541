import type { BaseProtocols } from '#shared/full-protocol.ts';
import { ROOM_HANDLERS } from '#shared/host/requests/room-requests.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';
import type { Api, Handlers } from '../caller.ts';
import { ADMISSION_HANDLERS } from './admission.ts';
import { HOMEWORK_HANDLERS } from './class/homework.ts';
import { COURSE_HANDLERS } from './class/lms/course.ts';
import { GRADES_HANDLERS } from './class/lms/grades.ts';
import { MARKS_HANDLERS } from './class/marks.ts';
import { MATERIAL_HANDLERS } from './class/material.ts';
import { MEETINGS_HANDLERS } from './class/meetings.ts';
import { BROWSER_HANDLERS } from './class/people/browsers.ts';
import { RECORD_HANDLERS } from './class/people/records.ts';
import { SIGN_IN_HANDLERS } from './class/people/sign-in.ts';
import { TEAM_HANDLERS } from './class/people/team.ts';
import { RECAP_HANDLERS } from './class/recap.ts';
import { WHOLE_HANDLERS } from './class/whole.ts';
import { DEBRIEF_HANDLERS } from './debrief.ts';
import { JOIN_HANDLERS } from './join.ts';

export const HANDLERS: Handlers = {
  ...JOIN_HANDLERS,
  ...ROOM_HANDLERS,
  ...ADMISSION_HANDLERS,
  ...DEBRIEF_HANDLERS,
  ...BROWSER_HANDLERS,
  ...RECORD_HANDLERS,
  ...SIGN_IN_HANDLERS,
  ...TEAM_HANDLERS,
  ...MEETINGS_HANDLERS,
  ...HOMEWORK_HANDLERS,
  ...MARKS_HANDLERS,
  ...RECAP_HANDLERS,
  ...MATERIAL_HANDLERS,
  ...COURSE_HANDLERS,
  ...GRADES_HANDLERS,
  ...WHOLE_HANDLERS,
};

export function createApi(protocols: BaseProtocols): Api {
  return { schemas: requestSchemas(protocols), handlers: HANDLERS };
}
