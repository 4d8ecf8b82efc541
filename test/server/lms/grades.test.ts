import { describe, expect, onTestFinished, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { eventually } from '../../support/eventually.ts';
import { startServer } from '../../support/live-server.ts';
import { ADA, BOB, connectedClass, CY, LMS_LIMITS, RAVI } from '../../support/lms-class.ts';
import { person } from '../../support/stand-in-lms.ts';
import { accepted, DAY } from '../../support/term-class.ts';

const names = (students) => students.map(({ name }) => name);
const isScore = ({ path }) => path.endsWith('/scores');

/** A class with one column, whose grades the LMS has as `lab()`. */
async function withLab() {
  const all = await connectedClass();
  const column = await all.addColumn('Lab', [70, 80, 90]);
  return { ...all, column, lab: () => all.lms.gradebook()[`Three Armies ${all.code}: Lab`] };
}
const ALL_THREE = { Ada: 70, Bob: 80, Cy: 90 };

test('the marks arrive in a new column, and a second press sends nothing', async () => {
  const { lms, code, preview, send, lab } = await withLab();
  expect((await preview()).columns).toEqual([{ title: `Three Armies ${code}: Lab`, isNew: true, scores: 3 }]);
  expect(await send()).toMatchObject({ end: 'done', total: 3, left: 0, refusals: [] });
  expect([lab(), (await preview()).columns]).toEqual([ALL_THREE, []]);
  await send();
  expect([lms.scoresPosted, lms.columns.length]).toEqual([3, 1]);
});

test('a changed mark is replaced, an excused one is erased, and a teacher’s edit stays until everything is sent again', async () => {
  const { lms, column, adjust, preview, send, lab } = await withLab();
  await send();
  lms.columns[0].grades[CY].grade = 55;
  await adjust('Ada Byron', column, { understanding: 75 });
  await adjust('Bob Lee', column, { excused: true });
  expect((await preview()).replaced.map(({ student, from, to }) => [student.name, from, to])).toEqual([
    ['Ada Byron', 70, 75],
    ['Bob Lee', 80, null],
  ]);
  await send();
  expect(lab()).toEqual({ Ada: 75, Cy: 55 });
  expect([(await send(true)).total, lab()]).toEqual([2, { Ada: 75, Cy: 90 }]);
});

test('a column that stops counting or is deleted is emptied', async () => {
  const { term, column, send, lab } = await withLab();
  await send();
  await term.teach({ type: 'count-column', column, on: false });
  await send();
  expect(lab()).toEqual({});
  await term.teach({ type: 'count-column', column, on: true });
  await send();
  expect(lab()).toEqual(ALL_THREE);
  await term.uploads({ type: 'drop', column });
  await send();
  expect(lab()).toEqual({});
});

describe('while a student off the roster has work in a column', () => {
  /** Ada has mistyped her name, and done the homework, which is now due. */
  async function mistyped() {
    const all = await withLab();
    const { term } = all;
    await term.teach({ type: 'set-joining', joining: 'anybody' });
    await term.assign(term.now + DAY);
    const { digest: seen } = await all.preview();
    await term.homework(1, { name: 'Ada Byorn' }, [true, true, true]);
    term.now += 2 * DAY;
    return { ...all, seen, typo: await term.recordOf('Ada Byorn') };
  }

  test('no grade is previewed or sent, but a script gets the gradebook', async () => {
    const { term, lms, teach, seen } = await mistyped();
    expect((await teach('previewGrades', { again: false })).code).toBe('unclear-students');
    expect((await teach('sendGrades', { again: false, seen })).code).toBe('unclear-students');
    expect([lms.scoresPosted, lms.columns]).toEqual([0, []]);
    expect(await term.table()).toContainEqual(['Ada Byorn', 100, expect.anything()]);
  });

  test.each([
    ['merge-all', 100],
    ['keep-apart', 0],
  ])('after %s, the grades are sent, and the listed student has %i', async (type, grade) => {
    const { lms, teach, typo, send } = await mistyped();
    const command = type === 'merge-all' ? { type, records: [typo] } : { type, record: typo };
    accepted(await teach('unclear', { command }));
    await send();
    expect(Object.values(lms.gradebook())).toEqual([{ Ada: grade, Bob: 0, Cy: 0 }, ALL_THREE]);
  });

  test('the other columns are sent if that one doesn’t count', async () => {
    const { term, lms, send } = await mistyped();
    await term.teach({ type: 'count-column', column: 'homework_1', on: false });
    await send();
    expect(Object.values(lms.gradebook())).toEqual([ALL_THREE]);
  });
});

test('unfinished homework is blank until it is due, and then 0', async () => {
  const { term, lms, enter, send } = await connectedClass();
  await term.assign(term.now + DAY);
  await term.homework(1, { as: accepted(await enter(ADA)).token }, [true, true, true]);
  await send();
  expect(Object.values(lms.gradebook())).toEqual([{ Ada: 100 }]);
  term.now += DAY;
  await send();
  expect(Object.values(lms.gradebook())).toEqual([{ Ada: 100, Bob: 0, Cy: 0 }]);
});

test('homework with hidden answers is kept back while anybody has an extension', async () => {
  const { term, lms, enter, adjust, preview, send } = await connectedClass();
  const questions = [{ text: 'Which?', options: ['This', 'That'], answer: 0 }];
  await term.teach({
    type: 'assign',
    task: { kind: 'own', questions, sealed: true },
    title: null,
    until: term.now + DAY,
  });
  await term.homework(1, { as: accepted(await enter(ADA)).token }, []);
  await adjust('Bob Lee', 'homework_1', { until: term.now + 3 * DAY });
  term.now += 2 * DAY;
  expect(await preview()).toMatchObject({ columns: [], sealed: [expect.stringContaining('homework 1')] });
  term.now += 2 * DAY;
  await send();
  expect(Object.values(lms.gradebook())).toEqual([{ Ada: 0, Bob: 0, Cy: 0 }]);
});

test('the preview names marks over 100, students who aren’t in the course, and the course’s newcomers', async () => {
  const { lms, addColumn, preview, send } = await connectedClass();
  await addColumn('Lab', [105, 80, 90], { bonus: 'keep' });
  lms.people[CY].suspended = true;
  lms.people['30'] = person('Di', 'Ma');
  const { over100, notInCourse, newcomers } = await preview();
  expect([over100, notInCourse, newcomers].map(names)).toEqual([['Ada Byron'], ['Cy Oz'], ['Di Ma']]);
  await send();
  expect([Object.values(lms.gradebook()), (await preview()).columns]).toEqual([[{ Ada: 100, Bob: 80 }], []]);
});

test('nothing is sent if a mark has changed since the preview', async () => {
  const { lms, column, teach, adjust, preview } = await withLab();
  const { digest } = await preview();
  await adjust('Ada Byron', column, { understanding: 75 });
  expect([(await teach('sendGrades', { again: false, seen: digest })).code, lms.columns]).toEqual([
    'changed-meanwhile',
    [],
  ]);
});

test('a marker who is limited to a section sees and sends only its marks', async () => {
  const { term, teach, ask, ended, lab } = await withLab();
  await term.teach({ type: 'add-section', section: 'Monday' });
  await term.teach({ type: 'move-to-section', records: [await term.recordOf('Bob Lee')], section: 'Monday' });
  const token = newToken();
  accepted(
    await teach('team', { command: { type: 'invite', name: 'Mo', role: 'marker', sections: ['Monday'], token } }),
  );
  accepted(await term.phone.enterClass(term.code, token));
  const { preview } = accepted(await ask('previewGrades', { again: false }));
  expect(JSON.stringify(preview)).not.toMatch(/Ada|Cy Oz/);
  accepted(await ask('sendGrades', { again: false, seen: preview.digest }));
  await ended();
  expect(lab()).toEqual({ Bob: 80 });
});

describe('when the LMS refuses a score', () => {
  test('the others arrive, the report says whose and why, and the next press tries only those', async () => {
    const { term, lms, column, importRoster, adjust, send, lab } = await withLab();
    await send();
    lms.people[RAVI] = person('Ravi', 'Naidu', { role: 'non-editing' });
    await importRoster();
    lms.columns[0].locked = [BOB];
    for (const name of ['Ada Byron', 'Bob Lee', 'Ravi Naidu']) await adjust(name, column, { understanding: 50 });
    const { end, refusals } = await send();
    expect([end, refusals.map(({ why, reason, students }) => [why, reason, names(students)])]).toEqual([
      'done',
      [
        ['failed', '500 Internal Server Error', ['Bob Lee']],
        ['not-gradable', '400 Incorrect score received', ['Ravi Naidu']],
      ],
    ]);
    expect([lab(), lms.scoresPosted]).toEqual([{ Ada: 50, Bob: 80, Cy: 90 }, 6]);
    lms.columns[0].locked = [];
    await term.records({ type: 'delete', record: await term.recordOf('Ravi Naidu') });
    expect([(await send()).total, lab()]).toEqual([1, { Ada: 50, Bob: 50, Cy: 90 }]);
  });

  test('a 409 is a success only if the course has that very mark', async () => {
    const { column, adjust, press, ended, send, lab } = await withLab();
    await send();
    await adjust('Ada Byron', column, { understanding: 75 });
    await press(true);
    expect((await ended()).refusals).toMatchObject([
      { why: 'newer-grade', count: 1, students: [{ name: 'Ada Byron' }] },
    ]);
    expect([(await send()).total, lab().Ada]).toEqual([1, 75]);
  });

  test('a column that was deleted there is made again, with all its marks', async () => {
    const { lms, send, lab } = await withLab();
    await send();
    lms.columns = [];
    await send();
    expect(lab()).toEqual(ALL_THREE);
  });

  test('a token that has expired is replaced', async () => {
    const { lms, send, lab } = await withLab();
    lms.interfere = (request, _, next) => {
      if (isScore(request) && lms.scoresPosted === 1) lms.expireTokens();
      next();
    };
    expect([(await send()).end, lab()]).toEqual(['done', ALL_THREE]);
  });
});

describe('when the LMS fails or hangs', () => {
  test.each([
    ['is down', (response) => response.sendStatus(503), 'lms-down'],
    ['drops the connection', (response) => response.destroy(), 'lms-down'],
    ['never answers', () => undefined, 'lms-down'],
    ['withdraws the tool’s access', (response) => response.sendStatus(403), 'lms-refused'],
  ])('and %s, the report names who is left, and the next press finishes', async (_, fail, end) => {
    const { term, lms, send, lab } = await withLab();
    term.options.limits = { ...LMS_LIMITS, lmsMs: 1000 };
    await term.restart();
    const { interfere } = lms;
    lms.interfere = (request, response, next) => (request.body?.userId === BOB ? fail(response) : next());
    const report = await send();
    expect([report.end, names(report.unsent)]).toEqual([end, expect.arrayContaining(['Bob Lee'])]);
    lms.interfere = interfere;
    expect([(await send()).total, lab(), lms.columns.length]).toEqual([report.left, ALL_THREE, 1]);
  });

  /** The LMS carries the first such request out, but its answer is lost. */
  function losingOnce(isLost) {
    let hasLost = false;
    return (request, response, next) => {
      if (!hasLost && isLost(request)) response.end = () => response.destroy();
      hasLost ||= isLost(request);
      next();
    };
  }

  test.each([
    ['a new column', ({ method, path }) => method === 'POST' && path === '/lineitems'],
    ['a score', isScore],
  ])('a lost answer to %s doubles nothing', async (_, isLost) => {
    const { lms, send, lab } = await withLab();
    lms.interfere = losingOnce(isLost);
    expect([await send(), lab(), lms.columns.length]).toMatchObject([{ end: 'done', refusals: [] }, ALL_THREE, 1]);
  });

  test('a score whose fate is unknown is still erased if it is excused', async () => {
    const { lms, column, adjust, send, lab } = await withLab();
    const { interfere } = lms;
    lms.interfere = (request, response, next) => {
      if (request.body?.userId === BOB) response.end = () => response.destroy();
      next();
    };
    await send();
    expect(lab().Bob).toBe(80);
    lms.interfere = interfere;
    await adjust('Bob Lee', column, { excused: true });
    await send();
    expect(lab()).toEqual({ Ada: 70, Cy: 90 });
  });

  test('the preview says so, and the class goes on while it waits', async () => {
    const { term, lms, teach, enter } = await withLab();
    const { token } = accepted(await enter(ADA));
    const held = [];
    lms.interfere = (_, response) => held.push(response);
    const asking = teach('previewGrades', { again: false });
    await eventually(() => held.length > 0, 'the request to arrive');
    await term.enter(token);
    await term.step('ticket');
    for (const response of held) response.sendStatus(502);
    expect(await asking).toMatchObject({ code: 'lms-down', params: { reason: expect.stringContaining('502') } });
  });
});

describe('a sending that is under way', () => {
  /** Starts one, and holds it at Bob's score. */
  async function held() {
    const all = await withLab();
    const { lms } = all;
    const { interfere } = lms;
    lms.interfere = (request, _, next) => request.body?.userId === BOB || next();
    await all.press();
    await eventually(async () => (await all.progress()).left === 1, 'the other scores');
    return { ...all, release: () => (lms.interfere = interfere) };
  }

  test('refuses a second press', async () => {
    const { teach, preview } = await held();
    expect((await teach('sendGrades', { again: false, seen: (await preview()).digest })).code).toBe('still-sending');
  });

  test('goes on by itself after a restart, with only what was left', async () => {
    const { term, lms, release, ended, lab } = await held();
    release();
    await term.restart();
    expect([await ended(), lab(), lms.scoresPosted]).toMatchObject([{ end: 'done', total: 3 }, ALL_THREE, 4]);
  });

  test('isn’t taken up after more than a day, when its marks may be out of date', async () => {
    const { term, release, ended, lab } = await held();
    release();
    term.now += 2 * DAY;
    await term.restart();
    expect([await ended(), lab().Bob]).toMatchObject([
      { end: 'interrupted', unsent: [{ name: 'Bob Lee' }] },
      undefined,
    ]);
  });

  test('is left alone by another server until its own has fallen silent', async () => {
    const { term, lms, release, ended, lab } = await held();
    const { store } = term;
    let looks = 0;
    const read = (stream, after) => {
      if (stream.startsWith('sending/')) looks += 1;
      return store.read(stream, after);
    };
    let ahead = 0;
    const other = await startServer({
      store: { ...store, read },
      shared: true,
      wallTime: () => term.now + ahead,
      limits: LMS_LIMITS,
    });
    onTestFinished(other.close);
    release();
    await eventually(() => looks > 1, 'the other server to look');
    expect(lms.scoresPosted).toBe(3);
    ahead = 60_000;
    expect([(await ended()).end, lab()]).toEqual(['done', ALL_THREE]);
  });
});

test(
  '400 students’ 30 columns survive a restart, and a second press sends nothing',
  { timeout: 600_000 },
  async ({ skip }) => {
    skip(process.env['SEEDS'] !== 'all', 'it belongs to the long run');
    const { term, lms, importRoster, addColumn, press, progress, preview } = await connectedClass();
    lms.pageSize = 100;
    for (let i = 3; i < 400; i += 1) lms.people[100 + i] = person(`S${i}`, 'Student');
    await importRoster();
    const markOf = (student, column) => (student * 7 + column * 13) % 101;
    for (let column = 0; column < 30; column += 1)
      await addColumn(
        `Lab ${column}`,
        Array.from({ length: 400 }, (_, student) => markOf(student, column)),
      );
    await press();
    await expect.poll(async () => (await progress()).left, { timeout: 200_000, interval: 200 }).toBeLessThan(8000);
    await term.restart();
    await expect
      .poll(progress, { timeout: 300_000, interval: 500 })
      .toMatchObject({ end: 'done', total: 12_000, refusals: [] });
    const subs = Object.keys(lms.people).filter((sub) => lms.people[sub].role === 'student');
    expect(lms.columns.map(({ grades }) => subs.map((sub) => grades[sub].grade))).toEqual(
      Array.from({ length: 30 }, (_, column) => subs.map((_sub, student) => markOf(student, column))),
    );
    expect([lms.scoresPosted <= 12_004, (await preview()).columns]).toEqual([true, []]);
  },
);
