/**
 * Who is signed in as whom, and whose work counts. It is written from the manual (docs/instructors/students.md and grades.md) and
 * not from the server's code, so that it doesn't share that code's mistakes.
 */
export const HOUR = 3_600_000;
export const IN_A_ROW = 3;
const WRONG_PINS = 10;
/** A meeting has a warm-up, a vote and an exit ticket. */
const ACTIVITIES = 3;

const percent = (part: number, whole: number): number => Math.round((100 * Math.max(part, 0)) / whole);

export interface Column {
  readonly id: string;
  readonly kind: 'meeting' | 'one-attempt' | 'sealed' | 'lesson' | 'mastery' | 'upload';
  /** How many questions a try has, or how many concepts there are to master. */
  readonly size: number;
  /** The deadline, or the end of the meeting. */
  ends: number;
}

/** What one student has done in one column. */
export class Work {
  /** Whether each answer of the one try was right. */
  readonly answers: boolean[] = [];
  /** What she took part in, apart from the exit ticket. */
  readonly activities = new Set<string>();
  readonly runs = new Map<string, number>();
  /** The last attempt at a lesson, and whether its question is answered correctly. */
  attempt?: { readonly room: string; readonly isRight: boolean; isOver: boolean };

  get isTry(): boolean {
    return this.answers.length > 0 || this.attempt !== undefined;
  }
}

/** What the instructor has entered in a cell. */
type Entry = Readonly<{ mark?: number; note?: string; until?: number }>;

/** The ways into a record. */
class Keys {
  pin?: string;
  /** When the last wrong PIN will have been forgiven. */
  forgiven = 0;
  /** For each token, whether it came by link or account. */
  readonly browsers = new Map<string, boolean>();
  isVerified = false;
}

/** A record. It keeps what is its own through a merge, so that the merge can be undone. */
export class Student {
  /** Without a namesake's number. */
  readonly name: string;
  /** When she joined, or came onto the roster. */
  since: number;
  own = new Keys();
  link?: string;
  work = new Map<Column, Work>();
  /** The tries that the instructor has chosen. */
  chosen = new Map<Column, Work>();
  readonly entries = new Map<Column, Entry>();
  /** The columns in which the instructor has replaced this record's entry since it was merged. */
  readonly replaced = new Set<Column>();
  merged: Student[] = [];
  hasJoined = false;
  isListed = false;
  isNumbered = false;
  isDisowned = false;
  isKeptApart = false;
  wasUnmerged = false;
  /** She has added to work that is pooled from two records. The manual doesn't say which would keep that if they were parted. */
  isMixed = false;

  constructor(name: string, since: number) {
    this.name = name;
    this.since = since;
  }

  get parts(): Student[] {
    return [this, ...this.merged.flatMap(({ parts }) => parts)];
  }

  /** The record that stays has a merged one's PIN only if it has none, and isn't verified. */
  get keys(): Keys {
    return this.parts.map(({ own }) => own).find(({ pin, isVerified }) => pin ?? isVerified) ?? this.own;
  }

  get browsers(): string[] {
    return this.parts.flatMap(({ own }) => [...own.browsers.keys()]);
  }

  workIn(column: Column): Work[] {
    return this.parts.flatMap(({ work }) => work.get(column) ?? []);
  }

  /** Merely coming, or opening something, earns nothing. */
  hasMarkedWork(column: Column): boolean {
    if (column.kind === 'upload') return this.entryIn(column).mark !== undefined;
    return this.workIn(column).some(
      ({ answers, activities, runs }) => answers.length + activities.size + runs.size > 0,
    );
  }

  /** The try that counts, with which all her browsers go on. */
  tryIn(column: Column): Work | undefined {
    const tries = this.workIn(column).filter(({ isTry }) => isTry);
    return this.parts.map(({ chosen }) => chosen.get(column)).find((one) => tries.includes(one)) ?? tries[0];
  }

  /** The work that she adds to. In a meeting she has the seat of the first of her records that has joined. */
  goOn(column: Column): Work {
    this.isMixed ||= this.workIn(column).length > 1 && this.tryIn(column) === undefined;
    const owner = column.kind === 'meeting' ? this.parts.find(({ hasJoined }) => hasJoined) : this;
    return this.tryIn(column) ?? this.workIn(column)[0] ?? owner.work.getOrInsert(column, new Work());
  }

  runOf(column: Column, concept: string): number {
    return Math.max(0, ...this.workIn(column).map(({ runs }) => runs.get(concept) ?? 0));
  }

  practise(column: Column, concept: string, isRight: boolean): void {
    const run = isRight ? this.runOf(column, concept) + 1 : 0;
    for (const { runs } of this.workIn(column)) runs.delete(concept);
    this.goOn(column).runs.set(concept, run);
  }

  /** How many concepts she has mastered, or how many questions of her try she has answered. */
  progressIn(column: Column): number {
    if (column.kind !== 'mastery') return this.tryIn(column)?.answers.length ?? 0;
    const concepts = new Set(this.workIn(column).flatMap(({ runs }) => [...runs.keys()]));
    return [...concepts].filter((concept) => this.runOf(column, concept) >= IN_A_ROW).length;
  }

