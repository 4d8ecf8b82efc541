/** Asks for every view of where students stand, and compares each with the model. */
import Papa from 'papaparse';
import { expect } from 'vitest';
import { fetchDetailColumns } from '#client/class/marks/exports/column-details.ts';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { columnTraits } from '#shared/class/marks/gradebook.ts';
import { columnSpread } from '#shared/class/marks/spread.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { accepted } from '../../support/term-class.ts';
import { expectedAfter, type Expected, type History, type Learner } from './model.ts';
import type { Device, Term } from './term.ts';

type ByConcept = Record<string, Expected>;

const mapValues = (all: object, change) =>
  Object.fromEntries(Object.entries(all).map(([key, value]) => [key, change(value)]));

/** The fields that the model has too. */
const figuresOf = (standings: object = {}) =>
  mapValues(standings, ({ standing, right, missed, uncleared }) => ({ standing, right, missed, uncleared }));

const needsOf = (expected: ByConcept): string[] =>
  Object.keys(expected)
    .filter((concept) => expected[concept].standing === 'needs-work')
    .toSorted((a, b) => expected[b].uncleared - expected[a].uncleared || a.localeCompare(b));

/** The gradebook says which try counts. `whose-work/` checks that against a model of its own. */
function learnerOf({ aliases, conflicts = {} }): Learner {
  const passedOver = mapValues(conflicts, ({ entries }) => entries.flatMap(({ who, counts }) => (counts ? [] : who)));
  return { pseudonyms: aliases.map(({ who }) => who), passedOver };
}

/** The class as the model sees it after one step. */
export class Checks {
  readonly #term: Term;
  readonly #history: History;
  readonly #book;
  readonly #known = new Map<string, ByConcept>();

  constructor(term: Term, history: History, book) {
    this.#term = term;
    this.#history = history;
    this.#book = book;
  }

  static async of(term: Term): Promise<Checks> {
    const book = await term.server.book();
    return new Checks(term, await term.history(), book);
  }

