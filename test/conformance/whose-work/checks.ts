/**
 * What is checked after every step: that the gradebook agrees with the model, and that these statements hold.
 *
 * 1. An honest student's marks are the same on whichever devices she works.
 * 2. Nobody else can lower a mark that she has earned on a known device.
 * 3. No second try counts without a flag.
 * 4. Nothing that happens to one student changes another's cell.
 * 5. Nobody gets 0 for work that wasn't assigned to them, or was lost to an outage.
 * 6. A refused request changes nothing. `ClassServer.attempt` checks this one, around each request.
 */
import { isDeepStrictEqual as same } from 'node:util';
import { cellOf, type Gradebook } from '#shared/class/marks/gradebook.ts';
import { SHORTEST_OUTAGE, termAfter, WEEK, type Fact, type Term, type Timed, type Work } from './history.ts';
import { isFlagged, itemsFor, marksIn, triesIn, workIn, type Marks } from './model.ts';
import { HONEST, TWIN, type Step } from './random-term.ts';

export interface Cell {
  readonly name: string;
  readonly column: string;
  readonly marks: Marks;
  readonly isFlagged: boolean;
}

/** The class before and after a step. */
export interface Moment {
  readonly step: Step;
  readonly now: number;
  readonly facts: readonly Timed<Fact>[];
  readonly earlierFacts: readonly Timed<Fact>[];
  readonly term: Term;
  readonly names: readonly string[];
  readonly before: readonly Cell[];
  readonly cells: readonly Cell[];
}

export function cellsOf(book: Gradebook): Cell[] {
  return book.rows.flatMap((row) =>
    book.columns.map(({ id }, i) => {
      const hasBegun = cellOf(book, row, i, 'participation').computed > 0;
      const [understanding, participation] = ['understanding', 'participation'].map((mark) => {
        const { state, grade, computed } = cellOf(book, row, i, mark);
        return state === 'pending' && hasBegun ? computed : grade;
      });
      const { state } = cellOf(book, row, i, 'understanding');
      // Homework that was only opened is a marked 0, which the model doesn't tell from a missing one.
      const marks = { state: state === 'marked' && !hasBegun ? 'missing' : state, understanding, participation };
      return { name: row.name, column: id, marks, isFlagged: row.conflicts?.[id]?.flagged === true };
    }),
  );
}

const show = ({ state, understanding, participation }: Marks): string => `${state} ${understanding}/${participation}`;
const cellIn = (cells: readonly Cell[], name: string, column: string): Cell | undefined =>
  cells.find((cell) => cell.name === name && cell.column === column);

/** A meeting's marks are final only once it has ended for every section. */
const hasMarks = (term: Term, column: string): boolean =>
  term.homework.has(column) || term.meetings.get(column)?.isOver === true;

function agreesWithModel({ term, now }: Moment, cell: Cell): string | undefined {
  const { name, column } = cell;
  if (!hasMarks(term, column)) return;
  const expected = marksIn(term, name, column, now);
  if (!same(cell.marks, expected)) return `The model has ${show(expected)}`;
  if (cell.isFlagged !== isFlagged(term, name, column)) return `The model has ${cell.isFlagged ? 'no' : 'a'} flag`;
}

function devicesDontMatter({ term, cells }: Moment, { name, column, marks }: Cell): string | undefined {
  if (name !== HONEST || !hasMarks(term, column)) return;
  const twins = cellIn(cells, TWIN, column).marks;
  // If she came to two sittings, statement 2 may keep her participation higher, since she could be an impostor in one.
  const cameTwice = new Set(workIn(term, name, column).map(({ section }) => section)).size > 1;
  const participation = cameTwice ? Math.min(marks.participation, twins.participation) : marks.participation;
  if (!same({ ...marks, participation }, twins)) return `Statement 1: her twin has ${show(twins)}`;
}