  understandingIn(column: Column): number {
    const points = this.tryIn(column)?.answers.reduce((sum, isRight) => sum + (isRight ? 1 : -1 / 3), 0) ?? 0;
    return percent(column.kind === 'mastery' ? this.progressIn(column) : points, column.size);
  }

  /** A merge keeps both notes, the later extension, and the mark of the record that stays. */
  entryIn(column: Column): { mark?: number; notes: string[]; extension?: number; until: number } {
    const all = this.parts.flatMap(({ entries, replaced }) => (!replaced.has(column) && entries.get(column)) || []);
    const [extension] = all.flatMap(({ until }) => until ?? []).sort((a, b) => b - a);
    return {
      mark: all.find(({ mark }) => mark !== undefined)?.mark,
      notes: all.flatMap(({ note }) => note ?? []),
      extension,
      until: Math.max(column.ends, extension ?? 0),
    };
  }

  enter(column: Column, entry: Entry): void {
    for (const { replaced } of this.parts.slice(1)) replaced.add(column);
    this.entries.set(column, entry);
  }

  signOut(isOut: (token: string, isVouched: boolean) => boolean): void {
    for (const { own } of this.parts)
      for (const [token, isVouched] of own.browsers) if (isOut(token, isVouched)) own.browsers.delete(token);
  }

  setPin(token: string, pin: string): void {
    Object.assign(this.keys, { pin, forgiven: 0 });
    this.signOut((other, isVouched) => other !== token && !isVouched);
  }

  replaceLink(): void {
    const { isVerified } = this.keys;
    for (const part of this.parts) Object.assign(part, { own: new Keys(), link: undefined });
    this.own.isVerified = isVerified;
  }

  /** Takes out all that whoever typed her name has made. What the instructor has entered stays. */
  detach(): Student {
    const { name, since, own, work, chosen, hasJoined } = this;
    Object.assign(this, { own: new Keys(), work: new Map(), chosen: new Map(), hasJoined: false });
    return Object.assign(new Student(name, since), { own, work, chosen, hasJoined });
  }
}

export type Typed = Readonly<{ name: string; namesake?: boolean; pin?: string; newPin?: string }>;

export class Model {
  /** Those who have a row in the gradebook. */
  students: Student[] = [];
  readonly columns: Column[] = [];
  joining: 'anybody' | 'roster' | 'nobody' | 'no-pin' = 'anybody';
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  get hasRoster(): boolean {
    return this.students.some(({ isListed }) => isListed);
  }

  studentAt(token: string): Student | undefined {
    return this.students.find(({ browsers }) => browsers.includes(token));
  }

  /** A merged student's name leads to the record that stayed, unless the roster has that name for somebody else. */
  called(name: string): Student[] {
    const all = this.students.filter(({ parts }) =>
      parts.some((part) => part.name === name && (part.hasJoined || part.isListed)),
    );
    const isTheRosters = all.some((one) => one.isListed && one.name === name);
    const fits = all.filter((one) => !isTheRosters || !one.isListed || one.name === name);
    return fits.sort((a, b) => Number(b.isListed) - Number(a.isListed) || Number(a.isNumbered) - Number(b.isNumbered));
  }

  #add(name: string, isNumbered = false): Student {
    const student = Object.assign(new Student(name, this.#now()), { isNumbered });
    this.students.push(student);
    return student;
  }

  /** Returns the student as whom the browser is now signed in, or the refusal. */
  type(token: string, { name, namesake, pin, newPin }: Typed): Student | string {
    const called = this.called(name);
    const withPin = called.filter(({ keys }) => keys.pin !== undefined);
    if (pin !== undefined && withPin.length > 0) return this.#tryPin(token, withPin, pin);
    const unused = called.find(({ parts }) => !parts.some(({ hasJoined }) => hasJoined));
    const isTaken = called.length > 0 && unused === undefined;
    if (!namesake && withPin.length > 0) return 'enter-pin';
    if (!namesake && isTaken && this.joining !== 'no-pin') return 'no-pin';
    if (this.joining === 'nobody') return 'names-closed';
    if (this.joining === 'roster' && !called.some(({ isListed }) => isListed)) return 'not-on-roster';
    if (this.joining !== 'no-pin' && newPin === undefined) return 'choose-pin';
    const student = unused ?? this.#add(name, isTaken);
    student.hasJoined = true;
    student.keys.pin = newPin;
    student.keys.browsers.set(token, false);
    return student;
  }

  /** Namesakes are tried in turn, and it is a wrong PIN for each whom it doesn't fit. */
  #tryPin(token: string, students: readonly Student[], pin: string): Student | string {
    const now = this.#now();
    const open = students.filter(({ keys }) => keys.forgiven - now <= (WRONG_PINS - 1) * HOUR);
    const student = open.find(({ keys }) => keys.pin === pin);
    for (const { keys } of open.slice(0, student && open.indexOf(student)))
      keys.forgiven = Math.max(keys.forgiven, now) + HOUR;
    student?.keys.browsers.set(token, false);
    return student ?? (open.length < students.length ? 'too-many-pins' : 'wrong-pin');
  }

