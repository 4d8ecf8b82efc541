/** Handlers for a launch from an LMS, for connecting its course, and for that course's people (ADR 75). */
import type { TeacherId } from '#shared/class/base/people.ts';
import type { Course, WaitingTeacher } from '#shared/class/lms/course.ts';
import type { RosterEntry } from '#shared/class/people/roster/roster.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import { COLLEAGUE_ROLES, OWNER } from '#shared/class/people/team.ts';
import { classOfCourse } from '#shared/host/class/lms/connected-course.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Launch } from '#server/lms/launches.ts';
import type { Lms } from '#server/lms/lms.ts';
import { personOf } from '#server/lms/people.ts';
import { LmsError } from '#server/lms/requests.ts';
import { CourseServices } from '#server/lms/services.ts';
import type { Handlers } from '#server/socket/caller.ts';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import { asInstructor, withClassCode } from '../base/preconditions.ts';

type CourseCommand = NonNullable<Requests['course']['command']>;

export const COURSE_HANDLERS = {
  beginLaunch: ({ deps }, request) => deps.lms.launches.begin(request),

  finishLaunch: async ({ deps: { lms } }, request) => {
    const launch = await lms.launches.finish(request);
    if ('ok' in launch) return launch;
    const { proof, role, account, course } = launch;
    const { code } = await classOfCourse(lms.store, course.key);
    return { ok: true, proof, person: account.person, role, name: account.name, title: course.title, code };
  },

  enterCourse: withClassCode(async (found, { code, proof, again = false, token: held }, { deps }) => {
    const launch = await deps.lms.launches.read(proof);
    if ('ok' in launch) return launch;
    // Another server may have connected the course, or changed the roster.
    const classroom = (await deps.classes.latest(code)) ?? found;
    if (classroom.course.current?.key !== launch.course.key) return refused('no-course');
    if (launch.role !== 'teacher') return refused('no-course-role');
    const token =
      (await classroom.course.noteLaunch(launch.course)) ?? (await teachersToken(classroom, launch, again, held));
    return token === null || typeof token === 'string' ? { ok: true, token } : token;
  }),

  course: asInstructor(async (classroom, { command }, { deps }) => {
    const refusal = command === undefined ? null : await run(classroom, command, deps.lms);
    return refusal ?? { ok: true, teachers: classroom.course.teachers };
  }),

  courseRoster: asInstructor((classroom, _, { deps }) =>
    withServices(classroom, deps.lms, ['membersUrl'], async (services) => {
      return { ok: true, students: await studentsOf(classroom, services) } as const;
    }),
  ),
} satisfies Partial<Handlers>;

/** Null while the teacher waits for the owner. `held` is kept if it is already theirs, so that only a new browser adds a token. */
async function teachersToken(
  classroom: Classroom,
  { account, course }: Launch,
  again: boolean,
  held = '',
): Promise<string | null | Refused> {
  const { state } = classroom;
  const { person, name, label } = account;
  // Approving stores the tie before it ends the wait, so this must be read first.
  const isWaiting = classroom.course.teachers.some((one) => one.person === person);
  const { teacher } = (await classroom.teamAccounts.bestTieOf(person)) ?? {};
  if (teacher === undefined) {
    if (isWaiting) return null;
    return again ? refused('account-declined') : classroom.course.addTeacher({ person, name, label });
  }
  const refusal = await classroom.course.connect(course);
  if (refusal !== null) return refusal;
  if (teacherByToken(state, hashToken(held))?.id === teacher.id) return held;
  const token = newToken();
  return (await classroom.teamAccounts.tie(teacher.id, { person, label, link: hashToken(token) }, state)) ?? token;
}

async function run(classroom: Classroom, command: CourseCommand, { launches }: Lms): Promise<Refused | null> {
  const { course, state } = classroom;
  /** The tie's own token is given to nobody. It only makes the tie end with the member's link. */
  const admit = async ({ person, label }: WaitingTeacher, id: TeacherId, seen = state): Promise<Refused | null> =>
    (await classroom.teamAccounts.tie(id, { person, label, link: hashToken(newToken()) }, seen)) ??
    course.removeTeacher(person);
  switch (command.type) {
    case 'connect': {
      const launch = await launches.read(command.proof);
      if ('ok' in launch) return launch;
      if (launch.role !== 'teacher') return refused('no-course-role');
      return (await course.connect(launch.course)) ?? admit(launch.account, OWNER.id);
    }
    case 'disconnect':
      return course.disconnect();
    case 'set-address': {
      const address = command.address === null ? undefined : courseAddress(command.address);
      return address === null ? refused('bad-address') : course.setEntrance({ address });
    }
    case 'approve': {
      const teacher = course.teachers.find(({ person }) => person === command.person);
      if (teacher === undefined) return refused('changed-meanwhile');
      const member = await memberFor(classroom, teacher, command.as);
      return typeof member === 'string' ? admit(teacher, member, classroom.state) : member;
    }
    case 'decline':
      return course.removeTeacher(command.person);
  }
}

/** Null unless it is a web address that every student may be sent. Some of Moodle's addresses hold their user's session key. */
function courseAddress(pasted: string): string | null {
  const url = URL.parse(pasted.trim());
  const isSafe =
    url !== null && /^https?:$/.test(url.protocol) && url.username + url.password === '' && !/sesskey/i.test(url.href);
  return isSafe ? url.href : null;
}

/** `as` is a member's id, or the role of a new colleague. */
async function memberFor(classroom: Classroom, { name }: WaitingTeacher, as: string): Promise<TeacherId | Refused> {
  const role = COLLEAGUE_ROLES.find((one) => one === as);
  if (role === undefined) return classroom.team.find(as)?.id ?? refused('unknown-member');
  const token = newToken();
  const refusal = await classroom.team.run({ type: 'invite', name, role, sections: null, token });
  return refusal ?? teacherByToken(classroom.state, hashToken(token))?.id ?? refused('changed-meanwhile');
}

/** Turns the LMS's failures into refusals. `needs`: the services that the course must offer. */
export async function withServices<Given>(
  { code, course: { current } }: Classroom,
  lms: Lms,
  needs: readonly ('membersUrl' | 'columnsUrl')[],
  use: (services: CourseServices, course: Course) => Promise<Given>,
): Promise<Given | Refused> {
  if (current === null) return refused('no-course');
  if (needs.some((url) => current[url] === null)) return refused('no-lms-service');
  const services = await CourseServices.of(lms, code, current);
  if (services === null) return refused('unknown-lms');
  return use(services, current).catch((error: unknown) => {
    if (!(error instanceof LmsError)) throw error;
    lms.log.warn({ class: code, reason: error.message }, 'a request to an LMS failed');
    return error.refusal;
  });
}

/** Moodle lists a non-editing teacher as a student, so whoever has come as a teacher is left out. */
export async function studentsOf(
  classroom: Classroom,
  services: CourseServices,
): Promise<readonly (RosterEntry & { readonly lmsId: string })[]> {
  const students = await services.students();
  const teachers = new Set(
    [...(await classroom.teamAccounts.ties()), ...classroom.course.teachers].map(({ person }) => person),
  );
  return students.filter(({ lmsId }) => !teachers.has(personOf(lmsId)));
}
