/** Finds the staff in a list of a course's members, by the role that the list gives each of them. */
import { headingKey, isSectionHeading, mostly, spaced, type Cells } from './roster-columns.ts';
import { plainNumber } from './roster-numbers.ts';
import { NO, YES, type Flagger, type StatusFlag } from './roster-status.ts';

/** `helper` is staff in a learning platform, but may also be a student's job in a team. `unclear` only mentions staff. */
type Member = 'student' | 'staff' | 'helper' | 'unclear' | 'other';

const ROLE_HEADING =
  /^(course|class|user|member(ship)?|participant|enrol+ment|canvas|moodle|lms|site)?roles?(name|shortname|type|id|code|in(course|class)|1)?$|^(user|member|participant|account|enrol+ment|registration)type$|^(rollen?|rol|ruolo)$|^(课程|課程|用户|用戶|使用者|成员|成員|班级)?(角色|身[份分])(名称|类型|roles?)?$|^(用户|成员|人员|账号)类[型别]$/;
/** Headings that are known to hold roles only if some cell says "Student". */
const POSSIBLE_HEADING =
  /^((base|user)?(role|type|status|category|position|permission|access|note|remark|comment)(s|type|level)?|类[型别]|類[型別]|职务|職務|权限|[备備][注註])$/;
/** Submitty calls a role a group. */
const GROUP_HEADING = /^(user)?group$/;

const STUDENT =
  /^((enrolled |(under|post)?grad(uate)? )?(student|learner|pupil)s?( enrol+ment)?|(under|post)?grad(uate)?|teilnehmer( in)?|etudiante?|estudiante|([学學][生员員]|本科生|研究生)( student)?)$/;
const STAFF =
  /\b((teaching|course|lab|learning|instructional) (assistant|fellow|associate)|(under)?graduate student instructor|instructor|(editing)?teacher|prof(essor)?|lecturer|[gu]?ta|gsi|grader|staff|course (builder|creator|designer)|coursecreator|test student|student view|dozent|enseignante?|profesor)s?\b|[教老讲講][师師]|助教|助理教[师師]|教[学學]助理|教授|[评評]分[员員者]|[课課]程[创創]建者|[测測][试試][学學]生/g;
const HELPER =
  /\b(tutor|mentor|marker|demonstrator|trainer|facilitator|designer|observer|manager|admin(istrator)?|owner|reader|assistant|faculty|coordinator|librarian|proctor|ca|la|tf)s?\b|管理[员員者]|[观觀]察[员員者]|[设設][计計][师師者]|[导導][师師]|辅导员|班主任/g;
/** Words that leave a role what it is, as in "Head TA" and "Non-editing teacher". */
const QUALIFIER =
  /\b(course|enrol+ment|head|lead|senior|primary|secondary|co|guest|associate|(under)?grad(uate)?|non?|editing|grading|full|limited|access|level|of record|and|in|\d)\b|任[课課]|授[课課]|主[讲講]|[课課]程|[无無非]?[编編][辑輯][权權]?限?的?|研究生|副/g;
/** Neither staff nor plainly a student. */
const VISITOR = /^(guest|visitor|auditor|none|no roles?|[访訪]客|旁[听聽]生?|[无無]角色)$/;

/** Blackboard's letters. */
const LETTER_CODES = new Map(
  Object.entries({ S: 'student', P: 'instructor', T: 'ta', B: 'course builder', G: 'grader', U: 'guest' }),
);
/** WeBWorK's permission levels. */
const LEVELS = new Map(
  Object.entries({ '-5': 'guest', 0: 'student', 2: 'proctor', 3: 'proctor', 5: 'ta', 10: 'professor', 20: 'admin' }),
);

const wordsOf = (cell: string): string =>
  spaced(cell.replaceAll(/\bTAs\b/g, 'TA').replace(/^TA(?=[A-Z][a-z])/, 'TA '))
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

export const isStudentRole = (cell: string): boolean => STUDENT.test(wordsOf(cell));