  /** Whether she has to say if the work under her name is hers. */
  isAsked(student: Student): boolean {
    return !student.keys.isVerified && student.parts.some(({ work }) => work.size > 0);
  }

  /** She comes by the link or account of `part`. */
  verify(token: string, student: Student, part: Student, isMine: boolean): void {
    student.signOut((other) => other === token);
    if (this.isAsked(student) && !isMine) {
      const since = Math.min(...student.parts.map((one) => one.since));
      const [other, ...merged] = student.parts.map((one) => one.detach()).filter(({ hasJoined }) => hasJoined);
      this.students.push(Object.assign(other, { merged, since, isNumbered: true, isDisowned: true }));
    }
    if (!student.keys.isVerified) {
      for (const one of student.parts) one.own = new Keys();
      part.own.isVerified = true;
    }
    student.hasJoined ||= !student.parts.some(({ hasJoined }) => hasJoined);
    part.own.browsers.set(token, true);
  }

  /** The first roster counts from the start, and whoever was kept apart from a namesake may still be somebody on it. */
  upload(names: readonly string[], only: boolean): void {
    const since = this.hasRoster ? this.#now() : 0;
    if (!this.hasRoster) for (const one of this.students.flatMap(({ parts }) => parts)) one.isKeptApart = false;
    for (const name of names) {
      const own = this.students.filter((one) => one.name === name);
      const student = own.find(({ isListed }) => isListed) ?? own.find((one) => !one.isNumbered && !one.wasUnmerged);
      Object.assign(student ?? this.#add(name), { isListed: true, since: Math.min(since, student?.since ?? since) });
    }
    if (only ? this.joining !== 'nobody' : this.joining === 'roster') this.joining = only ? 'roster' : 'anybody';
  }

  /** `chosen` has the try that counts wherever both have one. */
  merge(from: Student, into: Student, chosen: ReadonlyMap<Column, Work> = new Map()): void {
    for (const [column, work] of chosen) into.chosen.set(column, work);
    if (into.keys.pin !== undefined || into.keys.isVerified) {
      from.signOut(() => true);
      for (const part of from.parts) part.link = undefined;
    }
    into.merged.push(from);
    this.students = this.students.filter((one) => one !== from);
  }

  unmerge(from: Student, into: Student): void {
    into.merged = into.merged.filter((one) => one !== from);
    for (const { replaced } of from.parts) replaced.clear();
    from.wasUnmerged = true;
    this.students.push(from);
  }

  /** The students who may be somebody else. */
  get list(): Student[] {
    const isUnclear = (one: Student): boolean =>
      this.hasRoster ? !one.isListed && this.columns.some((column) => one.hasMarkedWork(column)) : one.isNumbered;
    return this.students.filter((one) => isUnclear(one) && !one.isKeptApart);
  }

  /** Which of the two buttons takes a student of the list, given whom her name fits. */
  takenBy(student: Student, fits: readonly Student[]): 'merge-all' | 'keep-all-apart' | null {
    const mustChoose = (other: Student, column: Column): boolean => {
      const entries = [student.entryIn(column), other.entryIn(column)];
      const clash = (field: string) => new Set(entries.flatMap((one) => one[field] ?? [])).size === 2;
      return Boolean(student.tryIn(column) && other.tryIn(column)) || clash('mark') || clash('extension');
    };
    if (fits.some((other) => this.columns.some((column) => mustChoose(other, column)))) return null;
    return fits.length === 1 && !student.isDisowned ? 'merge-all' : 'keep-all-apart';
  }

  isHeld(column: Column): boolean {
    return this.list.some((one) => one.hasMarkedWork(column));
  }

  /** Students see no mark while anybody can still answer. */
  isSealed(column: Column): boolean {
    return column.kind === 'sealed' && this.students.some((one) => this.#now() < one.entryIn(column).until);
  }

  /** Unless they count, the marks are those so far. */
  marksOf(student: Student, column: Column): { understanding: number; participation: number; counts: boolean } {
    const { mark, until } = student.entryIn(column);
    if (mark !== undefined) return { understanding: mark, participation: mark, counts: true };
    const { kind, size } = column;
    const work = student.workIn(column);
    const isDue = this.#now() >= until;
    if (work.length === 0) {
      const counts = kind !== 'upload' && isDue && student.parts.some(({ since }) => since <= until);
      return { understanding: 0, participation: 0, counts };
    }
    const understanding = student.understandingIn(column);
    if (kind === 'meeting') {
      const taken = new Set(work.flatMap(({ activities, isTry }) => [...activities, ...(isTry ? ['ticket'] : [])]));
      return { understanding, participation: percent(taken.size, ACTIVITIES), counts: isDue };
    }
    const isFinished = student.progressIn(column) === size;
    const hasFinishedAny = isFinished || work.some(({ answers }) => answers.length === size);
    const participation = hasFinishedAny ? 100 : 50 * Number(student.hasMarkedWork(column));
    return { understanding, participation, counts: isDue || (isFinished && kind !== 'sealed') };
  }
}
