/** Whatever happens to a class, no mark is lost, doubled or given to someone else, and every export agrees with the gradebook. */
import Papa from 'papaparse';
import { expect, test, vi } from 'vitest';
import { gradeFile, itemTitle } from '../../../client/dashboard/gradebook/grade-files.ts';
import { newToken } from '../../../server/system/random-ids.ts';
import { averageOf, cellOf, type Gradebook, type GradebookRow } from '../../../shared/class/marks/gradebook.ts';
import { Dice } from '../../../shared/game/dice.ts';
import { isLong, seedsFrom } from '../../support/seeds.ts';
import { accepted, DAY, entry, TermClass, type Said } from '../../support/term-class.ts';

const NAMES = ['王伟', '王伟', "Sean O'Dell", 'Sean O’Dell', 'Ann Wu', '=Bo Lee', 'Points Possible'];

interface Student {
  readonly id: string;
  readonly name: string;
  token: string | null;
}

/** Honest students and a careless instructor, who undoes every wrong merge. */
class Model {
  readonly students: Student[] = NAMES.map((name, i) => ({ id: `70${i}`, name, token: null }));
  /** Whose pseudonym each one really is. */
  readonly owners = new Map<string, Student>();
  /** The understanding marks by column and pseudonym, as they were when earned. */
  readonly earned = new Map<string, Map<string, number>>();
  /** The overrides that were given, by student and column. */
  readonly overrides = new Map<Student, Map<string, number>>();
  meeting = 1;
  homework = 1;
  nicknames = 0;

  constructor(
    readonly term: TermClass,
    readonly dice: Dice,
  ) {}