function nobodyLowersAMark({ term, now }: Moment, { name, column, marks }: Cell): string | undefined {
  const isHers = ({ trust, doubt, isMoved }: Work): boolean => trust !== 'unknown' && doubt === undefined && !isMoved;
  const work = workIn(term, name, column);
  const hers = work.filter(isHers);
  // A device whose trust has changed in between is neither hers nor somebody else's.
  const isMixed = work.some((one) => !isHers(one) && hers.some(({ who }) => who === one.who));
  const isChosen = term.students.get(name).settled.get(column)?.counts !== undefined;
  if (hers.length === 0 || isMixed || isChosen || !hasMarks(term, column)) return;
  const earned = marksIn(term, name, column, now, hers);
  if (marks.understanding < earned.understanding || marks.participation < earned.participation) {
    return `Statement 2: her known devices have earned ${show(earned)}`;
  }
}

function secondTriesAreFlagged({ term, facts }: Moment, cell: Cell): string | undefined {
  const { name, column } = cell;
  const tried = new Set(triesIn(term, workIn(term, name, column)).map(([{ who }]) => who));
  const looks = facts.filter((fact) => fact.type === 'settled' && fact.column === column);
  const wasSeen = looks.some(({ seen }) => tried.isSubsetOf(new Set(seen)));
  if (tried.size > 1 && !wasSeen && !cell.isFlagged) return 'Statement 3: it has two tries, and no flag';
}

/** These happen to the whole class. */
const FOR_EVERYONE = new Set(['advance', 'assign', 'reschedule', 'pass', 'outage']);

function studentsAreIndependent(moment: Moment, { name, column, marks }: Cell): string | undefined {
  const { step, facts, earlierFacts, term, before } = moment;
  const news = facts.slice(earlierFacts.length);
  const owners = [term, termAfter(earlierFacts)].map(({ devices }) => devices.get(step.device)?.student);
  const named = news.flatMap((fact) => [fact.student, fact.from, fact.into, ...Object.keys(fact.sections ?? {})]);
  const concerned = [...owners, ...named, ...(step.type === 'twins' ? [TWIN] : [])];
  if (FOR_EVERYONE.has(step.type) || concerned.some((one) => term.ownerOf(one) === name)) return;
  const old = cellIn(before, name, column)?.marks ?? marks;
  if (!same(marks, old) && hasMarks(term, column))
    return `Statement 4: it was ${show(old)} before another student's step`;
}

function noUndeservedZero({ term, facts, now }: Moment, { name, column, marks }: Cell): string | undefined {
  if (marks.state !== 'missing') return;
  const student = term.students.get(name);
  const homework = term.homework.get(column);
  if (homework === undefined) {
    const ended = facts.findLast((fact) => fact.type === 'met' && fact.column === column)?.at ?? now;
    return student.since > ended ? 'Statement 5: the meeting ended before the student joined' : undefined;
  }
  if (itemsFor(term, name, homework).length === 0) return 'Statement 5: the homework is for others';
  if (homework.closedAt !== undefined) return;
  const set = facts.findLast((fact) => ['assigned', 'rescheduled'].includes(fact.type) && fact.column === column);
  const outages = facts.filter(({ type, at }) => type === 'outage' && at > set.at).map(({ from, at }) => at - from);
  const lost = outages.filter((length) => length >= SHORTEST_OUTAGE).reduce((sum, length) => sum + length, 0);
  if (now - set.at - lost < Math.min(set.until - set.at, WEEK)) return 'Statement 5: the time was lost to an outage';
}

const CHECKS = [
  agreesWithModel,
  devicesDontMatter,
  nobodyLowersAMark,
  secondTriesAreFlagged,
  studentsAreIndependent,
  noUndeservedZero,
];

export function faultsAt(seen: Omit<Moment, 'term'>): string[] {
  const moment = { ...seen, term: termAfter(seen.facts) };
  const { term, names, cells } = moment;
  const expected = [...term.students.keys()].filter((name) => term.ownerOf(name) === name);
  if (!same(names.toSorted(), expected.toSorted())) {
    return [`The gradebook has ${names.join(', ')}, and the model has ${expected.join(', ')}`];
  }
  return cells.flatMap((cell) => {
    const faults = CHECKS.map((check) => check(moment, cell)).filter((fault) => fault !== undefined);
    return faults.map((fault) => `${cell.name} has ${show(cell.marks)} in ${cell.column}. ${fault}`);
  });
}
