/**
 * Who may send each request (ADR 44). A session checks these tables before it calls a handler, and a new request or
 * command doesn't compile without a row. A handler that answers an assistant with students filters them by `session.sees`.
 */
import { hasRole, type TeamRole } from '../../shared/class/model/team.ts';
import type { Classroom } from '../../shared/host/class/classroom.ts';
import { refused, type Refused } from '../../shared/wire/refusal.ts';
import type { RequestName, Requests } from '../../shared/wire/schemas.ts';
import type { ClassViewer } from '../../shared/host/class/class-presence.ts';
import { teacherByToken } from '../../shared/class/state/students.ts';
import type { Sitting } from '../../shared/class/model/sections.ts';

/** The minimum role for a request. The other fields say what must be within the sections of a limited assistant. */
export interface Need {
  readonly role: TeamRole;
  /** Pseudonyms or record ids. */
  readonly students?: readonly string[];
  readonly game?: string | undefined;
  readonly meeting?: true;
  readonly sitting?: Sitting;
}

/**
 * These need no role. `anyone`: the request brings its own code, token, passphrase or proof. `student`: it concerns only its
 * sender. `room`: the room decides, and `Team.passFor` says which colleagues it takes for its host.
 */
type Access = Need | 'anyone' | 'student' | 'room';

export interface Sender {
  readonly classroom: Classroom;
  readonly subscriber: ClassViewer;
}

type Row<Payload> = Access | ((payload: Payload, sender: Sender | null) => Access);
type Table<Payloads> = { readonly [Name in keyof Payloads]: Row<Payloads[Name]> };
type ByType<Command extends { readonly type: string }> = { [Type in Command['type']]: Command & { type: Type } };

const OWN: Need = { role: 'owner' };
export const MANAGE: Need = { role: 'co-instructor' };
const READ: Need = { role: 'assistant' };
export const RUN: Need = { role: 'assistant', meeting: true };

const TEACH: Table<ByType<Requests['teach']['command']>> = {
  go: RUN,
  slide: RUN,
  'next-meeting': RUN,
  'hold-meeting': ({ meeting, section }) =>
    section === undefined ? RUN : { role: 'assistant', sitting: { meeting, section } },
  settle: RUN,
  lock: RUN,
  seat: RUN,
  close: RUN,
  move: ({ student }) => ({ ...RUN, students: [student] }),
  swap: ({ students }) => ({ ...RUN, students }),
  dismiss: ({ student }) => ({ ...RUN, students: [student] }),
  'hold-nights': RUN,
  'count-activity': RUN,
  'hold-wall': RUN,
  'show-solution': RUN,
  'show-attempt': RUN,
  discuss: RUN,
  'advance-discussion': RUN,
  'show-shortlist': RUN,
  'open-moment': RUN,
  'show-shot': RUN,

  // A plan has the exit ticket's questions and keys.
  'set-steps': MANAGE,
  'add-meeting': MANAGE,
  'move-meeting': MANAGE,
  'swap-meeting': MANAGE,
  'remove-meeting': MANAGE,
  'set-topic': MANAGE,
  'set-dates': MANAGE,
  'name-class': MANAGE,
  'correct-key': MANAGE,
  'grade-by': MANAGE,
  'count-column': MANAGE,
  remove: MANAGE,
  'add-section': MANAGE,
  'rename-section': MANAGE,
  'move-to-section': MANAGE,
  'label-sitting': MANAGE,
  'set-section-deadline': MANAGE,
  'require-links': MANAGE,
  assign: MANAGE,
  'set-assignment': MANAGE,
  'move-assignment': MANAGE,
  'drop-assignment': MANAGE,
  'save-draft': MANAGE,
  'drop-draft': MANAGE,
  'add-material': MANAGE,
  'keep-lesson': MANAGE,
  'drop-lesson': MANAGE,
  keep: MANAGE,
  'end-rehearsal': MANAGE,
};

const RECORDS: Table<ByType<NonNullable<Requests['records']['command']>>> = {
  edit: ({ record }) => ({ role: 'marker', students: [record] }),
  adjust: ({ record }) => ({ role: 'marker', students: [record] }),
  excuse: ({ record }) => ({ role: 'marker', students: [record] }),
  restart: MANAGE,
  merge: MANAGE,
  unmerge: MANAGE,
  split: MANAGE,
  delete: MANAGE,
  keep: MANAGE,
  restored: MANAGE,
  'replace-link': MANAGE,
};

