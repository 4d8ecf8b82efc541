/**
 * Whose work counts, written from the manual (docs/instructors/students.md and grades.md) and not from the server's code, so
 * that it doesn't share that code's mistakes. It works out each cell of the gradebook afresh, from all that has been done.
 */
import type { Homework, Student, Term, Work } from './history.ts';

const TICKET_SIZE = 5;
/** With this many answers, a ticket is complete. No homework here has as many questions. */
const FULL_TICKET = 4;
export const IN_A_ROW = 2;

export interface Marks {
  readonly state: 'marked' | 'incomplete' | 'missing' | 'pending' | 'unassigned';
  /** While homework is pending, these are the marks so far. */
  readonly understanding: number | null;
  readonly participation: number | null;
}

/** One pseudonym's answers in a column, or in one sitting of a meeting. */
export type Try = readonly Work[];

const blank = (state: Marks['state']): Marks => ({ state, understanding: null, participation: null });
const MISSING: Marks = { state: 'missing', understanding: 0, participation: 0 };
const percent = (part: number, whole: number): number => Math.round((100 * Math.max(part, 0)) / whole);
const pointsOf = (answers: Try): number => answers.reduce((sum, { isRight }) => sum + (isRight ? 1 : -1 / 3), 0);
const groupsOf = <T>(items: readonly T[], keyOf: (item: T) => unknown): T[][] => [
  ...Map.groupBy(items, keyOf).values(),
];

/** The items with the lowest score, in their order. */
function lowest<T>(items: readonly T[], scoreOf: (item: T) => number): T[] {
  const least = Math.min(...items.map(scoreOf));
  return items.filter((item) => scoreOf(item) === least);
}

/**
 * Work is the name's, from any device. After the deadline, an unknown device's counts only with an extension
 * or a later deadline, or once that device has gone on in time.
 */
export function workIn(term: Term, name: string, column: string): Work[] {
  const extension = term.extensionOf(name, column);
  const hers = term.work.filter((work) => work.column === column && term.ownerOf(work.student) === name);
  const isInTime = ({ isLate, at }: Work): boolean => !isLate || at <= extension;
  return hers.filter(({ who }, i) => hers.slice(i).some((later) => later.who === who && isInTime(later)));
}

export function triesIn(term: Term, work: readonly Work[]): Try[] {
  const isUnlimited = ({ column }: Work): boolean => ['mastery', 'puzzles'].includes(term.homework.get(column)?.kind);
  const answers = work.filter((one) => one.isRight !== undefined && !isUnlimited(one));
  const tries = groupsOf(answers, ({ who, section }) => `${who} ${section}`);
  // A lesson can be played again, but only the first finished attempt is marked.
  return tries.map((one) => one.slice(0, term.homework.get(one[0].column)?.items.length));
}

const RANKS = ['proof', 'known', 'unknown', 'moved', 'disowned'];

function rankOf([{ trust, doubt, isMoved }]: Try): number {
  if (doubt === 'disowned') return RANKS.indexOf('disowned');
  return RANKS.indexOf(isMoved ? 'moved' : trust);
}

const earliest = (tries: readonly Try[]): Try => lowest(tries, ([{ at }]) => at)[0];

/** Of two visits to a meeting, the first with four answers counts, or else the last. */
function ofVisits(tries: readonly Try[]): Try {
  const visits = groupsOf(tries, ([{ section }]) => section).map(earliest);
  const inOrder = visits.toSorted(([a], [b]) => a.at - b.at);
  return inOrder.find((answers) => answers.length >= FULL_TICKET) ?? inOrder.at(-1);
}

function tryThatCounts(tries: readonly Try[], chosen: string | undefined): Try {
  if (tries.length === 0) return [];
  // A device that comes to two sittings is as well known as at its first answer.
  const ofDevices = groupsOf(tries, ([{ who }]) => who).map((own) =>
    ofVisits(own).map((answer) => ({ ...answer, trust: own[0][0].trust })),
  );
  const ofRecords = groupsOf(ofDevices, ([{ student }]) => student).map((own) => earliest(lowest(own, rankOf)));
  // A merge keeps the more complete try, or else the earlier. One on an unknown device comes after both.
  const trusted = lowest(ofRecords, (one) => Math.max(rankOf(one), RANKS.indexOf('known')));
  const complete = lowest(trusted, (answers) => -Math.min(answers.length, FULL_TICKET));
  return ofDevices.find(([{ who }]) => who === chosen) ?? earliest(complete);
}

