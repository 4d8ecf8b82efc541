/** Narrows the owner's view of a class to what a colleague may see. */
import { hasRole, type Teacher } from '../../class/people/team.ts';
import { currentWarmUp } from '../../class/meetings/steps/warm-up.ts';
import type { ClassState } from '../../class/whole/types.ts';
import { recordsIn } from '../../class/people/records/records.ts';
import type { DashboardView } from '../../wire/class-view.ts';
import type { ClassNames } from './class-names.ts';
import type { Team } from './team.ts';

interface ViewedClass {
  readonly state: ClassState;
  readonly names: ClassNames;
  readonly team: Team;
}

export function colleagueView(
  whole: DashboardView,
  teacher: Teacher,
  { state, names, team }: ViewedClass,
): DashboardView {
  const { id, role, sections } = teacher;
  // A poll lists the answers of every section.
  const view = { ...whole, you: { id, role, sections }, ...(sections && { asks: [] }) };
  if (hasRole(teacher, 'co-instructor')) return view;
  const sees = (student: string): boolean => team.sees(teacher, student);
  const isOwn = ({ student }: { readonly student: string }): boolean => sees(student);
  const { shown } = view.warmUp;
  return {
    ...view,
    // What remains of a damaged record may include a personal link.
    damaged: [],
    // An assistant can't act on these.
    records: { ...view.records, requests: 0, unlisted: 0 },
    waitingAccounts: undefined,
    ...(sections && { sections: names.sections.filter((one) => sections.includes(one)) }),
    ...(sections?.includes(view.recess?.section ?? '') === false && { recess: undefined }),
    students: view.students.filter(isOwn),
    absent: view.absent.filter(isOwn),
    ...(view.flagged && { flagged: view.flagged.filter(({ record }) => sees(record)) }),
    ...(view.lockedOut && { lockedOut: view.lockedOut.filter(isOwn) }),
    roster: recordsIn(names.register).flatMap((one) => (one.listed && sees(one.id) ? [one.listed.entry] : [])),
    played: view.played.filter(({ room }) => team.seesGamesIn(teacher, room)),
    assignments: view.assignments.map((one) => (one.records ? { ...one, records: one.records.filter(sees) } : one)),
    warmUp: {
      ...view.warmUp,
      shown: shown && !sees(currentWarmUp(state).shown?.student ?? '') ? { ...shown, name: null } : shown,
    },
    ...(!team.runsMeeting(teacher) && {
      otherSection: true,
      rooms: [],
      unreadable: [],
      discussion: null,
      countables: undefined,
      ticket: { ...view.ticket, own: [], revisit: [] },
    }),
  };
}
