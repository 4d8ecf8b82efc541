/** Reads what a roster says about each student's enrolment, in the words of learning platforms and registrars. */
import { headingKey, mostly, type Cells } from './roster-columns.ts';
import { plainNumber } from './roster-numbers.ts';

type Standing = 'enrolled' | 'left' | 'unknown';

export interface StatusFlag {
  /** The heading and the cell, as in "Status: Dropped". */
  readonly label: string;
  readonly standing: Exclude<Standing, 'enrolled'> | 'staff';
}

/** Flags the cells of one column. */
export type Flagger = (cell: string) => StatusFlag | null;

const STATUS_HEADING =
  /^(?!state)(student|user|account|course|class|roster|row|workflow|stdnt)?(enrol+(ment)?|enrl|reg(istration)?|participation)?(status|state)(notes?|code|cd|flag|ind|name|text|reason|desc(r|ription)?|(in|of)(course|class|enrol+ment)|(asof|on|fall|autumn|winter|spring|summer)\w*\d|\d*)$|^(enrol+ment|registration|rsts(code)?|statut|estado|situacao)$|^(学生|學生|学籍|學籍|选课|選課|修读|修課|注册|註冊|在校|在读|当前)?(状态|狀態|状況|异动|異動)(名称|类型|情况)?(status)?$/;
/** With one of these prefixes, a status column may cover more than enrolment, such as probation. */
const BROADER = /^((current|academic|participant|member(ship)?|student|course)[ _]?)+/i;
/** Headings of yes/no columns in which yes means enrolled. */
const ENROLLED_HEADING =
  /^(is)?(active|enrolled|registered|enabled|availab(le|ility)(ind)?)$|^是否(在校|在读|在籍|在册|注册|选课)$/;
const LEFT_HEADING =
  /^(is|date)?(drop(ped)?|withdraw(n|al)?|suspended|inactive|waitlist(ed)?)(date|dt|on|position)?$|^(是否)?(退课|退选|休学|退学)(时间|日期|标记)?$/;
/**
 * The heading of a gradebook column, where "dropped" refers to a mark. Canvas appends the column's id in brackets, and
 * Blackboard after a bar. A year in brackets doesn't count.
 */
const WORK_HEADING =
  /\((?!20\d\d\))\d+\)$|\|\d+$|\b(quiz|assignment|homework|hw|exam|test|lab|report|score|points|pts)(\b|\d)|作业|测验/i;

export const YES = /^(y|yes|true|1|是)$/;
export const NO = /^(n|no|false|0|否)$/;

const ENROLLED =
  /\b((re)?enrol+(ed)?|register(ed)?|active|current|available|enabled|added|confirmed|reinstated|aktiv|angemeldet|actif|inscrite?|activo)\b|正常|在读|在讀|在学|在學|在校|在籍|在册|有学籍|已选|已選|选中|注册|註冊|复学|復學|非?[正初重]修|有效|活[动跃]/;
/** Words for leaving a course. */
const LEFT =
  /\b(drop(ped)?|withdr[ae]w(n|al|l)?|wait(ing)? ?list(ed)?|(de|un) ?(enrol+ed|registered)|leave of absence|on leave|abgemeldet|warteliste)\b|退[课課选選学學修]|休[学學]|停[学學修]|[转轉]出|保留[学學]籍|开除|候[补補]|落选/;
/** These could be about a payment or a password too, so they count only as a whole status. */
const ENDED =
  /\b(waiting|inactive|suspended|unavailable|deactivated|disabled|deleted|removed|cancell?ed|rejected|expired|dismissed|inaktiv|gesperrt|suspendu|suspendido|(not|no longer|never|non|nicht)( currently)? (enrol+ed|registered|active|current|available|enabled|aktiv|angemeldet|actif|inscrite?))\b|停[用课]|[转轉][学學]|已退出?|暂停|[注撤]销|取消|删除|无效|[未不非](在[读讀学學校籍册]|选[中课]|活[动跃])/;
/** Filler words that don't change a status's meaning. */
const FILLER =
  /\b(enrol+ment|registration|((from|in) (the |this )?)?(course|class|roster)|student|user|account|administratively|academically|graduated|transferred|no show|(for )?non ?payment|(by|at|since|until|on)\b.*)\b|选课|学籍|[已了中]/g;
/** Words suggesting that a withdrawal has only been requested, unless `SETTLED` matches too. */
const SOUGHT = /\b(request|petition|appl[iy]|deadline)|申请|审核/;
const SETTLED = /^(dropped|withdrawn|withdrew)\b|\b(approved|granted)\b|通过|批准/;
/** Words suggesting that a withdrawal is still to come, or was refused or undone. */
const HEDGE =
  /\b(not|never|nicht|non? (drop|with|wait)|pending|await|intend|will|risk|eligib|warning|denied|reject|cancel|revers|rescind|return|(from|off) (the )?wait|drop in\b)|[未不非拟待]|驳回|失败|[警预][告警]|取消|撤[销回]|期满/;
