/**
 * Who may send each request (ADR 44). `Caller` checks these tables before it calls a handler, and a new request or
 * command doesn't compile without a row. A handler that answers an assistant with students filters them by `caller.sees`.
 */
import { hasRole, type TeamRole } from '#shared/class/people/team.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import type { ClassViewer } from '#shared/host/class/base/presence.ts';
import { meetingSummaries } from '#shared/class/meetings/meeting-list.ts';
import { teacherByToken } from '#shared/class/people/students.ts';
import type { Sitting } from '#shared/class/base/sections.ts';

/** The minimum role for a request. The other fields say what must be within the sections of a limited assistant. */
export interface AccessRequirement {
  readonly role: TeamRole;
  /** Pseudonyms or record ids. */
  readonly students?: readonly string[];
  readonly game?: string | undefined;
  readonly meeting?: true;
  readonly sitting?: Sitting;
}

/**
 * These need no role. `anyone`: the request brings its own code, token, passphrase or proof. `student`: it concerns only its
 * sender. `room`: the room decides, and `TeamAccess.passFor` says which colleagues it takes for its host.
 */
type Access = AccessRequirement | 'anyone' | 'student' | 'room';

export interface RequestSender {
  readonly classroom: Classroom;
  readonly subscriber: ClassViewer;
}

type Row<Payload> = Access | ((payload: Payload, sender: RequestSender | null) => Access);
type Table<Payloads> = { readonly [Name in keyof Payloads]: Row<Payloads[Name]> };
type ByType<Command extends { readonly type: string }> = { [Type in Command['type']]: Command & { type: Type } };

const OWN: AccessRequirement = { role: 'owner' };
const MANAGE_ACCESS: AccessRequirement = { role: 'co-instructor' };
const MARK_ACCESS: AccessRequirement = { role: 'marker' };
const READ: AccessRequirement = { role: 'assistant' };
const RUN_MEETING_ACCESS: AccessRequirement = { role: 'assistant', meeting: true };

const TEACH: Table<ByType<Requests['teach']['command']>> = {
  go: RUN_MEETING_ACCESS,
  slide: RUN_MEETING_ACCESS,
  'next-meeting': RUN_MEETING_ACCESS,
  'hold-meeting': ({ meeting, section }) =>
    section === undefined ? RUN_MEETING_ACCESS : { role: 'assistant', sitting: { meeting, section } },
  settle: RUN_MEETING_ACCESS,
  lock: RUN_MEETING_ACCESS,
  seat: RUN_MEETING_ACCESS,
  close: RUN_MEETING_ACCESS,
  move: ({ student }) => ({ ...RUN_MEETING_ACCESS, students: [student] }),
  swap: ({ students }) => ({ ...RUN_MEETING_ACCESS, students }),
  dismiss: ({ student }) => ({ ...RUN_MEETING_ACCESS, students: [student] }),
  'deal-with': ({ student }) => ({ ...RUN_MEETING_ACCESS, students: [student] }),
  'hold-nights': RUN_MEETING_ACCESS,
  'count-activity': RUN_MEETING_ACCESS,
  'hold-wall': RUN_MEETING_ACCESS,
  'show-solution': RUN_MEETING_ACCESS,
  'show-attempt': RUN_MEETING_ACCESS,
  discuss: RUN_MEETING_ACCESS,
  'advance-discussion': RUN_MEETING_ACCESS,
  'show-shortlist': RUN_MEETING_ACCESS,
  'open-moment': RUN_MEETING_ACCESS,
  'take-reasons': RUN_MEETING_ACCESS,
  'show-shot': RUN_MEETING_ACCESS,

  // An agenda has the exit ticket's questions and keys.
  'set-steps': MANAGE_ACCESS,
  'add-meeting': MANAGE_ACCESS,
  'move-meeting': MANAGE_ACCESS,
  'swap-meeting': MANAGE_ACCESS,
  'remove-meeting': MANAGE_ACCESS,
  'set-topic': MANAGE_ACCESS,
  'set-dates': MANAGE_ACCESS,
  'name-class': MANAGE_ACCESS,
  'correct-key': MANAGE_ACCESS,
  'release-keys': MANAGE_ACCESS,
  'grade-by': MANAGE_ACCESS,
  'count-column': MANAGE_ACCESS,
  remove: MANAGE_ACCESS,
  'add-section': MANAGE_ACCESS,
  'rename-section': MANAGE_ACCESS,
  'move-to-section': MANAGE_ACCESS,
  'label-sitting': MANAGE_ACCESS,
  'set-section-deadline': MANAGE_ACCESS,
  'set-joining': MANAGE_ACCESS,
  assign: MANAGE_ACCESS,
  'set-assignment': MANAGE_ACCESS,
  'move-assignment': MANAGE_ACCESS,
  'drop-assignment': MANAGE_ACCESS,
  'save-draft': MANAGE_ACCESS,
  'drop-draft': MANAGE_ACCESS,
  'add-material': MANAGE_ACCESS,
  'keep-lesson': MANAGE_ACCESS,
  'drop-lesson': MANAGE_ACCESS,
  keep: MANAGE_ACCESS,
  'end-rehearsal': MANAGE_ACCESS,
};

