/** Reads what a roster says about each student's enrolment, in the words of learning platforms and registrars. */
import { keyOf, mostly, type Cells } from './roster-columns.ts';

type Standing = 'enrolled' | 'left' | 'unknown';

/** A reason to ask whether a row belongs on the roster. */
export interface Flag {
  /** The heading and the cell, as in "Status: Dropped". */
  readonly label: string;
  readonly standing: Exclude<Standing, 'enrolled'>;
}

const STATUS_HEADING =
  /^(?!state)(student|user|course|class|row|workflow|stdnt)?(enrol+(ment)?|enrl|reg(istration)?|participation)?(status|state)(note|code|reason|descr(iption)?)?$|^status|^(enrol+ment|registration|rsts(code)?|statut|estado|situacao)$|^(学生|學生|学籍|學籍|选课|選課|修读|修課|注册|註冊|在校|在读|当前)?(状态|狀態|状況|异动|異動)(名称|类型|情况)?(status)?$/;
/** Headings above yes and no. */
const ENROLLED_HEADING =
  /^(is)?(active|enrolled|registered|enabled|availab(le|ility)(ind)?)$|^是否(在校|在读|在籍|在册|注册|选课)$/;
const LEFT_HEADING =
  /^(is|date)?(drop(ped)?|withdraw(n|al)?|suspended|inactive|waitlist(ed)?)(date|dt|on|position)?$|^(是否)?(退课|退选|休学|退学)(时间|日期|标记)?$/;

const YES = /^(y|yes|true|1|是)$/;
const NO = /^(n|no|false|0|否)$/;

const ENROLLED =
  /\b((re)?enrol+(ed)?|register(ed)?|active|current|available|enabled|added|confirmed|reinstated|aktiv|angemeldet|actif|inscrite?|activo)\b|正常|在读|在讀|在学|在學|在校|在籍|在册|已选|已選|选中|注册|註冊|复学|復學|[正初重]修|有效|活[动跃]/;
const LEFT =
  /\b(drop(ped)?|withdr[ae]w(n|al|l)?|wait ?list(ed)?|waiting|inactive|suspended|(de|un)(enrol+ed|registered|available|activated)|disabled|deleted|removed|cancell?ed|rejected|expired|dismissed|leave of absence|on leave|inaktiv|gesperrt|abgemeldet|warteliste|suspendu|suspendido)\b|退[课課选選学學修]|休[学學]|停[学學修用课]|[转轉][出学學]|保留[学學]籍|开除|已退|候[补補]|已?暂停|[注撤]销|取消|删除|落选|无效/;
const NEGATED = /\b(not|no longer|never|non|nicht)\b|[未不非]/;
/** Banner's and PeopleSoft's codes. Each school adds its own, which stay unknown. */
const ENROLLED_CODE = /^(e|re|rw|enrl|ok)$/;
const LEFT_CODE = /^(d|w|d[cdw]|w[cdflpw])$/;

const wordsOf = (cell: string): string => cell.normalize('NFKC').toLowerCase().replaceAll(/[_-]/g, ' ').trim();

function standingInWords(cell: string): Standing {
  const words = wordsOf(cell);
  const [isEnrolled, hasLeft] = [ENROLLED.test(words), LEFT.test(words)];
  if (isEnrolled === hasLeft) return 'unknown';
  // "Not current" has left, but "withdrawal not approved" could mean anything.
  if (NEGATED.test(words)) return isEnrolled ? 'left' : 'unknown';
  return isEnrolled ? 'enrolled' : 'left';
}

function standingOf(heading: string, cell: string): Standing {
  const [key, words] = [keyOf(heading), wordsOf(cell)];
  if (LEFT_HEADING.test(key) && (words === '' || NO.test(words))) return 'enrolled';
  if (LEFT_HEADING.test(key) && (YES.test(words) || /\d/.test(words))) return 'left';
  if (ENROLLED_CODE.test(words) || (ENROLLED_HEADING.test(key) && YES.test(words))) return 'enrolled';
  if (LEFT_CODE.test(words) || (ENROLLED_HEADING.test(key) && NO.test(words))) return 'left';
  return standingInWords(cell);
}

export function isStatusHeading(heading: string): boolean {
  const key = keyOf(heading);
  return [STATUS_HEADING, ENROLLED_HEADING, LEFT_HEADING].some((pattern) => pattern.test(key));
}

/** Whether a remark, such as a note beside a name, may say that the student has left. */
export const mentionsLeaving = (cell: string): boolean => LEFT.test(wordsOf(cell));

/** A cell with other words too, such as "lowest quiz dropped", may be about something else. */
function saysMore(cell: string): boolean {
  return /\p{L}{2}/u.test(wordsOf(cell).replace(LEFT, '').replace(ENROLLED, '').replace(NEGATED, ''));
}

/** `cells` are those that aren't empty. */
export function isStatusColumn(heading: string, cells: Cells): boolean {
  const isStatus = (cell: string): boolean => standingInWords(cell) !== 'unknown' && !saysMore(cell);
  // "Enrolled" can also head the dates of enrolment.
  if (ENROLLED_HEADING.test(keyOf(heading)) && mostly(cells, (cell) => /\d\d/.test(cell))) return false;
  return isStatusHeading(heading) || mostly(cells, isStatus);
}

/**
 * Returns a function that flags the cells of one column. `isRemarks`: the column holds other things too, so only a mention
 * of leaving counts. `all` includes the empty cells, which stand out only where most rows have a status.
 */
export function flagsIn(heading: string, all: Cells, isRemarks: boolean): (cell: string) => Flag | null {
  const isExpected = mostly(all, (cell) => cell !== '' && standingOf(heading, cell) === 'enrolled');
  return (cell) => {
    const standing = isRemarks && saysMore(cell) ? 'unknown' : standingOf(heading, cell);
    if (standing === 'enrolled' || (isRemarks ? !mentionsLeaving(cell) : cell === '' && !isExpected)) return null;
    // Dates and places on a waiting list would give each student a label of their own.
    const value = cell === '' ? '—' : standing === 'left' ? cell.replace(/[\s(（#:：-]*\d[\d\s/.:)）-]*$/, '') : cell;
    return { label: [heading, value].filter(Boolean).join(': '), standing };
  };
}