/** As in "not confirmed" and 未注册, which a student may be for the first weeks of a term. */
const NOT_YET = new RegExp(`(\\b(not( yet)?|non|nicht) |[未不]|非(?!.修))(${ENROLLED.source})`);
/** Banner's and PeopleSoft's codes. Each school adds its own, which stay unknown. */
const ENROLLED_CODE = /^(e|re|rw|enrl|ok)$/;
const LEFT_CODE = /^(d|w|d[cdw]|w[cdflpw])$/;

const wordsOf = (cell: string): string =>
  plainNumber(cell.normalize('NFKC')).toLowerCase().replaceAll(/[_-]/g, ' ').trim();

/** A cell with other words too, such as "lowest quiz dropped", may be about something else. */
function saysMore(words: string, status: RegExp): boolean {
  return !status.test(words) || /\p{L}{2}|\p{Script=Han}/u.test(words.replace(status, '').replaceAll(FILLER, ''));
}

/** `isStatus`: the heading or the instructor says that this cell is about enrolment. */
function standingOf(heading: string, cell: string, isStatus: boolean): Standing {
  const key = headingKey(heading);
  const words = wordsOf(cell);
  if (LEFT_HEADING.test(key) && (words === '' || NO.test(words))) return 'enrolled';
  if (LEFT_HEADING.test(key) && (YES.test(words) || /[1-9]/.test(words))) return 'left';
  if (ENROLLED_CODE.test(words) || (ENROLLED_HEADING.test(key) && YES.test(words))) return 'enrolled';
  if (isStatus && (LEFT_CODE.test(words) || !saysMore(words, ENDED))) return 'left';
  if (ENROLLED_HEADING.test(key) && NO.test(words)) return key === '是否注册' ? 'unknown' : 'left';
  if (LEFT.test(words)) {
    // "Drop/Cancel" has two words for one thing, unlike "Drop cancelled".
    const core = words.replaceAll(FILLER, '').replace(/\/ ?cancel/, '');
    const isDoubtful =
      HEDGE.test(core) || (SOUGHT.test(core) && !SETTLED.test(core)) || ENROLLED.test(words.replace(LEFT, ''));
    return isDoubtful || (!isStatus && WORK_HEADING.test(heading)) ? 'unknown' : 'left';
  }
  return ENROLLED.test(words) && !ENDED.test(words) && !NOT_YET.test(words) ? 'enrolled' : 'unknown';
}

export function isStatusHeading(heading: string): boolean {
  const [part = ''] = heading.split(/[/(（]/);
  const isNamed = [heading, part].some((one) => STATUS_HEADING.test(headingKey(one))) && !WORK_HEADING.test(heading);
  return isNamed || [ENROLLED_HEADING, LEFT_HEADING].some((pattern) => pattern.test(headingKey(heading)));
}

/** Whether a remark, such as a note beside a name, may say that the student has left. */
export const mentionsLeaving = (cell: string): boolean => [LEFT, ENDED].some((status) => status.test(wordsOf(cell)));

const isBareStatus = (cell: string): boolean => [ENROLLED, LEFT, ENDED].some((one) => !saysMore(wordsOf(cell), one));

/** `cells` are those that aren't empty. */
export function isStatusColumn(heading: string, cells: Cells): boolean {
  // "Enrolled" can also head the dates of enrolment.
  if (ENROLLED_HEADING.test(headingKey(heading)) && mostly(cells, (cell) => /\d\d/.test(cell))) return false;
  const isCoded = /status/i.test(heading) && mostly(cells, (cell) => ENROLLED_CODE.test(wordsOf(cell)));
  return isStatusHeading(heading) || (isCoded && !WORK_HEADING.test(heading)) || mostly(cells, isBareStatus);
}

/**
 * Returns a function that flags the cells of one column. `all` includes the empty cells, which are flagged only if most
 * rows say "enrolled". In a column of remarks, only a mention of leaving is flagged.
 */
export function statusFlaggerFor(heading: string, all: Cells, isChosen: boolean): Flagger {
  const isRemarks = !isChosen && !isStatusColumn(heading, all.filter(Boolean));
  const isStatus = isChosen || heading === '' || [heading, heading.replace(BROADER, '')].some(isStatusHeading);
  const isExpected = mostly(all, (cell) => cell !== '' && standingOf(heading, cell, isStatus) === 'enrolled');
  return (cell) => {
    const standing = isRemarks && !isBareStatus(cell) ? 'unknown' : standingOf(heading, cell, isStatus);
    if (standing === 'enrolled' || (isRemarks ? !mentionsLeaving(cell) : cell === '' && !isExpected)) return null;
    // Strip dates and waiting-list positions, or each student would get a separate label.
    const value = cell === '' ? '—' : standing === 'left' ? cell.replace(/[\s(（#:：-]*\d[\d\s/.:)）-]*$/, '') : cell;
    return { label: [heading, value].filter(Boolean).join(': '), standing };
  };
}
