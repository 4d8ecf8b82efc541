/** What counts in a meeting for a student with several pseudonyms: one try at the exit ticket, and whatever any of them took part in. */
import { grouped, memo, withEntry } from '../../base/collections.ts';
import type { Votes } from '../../meetings/discussion/discussion.ts';
import { NO_WORK, scopeKey, workIn, type Work } from '../../evidence/evidence.ts';
import type { Activity } from '../../base/activities.ts';
import type { MarkPair } from '../../evidence/mark-pair.ts';
import { isMeetingPseudonym, type Student } from '../../base/people.ts';
import { hasFinalTicket, isGradedByTicket, sittingOf } from '../../meetings/sittings.ts';
import { isGame } from '../../meetings/participation/turnout.ts';
import { studentOf } from '../../people/sign-in/browsers.ts';
import { isSecondary, recordOf, type Register, type StudentRecord } from '../../people/records/records.ts';
import { markedActivities } from '../activities.ts';
import { participationOf } from '../../evidence/work-marks.ts';
import type { HeldSitting } from '../meeting-column.ts';
import { countedTry } from '../../evidence/counted-try.ts';
import { hasTry } from './begun-tries.ts';
import type { MarksState } from '../types.ts';

/** A pseudonym's part in a meeting. */
export interface Visit {
  readonly who: Student;
  readonly sitting: HeldSitting;
  readonly marks: MarkPair;
}

export interface CountedVisit extends Visit {
  /** The activities behind `marks`, if other pseudonyms have added to them. */
  readonly pooled?: Work;
}

/**
 * Each pseudonym's first sitting with a whole exit ticket, so that returning is not a second try. Failing that, its last with a
 * partial ticket, and then the one with the most participation.
 */
export function visitsOf(sittings: readonly HeldSitting[], { pseudonyms }: StudentRecord): readonly Visit[] {
  return pseudonyms.flatMap((who) => {
    const own = sittings.flatMap((sitting) => {
      const marks = sitting.marks[who];
      return marks === undefined ? [] : [{ who, sitting, marks }];
    });
    return own.find(hasWholeTicket) ?? own.findLast(({ marks }) => marks.partial) ?? mostActive(own) ?? [];
  });
}

export const hasWholeTicket = ({ sitting, marks }: Visit): boolean =>
  sitting.ticket !== 'none' && hasFinalTicket(marks);

const mostActive = (visits: readonly Visit[]): Visit | undefined =>
  visits.toSorted((a, b) => b.marks.participation - a.marks.participation)[0];

/** Undefined if the student has no marks in any of these sittings. */
export function countedVisit(
  state: MarksState,
  sittings: readonly HeldSitting[],
  record: StudentRecord,
): CountedVisit | undefined {
  const visits = visitsOf(sittings, record);
  const [first] = visits;
  if (first === undefined || visits.length === 1) return first;
  const scope = { meeting: first.sitting.meeting };
  const tries = visits.filter(({ who }) => hasTry(state, scope, who)).map(({ who }) => who);
  const tried = countedTry(state, scope, record, tries);
  const known = visits.filter(({ who }) => !isSecondary(record, who));
  const counted = visits.find(({ who }) => who === tried) ?? mostActive(known) ?? mostActive(visits) ?? first;

  // The marks come from the sitting of the try that counts, unless a secondary pseudonym's would hide what the student did in another.
  const { number, marks } = counted.sitting;
  const there = record.pseudonyms.filter((who) => who in marks).map((who) => ({ who, sitting: number }));
  const elsewhere = visits.filter((one) => tried === undefined || (known.includes(one) && !known.includes(counted)));
  const attended = [...there, ...elsewhere.map(({ who, sitting }) => ({ who, sitting: sitting.number }))];
  const pooled = pooledActivities(state, attended, record.pseudonyms);
  // The oldest meetings have marks, but no activities.
  if (Object.keys(pooled.activities).length === 0) return counted;
  const ticket = { ...counted.marks };
  delete ticket.allExcused;
  return { ...counted, marks: { ...ticket, ...participationOf(pooled) }, pooled };
}

/**
 * The activities of the pseudonym that does best once it is credited with all that the others did. What only the others missed is
 * left out, so an idle pseudonym lowers nothing.
 */
function pooledActivities(
  state: MarksState,
  visits: readonly { readonly who: Student; readonly sitting: number }[],
  pseudonyms: readonly string[],
): Work {
  const pooled = visits.map(({ who, sitting }) => {
    const others = pseudonyms.filter((one) => one !== who).map((one) => markedActivities(state, sitting, one));
    return credited(markedActivities(state, sitting, who), others);
  });
  const share = (work: Work): number => {
    const { participation, allExcused } = participationOf(work);
    return allExcused ? 100 : participation;
  };
  return pooled.toSorted((a, b) => share(b) - share(a))[0] ?? NO_WORK;
}