const RECORDS: Table<ByType<NonNullable<Requests['records']['command']>>> = {
  edit: ({ record }) => ({ role: 'marker', students: [record] }),
  adjust: ({ record }) => ({ role: 'marker', students: [record] }),
  excuse: ({ record }) => ({ role: 'marker', students: [record] }),
  'let-in': ({ students }) => ({ role: 'assistant', students }),
  settle: ({ record }) => ({ role: 'marker', students: [record] }),
  restart: MANAGE_ACCESS,
  merge: MANAGE_ACCESS,
  unmerge: MANAGE_ACCESS,
  delete: MANAGE_ACCESS,
  keep: MANAGE_ACCESS,
  restored: MANAGE_ACCESS,
  'replace-link': MANAGE_ACCESS,
};

/** The handler keeps the commands for the whole list to the sender's own students. */
const UNCLEAR: Table<ByType<NonNullable<Requests['unclear']['command']>>> = {
  merge: ({ from, into }) => ({ role: 'marker', students: [from, into] }),
  'keep-apart': ({ record }) => ({ role: 'marker', students: [record] }),
  'merge-all': MARK_ACCESS,
  'keep-all-apart': MARK_ACCESS,
};

const UPLOADS: Table<ByType<Requests['uploads']['command']>> = {
  add: ({ marks }) => ({ role: 'marker', students: marks.map(({ record }) => record) }),
  update: ({ marks }) => ({ role: 'marker', students: marks.map(({ record }) => record) }),
  set: MANAGE_ACCESS,
  drop: MANAGE_ACCESS,
};

const REQUESTS: Table<Requests> = {
  open: 'anyone',
  look: 'anyone',
  join: 'anyone',
  claim: 'anyone',
  openClass: 'anyone',
  attend: 'anyone',
  signIn: 'anyone',
  setPin: 'anyone',
  dropName: 'anyone',
  beginSignIn: 'anyone',
  finishSignIn: 'anyone',
  accountClasses: 'anyone',
  beginLaunch: 'anyone',
  finishLaunch: 'anyone',
  enterCourse: 'anyone',
  enterClass: 'anyone',
  recover: 'anyone',
  revokeToken: 'anyone',
  assignment: 'anyone',
  attempt: 'anyone',
  attemptEvidence: 'anyone',
  beginWorksheet: 'anyone',
  worksheet: 'anyone',

  enter: 'room',
  act: 'room',
  arrange: 'room',
  record: 'room',
  ending: 'room',
  answerClaim: 'room',

  study: 'student',
  stuck: 'student',
  puzzleProgress: 'student',
  reason: 'student',
  ownTerm: 'student',
  follow: 'student',

  teach: ({ command }, sender) => lookUp(TEACH, command.type, command, sender),
  nudge: ({ student }) => ({ ...RUN_MEETING_ACCESS, students: [student] }),
  hint: ({ student }) => ({ ...RUN_MEETING_ACCESS, students: [student] }),
  puzzleAttempts: RUN_MEETING_ACCESS,
  discussion: RUN_MEETING_ACCESS,
  showReason: ({ student }) => ({ ...RUN_MEETING_ACCESS, students: [student] }),
  ticketAnswers: ({ cell }) => ({ ...RUN_MEETING_ACCESS, students: cell ? [cell.student] : [] }),
  shortlist: ({ moment }) => (moment === undefined ? RUN_MEETING_ACCESS : { ...READ, game: moment.session }),
  recap: READ,
  gameResults: READ,
  lead: ({ room, cursor }, sender) =>
    room === undefined && sender !== null ? { ...RUN_MEETING_ACCESS, game: cursor?.session } : 'room',
  debrief: ({ room }, sender) => (room === undefined && sender?.subscriber.teacher ? RUN_MEETING_ACCESS : 'room'),

  records: ({ command }, sender) => (command ? lookUp(RECORDS, command.type, command, sender) : READ),
  evidence: ({ who }, sender) => (sender?.subscriber.teacher ? { ...READ, students: [who] } : 'student'),
  uploads: ({ command }, sender) => lookUp(UPLOADS, command.type, command, sender),
  unclear: ({ command }, sender) => (command ? lookUp(UNCLEAR, command.type, command, sender) : MARK_ACCESS),
  mergeTries: ({ from, into }) => ({ role: 'marker', students: [from, into] }),
  markHistory: ({ record }) => ({ ...READ, students: [record] }),
  session: ({ session }) => ({ ...READ, game: session }),
  gradebook: READ,
  sheets: MANAGE_ACCESS,
  marks: READ,
  standings: READ,
  trend: READ,
  studentWork: ({ record }) => ({ ...READ, students: [record] }),
  results: READ,
  breaches: READ,
  deeds: READ,
  lesson: READ,
  meeting: READ,
  tieAccount: READ,
  previewGrades: MARK_ACCESS,
  sendGrades: MARK_ACCESS,
  sentGrades: MARK_ACCESS,

  roster: MANAGE_ACCESS,
  // A name can move work to another student, and whoever has a student's link can work as that student.
  nameStudent: MANAGE_ACCESS,
  links: MANAGE_ACCESS,
  courseRoster: MANAGE_ACCESS,
  waitingAccounts: MANAGE_ACCESS,
  deleteSession: MANAGE_ACCESS,
  draft: MANAGE_ACCESS,
  material: MANAGE_ACCESS,

  team: OWN,
  course: OWN,
  relink: OWN,
  passphrase: OWN,
  deleteClass: OWN,
};