const UPLOADS: Table<ByType<Requests['uploads']['command']>> = {
  add: ({ marks }) => ({ role: 'marker', students: marks.map(({ record }) => record) }),
  update: ({ marks }) => ({ role: 'marker', students: marks.map(({ record }) => record) }),
  set: MANAGE,
  drop: MANAGE,
};

const REQUESTS: Table<Requests> = {
  open: 'anyone',
  look: 'anyone',
  join: 'anyone',
  claim: 'anyone',
  openClass: 'anyone',
  attend: 'anyone',
  signIn: 'anyone',
  beginSignIn: 'anyone',
  finishSignIn: 'anyone',
  accountLink: 'anyone',
  accountClasses: 'anyone',
  enterClass: 'anyone',
  recover: 'anyone',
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

  study: 'student',
  stuck: 'student',
  puzzleProgress: 'student',
  ownTerm: 'student',
  follow: 'student',

  teach: ({ command }, sender) => lookUp(TEACH, command.type, command, sender),
  nudge: ({ student }) => ({ ...RUN, students: [student] }),
  hint: ({ student }) => ({ ...RUN, students: [student] }),
  puzzleAttempts: RUN,
  discussion: RUN,
  ticketAnswers: ({ cell }) => ({ ...RUN, students: cell ? [cell.student] : [] }),
  shortlist: RUN,
  answerClaim: ({ room, claim }, sender) =>
    room === undefined ? { ...READ, students: [sender?.classroom.claims.find(claim)?.whose ?? []].flat() } : 'room',
  admitClaims: ({ claims }) => ({ ...READ, students: claims.map(({ student }) => student) }),
  lead: ({ room, cursor }, sender) =>
    room === undefined && sender !== null ? { ...RUN, game: cursor?.session } : 'room',
  debrief: ({ room }, sender) => (room === undefined && sender?.subscriber.teacher ? RUN : 'room'),

  records: ({ command }, sender) => (command ? lookUp(RECORDS, command.type, command, sender) : READ),
  evidence: ({ who }, sender) => (sender?.subscriber.teacher ? { ...READ, students: [who] } : 'student'),
  uploads: ({ command }, sender) => lookUp(UPLOADS, command.type, command, sender),
  markHistory: ({ record }) => ({ ...READ, students: [record] }),
  session: ({ session }) => ({ ...READ, game: session }),
  gradebook: READ,
  marks: READ,
  results: READ,
  breaches: READ,
  deeds: READ,
  lesson: READ,
  meeting: READ,
  tieAccount: READ,

  roster: MANAGE,
  // A name can move work to another student, and whoever has a student's link can work as that student.
  nameStudent: MANAGE,
  links: MANAGE,
  waitingAccounts: MANAGE,
  deleteSession: MANAGE,
  draft: MANAGE,
  material: MANAGE,

  team: OWN,
  relink: OWN,
  passphrase: OWN,
  deleteClass: OWN,
};

/** `POST /pictures` brings its own token. Whoever may edit plans and homework may add pictures to them. */
export function checkUpload(classroom: Classroom, tokenHash: string): Refused | null {
  const teacher = teacherByToken(classroom.state, tokenHash);
  if (teacher === null) return refused(classroom.whoHas(tokenHash) === null ? 'bad-token' : 'not-instructor');
  return hasRole(teacher, MANAGE.role) ? null : refused('not-permitted');
}

function lookUp<Payloads, Name extends keyof Payloads>(
  table: Table<Payloads>,
  name: Name,
  payload: Payloads[Name],
  sender: Sender | null,
): Access {
  const row: Row<Payloads[Name]> = table[name];
  return typeof row === 'function' ? row(payload, sender) : row;
}

/** Null if the request may go to its handler. `sender` is null for a socket that has entered no class. */
export function checkAccess<Name extends RequestName>(
  name: Name,
  payload: Requests[Name],
  sender: Sender | null,
): Refused | null {
  const need = lookUp(REQUESTS, name, payload, sender);
  return typeof need === 'string' ? null : checkNeed(need, sender);
}

export function checkNeed(need: Need, sender: Sender | null): Refused | null {
  if (sender === null) return refused('not-entered');
  const { team } = sender.classroom;
  const teacher = team.find(sender.subscriber.teacher);
  if (teacher === null) return refused('not-instructor');
  if (!hasRole(teacher, need.role)) return refused('not-permitted');
  const { students = [], game, meeting, sitting } = need;
  const isWithin =
    students.every((student) => team.sees(teacher, student)) &&
    (game === undefined || team.seesGame(teacher, game)) &&
    (meeting === undefined || team.runsMeeting(teacher));
  if (!isWithin) return refused('other-section');
  return sitting === undefined ? null : team.checkHold(teacher, sitting);
}
