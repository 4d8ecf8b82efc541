/** What has happened in a term, as a list of facts, and where those leave its students, devices and deadlines. */

export const MINUTE = 60_000;
export const DAY = 1440 * MINUTE;
export const WEEK = 7 * DAY;
export const SHORTEST_OUTAGE = 15 * MINUTE;

export type Trust = 'proof' | 'known' | 'unknown';
export type HomeworkKind = 'mastery' | 'one-attempt' | 'own' | 'puzzles' | 'lesson';

export interface Task {
  readonly kind: HomeworkKind;
  /** The concepts, the puzzles, or one item for each question. */
  readonly items: readonly string[];
  /** The concepts of each student, if the homework is only for some. */
  practice?: Readonly<Record<string, readonly string[]>>;
}

/** Coming to a meeting, taking part in an activity, an answer, a solved puzzle or a finished attempt at a lesson. */
export interface Deed {
  readonly device: string;
  readonly column: string;
  /** The pseudonym that the server gave it. Paired devices continue each other's work under one. */
  readonly who: string;
  /** `came`, an activity, a concept or a puzzle. */
  readonly item: string;
  /** Only a deed that is marked has this. */
  readonly isRight?: boolean;
  readonly section?: string | null;
}

/** A request that the server has accepted, or an outage. */
export type Fact =
  | { type: 'listed'; sections: Readonly<Record<string, string | null>> }
  | { type: 'typed'; device: string; student: string }
  | { type: 'linked'; device: string; student: string; mine?: boolean; browser?: string }
  | { type: 'paired'; device: string; to: string }
  | { type: 'approved' | 'doubted' | 'discarded'; device: string }
  | { type: 'moved'; device: string; student: string; isTaken?: boolean }
  | { type: 'merged'; from: string; into: string }
  | { type: 'settled'; student: string; column: string; seen: readonly string[]; counts?: string }
  | { type: 'met'; column: string; section: string | null; activities: readonly string[]; isLast: boolean }
  | { type: 'assigned'; column: string; task: Task; until: number }
  | { type: 'rescheduled'; column: string; isOpen: boolean; until: number }
  | { type: 'extended'; column: string; student: string; until?: number }
  | { type: 'outage'; from: number }
  | ({ type: 'did' } & Deed);

export type Timed<T> = T & { readonly at: number };

export interface Settlement {
  readonly seen: Set<string>;
  readonly counts?: string;
}

export interface Student {
  /** When the student was first on the roster or seen. */
  since: number;
  isListed?: boolean;
  section?: string | null;
  mergedInto?: string;
  /** The device of which the student was made, when it was taken from another. */
  madeOf?: Device;
  readonly extensions: Map<string, number>;
  readonly settled: Map<string, Settlement>;
}

/** Paired devices share one of these. */
export interface Device {
  student: string;
  trust: Trust;
  doubt?: 'disowned' | 'namesake';
  /** It was known until the student opened her link, and she has yet to say whether it is hers. */
  isUnclaimed?: boolean;
  readonly isFirst?: boolean;
  /** The student from whom the instructor first took it, and how it stood there. */
  taken?: Pick<Device, 'student' | 'trust' | 'doubt'>;
  /** When it typed the name. */
  readonly since?: number;
}

export interface Work extends Timed<Deed> {
  /** The record that it is in, even if that has been merged into another. */
  student: string;
  readonly handedInAs: string;
  trust: Trust;
  doubt?: Device['doubt'];
  /** The instructor has moved it here from another student. */
  isMoved?: boolean;
  /** It was handed in after the student's deadline, as only an unknown device can. */
  isLate: boolean;
}

export interface Homework extends Task {
  until: number;
  closedAt?: number;
}

export interface Meeting {
  readonly activities: readonly string[];
  readonly endings: Map<string | null, number>;
  readonly isOver: boolean;
}

export class Term {
  readonly students = new Map<string, Student>();
  readonly devices = new Map<string, Device>();
  readonly meetings = new Map<string, Meeting>();
  readonly homework = new Map<string, Homework>();
  work: Work[] = [];

  /** The name of the record that this one has been merged into, or else its own. */
  ownerOf(name: string): string {
    const into = this.students.get(name)?.mergedInto;
    return into === undefined ? name : this.ownerOf(into);
  }

  devicesOf(name: string): Device[] {
    return [...this.devices.values()].filter(({ student }) => this.ownerOf(student) === this.ownerOf(name));
  }

  extensionOf(name: string, column: string): number {
    return this.students.get(name).extensions.get(column) ?? -Infinity;
  }

