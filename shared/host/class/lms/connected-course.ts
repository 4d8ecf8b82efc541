/** The course that a running class is connected to, and its teachers who wait. Neither is in the log, so no copy of the class has them. */
import type { Course, CourseEntrance, WaitingTeacher } from '#shared/class/lms/course.ts';
import type { Register } from '#shared/class/people/records/records.ts';
import { MAX_COLLEAGUES } from '#shared/class/people/team.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { oneAtATime } from '../../base/one-at-a-time.ts';
import type { Store } from '../../base/store.ts';
import { classOfCourseStream, courseStream, scoresStream } from '../../base/stream-names.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { PeopleLog } from '../people/types.ts';
import { forgetScores } from './stored-scores.ts';
import { joiningRuleOf } from '#shared/class/people/sign-in/joining.ts';
import { isSameJson } from '#shared/wire/json-patch.ts';

type Rows = ReadonlyMap<string, string>;

const COURSE = 'course';
const TEACHER = 'teacher ';

const courseIn = (rows: Rows): Course | null => JSON.parse(rows.get(COURSE) ?? 'null') as Course | null;

export const readCourse = async (store: Store, code: string): Promise<Course | null> =>
  courseIn(await store.names(courseStream(code)));

/** The course's latest class counts only while that class says so too. `length` is that of the course's stream. */
export async function classOfCourse(store: Store, key: string): Promise<{ code: string | null; length: number }> {
  const lines = (await store.read(classOfCourseStream(key))).flatMap((chunk) => chunk.lines);
  const code = JSON.parse(lines.at(-1) ?? 'null') as string | null;
  const isConnected = code !== null && (await readCourse(store, code))?.key === key;
  return { code: isConnected ? code : null, length: lines.length };
}

export async function removeCourse(store: Store, code: string): Promise<void> {
  const course = await readCourse(store, code);
  const isOwn = course !== null && (await classOfCourse(store, course.key)).code === code;
  await store.remove(courseStream(code));
  await store.remove(scoresStream(code));
  if (isOwn) await store.remove(classOfCourseStream(course.key));
}

export class ConnectedCourse {
  readonly #log: PeopleLog;
  readonly #presence: ClassPresence;
  readonly #store: Store;
  readonly #inTurn = oneAtATime();
  #rows: Rows;

  constructor(log: PeopleLog, presence: ClassPresence, store: Store, rows: Rows) {
    this.#log = log;
    this.#presence = presence;
    this.#store = store;
    this.#rows = rows;
  }

  get current(): Course | null {
    return courseIn(this.#rows);
  }

  get isConnected(): boolean {
    return this.#rows.has(COURSE);
  }

  get entrance(): CourseEntrance | undefined {
    const { title, lms, address } = this.current ?? {};
    return title === undefined ? undefined : { title, ...(lms && { lms }), ...(address && { address }) };
  }

  get teachers(): readonly WaitingTeacher[] {
    return [...this.#rows].flatMap(([row, text]) =>
      row.startsWith(TEACHER) ? [JSON.parse(text) as WaitingTeacher] : [],
    );
  }

  get view(): DashboardView['course'] {
    const { entrance } = this;
    return entrance && { ...entrance, teachers: this.teachers.length };
  }

  /** From now on, nobody may join under a new name. Connecting the same course again only stores its current title and addresses. */
  connect(course: Course): Promise<Refused | null> {
    const { code } = this.#log;
    return this.#inTurn(async () => {
      const { current } = this;
      if (this.#log.decided.rehearsal !== null) return refused('rehearsal-not-connected');
      if (current !== null && current.key !== course.key) return refused('class-connected', { title: current.title });
      const holder = await classOfCourse(this.#store, course.key);
      if ((holder.code ?? code) !== code) return refused('course-taken');
      const refusal = await this.#set(COURSE, { ...course, address: course.address ?? current?.address });
      if (refusal !== null || holder.code === code) return refusal;
      const claim = { stream: classOfCourseStream(course.key), after: holder.length, lines: [JSON.stringify(code)] };
      const [result] = await this.#store.commit([{ ...claim, commands: [] }]);
      if (result === 'kept') return this.#log.record({ type: 'joining-set', joining: 'nobody' });
      return (await this.#set(COURSE, null)) ?? refused('course-taken');
    });
  }

  /** Stores what a launch says about the way to the course. Only one by the teaching team changes anything else. */
  noteLaunch({ lms, address }: Course): Promise<Refused | null> {
    return this.setEntrance({ ...(lms && { lms }), ...(address && { address }) });
  }

  setEntrance(entrance: Pick<CourseEntrance, 'lms' | 'address'>): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const { current } = this;
      return current === null ? refused('no-course') : this.#set(COURSE, { ...current, ...entrance });
    });
  }

  /** Who may join stays as it is. */
  disconnect(): Promise<Refused | null> {
    return this.#inTurn(async () => {
      const joining = joiningRuleOf(this.#log.decided, this.isConnected);
      const refusal = await this.#log.record({ type: 'joining-set', joining });
      return refusal ?? this.#write(new Map(), () => removeCourse(this.#store, this.#log.code));
    });
  }

  addTeacher(teacher: WaitingTeacher): Promise<Refused | null> {
    return this.#inTurn(async () => {
      if (this.current === null) return refused('no-course');
      if (this.teachers.length >= MAX_COLLEAGUES) return refused('team-full', { most: MAX_COLLEAGUES });
      return this.#set(TEACHER + teacher.person, teacher);
    });
  }

  removeTeacher(person: string): Promise<Refused | null> {
    return this.#inTurn(() => this.#set(TEACHER + person, null));
  }

  /** Deletes the scores of the accounts that no record has any more. */
  async forgetGone(before: Register, after: Register): Promise<void> {
    if (before.stored === after.stored || !this.isConnected) return;
    const accountsIn = ({ stored }: Register) => [...stored.values()].flatMap(({ entry }) => entry?.lmsId ?? []);
    const kept = new Set(accountsIn(after));
    for (const lmsId of accountsIn(before))
      if (!kept.has(lmsId)) await forgetScores(this.#store, this.#log.code, lmsId);
  }

  async #set(row: string, value: Course | WaitingTeacher | null): Promise<Refused | null> {
    const text = value === null ? undefined : JSON.stringify(value);
    if (isSameJson(JSON.parse(text ?? 'null'), JSON.parse(this.#rows.get(row) ?? 'null'))) return null;
    const rows = new Map(this.#rows);
    if (text === undefined) rows.delete(row);
    else rows.set(row, text);
    return this.#write(rows, () => this.#store.setNames(courseStream(this.#log.code), rows));
  }

  /** It writes to the log first, which reveals if another server has taken the class over, and outdates that server's copy. */
  async #write(rows: Rows, store: () => Promise<void>): Promise<Refused | null> {
    const refusal = await this.#log.record({ type: 'visited' });
    if (refusal !== null) return refusal;
    await store();
    this.#rows = rows;
    this.#presence.changed();
    return null;
  }
}
