/** From a roster's file to the class: the preview tells the whole effect, whatever the order of the rows. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { groupingOf } from '#client/class/people/roster/roster-groups.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { fingerprint } from '#shared/class/people/roster/roster.ts';
import { prngOf } from '../../../../support/prng.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

const NAMES = ['Ada Holt', 'Bo Lee', 'Bo Lee', 'Cy Ng', 'Di Wu', '王伟', '王伟', 'Zoë Moss'];
const GROUPS = ['CS425', 'Lab 1', 'Lab 2', 'Tue, 10:00', 'Logs and Locks'];

let term: TermClass;
beforeEach(async () => {
  term = await TermClass.open();
});
afterEach(() => term.close());

const send = (request) => term.instructor.request('roster', { only: false, ...request });
const preview = async (upload) => accepted(await send({ ...upload, preview: true }));
const unordered = (all) => all.map((one) => JSON.stringify(one)).sort();

function diceOf(seed: number) {
  const prng = prngOf(seed);
  const shuffled = (all) =>
    all
      .map((one) => [prng.between(0, 1e9), one])
      .sort(([a], [b]) => a - b)
      .map(([, one]) => one);
  return { shuffled, pick: (all) => prng.pickFrom(all), some: (all) => all.filter(() => prng.chance(0.6)) };
}

function randomRows({ some, pick }) {
  return some([...NAMES.entries()]).flatMap(([i, name]) => {
    const groups = some(some(GROUPS));
    return pick([[groups.join(' and ')], [groups.join(', ')], groups, [...groups, ...groups]]).map(
      (cell) =>
        `${pick([name, name, name.toUpperCase()])},${5001 + i},${pick(['', `a${i}@x.edu`, `b${i}@x.edu`])},"${cell}"`,
    );
  });
}

function studentsIn(rows, view, ticked) {
  const roster = parseRoster(['Name,ID,Email,Groups', ...rows].join('\n'));
  const ticks = new Map(GROUPS.map((name) => [name, ticked.includes(name)]));
  const { members } = groupingOf(roster, view, { ticks, picks: new Map() });
  const picks = new Map(members.map(({ key, options }) => [key, options.at(-1)]));
  return groupingOf(roster, view, { ticks, picks }).students;
}

/** What happens between two uploads: a student joins, and a colleague moves one or renames a section. */
async function meanwhile({ pick }) {
  await term.phone.attend(term.code, pick(NAMES));
  const section = pick((await term.desk()).sections ?? []);
  const { record } = pick(await term.records());
  if (section === undefined) return;
  const to = pick(['Evening', 'Lab 1', null]);
  await term.teach(
    pick([
      { type: 'move-to-section', records: [record], section },
      { type: 'rename-section', section, to },
    ]),
  );
}

async function observed() {
  const { roster, sections = [] } = await term.desk();
  const records = await term.records();
  return {
    students: new Map(
      roster.map((one, i) => [one.id, { details: fingerprint(one), section: records[i].section ?? null }]),
    ),
    sizes: new Map(sections.map((name) => [name, records.filter(({ section }) => section === name).length])),
    unlisted: records.filter(({ key }) => key === undefined).map(({ record }) => record),
  };
}

/** The class as a reader of the preview expects it. */
function promised(before, effect) {
  const { students, sizes } = structuredClone(before);
  for (const { kind, student, ...change } of effect.students) {
    const own = students.get(student.id);
    if (kind === 'added') students.set(student.id, { details: fingerprint(student), section: change.section });
    if (kind === 'removed') students.delete(student.id);
    if (kind === 'changed') own.details = fingerprint(student);
    if (kind === 'moved') own.section = change.to;
  }
  for (const { section, before: size, after } of effect.sections) {
    expect(size).toBe(sizes.get(section) ?? null);
    if (after === null) sizes.delete(section);
    else sizes.set(section, after);
  }
  return { students, sizes };
}

test.each(seedsFrom(1, 100))(
  'an import changes exactly what its preview said, in any order of rows: seed %i',
  async (seed) => {
    const dice = diceOf(seed);
    for (let round = 0; round < 5; round += 1) {
      await meanwhile(dice);
      const rows = randomRows(dice);
      const ticked = dice.some(GROUPS);
      const mode = dice.pick(['add', 'replace']);
      const view = await term.desk();
      const before = await observed();
      const [students, reordered] = [rows, dice.shuffled(rows)].map((all) => studentsIn(all, view, ticked));
      const { effect } = await preview({ students, mode });
      const other = await preview({ students: reordered, mode });
      expect(await observed()).toEqual(before);
      expect(unordered(reordered)).toEqual(unordered(students));
      expect(unordered(other.effect.students)).toEqual(unordered(effect.students));

      accepted(await send({ students: reordered, mode, seen: other.digest }));
      const { unlisted, ...after } = await observed();
      expect(after).toEqual(promised(before, effect));
      const matched = effect.students.filter(({ kind }) => kind === 'matched');
      expect(before.unlisted.filter((record) => !unlisted.includes(record))).toHaveLength(matched.length);
      for (const [id, own] of after.students)
        if (students.every((one) => one.id !== id)) expect(own).toEqual(before.students.get(id));
    }
  },
);

test('an upload is refused if a colleague’s edit has made its preview stale, but not because a student has joined', async () => {
  await term.upload([{ ...entry('Ann', '1'), section: 'A' }]);
  const upload = { students: [{ ...entry('Ann', '1'), section: 'B' }], mode: 'replace' };
  for (const change of [
    () => term.upload([entry('Bo', '2')], 'add'),
    () => term.teach({ type: 'move-to-section', records: ['r1'], section: null }),
  ]) {
    const { digest } = await preview(upload);
    await change();
    const before = await observed();
    expect(await send({ ...upload, seen: digest })).toMatchObject({ code: 'changed-meanwhile' });
    expect(await observed()).toEqual(before);
  }
  const { digest, effect } = await preview(upload);
  expect(effect.students.map(({ kind }) => kind)).toEqual(['removed', 'kept', 'changed']);
  await term.attend('Ann');
  accepted(await send({ ...upload, seen: digest }));
});

test('of two uploads at once, the second can’t remove students whom its preview didn’t name', async () => {
  const uploads = ['Ann', 'Bo'].map((name) => ({ students: [entry(name)], mode: 'replace' }));
  const previews = await Promise.all(uploads.map(preview));
  const answers = await Promise.all(uploads.map((upload, i) => send({ ...upload, seen: previews[i].digest })));
  expect(answers).toMatchObject([{ ok: true }, { code: 'changed-meanwhile' }]);
});

test.each(['add', 'replace'])('a correction keeps a student’s marks in one row, in the mode %s', async (mode) => {
  await term.upload([entry('lotte', '48120773')]);
  await term.assign();
  await term.homework(1, { name: 'lotte' }, [true, true, true]);
  const corrections = [{ key: 'id:48120773', name: 'Lotte Visser', id: null, username: null }];
  const upload = { students: [entry('Lotte Visser')], mode, corrections };
  const { effect, digest } = await preview(upload);
  expect(effect.students).toMatchObject([{ kind: 'changed', before: { name: 'lotte' } }]);
  expect((await term.desk()).roster).toEqual([entry('lotte', '48120773')]);
  accepted(await send({ ...upload, seen: digest }));
  await term.restart();
  expect((await term.desk()).roster).toEqual([entry('Lotte Visser')]);
  expect(await term.table()).toEqual([['Lotte Visser', 100]]);
});