function memberOf(cell: string): Member {
  const words = wordsOf(cell);
  const withoutStaff = words.replaceAll(STAFF, ' ');
  const rest = withoutStaff.replaceAll(HELPER, ' ');
  if (VISITOR.test(words)) return 'unclear';
  if (rest === words) return isStudentRole(cell) ? 'student' : 'other';
  // "Student, TA", "Former TA" and "TA group 2" may all be students.
  if (rest.replaceAll(QUALIFIER, '').trim() !== '') return 'unclear';
  return withoutStaff === words ? 'helper' : 'staff';
}

export const isRoleHeading = (heading: string): boolean =>
  [heading, heading.replace(/[/(（].*/, '')].some((one) => ROLE_HEADING.test(headingKey(one)));

/** The role that each cell stands for, if the column is written in codes, or in yes and no under a heading such as "Is TA". */
function codesIn(heading: string, cells: Cells): ReadonlyMap<string, string> | undefined {
  const asked = wordsOf(heading).replace(/^is |^是否[为為是]?/, '');
  const isYes = (cell: string): boolean => YES.test(plainNumber(cell).toLowerCase());
  // A bare 1 under "TA" may be the number of the student's assistant.
  const isAnswer = (cell: string): boolean =>
    (isYes(cell) || NO.test(plainNumber(cell).toLowerCase())) && (asked !== wordsOf(heading) || !/\d/.test(cell));
  if (memberOf(asked) === 'staff' && cells.every(isAnswer))
    return new Map(cells.map((cell) => [plainNumber(cell), isYes(cell) ? asked : 'student']));
  const codes = /^permission( level)?$/.test(asked) ? LEVELS : isRoleHeading(heading) ? LETTER_CODES : undefined;
  const roles = cells.map((cell) => codes?.get(plainNumber(cell)));
  return mostly(roles, Boolean) && roles.includes('student') ? codes : undefined;
}

/**
 * Returns a function that flags the staff in one column, or null if it names none. `cells` are those that aren't empty.
 * Staff are left out only if the column is known to hold roles: under "Occupation", a teacher may be a student.
 */
export function staffFlaggerFor(heading: string, cells: Cells, isChosen = false): Flagger | null {
  const codes = codesIn(heading, cells);
  const memberIn = (cell: string): Member => memberOf(codes?.get(plainNumber(cell)) ?? cell);
  const members = cells.map(memberIn);
  const hasStudents = members.includes('student') && mostly(members, (member) => member !== 'other');
  const isPossible = POSSIBLE_HEADING.test(headingKey(heading));
  const isOfSubmitty = GROUP_HEADING.test(headingKey(heading)) && cells.includes('Student');
  const isNamed = codes !== undefined || isRoleHeading(heading) || isChosen;
  const isSure = isNamed || (hasStudents && (isPossible || isOfSubmitty || heading === ''));
  const mayBeRoles = isSure || (isPossible && members.includes('staff')) || (hasStudents && !isSectionHeading(heading));
  const areTeamJobs = !hasStudents && !members.includes('staff') && members.includes('other');
  const isFlagged = (member: Member): boolean => member !== 'student' && member !== 'other';
  if (!mayBeRoles || areTeamJobs || !members.some(isFlagged)) return null;
  return (cell) => {
    const member = memberIn(cell);
    if (!isFlagged(member)) return null;
    const isStaff = isSure && (member === 'staff' || (member === 'helper' && hasStudents));
    return { label: [heading, cell].filter(Boolean).join(': '), standing: isStaff ? 'staff' : 'unknown' };
  };
}

/** Flags a role in brackets after a name. A short one, such as "TA", may be initials or a nickname. */
export function staffFlagBesideName(note: string): StatusFlag | null {
  if (memberOf(note) !== 'staff') return null;
  return { label: note, standing: /^[a-z]{2,3}$/i.test(note) ? 'unknown' : 'staff' };
}