/** `POST /pictures` brings its own token. Whoever may edit agendas and homework may add pictures to them. */
export function checkUpload(classroom: Classroom, tokenHash: string): Refused | null {
  const teacher = teacherByToken(classroom.state, tokenHash);
  if (teacher === null) return refused(classroom.whoHas(tokenHash) === null ? 'bad-token' : 'not-instructor');
  return hasRole(teacher, MANAGE_ACCESS.role) ? null : refused('not-permitted');
}

function lookUp<Payloads, Name extends keyof Payloads>(
  table: Table<Payloads>,
  name: Name,
  payload: Payloads[Name],
  sender: RequestSender | null,
): Access {
  const row: Row<Payloads[Name]> = table[name];
  return typeof row === 'function' ? row(payload, sender) : row;
}

/** Null if the request may go to its handler. `sender` is null for a socket that has entered no class. */
export function checkAccess<Name extends RequestName>(
  name: Name,
  payload: Requests[Name],
  sender: RequestSender | null,
): Refused | null {
  const need = lookUp(REQUESTS, name, payload, sender);
  return (typeof need === 'string' ? null : checkRequirement(need, sender)) ?? checkScope(payload, sender);
}

/** No handler is given a `scope` that the class doesn't have. */
function checkScope(payload: Requests[RequestName], sender: RequestSender | null): Refused | null {
  if (sender === null || !('scope' in payload)) return null;
  const { scope } = payload;
  const { state } = sender.classroom;
  if ('meeting' in scope) return scope.meeting > meetingSummaries(state).length ? refused('unknown-meeting') : null;
  return scope.assignment > state.assignments.length ? refused('unknown-assignment') : null;
}

function checkRequirement(need: AccessRequirement, sender: RequestSender | null): Refused | null {
  if (sender === null) return refused('not-entered');
  const { team, access } = sender.classroom;
  const teacher = team.find(sender.subscriber.teacher);
  if (teacher === null) return refused('not-instructor');
  if (!hasRole(teacher, need.role)) return refused('not-permitted');
  const { students = [], game, meeting, sitting } = need;
  const isWithin =
    students.every((student) => access.sees(teacher, student)) &&
    (game === undefined || access.seesGame(teacher, game)) &&
    (meeting === undefined || access.runsMeeting(teacher));
  if (!isWithin) return refused('other-section');
  return sitting === undefined ? null : access.checkHold(teacher, sitting);
}
