/** Whatever happens to a class, no mark is lost, doubled or given to someone else, and every export agrees with the gradebook. */
import Papa from 'papaparse';
import { expect, test, vi } from 'vitest';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { columnTitle, gradeItemTitle } from '#shared/class/marks/column-titles.ts';
import { readMarks } from '#client/class/marks/uploads/marks-sheet.ts';
import { matchMarks } from '#client/class/marks/uploads/match-marks.ts';
import { newToken } from '#server/system/random-ids.ts';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { averageOf, cellOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { LiveInstructor } from '../../../../support/live-class.ts';
import { isLong, seedsFrom } from '../../../../support/seeds.ts';
import { accepted, DAY, entry, STEPS, TermClass, type Said } from '../../../../support/term-class.ts';
import { questionSetSum } from '#shared/class/evidence/work-marks.ts';

const NAMES = ['王伟', '王伟', "Sean O'Dell", 'Sean O’Dell', 'Ann Wu', '=Bo Lee', 'Points Possible'];
const SECTIONS = ['A', 'B'];

interface Student {
  readonly id: string;
  readonly name: string;
  token: string | null;
}

/** Honest students in two sections, an assistant, and a careless instructor who undoes every wrong merge. */
class Model {
  readonly students: Student[] = NAMES.map((name, i) => ({ id: `70${i}`, name, token: null }));
  /** Whose pseudonym each one really is. */
  readonly owners = new Map<string, Student>();
  /** The understanding marks by column and pseudonym, as they were when earned. */
  readonly earned = new Map<string, Map<string, number>>();
  /** The overrides that were given, by student and column. */
  readonly overrides = new Map<Student, Map<string, number>>();
  /** The uploaded marks, by column and student. */
  readonly labs = new Map<string, Map<Student, number>>();
  /** Whose records they went to. Such a record outlasts its line on the roster, even without a pseudonym. */
  readonly holders = new Map<string, Student>();
  readonly assistant = newToken();
  /** The sections that have had this week's meeting. The last is having it now. */
  met: string[] = [];
  meeting = 1;
  homework = 1;
  nicknames = 0;
  edits = 0;

  constructor(
    readonly term: TermClass,
    readonly dice: Dice,
  ) {}

  readonly actions = {
    ticket: async (student: Student) => {
      const { term } = this;
      if (!(await this.#isSignedIn(student))) student.token = await this.#join(student);
      accepted(await term.phone.request('enterClass', { code: term.code, token: student.token, sitIn: true }));
      const who = (await term.enter(student.token)).student;
      this.#claim(who, student);
      await term.ticket(student.token, this.#answers(5));
      // A merged student continues the ticket that counts.
      const row = (await term.book()).rows.find(({ aliases }) => aliases.some((alias) => alias.who === who));
      for (const alias of row.aliases)
        await this.#note(`meeting_${this.meeting}`, { meeting: this.meeting }, alias.who);
    },
    homework: async (student: Student) => {
      const { term } = this;
      const assignment = this.dice.pick([1, this.homework]);
      const results = async () => accepted(await term.instructor.request('results', { assignment })).worksheets ?? [];
      const before = await results();
      await term.homework(assignment, { as: await this.#join(student) }, this.#answers(3));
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
      if (await this.#isSignedIn(student)) await this.term.study(student.token, { type: 'leave' });
      student.token = null;
    },
    rename: async (student: Student) => {
      if (!(await this.#isSignedIn(student))) return;
      const who = (await this.term.enter(student.token)).student;
      accepted(await this.term.instructor.request('nameStudent', { student: who, name: this.#nickname() }));
    },
    merge: async (student: Student) => {
      const rows = await this.#rowsOf(student);
      // A record that has left the roster keeps the student's id, so the instructor merges into that one.
      const [into, from] = rows.toSorted((a, b) => Number(/^r\d/.test(b.record)) - Number(/^r\d/.test(a.record)));
      if (from && into) await this.#merge(from.record, into.record);
    },
    wrongMerge: async () => {
      const { term } = this;
      const before = await term.book();
      const others = before.rows.filter(({ key }) => key === undefined);
      if (others.length === 0) return;
      const from = this.dice.pick(others).record;
      const { record: into } = this.dice.pick(before.rows);
      if (into === from) return;
      await this.#merge(from, into);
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
      const listed = entries.map((one) => ({ ...one, section: this.dice.pick(SECTIONS) }));
      await this.term.upload(listed, this.dice.pick(['add', 'replace'] as const));
    },
    override: async (student: Student) => {
      const rows = await this.#rowsOf(student);
      const [row] = rows;
      if (rows.length !== 1 || !row?.aliases.length) return;
      const column = `homework_${this.homework}`;
      const understanding = this.dice.pick([12, 55.5, 99]);
      await this.term.records({ type: 'adjust', record: row.record, columns: [column], adjustment: { understanding } });
      this.overrides.set(student, new Map(this.overrides.get(student)).set(column, understanding));
    },
    move: async (student: Student) => {
      const records = (await this.#rowsOf(student)).map(({ record }) => record);
      if (records.length > 0)
        await this.term.teach({ type: 'move-to-section', records, section: this.dice.pick(SECTIONS) });
    },
    lab: async () => {
      const { term, dice } = this;
      const { rows } = await term.book();
      // Those who aren't in the class are the sheet's strangers.
      const graded = dice
        .shuffled(this.students)
        .slice(2)
        .map((student) => ({ student, own: rows.filter((row) => this.#isOf(student, row)), points: dice.below(20) }))
        .filter(({ own }) => own.length < 2);
      const lines = graded.map(({ student, points }) => `${student.id};${points},5`);
      const picked = new Map(graded.flatMap(({ own: [row] }, i) => (row && !row.key ? [[i + 2, row.record]] : [])));
      const sheet = readMarks(['Student ID;Mark /20', ...lines, lines[0]].join('\n'));
      const marks = matchMarks(sheet.lines, rows, picked).flatMap(({ problem, student, mark }) =>
        problem ? [] : [{ record: student.record, mark: mark.percent }],
      );
      const known = dice.pick([null, ...this.labs.keys()]);
      const column = await term.uploads(
        known ? { type: 'update', column: known, marks } : { type: 'add', title: this.#nickname(), marks },
      );
      this.labs.set(column, new Map(this.labs.get(column)));
      for (const {
        student,
        own: [row],
        points,
      } of graded.filter(({ own }) => own.length === 1)) {
        this.labs.get(column).set(student, 5 * points + 2.5);
        this.holders.set(row.record, student);
      }
    },
    /** Both upload or override the same cell at once. The one who loses a conflict is told so. */
    twoEditors: async (student: Student) => {
      const { term, dice } = this;
      const [row, ...others] = await this.#rowsOf(student);
      if (row === undefined || others.length > 0 || this.labs.size === 0) return;
      const { record } = row;
      const column = dice.pick([...this.labs.keys()]);
      const assistant = Object.assign(new LiveInstructor(term.origin, 'assistant'), { code: term.code });
      accepted(await assistant.enterClass(this.assistant));
      // A student who is neither listed nor in a section belongs to the assistants of the sittings that they attended.
      const isWalkIn = row.section === undefined && row.key === undefined;
      const visible = accepted(await assistant.request('gradebook', {})).gradebook.rows;
      const isTheirs = isWalkIn ? visible.some((one) => one.record === record) : row.section === 'A';
      const upload = async (editor, mark) => {
        const marks = [{ record, mark, seen: this.labs.get(column).get(student) ?? null }];
        const { ok, code } = await editor.request('uploads', { command: { type: 'update', column, marks } });
        if (ok) this.labs.get(column).set(student, mark);
        return code;
      };
      const override = async (editor, understanding) => {
        const cells = [{ column, seen: row.adjusted?.[column]?.adjustment ?? {}, changes: { understanding } }];
        const { ok, code } = await editor.request('records', { command: { type: 'edit', record, cells } });
        if (ok) this.overrides.set(student, new Map(this.overrides.get(student)).set(column, understanding));
        return code;
      };
      const first = dice.pick([upload, override]);
      const second = dice.pick([upload, override]);
      const codes = await Promise.all([
        first(term.instructor, (this.edits += 1)),
        second(assistant, (this.edits += 1)),
      ]);
      assistant.close();
      const conflict = first === second ? ['changed-meanwhile'] : [];
      expect(codes.filter(Boolean)).toEqual(isTheirs ? conflict : ['other-section']);
      this.holders.set(record, student);
    },
    /** They say at their first verification that their work isn't theirs, and the instructor merges it back. */
    wrongDisowning: async (student: Student) => {
      const [row] = await this.#rowsOf(student);
      if (!row?.aliases.length) return;
      await this.#claimBrowser(await this.term.signIn(row.record, false), student);
      const { record } = (await this.term.records()).find(({ aliases }) =>
        aliases.some(({ who }) => who === row.aliases[0].who),
      );
      if (record !== row.record) await this.#merge(record, row.record);
    },
    delete: async (student: Student) => {
      for (const { record } of await this.#rowsOf(student)) await this.term.records({ type: 'delete', record });
      for (const [who, owner] of this.owners) if (owner === student) this.owners.delete(who);
      this.overrides.delete(student);
      for (const marks of this.labs.values()) marks.delete(student);
      student.token = null;
    },
    nextSitting: async () => {
      if (this.met.length === SECTIONS.length) {
        await this.term.assign(this.term.now + DAY);
        this.meeting += 1;
        this.homework += 1;
        this.met = [];
      }
      this.met.push(this.dice.pick(SECTIONS.filter((section) => !this.met.includes(section))));
      this.term.now += SHORTEST_ACTIVITY_MS;
      await this.term.hold(this.meeting, this.met.at(-1));
      await this.term.teach({ type: 'set-steps', steps: STEPS });
      await this.term.step('ticket');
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
        ...(this.holders.has(row.record) ? [this.holders.get(row.record).id] : []),
        ...(row.id === null ? [] : [row.id]),
      ]);
      expect(ids.size, `${row.name} is one student`).toBe(1);
      for (const [i, { id }] of book.columns.entries()) {
        if (this.labs.has(id)) continue;
        if (id === `meeting_${this.meeting}` && row.section !== undefined && !this.met.includes(row.section))
          expect(cellOf(book, row, i, 'participation').state, 'before their section has met').not.toBe('missing');
        const own = row.aliases.flatMap(({ who }) => this.earned.get(id)?.get(who) ?? []);
        const computed = (row.adjusted?.[id] ? row.adjusted[id].computed : row.marks[i])?.understanding;
        // A student who was present for a ticket has a 0 without having answered anything.
        expect(own.length > 0 ? own : [undefined, 0], `${row.name} in ${id}`).toContain(computed);
      }
    }
    for (const [column, given] of this.labs) {
      const i = book.columns.findIndex(({ id }) => id === column);
      const found = book.rows
        .map((row) => [
          this.students.find((one) => this.#isOf(one, row))?.id,
          cellOf(book, row, i, 'understanding').computed,
        ])
        .filter(([, mark]) => mark !== null);
      expect(found.sort(), `each mark of ${column} is in one row`).toEqual(
        [...given].map(([{ id }, mark]) => [id, mark]).sort(),
      );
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

  #isOf(student: Student, { id, record, aliases }: GradebookRow): boolean {
    return (
      this.holders.get(record) === student ||
      id === student.id ||
      aliases.some(({ who }) => this.owners.get(who) === student)
    );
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
    const { understanding = NaN, graded } = marks[who] ?? {};
    // An unfinished ticket gets its mark only once the ticket counts for everybody, which it may never do.
    const later = graded?.size === 0 ? [questionSetSum({ ...graded, size: 5 }, { scheme: 2 }).mark] : [];
    this.earned.set(column, new Map(this.earned.get(column)).set(who, [understanding, ...later]));
  }

  #answers(most: number): boolean[] {
    return Array.from({ length: this.dice.pick([1, most, most]) }, () => this.dice.pick([true, true, false]));
  }

  #nickname(): string {
    return `Nick ${String.fromCodePoint(0x4e00 + (this.nicknames += 1))}`;
  }

  /** Students use their real name only where it identifies them: a name that two share needs both on the roster. Null: by link. */
  async #introduction(student: Student): Promise<Said | null> {
    const rows = await this.#rowsOf(student);
    const listed = (await this.term.desk()).roster.map(({ id }) => id);
    const place = this.students.indexOf(student);
    const isClear = place > 3 || [place, place ^ 1].every((i) => listed.includes(`70${i}`));
    return this.dice.pick<Said | null>([
      { name: this.#nickname() },
      ...(isClear ? [{ name: student.name, identifier: student.id }] : []),
      ...(listed.includes(student.id) ? [{ name: student.id }] : []),
      ...(rows[0] ? [null] : []),
    ]);
  }

  /** Signs a new browser in. A verified student has no PIN, and so needs their link. */
  async #join(student: Student): Promise<string> {
    const { term } = this;
    const said = await this.#introduction(student);
    term.reconnectPhone();
    const reply = said && (await term.browserOf(said));
    if (reply !== null && reply.code !== 'no-pin') return this.#claimBrowser(accepted(reply).token, student);
    const [{ record }] = await this.#rowsOf(student);
    return this.#claimBrowser(await term.signIn(record), student);
  }

  async #claimBrowser(token: string, student: Student): Promise<string> {
    const { code, phone } = this.term;
    this.#claim(accepted(await phone.request('enterClass', { code, token, attended: 0 })).class.student, student);
    return token;
  }

  /** Merges and verifications sign browsers out. */
  async #isSignedIn({ token }: Student): Promise<boolean> {
    const { code, phone } = this.term;
    return token !== null && (await phone.request('enterClass', { code, token, attended: 0 })).ok;
  }

  async #merge(from: string, into: string): Promise<void> {
    const { tries } = accepted(await this.term.instructor.request('mergeTries', { from, into }));
    const counts = Object.entries(tries).map(([column, { entries }]) => ({ column, who: this.dice.pick(entries).who }));
    await this.term.records({ type: 'merge', from, into, counts });
  }
}

function expectExportsToAgree(book: Gradebook): void {
  const columns = book.columns.map(({ id }) => id);
  const titles = [
    gradeItemTitle('K7Q4MX', 'average', null),
    ...book.columns.map((one) => columnTitle('K7Q4MX', one, null)),
  ];
  const gradeAt = (row: GradebookRow, i: number, unassigned: string) => {
    const { state, grade } = cellOf(book, row, i, book.gradeBy);
    return state === 'unassigned' ? unassigned : (grade ?? '');
  };
  const linesOf = (rows: readonly GradebookRow[], unassigned = '') =>
    rows.map((row) =>
      [row.id, averageOf(book, row, book.gradeBy), ...columns.map((_, i) => gradeAt(row, i, unassigned))].join(),
    );
  const file = (format: 'spreadsheet' | 'moodle' | 'canvas', fields: (mapBy?: string) => readonly string[]) => {
    const { text, mapBy } = gradeFile(book, { format, code: 'K7Q4MX', columns, withAverage: true });
    const { data } = Papa.parse<Record<string, string>>(text, { header: true, delimiter: ',', skipEmptyLines: true });
    return data
      .map((line) =>
        fields(mapBy)
          .map((field) => line[field]?.replace('@x.edu', ''))
          .join(),
      )
      .sort();
  };
  const listed = book.rows.filter(({ key }) => key !== undefined);
  const maximum = ['', ...titles.map(() => 100)].join();
  expect(file('spreadsheet', () => ['id', 'grade', ...columns])).toEqual(linesOf(book.rows).sort());
  expect(file('canvas', () => ['SIS User ID', ...titles])).toEqual([maximum, ...linesOf(listed, 'EX')].sort());
  // Moodle's file has one kind of identifier, and an address that only one student happens to have is as good as an id.
  const office = book.rows.find(({ email }) => email === 'office@x.edu')?.id ?? '';
  const moodle = file('moodle', (mapBy = '') => [mapBy, ...titles]).map((line) => line.replace('office', office));
  expect(moodle.sort()).toEqual(linesOf(listed).sort());
}

const COMMON = [
  'ticket',
  'homework',
  'merge',
  'upload',
  'ticket',
  'homework',
  'lab',
  'twoEditors',
  'nextSitting',
] as const;

const SEEDS = isLong ? seedsFrom(1, 40) : [1];

test.each(SEEDS)('a random term keeps every mark with its student: seed %i', async (seed) => {
  vi.stubGlobal('navigator', { language: 'en' });
  const term = await TermClass.open();
  const dice = new Dice(`records ${seed}`);
  const model = new Model(term, dice);
  const kinds = [...COMMON, ...(Object.keys(model.actions) as (keyof Model['actions'])[])];
  const story: string[] = [];
  try {
    for (const section of SECTIONS) await term.teach({ type: 'add-section', section });
    const invite = { type: 'invite', token: model.assistant, name: 'Tam', role: 'marker', sections: ['A'] };
    accepted(await term.instructor.request('team', { command: invite }));
    await model.actions.nextSitting();
    await term.assign();
    for (let i = 0; i < 100; i += 1) {
      const kind = dice.pick(kinds);
      const student = dice.pick(model.students);
      story.push(`${kind} ${student.id}`);
      await model.actions[kind](student);
      term.reconnectPhone();
      expectExportsToAgree(await model.check());
    }
    expect(model.earned.size).toBeGreaterThan(1);
    expect(model.holders.size).toBeGreaterThan(0);
  } catch (error) {
    throw new Error(`After ${story.join(', ')}`, { cause: error });
  } finally {
    await term.close();
  }
});
