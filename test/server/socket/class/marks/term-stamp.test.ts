/** A student's view tells their page when their term's marks have changed, and not when only somebody else's have. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LiveStudent } from '../../../../support/live-class.ts';
import { accepted, DAY, TermClass } from '../../../../support/term-class.ts';

const QUESTIONS = [{ text: 'How many?', options: ['one', 'two'], answer: 0 }];

let term: TermClass;
let tokens;
let ann: string;

// A meeting whose ticket Ann missed, open homework, sealed homework that is over, and an empty and a filled upload.
beforeEach(async () => {
  term = await TermClass.open();
  for (const name of ['Ann', 'Bo']) await term.attend(name);
  ann = await term.recordOf('Ann');
  tokens = { ann: await term.signIn(ann), bo: await term.signIn('rs2') };
  await term.enter(tokens.ann);
  await term.step('ticket');
  await term.ticket(tokens.bo, Array(8).fill(true));
  await term.step('end');
  await term.nextMeeting();
  await term.assign(term.now + 5 * DAY);
  await term.homework(1, { as: tokens.ann }, [true]);
  const task = { kind: 'own', questions: QUESTIONS, sealed: true };
  await term.teach({ type: 'assign', task, title: null, until: term.now + DAY });
  const sheet = { code: term.code, assignment: 2, token: accepted(await term.begin(2, { as: tokens.ann })).token };
  const { worksheet } = accepted(await term.phone.request('worksheet', { ...sheet, command: { type: 'pose' } }));
  const command = { type: 'pick', question: worksheet.quiz.current.id, option: 'a' };
  accepted(await term.phone.request('worksheet', { ...sheet, command }));
  await term.uploads({ type: 'add', title: 'Lab', marks: [{ record: ann, mark: 50 }] });
  await term.uploads({ type: 'add', title: 'Essay', marks: [] });
  term.now += 2 * DAY;
});
afterEach(() => term.close());

const adjust = (column, adjustment) => term.records({ type: 'adjust', record: ann, columns: [column], adjustment });
const upload = (column, mark) => term.uploads({ type: 'update', column, marks: [{ record: ann, mark }] });
const stamps = async () => [(await term.enter(tokens.ann)).termStamp, (await term.enter(tokens.bo)).termStamp];

async function whoseStampsChange(change) {
  const before = await stamps();
  await change();
  const after = await stamps();
  return ['Ann', 'Bo'].filter((_, i) => after[i] !== before[i]);
}

test.each([
  ['an override', () => adjust('meeting_1', { understanding: 77 })],
  ['an override of homework', () => adjust('homework_1', { participation: 0 })],
  ['an excused column', () => adjust('homework_2', { excused: true })],
  [
    'an excused activity',
    () => term.records({ type: 'excuse', record: ann, meeting: 1, activity: 'ticket', on: true }),
  ],
  ['a note', () => adjust('upload_1', { note: 'See me' })],
  ['an extension', () => adjust('homework_1', { until: term.now + 9 * DAY })],
  ['an uploaded mark', () => upload('upload_1', 60)],
  ['restarted homework', async () => term.records({ type: 'restart', record: ann, assignment: 1 })],
  ['an answer in another browser', () => term.homework(1, { as: tokens.ann }, [false])],
])('%s changes only that student’s stamp', async (_, change) => {
  await term.homework(1, { as: tokens.bo }, [true]);
  expect(await whoseStampsChange(change)).toEqual(['Ann']);
});

test.each([
  ['a corrected key of homework', () => term.teach({ type: 'correct-key', assignment: 2, question: 0, key: 'b' })],
  ['leaving a column out', () => term.teach({ type: 'count-column', column: 'meeting_1', on: false })],
  ['grading by the other mark', () => term.teach({ type: 'grade-by', mark: 'participation' })],
  ['a new uploaded column', () => term.uploads({ type: 'add', title: 'Exam', marks: [] })],
  ['a column’s weight', () => term.uploads({ type: 'set', column: 'upload_1', changes: { weight: 3 } })],
  ['a deleted column', () => term.uploads({ type: 'drop', column: 'upload_1' })],
  ['a column’s first mark, which makes it count', () => upload('upload_2', 60)],
  ['an extension that seals homework again', () => adjust('homework_2', { until: term.now + DAY })],
  [
    'a past deadline that is moved',
    () => term.teach({ type: 'set-assignment', assignment: 2, open: true, until: DAY }),
  ],
  [
    'homework that is filed under another meeting',
    () => term.teach({ type: 'move-assignment', assignment: 1, meeting: 2 }),
  ],
  ['deleted homework', () => term.teach({ type: 'drop-assignment', assignment: 2 })],
])('%s changes everybody’s stamp', async (_, change) => {
  expect(await whoseStampsChange(change)).toEqual(['Ann', 'Bo']);
});

test.each([
  ['a newcomer', () => term.attend('Cem')],
  ['a restart of the server', () => term.restart()],
])('%s changes nobody’s stamp', async (_, change) => {
  expect(await whoseStampsChange(change)).toEqual([]);
});

test('a new stamp is pushed to the student’s open page', async () => {
  const page = new LiveStudent(term.origin, 'page');
  accepted(await page.enterClass(term.code, tokens.ann));
  const before = page.desk.termStamp;
  await adjust('meeting_1', { understanding: 77 });
  await page.until(() => page.desk.termStamp !== before, 'a new stamp');
  const { gradebook } = accepted(await page.request('ownTerm', {}));
  expect(gradebook.rows[0].marks[0].understanding).toBe(77);
  page.close();
});