  /** When a homework ends for this student. */
  deadlineOf(name: string, column: string): number {
    const { until, closedAt = Infinity } = this.homework.get(column);
    return Math.max(Math.min(until, closedAt), this.extensionOf(name, column));
  }

  settlementOf({ student, column }: Pick<Work, 'student' | 'column'>): Settlement | undefined {
    return this.students.get(this.ownerOf(student)).settled.get(column);
  }

  workOn(device: Device): Work[] {
    return this.work.filter((work) => this.devices.get(work.device) === device);
  }
}

export function termAfter(facts: readonly Timed<Fact>[]): Term {
  const term = new Term();
  for (const fact of facts) apply(term, fact);
  return term;
}

function apply(term: Term, fact: Timed<Fact>): void {
  const { at } = fact;
  const device = term.devices.get(fact.device);
  const homework = term.homework.get(fact.column);
  switch (fact.type) {
    case 'listed':
      return list(term, fact.sections, at);
    case 'typed':
      return typeName(term, fact.device, fact.student, at);
    case 'linked':
      return openLink(term, fact);
    case 'paired':
      return unite(term, term.devices.getOrInsert(fact.device, term.devices.get(fact.to)), term.devices.get(fact.to));
    case 'approved':
      Object.assign(device, { trust: 'proof', isUnclaimed: false });
      return doubt(term, device, undefined);
    case 'doubted':
      return doubt(term, device, 'namesake');
    case 'discarded':
      return discard(term, device);
    case 'moved':
      if (fact.isTaken) device.taken ??= { student: device.student, trust: device.trust, doubt: device.doubt };
      move(term, device, fact.student, at);
      return giveBack(term, fact.student);
    case 'merged':
      return merge(term, fact.from, fact.into);
    case 'settled': {
      const { settled } = term.students.get(fact.student);
      settled.set(fact.column, { seen: new Set(fact.seen), counts: fact.counts ?? settled.get(fact.column)?.counts });
      return;
    }
    case 'met': {
      const endings = new Map(term.meetings.get(fact.column)?.endings).set(fact.section, at);
      term.meetings.set(fact.column, { activities: fact.activities, endings, isOver: fact.isLast });
      return;
    }
    case 'assigned':
      term.homework.set(fact.column, { ...fact.task, until: fact.until });
      return;
    case 'rescheduled':
      homework.until = fact.until;
      homework.closedAt = fact.isOpen ? undefined : (homework.closedAt ?? at);
      for (const work of term.work.filter(({ column }) => column === fact.column))
        work.isLate &&= !fact.isOpen || work.at >= fact.until;
      return;
    case 'extended':
      term.students.get(fact.student).extensions.set(fact.column, fact.until ?? -Infinity);
      return;
    case 'outage':
      return postpone(term, fact.from, at);
    case 'did': {
      const student = term.ownerOf(device.student);
      const isLate = homework !== undefined && at > term.deadlineOf(student, fact.column);
      const { trust, doubt: why } = device;
      term.work.push({ ...fact, student, handedInAs: student, trust, doubt: why, isLate });
    }
  }
}

function enrol(term: Term, name: string, since: number): Student {
  const student = term.students.getOrInsert(name, { since, extensions: new Map(), settled: new Map() });
  student.since = Math.min(student.since, since);
  return student;
}

/** A class's first roster counts from the start. */
function list(term: Term, sections: Readonly<Record<string, string | null>>, at: number): void {
  const since = term.students.values().some(({ isListed }) => isListed) ? at : 0;
  for (const [name, section] of Object.entries(sections)) {
    Object.assign(enrol(term, name, since), { isListed: true, section });
  }
}

/** The first device to use a name is known. */
function typeName(term: Term, device: string, name: string, at: number): void {
  const student = term.ownerOf(name);
  enrol(term, student, at);
  const isFirst = term.devices.values().every((other) => other.student !== name);
  term.devices.set(device, { student, trust: isFirst ? 'known' : 'unknown', isFirst, since: at });
}

/**
 * A link that is her first proof makes her known devices unknown, and she is asked about them. Later she is asked about the browser in
 * which she opens it, or else again about those. What she calls hers is paired with the link, as is a browser not asked about.
 */
