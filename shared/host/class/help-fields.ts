/** What the dashboard's help list needs to know about a student's finished work. */
import { memo } from '../../class/base/collections.ts';
import { struggleReportOf, type TicketStatus } from '../../class/marks/standings/help-list.ts';
import { pastOf, standingsOfStudent, type WeekInView } from '../../class/marks/standings/meeting-standings.ts';
import { currentWorkOf } from '../../class/marks/whose-work/meeting-work.ts';
import { attemptsSince, openMistakeIn } from '../../class/meetings/open-mistake.ts';
import { isMissed } from '../../class/evidence/standing.ts';
import { NO_WORK, workIn, type Work } from '../../class/evidence/evidence.ts';
import type { Student } from '../../class/base/people.ts';
import { currentTraits } from '../../class/meetings/agenda/step-traits.ts';
import { partIn, type StudentRecord } from '../../class/people/records/records.ts';
import type { StudentOfClass } from '../../wire/class-view.ts';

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
  const everyone = workIn(state.portfolio, { meeting: state.meeting });
  const works = record?.pseudonyms.flatMap((who) => everyone.get(who) ?? []) ?? [];
  if (record === null || works.length === 0) return dealt ? { dealtWith } : {};
  // Homework counts only from the wrap-up on.
  const { isWrapUp } = currentTraits(state.plan);
  const inputs = [record, dealt, pastOf(week), isWrapUp, ticket.size, ticket.isDue, isListed, works.length, ...works];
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
