/** All of a student's browsers share one try, one progress and one row of the gradebook. */
import { expect, test } from 'vitest';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import { deviceClass, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const ALL_RIGHT = Array(5).fill(true);
const ALL_WRONG = Array(5).fill(false);

test('an exit ticket goes on in another browser where her phone died, and both show the gradebook’s mark', async () => {
  const { term, shownTo, cellsOf } = await deviceClass();
  const phone = await term.attend(ANA);
  await term.step('ticket');
  await term.ticket(phone, [true, true]);
  const laptop = await term.attend(ANA);
  expect(term.phone.desk.quiz).toMatchObject({ answered: 2 });
  await term.ticket(laptop, RIGHT);
  await term.nextMeeting();
  expect([await cellsOf(ANA), await shownTo(phone), await shownTo(laptop)].map(([ticket]) => ticket)).toEqual([
    100, 100, 100,
  ]);
});

test('her phone shows the work that she did on a laptop, also after a restart', async () => {
  const { term, ask, type, shownTo } = await deviceClass();
  const phone = await term.attend(ANA);
  const laptop = await type(ANA, 1, RIGHT);
  await term.restart();
  expect(await shownTo(phone)).toEqual([100, null]);
  expect(await term.ownTerm(phone)).toEqual(await term.ownTerm(laptop));
  expect(await term.enter(phone)).toEqual(await term.enter(laptop));
  expect(await ask('assignment', { assignment: 1, as: phone })).toMatchObject({ assignment: { begun: true } });
});

test('a run of right answers in mastery homework goes on in another browser', async () => {
  const { term, type, cellsOf } = await deviceClass();
  const task = { kind: 'questions', concepts: ['promising'], count: 3, inARow: 3 };
  await term.teach({ type: 'assign', task, title: null, until: null, scheme: 2 });
  await type(ANA, 3, [true, true]);
  await type(ANA, 3, [true]);
  expect((await cellsOf(ANA))[2]).toBe(100);
});

test('a private window gives no second try at an exit ticket or a homework', async () => {
  const { term, type, cellsOf } = await deviceClass();
  await term.step('ticket');
  for (const answers of [ALL_WRONG, ALL_RIGHT]) await term.ticket(await type(ANA, 1, answers), answers);
  await term.nextMeeting();
  expect([await cellsOf(ANA), (await term.desk()).unclear]).toEqual([[0, 0, 'pending'], undefined]);
});

test('an unfinished lesson resumes in any browser, and another attempt begins only once it has ended', async () => {
  const { term, cellsOf } = await deviceClass();
  const begin = await assignLesson(term);
  const phone = await begin({ name: ANA });
  const laptop = await begin({ name: ANA });
  expect([laptop.player.code, laptop.player.session]).toEqual([phone.player.code, phone.player.session]);
  await laptop.playBadly();
  const second = await begin({ name: ANA });
  expect(second.player.code).not.toBe(phone.player.code);
  await second.playWell();
  expect((await cellsOf(ANA))[2]).toBe(0);
});

test('two browsers that begin a lesson at the same moment get one attempt', async () => {
  const { term, ask } = await deviceClass();
  await assignLesson(term);
  const tokens = [await term.attend(ANA), await term.attend(ANA)];
  const begun = await Promise.all(tokens.map((token) => ask('attempt', { assignment: 3, role: 'P1', token })));
  expect(accepted(begun[0]).code).toBe(accepted(begun[1]).code);
});

test('a mark that the instructor has raised is shown in each of her browsers', async () => {
  const { term, type, adjust } = await deviceClass();
  const tokens = [await type(ANA, 1, WRONG), await term.attend(ANA)];
  await adjust('r1', 'homework_1', { understanding: 83 });
  for (const token of tokens) {
    const book = await term.ownTerm(token);
    expect(cellOf(book, book.rows[0], 0, 'understanding')).toMatchObject({ state: 'overridden', grade: 83 });
  }
});

test('eight homeworks count, although each was done in a browser that then forgot everything', async () => {
  const { term, type } = await deviceClass();
  for (let assignment = 1; assignment <= 8; assignment += 1) {
    if (assignment > 2) await term.assign();
    await type(ANA, assignment, RIGHT);
  }
  await term.restart();
  const [ana, ...others] = await term.table();
  expect([ana, others.length]).toEqual([[ANA, ...Array(8).fill(100)], 1]);
});