function openLink(term: Term, { device, student, mine, browser }: Fact & { type: 'linked' }): void {
  const hasProof = term.devicesOf(student).some(({ trust }) => trust === 'proof');
  const known = hasProof ? [] : term.devicesOf(student).filter(({ trust }) => trust === 'known');
  for (const one of known) Object.assign(one, { trust: 'unknown', isUnclaimed: true });
  const link = term.devices.getOrInsert(device, { student, trust: 'proof' });
  const here = term.devices.get(browser);
  const isAboutBrowser = known.length === 0 && here?.trust === 'unknown';
  const asked = isAboutBrowser ? [here] : term.devicesOf(student).filter(({ isUnclaimed }) => isUnclaimed);
  if (here !== undefined && !asked.includes(here)) unite(term, here, link);
  if (mine === undefined) return;
  for (const one of asked) {
    one.isUnclaimed = false;
    if (mine) unite(term, one, link);
    else doubt(term, one, 'disowned');
  }
}

/** Both get the better trust, which ends any doubt. Their work keeps the trust that it had at the time. */
function unite(term: Term, joining: Device, device: Device): void {
  if (joining.trust === 'proof' || device.trust === 'unknown') device.trust = joining.trust;
  for (const [name, shared] of term.devices) if (shared === joining) term.devices.set(name, device);
  if (device.trust !== 'unknown') doubt(term, device, undefined);
}

/** A new doubt has yet to be seen, even in a cell that was settled. */
function doubt(term: Term, device: Device, why: Device['doubt']): void {
  if (why === 'namesake' && device.doubt !== undefined) return;
  for (const work of term.workOn(device)) {
    if (why !== undefined) term.settlementOf(work)?.seen.delete(work.who);
    work.doubt = why;
  }
  device.doubt = why;
}

function discard(term: Term, device: Device): void {
  const gone = term.workOn(device);
  term.work = term.work.filter((work) => !gone.includes(work));
  for (const [name, shared] of term.devices) if (shared === device) term.devices.delete(name);
}

/** To another student, it is an unknown device. To a new one, it is the first, and keeps the practice that it was given. */
function move(term: Term, device: Device, student: string, at: number): void {
  const isNew = !term.students.has(student);
  // A name's first device was first seen when the student was, unless the first roster has put that at the start.
  const since = device.isFirst ? term.students.get(device.student).since : device.since;
  if (isNew) enrol(term, student, since === 0 ? at : since).madeOf = device;
  for (const work of term.workOn(device)) {
    const homework = term.homework.get(work.column);
    const given = isNew && work.trust !== 'unknown' && homework?.practice?.[work.handedInAs];
    if (given) homework.practice = { ...homework.practice, [student]: given };
    Object.assign(work, { student, doubt: undefined, isMoved: !isNew && student !== work.handedInAs });
  }
  Object.assign(device, { student, trust: isNew ? 'known' : 'unknown', doubt: undefined, isUnclaimed: false });
}

/** A device that is back with the student from whom it was taken stands as it did, unless it has proof by now. */
function giveBack(term: Term, name: string): void {
  for (const device of term.devicesOf(name)) {
    const { taken } = device;
    if (taken === undefined || term.ownerOf(taken.student) !== term.ownerOf(name)) continue;
    device.taken = undefined;
    for (const work of term.workOn(device).filter(({ handedInAs }) => handedInAs === taken.student))
      Object.assign(work, { student: taken.student, isMoved: false });
    if (device.trust === 'proof') continue;
    Object.assign(device, { trust: taken.trust, doubt: taken.doubt });
    for (const work of term.workOn(device)) work.doubt = taken.doubt;
  }
}

/** The record on the roster takes in the other, and else the one from which the other was taken. */
function merge(term: Term, from: string, into: string): void {
  const gone = term.students.get(from);
  const { madeOf } = term.students.get(into);
  const origin = madeOf?.student === into ? madeOf.taken?.student : undefined;
  const isReturn = !term.students.get(into).isListed && origin !== undefined && term.ownerOf(origin) === from;
  if (gone.isListed || isReturn) return merge(term, into, from);
  const kept = enrol(term, into, gone.since);
  gone.mergedInto = into;
  for (const [column, until] of gone.extensions) {
    kept.extensions.set(column, Math.max(until, kept.extensions.get(column) ?? until));
  }
  for (const [column, settled] of gone.settled) kept.settled.getOrInsert(column, settled);
  giveBack(term, into);
}

/** Every deadline that was still ahead moves by the length of the outage, to at most a week after the restart. */
function postpone(term: Term, from: number, to: number): void {
  if (to - from < SHORTEST_OUTAGE) return;
  const moved = (until: number): number =>
    until <= from || until > to + WEEK ? until : Math.min(until + to - from, to + WEEK);
  for (const homework of term.homework.values()) {
    if (homework.closedAt === undefined) homework.until = moved(homework.until);
  }
  for (const { extensions } of term.students.values()) {
    for (const [column, until] of extensions) extensions.set(column, moved(until));
  }
}