  readonly actions = {
    ticket: async (student: Student) => {
      const { term } = this;
      student.token ??= await this.#join(student);
      if (student.token === null) return;
      const who = (await term.enter(student.token)).student;
      this.#claim(who, student);
      await term.ticket(student.token, this.#answers(5));
      await this.#note(`meeting_${this.meeting}`, { meeting: this.meeting }, who);
    },
    homework: async (student: Student) => {
      const { term } = this;
      const assignment = this.dice.pick([1, this.homework]);
      const results = async () => accepted(await term.instructor.request('results', { assignment })).worksheets ?? [];
      const before = await results();
      await term.homework(assignment, await this.#introduction(student), this.#answers(3));
      for (const sheet of await results()) {
        if (before.some(({ person, done }) => person === sheet.person && done === sheet.done)) continue;
        this.#claim(sheet.person, student);
        await this.#note(`homework_${assignment}`, { assignment }, sheet.person);
      }
    },
    newPhone: (student: Student) => {
      student.token = null;
    },
    leave: async (student: Student) => {
      if (student.token !== null) await this.term.study(student.token, { type: 'leave' });
      student.token = null;
    },
    rename: async (student: Student) => {
      if (student.token === null) return;
      const who = (await this.term.enter(student.token)).student;
      accepted(await this.term.instructor.request('nameStudent', { student: who, name: this.#nickname() }));
    },
    merge: async (student: Student) => {
      const rows = await this.#rowsOf(student);
      // A record that has left the roster keeps the student's id, so the instructor merges into that one.
      const [into, from] = rows.toSorted((a, b) => Number(/^r\d/.test(b.record)) - Number(/^r\d/.test(a.record)));
      if (from && into) await this.term.records({ type: 'merge', from: from.record, into: into.record });
    },
    wrongMerge: async () => {
      const { term } = this;
      const before = await term.book();
      const others = before.rows.filter(({ key }) => key === undefined);
      if (others.length === 0) return;
      const from = this.dice.pick(others).record;
      await term.records({ type: 'merge', from, into: this.dice.pick(before.rows).record });
      if (this.dice.pick([true, false, false])) await term.restart();
      await term.records({ type: 'unmerge', record: from });
      expect(await term.book()).toEqual(before);
    },
    upload: async () => {
      const chosen = this.dice.shuffled(this.students).slice(this.dice.pick([0, 0, 1, 3, 5]));
      // Some share an address, but never two namesakes: that would look like one student whose id was corrected.
      const entries = chosen.map(({ id, name }) =>
        entry(name, id, this.dice.pick([null, `${id}@x.edu`, Number(id) % 2 ? 'office@x.edu' : null])),
      );
      await this.term.upload(entries, this.dice.pick(['add', 'replace'] as const));
    },
    override: async (student: Student) => {
      const rows = await this.#rowsOf(student);
      const [row] = rows;
      if (rows.length !== 1 || !row?.aliases.length) return;
      const [column, understanding] = [`homework_${this.homework}`, this.dice.pick([12, 55.5, 99])];
      await this.term.records({ type: 'adjust', record: row.record, columns: [column], adjustment: { understanding } });
      this.overrides.set(student, new Map(this.overrides.get(student)).set(column, understanding));
    },
    delete: async (student: Student) => {
      for (const { record } of await this.#rowsOf(student)) await this.term.records({ type: 'delete', record });
      for (const [who, owner] of this.owners) if (owner === student) this.owners.delete(who);
      this.overrides.delete(student);
      student.token = null;
    },
    nextWeek: async () => {
      await this.term.nextMeeting();
      await this.term.step('ticket');
      await this.term.assign(this.term.now + DAY);
      this.meeting += 1;
      this.homework += 1;
    },
    restart: () => this.term.restart(),
  };

  async check(): Promise<Gradebook> {
    const book = await this.term.book();
    const pseudonyms = book.rows.flatMap(({ aliases }) => aliases.map(({ who }) => who));
    expect(pseudonyms.toSorted(), 'each pseudonym is in one row').toEqual([...this.owners.keys()].sort());
    for (const row of book.rows) {
      const ids = new Set([
        ...row.aliases.map(({ who }) => this.owners.get(who)?.id),
        ...(row.id === null ? [] : [row.id]),
      ]);
      expect(ids.size, `${row.name} is one student`).toBe(1);
      for (const [i, { id }] of book.columns.entries()) {
        const own = row.aliases.flatMap(({ who }) => this.earned.get(id)?.get(who) ?? []);
        const computed = (row.adjusted?.[id] ? row.adjusted[id].computed : row.marks[i])?.understanding;
        // A student who was present for a ticket has a 0 without having answered anything.
        expect(own.length > 0 ? own : [undefined, 0], `${row.name} in ${id}`).toContain(computed);
      }
    }
    for (const [student, given] of this.overrides) {
      for (const [column, mark] of given) {
        const i = book.columns.findIndex(({ id }) => id === column);
        const rows = book.rows.filter((row) => this.#isOf(student, row));
        expect(
          rows.map((row) => cellOf(book, row, i, 'understanding').grade),
          'an override',
        ).toContain(mark);
      }
    }
    return book;
  }

  #isOf(student: Student, { id, aliases }: GradebookRow): boolean {
    return id === student.id || aliases.some(({ who }) => this.owners.get(who) === student);
  }

  async #rowsOf(student: Student): Promise<GradebookRow[]> {
    return (await this.term.book()).rows.filter((row) => this.#isOf(student, row));
  }

  #claim(who: string, student: Student): void {
    expect(this.owners.get(who) ?? student, `${who} is still the same student`).toBe(student);
    this.owners.set(who, student);
  }

  async #note(column: string, scope: { meeting: number } | { assignment: number }, who: string): Promise<void> {
    const { marks } = accepted(await this.term.instructor.request('marks', { scope }));
    this.earned.set(column, new Map(this.earned.get(column)).set(who, marks[who]?.understanding ?? NaN));
  }

  #answers(most: number): boolean[] {
    return Array.from({ length: this.dice.pick([1, most, most]) }, () => this.dice.pick([true, true, false]));
  }

  #nickname(): string {
    return `Nick ${String.fromCodePoint(0x4e00 + (this.nicknames += 1))}`;
  }

  /** Students use their real name only where it identifies them: a name that two share needs both on the roster. */
  async #introduction(student: Student): Promise<Said> {
    const rows = await this.#rowsOf(student);
    const listed = (await this.term.desk()).roster.map(({ id }) => id);
    const place = this.students.indexOf(student);
    const isClear = place > 3 || [place, place ^ 1].every((i) => listed.includes(`70${i}`));
    return this.dice.pick<Said>([
      { name: this.#nickname() },
      ...(isClear ? [{ name: student.name, identifier: student.id }] : []),
      ...(listed.includes(student.id) ? [{ name: student.id }] : []),
      ...(rows[0] ? [{ as: await this.term.linkOf(rows[0].record) }] : []),
    ]);
  }

  /** Null if the name is taken, by the student's own lost phone. */
  async #join(student: Student): Promise<string | null> {
    const { code, phone } = this.term;
    const { as: link, name = '', ...said } = await this.#introduction(student);
    if (link !== undefined) return accepted(await phone.request('signIn', { code, link })).token;
    const answer = await phone.request('attend', { code, name, token: newToken(), ...said });
    return !answer.ok && answer.code === 'name-taken' ? null : accepted(answer).token;
  }
}

function expectExportsToAgree(book: Gradebook): void {
  const columns = book.columns.map(({ id }) => id);
  const titles = columns.map((id) => itemTitle('K7Q4MX', id, null));
  const grades = (row: GradebookRow) => columns.map((_, i) => cellOf(book, row, i, book.gradeBy).grade ?? '');
  const file = (format: 'spreadsheet' | 'moodle' | 'canvas', fields: (mapBy?: string) => readonly string[]) => {
    const { text, mapBy } = gradeFile(book, { format, code: 'K7Q4MX', columns });
    const { data } = Papa.parse<Record<string, string>>(text, { header: true, delimiter: ',', skipEmptyLines: true });
    return data
      .map((line) =>
        fields(mapBy)
          .map((field) => line[field]?.replace('@x.edu', ''))
          .join(),
      )
      .sort();
  };
  const all = book.rows.map((row) => [row.id, averageOf(book, row, book.gradeBy), ...grades(row)].join());
  const listed = book.rows.filter(({ key }) => key !== undefined).map((row) => [row.id, ...grades(row)].join());
  const maximum = ['', ...columns.map(() => 100)].join();
  expect(file('spreadsheet', () => ['id', 'grade', ...columns])).toEqual(all.sort());
  expect(file('canvas', () => ['SIS User ID', ...titles])).toEqual([maximum, ...listed].sort());
  // Moodle's file has one kind of identifier, and an address that only one student happens to have is as good as an id.
  const office = book.rows.find(({ email }) => email === 'office@x.edu')?.id ?? '';
  const moodle = file('moodle', (mapBy = '') => [mapBy, ...titles]).map((line) => line.replace('office', office));
  expect(moodle.sort()).toEqual(listed.sort());
}

const COMMON = ['ticket', 'homework', 'merge', 'upload', 'ticket', 'homework'] as const;

const SEEDS = isLong ? seedsFrom(1, 40) : [1];

test.each(SEEDS)('a random term keeps every mark with its student: seed %i', async (seed) => {
  vi.stubGlobal('navigator', { language: 'en' });
  const term = await TermClass.open();
  const dice = new Dice(`records ${seed}`);
  const model = new Model(term, dice);
  const kinds = [...COMMON, ...(Object.keys(model.actions) as (keyof Model['actions'])[])];
  const story: string[] = [];
  try {
    await term.step('ticket');
    await term.assign();
    for (let i = 0; i < 70; i += 1) {
      const [kind, student] = [dice.pick(kinds), dice.pick(model.students)];
      story.push(`${kind} ${student.id}`);
      await model.actions[kind](student);
      expectExportsToAgree(await model.check());
    }
    expect(model.earned.size).toBeGreaterThan(1);
  } catch (error) {
    throw new Error(`After ${story.join(', ')}`, { cause: error });
  } finally {
    await term.close();
  }
});
