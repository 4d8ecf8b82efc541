/** What the dashboard's help list needs to know about a student's finished work. */
import { memo } from '#shared/class/base/collections.ts';
import { struggleReportOf, type TicketStatus } from '#shared/class/marks/standings/help-list.ts';
import { pastOf, standingsOfStudent, type WeekInView } from '#shared/class/marks/standings/week-standings.ts';
import { currentWorkOf } from '#shared/class/marks/whose-work/meeting-work.ts';
import { attemptsSince, openMistakeIn } from '#shared/class/meetings/open-mistake.ts';
import { isMissed } from '#shared/class/evidence/first-attempts.ts';
import { NO_WORK, workIn, type Work } from '#shared/class/evidence/evidence.ts';
import type { Student } from '#shared/class/base/people.ts';
import { weeksIn } from '#shared/class/marks/standings/weeks.ts';
import { partIn, type StudentRecord } from '#shared/class/people/records/records.ts';
import type { StudentOfClass } from '#shared/wire/class-view.ts';

type HelpFields = Pick<StudentOfClass, 'struggle' | 'mistake' | 'dealtWith'>;

interface StudentInMeeting {
  readonly student: Student;
  readonly record: StudentRecord | null;
  readonly work: Work | undefined;
  readonly ticket: TicketStatus;
  /** This device stands for its student, whose struggle it reports. */
  readonly isListed: boolean;
}

const FIELDS = memo<HelpFields>();

export function helpFields(
  week: WeekInView,
  { student, record, work, ticket, isListed }: StudentInMeeting,
): HelpFields {
  const { protocols, state } = week;
  const dealt = state.dealtWith.get(student);
  const dealtWith = dealt?.game ? { game: dealt.game } : {};
  const everyone = workIn(state.portfolio, { meeting: state.sitting });
  const works = record?.pseudonyms.flatMap((who) => everyone.get(who) ?? []) ?? [];
  if (record === null || works.length === 0) return dealt ? { dealtWith } : {};
  const atHome = (weeksIn(state).find(({ meeting }) => meeting === week.week)?.homework ?? []).flatMap((assignment) =>
    record.pseudonyms.flatMap((who) => workIn(state.portfolio, { assignment }).get(who) ?? []),
  );
  const all = [...works, ...atHome];
  const inputs = [record, dealt, pastOf(week), ticket.size, ticket.isDue, isListed, all.length, ...all];
  return FIELDS([work ?? partIn(record, student) ?? record, ...inputs], () => {
    const standings = standingsOfStudent(week, record);
    const struggle = isListed && struggleReportOf(currentWorkOf(state, record) ?? NO_WORK, standings, ticket);
    const { evidence } = work ?? NO_WORK;
    const recent = dealt ? attemptsSince(evidence, dealt) : evidence;
    const mistake = openMistakeIn(protocols, recent, standings);
    return {
      ...(struggle && { struggle }),
      ...(mistake && { mistake }),
      ...(dealt && !recent.some(isMissed) && { dealtWith }),
    };
  });
}
