/** The facts with which a message to students begins. The instructor writes the rest. */
import { conceptsNeedingWork, type Standings } from '#shared/class/evidence/standing.ts';
import type { HomeworkColumn } from '#shared/class/marks/gradebook.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { misconceptionWords, type QuestionProtocols } from '#client/learning/questions/words.ts';
import { inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
import { conceptWords, ruleWords } from '#client/ui/words/by-id.ts';
import { deadlineWords } from '#client/ui/words/dates.ts';
import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
import type { MailDraft } from './mail-link.ts';

type Sender = Pick<DashboardView, 'name' | 'code' | 'lan'>;

const classLink = ({ lan, code }: Sender): string => joinLink(inviteAddress(lan), code);

export const plainDraft = (view: Sender): MailDraft => ({ subject: view.name ?? m.title(), lines: [] });

/** It leaves out the deadline if sections have their own. */
export function homeworkDraft(view: Sender, column: HomeworkColumn): MailDraft {
  const title = m.assign_about({ what: columnWords(column), title: columnDetail(column) });
  const until = column.open && column.deadlines === undefined ? column.until : null;
  return {
    subject: m.assign_about({ what: plainDraft(view).subject, title: columnWords(column) }),
    lines: [
      until === null ? title : m.students_mail_due({ title, time: deadlineWords(until) }),
      `${classLink(view)}/assignment/${column.assignment}`,
    ],
  };
}

export function needsDraft(view: Sender, protocols: QuestionProtocols, standings: Standings = {}): MailDraft {
  const needs = conceptsNeedingWork(standings).map((concept) => {
    const { misconception, rule } = standings[concept] ?? {};
    const belief = misconception && m.own_standing_believes({ belief: misconceptionWords(protocols, misconception) });
    const fault = belief ?? (rule && m.own_standing_broke({ rule: ruleWords(rule) }));
    return fault ? m.assign_about({ what: conceptWords(concept), title: fault }) : conceptWords(concept);
  });
  return { ...plainDraft(view), lines: needs.length === 0 ? [] : [...needs, classLink(view)] };
}
