/** What the dashboard's help list needs to know about a student's finished work. */
import { memo } from '../../class/collections.ts';
import { struggleReportOf, type TicketStatus } from '../../class/marks/diagnosis.ts';
import { pastOf, standingsOfStudent, type WeekInView } from '../../class/marks/meeting-standings.ts';
import { attemptsSince, openMistakeIn } from '../../class/marks/open-mistake.ts';
import { isMissed } from '../../class/marks/standing.ts';
import type { Work } from '../../class/model/evidence.ts';
import type { Student } from '../../class/model/people.ts';
import { currentTraits } from '../../class/model/step-traits.ts';
import type { StudentRecord } from '../../class/students/records.ts';
import type { StudentOfClass } from '../../wire/class-view.ts';

type HelpFields = Pick<StudentOfClass, 'struggle' | 'mistake' | 'dealtWith'>;

interface StudentInMeeting {
  readonly student: Student;
  readonly record: StudentRecord | null;
  readonly work: Work | undefined;
  readonly ticket: TicketStatus;
}

const FIELDS = memo<HelpFields>();

export function helpFields(week: WeekInView, { student, record, work, ticket }: StudentInMeeting): HelpFields {
  const { protocols, state } = week;
  const dealt = state.dealtWith.get(student);
  const dealtWith = dealt?.game ? { game: dealt.game } : {};
  if (work === undefined || record === null) return dealt ? { dealtWith } : {};
  // Homework counts only from the wrap-up on.
  const { isWrapUp } = currentTraits(state.plan);
  return FIELDS([work, record, dealt, pastOf(week), isWrapUp, ticket.size, ticket.isDue], () => {
    const standings = standingsOfStudent(week, record);
    const struggle = struggleReportOf(work, standings, ticket);
    const recent = dealt ? attemptsSince(work.evidence, dealt) : work.evidence;
    const mistake = openMistakeIn(protocols, recent, standings);
    return {
      ...(struggle && { struggle }),
      ...(mistake && { mistake }),
      ...(dealt && !recent.some(isMissed) && { dealtWith }),
    };
  });
}
