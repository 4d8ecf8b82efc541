/** Narrows the owner's view of a class to what a colleague may see. */
import { hasRole, type Teacher } from '#shared/class/people/team.ts';
import { currentWarmUp } from '#shared/class/meetings/steps/warm-up.ts';
import type { ClassState } from '#shared/class/whole/types.ts';
import { recordsIn } from '#shared/class/people/records/records.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { TeamAccess } from '../meetings/team-access.ts';
import { unclearRecords } from '#shared/class/marks/whose-work/unclear-students.ts';

interface ViewedClass {
  readonly state: ClassState;
  readonly personalData: PersonalData;
  readonly access: TeamAccess;
}

export function colleagueView(
  whole: DashboardView,
  teacher: Teacher,
  { state, personalData, access }: ViewedClass,
): DashboardView {
  const { id, role, sections } = teacher;
  // A poll lists the answers of every section.
  const view = { ...whole, you: { id, role, sections }, ...(sections && { asks: [] }) };
  if (hasRole(teacher, 'co-instructor')) return view;
  const sees = (student: string): boolean => access.sees(teacher, student);
  const isOwn = ({ student }: { readonly student: string }): boolean => sees(student);
  const { shown } = view.warmUp;
  return {
    ...view,
    // What remains of a damaged record may include a personal link.
    damaged: [],
    // An assistant can't act on these.
    records: { ...view.records, requests: 0 },
    waitingAccounts: undefined,
    ...(sections && { sections: personalData.sections.filter((one) => sections.includes(one)) }),
    ...(sections?.includes(view.recess?.section ?? '') === false && { recess: undefined }),
    students: view.students.filter(isOwn),
    absent: view.absent.filter(isOwn),
    unclear: (hasRole(teacher, 'marker') && unclearRecords(state, personalData).filter(sees).length) || undefined,
    ...(view.lockedOut && { lockedOut: view.lockedOut.filter(isOwn) }),
    roster: recordsIn(personalData.register).flatMap((one) => (one.listed && sees(one.id) ? [one.listed.entry] : [])),
    played: view.played.filter(({ room }) => access.seesGamesIn(teacher, room)),
    assignments: view.assignments.map((one) => (one.records ? { ...one, records: one.records.filter(sees) } : one)),
    warmUp: {
      ...view.warmUp,
      shown: shown && !sees(currentWarmUp(state).shown?.student ?? '') ? { ...shown, name: null } : shown,
    },
    ...(!access.runsMeeting(teacher) && {
      otherSection: true,
      turnedAway: undefined,
      rooms: [],
      unreadable: [],
      discussion: null,
      countables: undefined,
      ticket: { ...view.ticket, own: [], revisit: [] },
    }),
  };
}