  get #lastWeek(): number {
    const { sittings, homework } = this.#history;
    return Math.max(0, sittings.at(-1)?.meeting ?? 0, ...homework.map(({ week }) => week ?? 0));
  }

  #expected(row, week: number): ByConcept {
    return this.#known.getOrInsertComputed(`${row.record} ${week}`, () =>
      expectedAfter(this.#history, learnerOf(row), week),
    );
  }

  /** The gradebook's columns, apart from homework that nobody has begun. */
  get #columns() {
    return this.#book.columns
      .map((column) => ({ column, ...columnTraits(column) }))
      .map((one) => ({ ...one, week: one.scope.meeting ?? this.#history.homework[one.scope.assignment - 1].week }))
      .filter(({ week }) => week !== undefined);
  }

  async expectStandingsAndTrend(): Promise<void> {
    const { server, sections } = this.#term;
    const { standings } = await server.request('standings');
    for (const row of this.#book.rows)
      expect(figuresOf(standings[row.record]), row.name).toEqual(figuresOf(this.#expected(row, this.#lastWeek)));
    for (const section of new Set([null, ...sections])) {
      const rows = this.#book.rows.filter((row) => section === null || row.section === section);
      for (const { meeting, concepts } of (await server.request('trend', section ? { section } : {})).weeks) {
        const all = rows.flatMap((row) => Object.entries(this.#expected(row, meeting)));
        const counts = mapValues(
          Object.groupBy(all, ([concept]) => concept),
          (some) => {
            const count = (wanted: string) => some.filter(([, { standing }]) => standing === wanted).length;
            return Object.fromEntries(['understood', 'too-little', 'needs-work'].map((one) => [one, count(one)]));
          },
        );
        const shown = mapValues(concepts, ({ tried: _, ...rest }) => rest);
        expect(shown, `the trend in week ${meeting} for ${section ?? 'everyone'}`).toEqual(counts);
      }
    }
  }

  async expectColumns(): Promise<void> {
    const { server } = this.#term;
    for (const { column, scope, week } of this.#columns) {
      const { standings } = await server.request('standings', { scope });
      const { marks } = await server.request('marks', { scope });
      const lines = await this.#exported(column);
      expectMean(this.#book, column, lines);
      for (const [i, row] of this.#book.rows.entries()) {
        const expected = this.#expected(row, week);
        const where = `${row.name} in ${column.id}`;
        const work = await server.request('studentWork', { record: row.record, scope });
        const evidence = await server.request('evidence', { scope, who: row.record });
        expect(figuresOf(standings[row.record]), where).toEqual(figuresOf(expected));
        for (const other of [work, evidence]) expect(other.standings, where).toEqual(standings[row.record] ?? {});
        for (const { weakest } of [evidence.marks, ...row.aliases.flatMap(({ who }) => marks[who] ?? [])])
          expect(weakest, where).toEqual(needsOf(expected));
        const { outcomes = {} } = work.history.find(({ meeting }) => meeting === week) ?? {};
        for (const [concept, own] of Object.entries(expected))
          expect(outcomes[concept] ?? [], `${where}, ${concept}`).toEqual(own.outcomes);
        expectLine(lines[i], expected, where);
      }
    }
  }

  async #exported(column): Promise<Record<string, string>[]> {
    const { server } = this.#term;
    const request = (name: string, payload: object) => server.request(name, payload);
    const details = await fetchDetailColumns(PROTOCOLS, request, await this.#term.dashboard(), column);
    const { text } = gradeFile(this.#book, { format: 'spreadsheet', code: server.code, columns: [column.id], details });
    return Papa.parse(text, { header: true, skipEmptyLines: true }).data;
  }

  /** Returns the device's standings, and the parts of its view that tell its page to fetch them again. */
  async expectPhone(device: Device): Promise<{ standings: object; stamp: string }> {
    const { line, view } = await this.#term.enter(device);
    const { gradebook, standings, mistakes } = accepted(await line.ask('ownTerm', {}));
    const row = this.#book.rows.find(({ aliases }) => aliases.some(({ who }) => who === view.student));
    const sealed = gradebook.columns.filter((column) => column.sealed).map(({ id }) => id);
    const expectedIn = (week: number): ByConcept => expectedAfter(this.#history, { ...learnerOf(row), sealed }, week);
    const where = `${device.name}’s phone ${view.student}`;

    const expected = expectedIn(this.#lastWeek);
    expect(figuresOf(standings), where).toEqual(figuresOf(expected));
    expect(view.marks.weakest, where).toEqual(needsOf(expectedIn(view.marks.meeting)));
    expect(Object.keys(mistakes), where).toEqual(needsOf(expected));
    for (const [concept, { source, ...mistake }] of Object.entries(mistakes)) {
      const { meeting, assignment } = standings[concept].missedIn;
      expect(mistake, where).toMatchObject({ concept, outcome: expect.stringMatching(/wrong|helped/) });
      if ('own' in source) expect(sealed).not.toContain(meeting ? `meeting_${meeting}` : `homework_${assignment}`);
    }
    for (const { column, scope, week } of this.#columns) {
      const past = await line.ask('evidence', { scope, who: gradebook.rows[0].record });
      if (past.ok) expect(figuresOf(past.standings), `${where}, ${column.id}`).toEqual(figuresOf(expectedIn(week)));
    }
    if (sealed.length === 0) {
      const everyone = await this.#term.server.request('standings');
      expect(standings, where).toEqual(everyone.standings[gradebook.rows[0].record] ?? {});
    }
    return { standings: figuresOf(standings), stamp: JSON.stringify([view.termStamp, view.marks, view.corrections]) };
  }
}

/** The mean counts the exported grades, apart from the zeros for missing work. */
function expectMean(book, column, lines: readonly Record<string, string>[]): void {
  const grades = lines
    .filter(({ grade, status }) => grade !== '' && status !== 'missing')
    .map(({ grade }) => Number(grade));
  const countOf = (wanted: string): number => lines.filter(({ status }) => status === wanted).length;
  expect(columnSpread(book, book.columns.indexOf(column), book.gradeBy, book.rows), column.id).toMatchObject({
    count: grades.length,
    mean: grades.length === 0 ? null : Math.round(grades.reduce((sum, grade) => sum + grade) / grades.length),
    missing: countOf('missing'),
    pending: countOf('pending'),
  });
}

function expectLine(line: Record<string, string>, expected: ByConcept, where: string): void {
  expect(line.weakest, where).toBe(needsOf(expected).join(' '));
  const exported = Object.entries(line).filter(
    ([name, cell]) => name.endsWith('_standing') && /^(?!not-met)./.test(cell),
  );
  expect(Object.fromEntries(exported.map(([name, cell]) => [name.split('_')[0], cell])), where).toEqual(
    mapValues(expected, ({ standing }) => standing),
  );
  if (line.state === 'unassigned') return;
  for (const [concept, { outcomes }] of Object.entries(expected).filter(([one]) => one in line)) {
    const share = Math.round((100 * outcomes.filter(Boolean).length) / outcomes.length);
    expect(line[concept], `${where}, ${concept}`).toBe(outcomes.length === 0 ? '' : String(share));
  }
}
