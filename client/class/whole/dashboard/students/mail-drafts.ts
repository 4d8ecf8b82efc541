/** The facts with which a message to students begins. The instructor writes the rest. */
import { conceptsNeedingWork, type Standings } from '#shared/class/evidence/standing.ts';
import type { GradebookColumn, HomeworkColumn } from '#shared/class/marks/gradebook.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { misconceptionWords, type QuestionProtocols } from '#client/learning/questions/words.ts';
import { inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { deadlineWords } from '#client/ui/words/dates.ts';
import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
import { listed, sentences } from '#client/ui/words/text.ts';
import type { MailDraft } from './mail-link.ts';

type Sender = Pick<DashboardView, 'name' | 'code' | 'lan'>;

const classLink = ({ lan, code }: Sender): string => joinLink(inviteAddress(lan), code);

export const plainDraft = (view: Sender): MailDraft => ({ subject: view.name ?? m.title(), lines: [] });

/** It leaves out the deadline if sections have their own, and the link once the homework has closed. */
export function homeworkDraft(view: Sender, column: HomeworkColumn): MailDraft {
  const title = m.assign_about({ what: columnWords(column), title: columnDetail(column) });
  const subject = m.assign_about({ what: plainDraft(view).subject, title: columnWords(column) });
  if (!column.open) return { subject, lines: [m.students_mail_closed({ title })] };
  const until = column.deadlines === undefined ? column.until : null;
  const due = until === null ? title : m.students_mail_due({ title, time: deadlineWords(until) });
  return { subject, lines: [due, `${classLink(view)}/assignment/${column.assignment}`] };
}

export function conceptDraft(view: Sender, concept: Concept): MailDraft {
  return {
    subject: m.assign_about({ what: plainDraft(view).subject, title: conceptWords(concept) }),
    lines: [m.students_mail_concept({ concept: conceptWords(concept) }), '', ...marksLines(view)],
  };
}

export function studentDraft(
  view: Sender,
  protocols: QuestionProtocols,
  standings: Standings,
  missed: readonly GradebookColumn[],
): MailDraft {
  const needs = conceptsNeedingWork(standings).map((concept) => {
    const { misconception, rule } = standings[concept] ?? {};
    return sentences([
      m.students_mail_concept({ concept: conceptWords(concept) }),
      misconception
        ? m.students_mail_belief({ belief: misconceptionWords(protocols, misconception) })
        : rule && ruleExplanation(rule, 'right'),
    ]);
  });
  const lines =
    missed.length > 0 ? [...needs, m.students_mail_missed({ work: listed(missed.map(columnWords)) })] : needs;
  return { ...plainDraft(view), lines: lines.length === 0 ? [] : [...lines, '', ...marksLines(view)] };
}

const marksLines = (view: Sender): readonly string[] => [m.students_mail_marks(), classLink(view)];