function meetingMarks(term: Term, student: Student, column: string, work: readonly Work[], ticket: Try): Marks {
  const { activities, endings } = term.meetings.get(column);
  const ended = endings.get(student.section) ?? Math.max(...endings.values());
  if (work.length === 0) return student.since > ended ? blank('unassigned') : MISSING;
  // The visit with the ticket counts, but it can't cost her what a better known device did only in another.
  const withTicket = work.filter(({ section }) => ticket.length === 0 || section === ticket[0].section);
  const hasTriedThere = ({ who }: Work): boolean => withTicket.some((one) => one.who === who && one.item === 'ticket');
  const counts = (one: Work): boolean =>
    withTicket.includes(one) || (rankOf([one]) < rankOf(ticket) && !hasTriedThere(one));
  const visits = groupsOf(work, ({ section }) => section).filter((visit) => visit.some(counts));
  const taken = visits.map((visit) => activities.filter((activity) => visit.some(({ item }) => item === activity)));
  return {
    state: ticket.length === 0 ? 'incomplete' : 'marked',
    understanding: percent(pointsOf(ticket), TICKET_SIZE),
    participation: percent(Math.max(...taken.map(({ length }) => length)), activities.length),
  };
}

/** The concepts, puzzles or questions that the student was given. */
export function itemsFor(term: Term, name: string, { items, practice }: Homework): readonly string[] {
  if (practice === undefined) return items;
  const given = Object.entries(practice).flatMap(([to, concepts]) => (term.ownerOf(to) === name ? concepts : []));
  return items.filter((item) => given.includes(item));
}

/** A run of right answers is one device's own, but any device's run masters the concept. */
function isPassed(work: readonly Work[], item: string, inARow: number): boolean {
  const onItem = work.filter((one) => one.item === item);
  const runs = groupsOf(onItem, ({ who }) => who).map((own) => own.map(({ isRight }) => Number(isRight)).join(''));
  return runs.some((run) => run.includes('1'.repeat(inARow)));
}

export function marksIn(
  term: Term,
  name: string,
  column: string,
  now: number,
  work = workIn(term, name, column),
): Marks {
  const student = term.students.get(name);
  const tries = triesIn(term, work);
  const counted = tryThatCounts(tries, student.settled.get(column)?.counts);
  const homework = term.homework.get(column);
  if (homework === undefined) return meetingMarks(term, student, column, work, counted);

  const items = itemsFor(term, name, homework);
  const ends = term.deadlineOf(name, column);
  if (items.length === 0 || (work.length === 0 && student.since > ends)) return blank('unassigned');
  if (work.length === 0) return now < ends ? blank('pending') : MISSING;
  const passed = items.filter((item) => isPassed(work, item, homework.kind === 'mastery' ? IN_A_ROW : 1));
  const isFinished = (done: readonly unknown[]): boolean => done.length === items.length;
  const hasTries = tries.length > 0;
  return {
    state: now < ends && (homework.kind === 'own' || !isFinished(hasTries ? counted : passed)) ? 'pending' : 'marked',
    understanding: percent(hasTries ? pointsOf(counted) : passed.length, items.length),
    participation: (hasTries ? tries : [passed]).some(isFinished) ? 100 : 50,
  };
}

/** Two tries are a conflict, and so is work that is in doubt. It is flagged until all of it has been seen. */
export function isFlagged(term: Term, name: string, column: string): boolean {
  const work = workIn(term, name, column);
  const tried = new Set(triesIn(term, work).map(([{ who }]) => who));
  const doubted = work.filter(({ doubt, item }) => doubt !== undefined && item !== 'came').map(({ who }) => who);
  if (tried.size < 2 && doubted.length === 0) return false;
  const seen = term.students.get(name).settled.get(column)?.seen;
  return [...tried, ...doubted].some((who) => !seen?.has(who));
}