/** Each room has its own games, so a game under another pseudonym stands in for one that was missed. */
function credited(own: Work, others: readonly Work[]): Work {
  const having = ({ activities }: Work, done: boolean): readonly Activity[] =>
    (Object.keys(activities) as Activity[]).filter((one) => activities[one] === done);
  const done = [...new Set(others.flatMap((work) => having(work, true)))];
  const missedGames = having(own, false).filter((one) => isGame(one) && !done.includes(one) && !own.excused?.[one]);
  const otherGames = done.filter((one) => isGame(one) && !(one in own.activities));
  const madeUp = missedGames.slice(0, otherGames.length);
  const kept = Object.entries(own.activities).filter(([one]) => !madeUp.includes(one as Activity));
  return { ...own, activities: Object.fromEntries([...kept, ...done.map((one) => [one, true] as const)]) };
}

/** The state in which `who` has the student's work in this sitting, so that whatever explains a pseudonym's marks explains theirs. */
export function withPooledWork(
  state: MarksState,
  { sitting, who, pooled }: { readonly sitting: number; readonly who: Student; readonly pooled: Work },
  pseudonyms: readonly string[],
): MarksState {
  const { term, portfolio } = state;
  const scope = { meeting: sitting };
  const everyone = workIn(portfolio, scope);
  const isShown = isGradedByTicket(state, sitting) ? pseudonyms : [who];
  const evidence = isShown.flatMap((one) => {
    const all = everyone.get(one)?.evidence ?? [];
    return one === who ? all : all.filter(({ ticket }) => !ticket);
  });
  const { activities, misses = {}, excused = {} } = pooled;
  const work = { ...everyone.get(who), evidence, activities, misses, excused };
  const ended = term.ended.map((one, i) => {
    const own = i + 1 === sitting ? one.marks[who] : undefined;
    return own ? { ...one, marks: { ...one.marks, [who]: { ...own, ...participationOf(work) } } } : one;
  });
  return {
    ...state,
    portfolio: withEntry(portfolio, scopeKey(scope), withEntry(everyone, who, work)),
    term: { ...term, ended },
    closedActivities: undefined,
  };
}

/** The same for the current sitting, with the work of all these pseudonyms. */
export function withCurrentWork(state: MarksState, who: Student, pseudonyms: readonly string[]): MarksState {
  const sitting = state.sitting;
  const everyone = workIn(state.portfolio, { meeting: sitting });
  const visits = pseudonyms.filter((one) => everyone.has(one)).map((one) => ({ who: one, sitting }));
  if (visits.every((visit) => visit.who === who)) return state;
  return withPooledWork(state, { sitting, who, pooled: pooledActivities(state, visits, pseudonyms) }, pseudonyms);
}

/** The pseudonym whose try at this meeting's exit ticket counts, among the record's. Undefined if it has none. */
export function ticketHolderIn(state: MarksState, record: StudentRecord): Student | undefined {
  const scope = { meeting: sittingOf(state).meeting };
  const tries = record.pseudonyms.filter((who) => isMeetingPseudonym(who) && hasTry(state, scope, who));
  return countedTry(state, scope, record, tries);
}

/** The student's work in the current sitting: the try that counts, and the rest of what any of their pseudonyms did. */
export function currentWorkOf(state: MarksState, record: StudentRecord): Work | undefined {
  const scope = { meeting: state.sitting };
  const pseudonyms = record.pseudonyms.filter((who) => workIn(state.portfolio, scope).has(who));
  const [first = ''] = pseudonyms;
  const who = pseudonyms.length < 2 ? first : (ticketHolderIn(state, { ...record, pseudonyms }) ?? first);
  return workIn(withCurrentWork(state, who, pseudonyms).portfolio, scope).get(who);
}

const HOLDERS = memo<readonly Student[]>();

/** For each student in the meeting, the pseudonym under which they take the exit ticket. */
export function ticketHolders(state: MarksState, register: Register): readonly Student[] {
  return HOLDERS([state.present, register, state.tries], () => {
    const holders = [...state.present.keys()].map((who) => {
      const record = recordOf(register, who);
      if (record === null || record.pseudonyms.length === 1) return who;
      return ticketHolderIn(state, record) ?? studentOf(state, record) ?? who;
    });
    return [...new Set(holders)];
  });
}

const ONE_EACH = memo<Votes>();
const WITH_VOTES = memo<MarksState>();

/** The state with one vote for each student in each round of this sitting. Of a merged student's votes, the last counts. */
export function withCountedVotes<State extends MarksState>(state: State, register: Register): State {
  const oneEach = (votes: Votes): Votes =>
    ONE_EACH([votes, register], () => {
      const byStudent = grouped([...votes], ([who]) => [recordOf(register, who) ?? who]);
      return new Map([...byStudent.values()].flatMap((own) => own.slice(-1)));
    });
  const counted = WITH_VOTES([state, register], () => ({
    ...state,
    discussions: state.discussions.map((one) =>
      one.meeting === state.sitting ? { ...one, first: oneEach(one.first), second: oneEach(one.second) } : one,
    ),
  }));
  return counted as State;
}
