/** The list of students who may be somebody else: who is on it, what it holds up, and who may clear it. */
import { describe, expect, test } from 'vitest';
import { deviceClass, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { ADA, connectedClass } from '../../../../support/lms-class.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted, entry } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

const recordsOf = ({ students }) => students.map(({ record }) => record);
const heldColumns = async (term) => (await term.book()).columns.flatMap(({ id, unclear }) => (unclear ? id : []));

describe('the list', () => {
  test('has each student off the roster who has marked work, with whom they may be, and changes no mark', async () => {
    const { term, type, unclear, cellsOf } = await deviceClass();
    await type(ANA, 1, RIGHT);
    await term.homework(1, { name: ANA, namesake: true }, WRONG);
    await type('Ben Okafro', 1, RIGHT);
    await type('王小明', 1, RIGHT);
    await type('Onlooker', 2, []);
    const columns = ['homework_1'];
    expect((await unclear()).students).toEqual([
      { record: 'rs2', columns, fits: [{ record: 'r1', mustChoose: true }], takenBy: null },
      { record: 'rs3', columns, fits: [{ record: 'r2', mustChoose: false }], takenBy: 'merge-all' },
      { record: 'rs4', columns, fits: [], takenBy: 'keep-all-apart' },
    ]);
    expect([(await term.desk()).unclear, await heldColumns(term), await cellsOf(ANA)]).toEqual([
      3,
      columns,
      [100, 'pending'],
    ]);
  });

  test('has each numbered namesake if there is no roster, and one who was kept apart again once a roster lacks her', async () => {
    const { term, type, unclear } = await deviceClass();
    await term.upload([]);
    for (const name of ['Cy', 'Di']) await type(name, 1, RIGHT);
    await term.homework(2, { name: 'Cy', namesake: true }, RIGHT);
    expect((await unclear()).students).toMatchObject([{ record: 'rs3', fits: [{ record: 'rs1' }] }]);
    expect(recordsOf(await unclear({ type: 'keep-apart', record: 'rs3' }))).toEqual([]);
    await term.upload([entry('Cy'), entry('Di')]);
    expect(recordsOf(await unclear())).toEqual(['rs3']);
  });

  test('has a cell with two tries that came about without a choice, until the instructor makes one', async () => {
    const { term, type, unclear, settle, cellsOf } = await deviceClass();
    await type(ANA, 1, WRONG);
    await type('Annie', 1, RIGHT);
    accepted(await term.instructor.request('nameStudent', { student: 's2', name: ANA, key: 'id:001' }));
    expect(await unclear()).toMatchObject({ students: [], cells: [{ record: 'r1', column: 'homework_1' }] });
    expect([await heldColumns(term), await cellsOf(ANA)]).toEqual([['homework_1'], [0, 'pending']]);
    await settle('r1', 'homework_1', 'p2');
    expect([await heldColumns(term), await cellsOf(ANA)]).toEqual([[], [100, 'pending']]);
  });

  test('stops grades from being sent while it concerns their columns', async () => {
    const { term, teach, enter, send } = await connectedClass();
    await term.assign();
    await term.teach({ type: 'set-joining', joining: 'anybody' });
    await term.homework(1, { as: accepted(await enter(ADA)).token }, RIGHT);
    const { digest } = accepted(await teach('previewGrades', { again: false })).preview;
    await term.homework(1, { name: 'Bobby Lee' }, RIGHT);
    for (const answer of [
      await teach('previewGrades', { again: false }),
      await teach('sendGrades', { again: false, seen: digest }),
    ])
      expect(answer).toMatchObject({ code: 'unclear-students' });
    accepted(await teach('unclear', { command: { type: 'merge-all', records: ['rs2'] } }));
    expect(await send()).toMatchObject({ end: expect.anything() });
  });
});

describe('clearing the whole list', () => {
  test('merges those who fit one student and keeps the rest apart, but skips a pair with two tries', async () => {
    const { term, type, unclear } = await deviceClass();
    for (const name of [ANA, 'Ana Garcai', 'Ben Okafro', 'Guest']) await type(name, 1, RIGHT);
    const records = recordsOf(await unclear());
    expect(recordsOf(await unclear({ type: 'merge-all', records }))).toEqual(['rs2', 'rs4']);
    expect(recordsOf(await unclear({ type: 'keep-all-apart', records }))).toEqual(['rs2']);
    await term.restart();
    expect(recordsOf(await unclear())).toEqual(['rs2']);
    expect((await term.table()).map((row) => row.slice(0, 2))).toEqual(
      [ANA, BEN, 'Ana Garcai', 'Guest'].map((name) => [name, 100]),
    );
  });

  test('merges only the first of two names that would give one student two tries', async () => {
    const { type, unclear, cellsOf } = await deviceClass();
    await type('Ben Okafro', 1, WRONG);
    await type('Ben Okaf', 1, RIGHT);
    expect(recordsOf(await unclear({ type: 'merge-all', records: ['rs1', 'rs2'] }))).toEqual(['rs2']);
    expect(await cellsOf(BEN)).toEqual([0, 'pending']);
  });

  test('leaves somebody who has come onto it since the instructor looked', async () => {
    const { type, unclear } = await deviceClass();
    for (const name of ['Guest', 'Latecomer']) await type(name, 1, RIGHT);
    expect(recordsOf(await unclear({ type: 'keep-all-apart', records: ['rs1'] }))).toEqual(['rs2']);
  });
});

test('a typing error that is merged into an unused entry goes on in its browser, and with its PIN under the roster’s name', async () => {
  const { type, unclear, shownTo } = await deviceClass();
  const phone = await type('Ben Okafro', 1, RIGHT);
  await unclear({ type: 'merge', from: 'rs1', into: 'r2' });
  await type(BEN, 2, RIGHT);
  expect(await shownTo(phone)).toEqual([100, 100]);
});

describe('on a teaching team', () => {
  /** Ada's namesake `rs3` has come to Mon's meeting, and Zebulon's, `rs4`, has only done homework. */
  async function namesakes() {
    const scene = await teamClass();
    const { term } = scene;
    await term.enter(await term.homework(1, { name: 'Ada', namesake: true }, RIGHT));
    await term.homework(1, { name: 'Zebulon', namesake: true }, RIGHT);
    return scene;
  }
  const merge = { type: 'merge', from: 'rs3', into: 'r1', counts: [{ column: 'homework_1', who: 'p3' }] };

  test('an assistant who may not change marks can neither read nor clear the list', async () => {
    const { invite } = await namesakes();
    const assistant = await invite('Tam', 'assistant', ['Mon']);
    expect(assistant.desk.unclear).toBeUndefined();
    for (const request of [{}, { command: merge }, { command: { type: 'keep-all-apart', records: ['rs3'] } }])
      expect(await assistant.request('unclear', request)).toMatchObject({ code: 'not-permitted' });
  });

  test('one who may change marks sees and clears only their own students, and the history names them', async () => {
    const { term, invite } = await namesakes();
    const marker = await invite('Tam', 'marker', ['Mon']);
    const run = (command) => marker.request('unclear', { command });
    expect([marker.desk.unclear, recordsOf(await marker.request('unclear', {}))]).toEqual([1, ['rs3']]);
    for (const command of [
      { ...merge, into: 'r2' },
      { ...merge, from: 'rs4' },
      { type: 'keep-apart', record: 'rs4' },
    ])
      expect(await run(command)).toMatchObject({ code: 'other-section' });
    expect(await marker.request('mergeTries', { from: 'rs4', into: 'r2' })).toMatchObject({ code: 'other-section' });
    accepted(await run(merge));
    const { changes } = accepted(await term.instructor.request('markHistory', { record: 'r1', column: 'homework_1' }));
    expect(changes).toMatchObject([{ action: 'merge', by: marker.desk.you.id }]);
    await term.homework(1, { name: 'Guest' }, RIGHT);
    accepted(await run({ type: 'keep-all-apart', records: ['rs4', 'rs5'] }));
    expect((await term.desk()).unclear).toBe(2);
  });

  test('one who may change marks cannot take away or delete a student’s own work', async () => {
    const { term, invite } = await namesakes();
    const marker = await invite('Tam', 'marker', ['Mon']);
    const before = await term.book();
    const away = { type: 'merge', from: 'r1', into: 'rs3' };
    expect(await marker.request('unclear', { command: away })).toMatchObject({ code: 'changed-meanwhile' });
    const others = ['delete', 'unmerge', 'replace-link'].map((type) => ({ type, record: 'r1' }));
    for (const command of [away, ...others, { type: 'restart', record: 'r1', assignment: 1 }])
      expect(await marker.request('records', { command }), command.type).toMatchObject({ code: 'not-permitted' });
    expect(await term.book()).toEqual(before);
  });
});
